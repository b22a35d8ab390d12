# Start with `make demo` and `make test`. `make help` lists all targets.

SHELL := /bin/bash
.SHELLFLAGS := -eu -o pipefail -c
.DEFAULT_GOAL := help

BIN := bin
TOOLS := $(BIN)/tools
PREPARE := hack/scripts/prepare.sh
export GO ?= go

# Arguments for the targets demo, cluster, images and bench, for example ARGS=--help.
ARGS ?=
# Arguments for go test, for example GOTEST_ARGS='-run TestPlan -v'.
GOTEST_ARGS ?=
# The targets demo and cluster download released server binaries. SERVERS=build builds them from
# source instead, and SERVERS=https://mirror.example.com/servers downloads them from a mirror.
# If the download fails, or with SERVERS=conda, the demo takes them from conda-forge with micromamba.

# All targets except test-race compile with the same settings, so they share Go's build cache.
export CGO_ENABLED := 0
export GOFLAGS := $(strip $(GOFLAGS) -trimpath)

# Optional build tuning. It is off by default; .ci/run turns it on.
# BUILD_ENV holds environment variables for compilers, tests and the linter, for example GOGC=400.
BUILD_ENV ?=
# LINKED is a directory in which linked test binaries are cached.
LINKED ?=
# LINK_ONCE is a flag for go build that caches linked tools and servers.
LINK_ONCE ?=

# build-tool NAME PACKAGE defines a rule that builds a tool whose version is pinned in hack/tools.
define build-tool
$(TOOLS)/$(1): hack/tools/go.mod hack/tools/go.sum
	@echo "building $(1) (once, cached in $(TOOLS))"
	@env $(BUILD_ENV) $(GO) -C hack/tools build $(LINK_ONCE) -ldflags "-s -w" -o $(CURDIR)/$(TOOLS)/$(1) $(2)
	@touch $$@
endef
$(eval $(call build-tool,controller-gen,sigs.k8s.io/controller-tools/cmd/controller-gen))
$(eval $(call build-tool,crd-ref-docs,github.com/elastic/crd-ref-docs))
$(eval $(call build-tool,golangci-lint,github.com/golangci/golangci-lint/v2/cmd/golangci-lint))

CONTROL_PLANE_BINARIES := etcd kube-apiserver kube-controller-manager kubectl
NODE_BINARIES := kube-scheduler kubelet kube-proxy

##@ Run and build

.PHONY: demo
demo: ## Run the demo on local control planes. NODES=kubelet uses real nodes; ARGS=--exit exits at the end
	@exec $(PREPARE) demo kubectl-5spot $(CONTROL_PLANE_BINARIES) capi-core $(if $(filter kubelet,$(NODES)),$(NODE_BINARIES))
	@exec $(BIN)/demo $(if $(NODES),--nodes=$(NODES)) $(ARGS)

.PHONY: cluster
cluster: ## Run a local cluster with real nodes until Ctrl-C (needs root). NODES=3 sets the number of nodes
	@exec $(PREPARE) cluster $(CONTROL_PLANE_BINARIES) $(NODE_BINARIES) clusterctl \
		$(if $(findstring management,$(ARGS)),capi-core capi-kubeadm-bootstrap kubeadm)
	@exec $(BIN)/cluster $(if $(NODES),--nodes=$(NODES)) $(ARGS)

.PHONY: build
build: ## Build the manager as bin/manager
	env $(BUILD_ENV) $(GO) build -ldflags "-s -w" -o $(BIN)/manager .

.PHONY: plugin
plugin: ## Build the kubectl plugin as bin/kubectl-5spot. Put it on your PATH to use it
	env $(BUILD_ENV) $(GO) build -ldflags "-s -w" -o $(BIN)/kubectl-5spot ./cmd/kubectl-5spot

##@ Release (these targets accept VERSION, REGISTRY and TAG)

# Without VERSION, these targets build a development version whose images are tagged dev.
VERSION ?=
REGISTRY ?=
TAG ?= $(VERSION)
IMAGE_FLAGS := $(if $(REGISTRY),--registry=$(REGISTRY)) $(if $(TAG),--tag=$(TAG))
RELEASE_FLAGS := $(if $(VERSION),--version=$(VERSION)) $(IMAGE_FLAGS)
# Each Go patch version produces different binaries. To be reproducible, a release is always built
# with this version. The go command downloads it if necessary (https://go.dev/doc/toolchain).
ifneq ($(VERSION),)
images release-artifacts: export GOTOOLCHAIN := go1.26.8
endif

.PHONY: images
images: ## Build the container images in bin/images. ARGS=--push also pushes them
	$(GO) run ./hack/images $(IMAGE_FLAGS) $(ARGS)

.PHONY: release-artifacts
release-artifacts: ## Write the release files to bin/release
	@$(GO) run ./hack/release-artifacts $(RELEASE_FLAGS)

.PHONY: local-repository
local-repository: ## Add a release to a local clusterctl repository in bin/repository
	@$(GO) run ./hack/release-artifacts --repository=bin/repository $(RELEASE_FLAGS)

.PHONY: release-draft
release-draft: release-artifacts ## Create a draft GitHub release with the release files (needs gh and a pushed tag)
	$(if $(VERSION),,$(error VERSION is not set. Set it to the tag of the release, for example VERSION=v0.2.0))
	gh release create $(VERSION) --draft --verify-tag --generate-notes $(BIN)/release/*

##@ Test

# Every directory with a test file belongs to exactly one of the next four groups.
TEST_PACKAGES := $(sort $(patsubst %/,%,$(dir $(shell find . \( -path ./bin -o -name '.?*' -o -name testdata \) -prune -o -name '*_test.go' -print))))
# Suites on real nodes, which need root.
E2E_PACKAGES := $(filter ./test/e2e% ./test/harness/nodes,$(TEST_PACKAGES))
# Tests that `make test` leaves out. They are slow, need Prometheus or a browser, or test our tooling.
EXTRA_PACKAGES := $(addprefix ./test/integration/,crash outage noadmission scale kubeadm templates metrics release install move gitops migration embedding sequences operations crash/pools) \
	$(filter-out $(E2E_PACKAGES),$(filter ./hack/% ./test/harness/% ./test/infrastructure% ./test/alerts ./test/calendar,$(TEST_PACKAGES)))
# Suites on real API servers.
INTEGRATION_PACKAGES := $(filter-out $(EXTRA_PACKAGES),$(filter ./test/integration/%,$(TEST_PACKAGES)))
# Tests that need no server.
UNIT_PACKAGES := $(filter-out $(E2E_PACKAGES) $(EXTRA_PACKAGES) $(INTEGRATION_PACKAGES),$(TEST_PACKAGES))

# Packages whose goroutines share memory. They also run with the race detector.
RACE_PACKAGES := $(addprefix ./agent/,conflist guard remover server socket) ./controllers/... ./internal/queue ./internal/pool/status ./internal/availability ./internal/workload ./internal/throttle ./internal/nodes ./test/integration/nodetaints
# Suites that have specs with the label thorough. test-race already runs all specs of its suites.
THOROUGH_PACKAGES = $(filter $(patsubst %/,./%,$(dir $(shell grep -lr expectations.Thorough test/integration))),\
	$(filter-out $(RACE_PACKAGES),$(INTEGRATION_PACKAGES)))

# slowest-first PACKAGES reorders packages, because a run ends sooner if the slowest suites start first.
SLOWEST := $(addprefix ./test/integration/,nodetaints lifecycle installation crash) $(addprefix ./test/e2e/,clusterctl providers aether kubeadm)
slowest-first = $(filter $(1),$(SLOWEST)) $(filter-out $(SLOWEST),$(1))

# The number of packages that are tested in parallel. Suites mostly wait, so it may exceed the number of CPUs.
LANES ?= 4
LINK_CACHE_FLAG = $(if $(LINKED),'-toolexec=$(abspath $(BIN)/linkonce $(LINKED))')
# Tests run with -vet=off, because `make lint` runs go vet.
GO_TEST := $(GO) test -vet=off
RUN_SUITES = env $(BUILD_ENV) $(BIN)/run -vet=off -p $(LANES) -timeout 45m $(LINK_CACHE_FLAG) $(GOTEST_ARGS)
# SUBMAKE runs up to three targets in parallel, without rebuilding the binaries.
SUBMAKE = $(MAKE) --no-print-directory -j 3 -o runner -o binaries

.PHONY: test
test: runner ## Run the unit tests and the main suites on real control planes
	@SPECS='!thorough' $(RUN_SUITES) $(call slowest-first,$(INTEGRATION_PACKAGES)) $(UNIT_PACKAGES)

.PHONY: test-all
test-all: test binaries ## Run all tests (needs root; installs missing packages with apt-get)
	@+$(SUBMAKE) test-e2e test-race test-schedules
	@+$(SUBMAKE) LANES=2 test-specs test-others

.PHONY: test-unit
test-unit: ## Run only the unit and property tests
	@$(GO_TEST) $(GOTEST_ARGS) $(UNIT_PACKAGES)

.PHONY: test-integration
test-integration: runner binaries ## Run all specs of all suites on real control planes
	@$(RUN_SUITES) $(call slowest-first,$(INTEGRATION_PACKAGES)) $(EXTRA_PACKAGES)

.PHONY: test-thorough
test-thorough: test-specs test-others ## Run test-specs and test-others

.PHONY: test-specs
test-specs: runner ## Run the specs with the label thorough, which `make test` leaves out
	@SPECS=thorough $(RUN_SUITES) $(call slowest-first,$(THOROUGH_PACKAGES))

.PHONY: test-others
test-others: runner binaries ## Run the slow suites and the tests of the tooling, which `make test` leaves out
	@$(RUN_SUITES) $(call slowest-first,$(EXTRA_PACKAGES))

# The sequence tests run one reconcile at a time, so the race detector would only slow them down.
.PHONY: test-race
test-race: runner ## Test concurrent code with the race detector (needs a C compiler)
	env $(BUILD_ENV) CGO_ENABLED=1 $(GO_TEST) -exec 'env -u GOGC' -race -skip '^TestSequences$$' -trimpath=false -p 2 -timeout 30m \
		$(LINK_CACHE_FLAG) $(GOTEST_ARGS) $(RACE_PACKAGES)

# The default takes about two minutes of CPU time. nice keeps it from slowing down parallel suites.
SCHEDULES ?= 100000

.PHONY: test-schedules
test-schedules: ## Compare random schedules with a reference implementation. SCHEDULES=1000000 sets the number
	nice -n 19 $(GO_TEST) -count=1 -v -timeout 0 -run '^TestRandomSchedulesMatchOracle$$' ./internal/schedule -rapid.checks=$(SCHEDULES) $(GOTEST_ARGS)

SEQUENCES ?= 100000
REAL_SEQUENCES ?= 20

.PHONY: test-sequences
test-sequences: runner ## Search for violations of the guarantees with new seeds. SEQUENCES=1000 REAL_SEQUENCES=5 set the numbers
	$(GO_TEST) -count=1 -v -timeout 0 -run '^TestSequences' ./test/sequences ./controllers/scheduledmachine ./controllers/internal/nodegate \
		-rapid.checks=$(SEQUENCES) -rapid.seed=$$(date +%s)000000 $(GOTEST_ARGS)
	$(GO_TEST) -count=1 -v -timeout 0 ./test/integration/sequences -sequences=$(REAL_SEQUENCES) -seed=$$RANDOM
	$(GO_TEST) -count=1 -v -timeout 0 ./test/integration/nodegate -ginkgo.focus=Sequences

REPEAT ?= 1

# The suites run go build for their images, so the link cache is passed through GOFLAGS.
.PHONY: test-e2e
test-e2e: runner binaries ## Run the suites on real nodes (needs root). REPEAT=10 runs them ten times
	@env $(BUILD_ENV) GOFLAGS="$(GOFLAGS) $(LINK_CACHE_FLAG)" \
		hack/scripts/test-e2e.sh $(REPEAT) $(GOTEST_ARGS) $(call slowest-first,$(E2E_PACKAGES))

.PHONY: test-compat
test-compat: ## Run the demo on the oldest supported Kubernetes and Cluster API (needs micromamba)
	@hack/scripts/test-compat.sh

.PHONY: servers
servers: runner ## Keep control planes running for repeated runs of a suite, until Ctrl-C
	@exec $(BIN)/run host

.PHONY: bench
bench: binaries ## Run the benchmarks of docs/benchmarks.md (some need root). ARGS=NAME runs one
	@echo "compiling the benchmarks"
	@$(GO) build -v -o $(BIN)/bench ./test/bench
	@exec $(BIN)/bench $(ARGS)

.PHONY: runner
runner: ## Build the test runner and the binaries that `make test` needs
	@exec $(PREPARE) run $(if $(LINKED),linkonce) manager kubectl-5spot $(CONTROL_PLANE_BINARIES) capi-core

.PHONY: binaries
binaries: export SERVERS := $(or $(SERVERS),build)
binaries: ## Build etcd, Kubernetes and Cluster API from their Go modules, and cache them in bin/
	@exec $(PREPARE)

##@ Develop

.PHONY: generate
generate: $(TOOLS)/controller-gen $(TOOLS)/crd-ref-docs ## Regenerate deepcopy functions, CRDs, RBAC, reference pages and dashboards
	$(TOOLS)/controller-gen object:headerFile=hack/boilerplate.go.txt paths=./api/... paths=./test/infrastructure/api/...
	$(TOOLS)/controller-gen crd paths=./api/... output:crd:dir=config/crd/bases
	$(TOOLS)/controller-gen crd paths=./test/infrastructure/api/... output:crd:dir=test/infrastructure/config/crd
	$(TOOLS)/controller-gen rbac:roleName=manager-role paths=. paths=./controllers/... paths=./exp/... paths=./internal/... output:rbac:dir=config/rbac
	@mkdir -p docs/reference
	$(TOOLS)/crd-ref-docs --source-path=api/v1alpha1 --config=hack/crd-ref-docs/config.yaml --templates-dir=hack/crd-ref-docs --renderer=markdown --output-path=docs/reference/api.md --log-level=ERROR
	$(GO) run ./hack/dashboards
	$(GO) run ./hack/reference

.PHONY: verify
verify: generate ## Check that generated files are up to date and that no released interface is broken
	@hack/scripts/verify.sh $(LINK_ONCE)

.PHONY: lint
lint: $(TOOLS)/golangci-lint ## Run gofmt and golangci-lint, which includes go vet
	@env $(BUILD_ENV) hack/scripts/lint.sh

.PHONY: lint-workflows
lint-workflows: ## Check the GitHub workflows with actionlint
	$(GO) run github.com/rhysd/actionlint/cmd/actionlint@v1.7.12

.PHONY: vulncheck
vulncheck: ## Check for known vulnerabilities with govulncheck (needs internet access)
	$(GO) run golang.org/x/vuln/cmd/govulncheck@v1.10.0 ./...

.PHONY: ci
ci: ## Run all checks that a change must pass (needs root)
	@.ci/run

.PHONY: docs
docs: ## Build the documentation website in bin/docs and check its links
	@$(GO) run ./hack/docs

# Some npm packages contain Go files. The go command ignores directories that start with an underscore.
PICTURES_DIR := $(BIN)/_pictures

.PHONY: pictures
pictures: binaries ## Regenerate the pictures in docs/images (needs npm; takes several minutes)
	@mkdir -p $(PICTURES_DIR) && cp hack/pictures/* $(PICTURES_DIR)/
	npm --prefix $(PICTURES_DIR) install --ignore-scripts --no-audit --no-fund --loglevel=error
	npm --prefix $(PICTURES_DIR) run build
	ARTIFACTS=$(CURDIR)/docs/images $(GO) test -count=1 ./test/calendar/
	PICTURES=$(CURDIR)/docs/images $(GO) test -count=1 -run FleetDashboard ./test/alerts/

.PHONY: time-zones
time-zones: ## Update the embedded time zone rules, which change several times a year (needs Debian)
	$(GO) run ./hack/timezones

.PHONY: clean
clean: ## Delete all build output
	rm -rf $(BIN)

.PHONY: help
help: ## Show this help
	@awk 'BEGIN {FS = ":.*##"; printf "Usage: make TARGET\n"} /^[a-zA-Z0-9_-]+:.*?##/ {printf "  %-18s %s\n", $$1, $$2} /^##@/ {printf "\n%s\n", substr($$0, 5)}' $(MAKEFILE_LIST)

##@ Deprecated

.PHONY: test-punctual test-patient measure measure-fleet
test-punctual: test-integration ## Use test-integration
test-patient: test-integration ## Use test-integration
measure: override ARGS += starts reboots nodes
measure: bench ## Use bench with ARGS='starts reboots nodes'
measure-fleet: override ARGS += clusters
measure-fleet: bench ## Use bench with ARGS=clusters
