# Start with `make demo` and `make test`. `make help` lists all targets.

SHELL := /bin/bash
.SHELLFLAGS := -eu -o pipefail -c
.DEFAULT_GOAL := help

BIN := bin
TOOLS := $(BIN)/tools
PREPARE := hack/scripts/prepare.sh
export GO ?= go

# Arguments for the targets demo, cluster, conformance, images and bench, for example ARGS=--help.
ARGS ?=
# Arguments for go test, for example GOTEST_ARGS='-run TestPlan -v'.
GOTEST_ARGS ?=
# The targets demo and test download etcd and Kubernetes. If that fails, they take them from conda-forge with
# micromamba, or build them. SERVERS=download, conda, build or the URL of a mirror selects the origin.

# All targets except test-race compile with the same settings, so they share Go's build cache.
export CGO_ENABLED := 0
export GOFLAGS := $(strip $(GOFLAGS) $(shell cat hack/pkg/compiler/flags.txt))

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
demo: ## Run the demo on local control planes. NODES=kubelet adds real nodes and Aether; ARGS=--exit exits at the end
	@exec $(PREPARE) demo kubectl-5spot $(CONTROL_PLANE_BINARIES) capi-core $(if $(filter kubelet,$(NODES)),$(NODE_BINARIES))
	@exec $(BIN)/demo $(if $(NODES),--nodes=$(NODES)) $(ARGS)

.PHONY: cluster
cluster: ## Run a local cluster with real nodes until Ctrl-C (needs root). NODES=3 sets the number of nodes
	@exec $(PREPARE) cluster $(CONTROL_PLANE_BINARIES) $(NODE_BINARIES) clusterctl \
		$(if $(findstring management,$(ARGS)),capi-core capi-kubeadm-bootstrap kubeadm)
	@exec $(BIN)/cluster $(if $(NODES),--nodes=$(NODES)) $(ARGS)

# The module of the command requires old versions on purpose. That of the example has current ones, which Dependabot updates.
CONFORMANCE_GO := GOWORK=off $(GO) -C test/conformance/example
CONFORMANCE_COMMAND := github.com/5spot/cluster-api-addon-provider-5spot/test/conformance/cmd/conformance

.PHONY: conformance
conformance: ## Test schedules with your providers. It creates hosts. ARGS='--kubeconfig FILE --machine-deployment NAME'
	@echo "compiling the test (the first time takes a few minutes)"
	@env $(BUILD_ENV) $(CONFORMANCE_GO) build -ldflags "-s -w" -o $(CURDIR)/$(BIN)/conformance $(CONFORMANCE_COMMAND)
	@exec $(BIN)/conformance $(ARGS)

.PHONY: build
build: ## Build the manager as bin/manager
	env $(BUILD_ENV) $(GO) build -ldflags "-s -w" -o $(BIN)/manager .

.PHONY: plugin
plugin: ## Build the kubectl plugin as bin/kubectl-5spot. Put it on your PATH to use it
	env $(BUILD_ENV) $(GO) build -ldflags "-s -w" -o $(BIN)/kubectl-5spot ./cmd/kubectl-5spot

##@ Headlamp plugin (these targets need Node.js 22 or micromamba)

HEADLAMP_NPM := hack/scripts/with-node.sh npm --prefix exp/headlamp
HEADLAMP_MODULES := exp/headlamp/node_modules/.package-lock.json
HEADLAMP_ARCHIVE := $(BIN)/headlamp-5spot.tar.gz

$(HEADLAMP_MODULES): exp/headlamp/package.json exp/headlamp/package-lock.json
	$(HEADLAMP_NPM) ci

.PHONY: headlamp-plugin
headlamp-plugin: $(HEADLAMP_MODULES) ## Build the Headlamp plugin as bin/headlamp-5spot.tar.gz
	$(HEADLAMP_NPM) run package -- "$(abspath $(HEADLAMP_ARCHIVE))" $(VERSION)

.PHONY: check-headlamp
check-headlamp: $(HEADLAMP_MODULES) ## Run the type checker, the linter and the component tests of the plugin
	$(HEADLAMP_NPM) run check

.PHONY: test-headlamp
test-headlamp: ## Test the plugin in Chromium, with the Headlamp in HEADLAMP_SERVER and HEADLAMP_FRONTEND
	$(if $(and $(HEADLAMP_SERVER),$(HEADLAMP_FRONTEND)),,$(error This test needs Headlamp. Set HEADLAMP_SERVER to its \
		headlamp-server binary, and HEADLAMP_FRONTEND to the directory with its index.html))
	@$(MAKE) --no-print-directory headlamp-plugin
	HEADLAMP_SERVER="$$(realpath "$(HEADLAMP_SERVER)")" HEADLAMP_FRONTEND="$$(realpath "$(HEADLAMP_FRONTEND)")" \
		$(GO_TEST) -count=1 -timeout 45m -tags headlamp ./test/headlamp $(GOTEST_ARGS)

##@ Release (these targets accept VERSION, REPOSITORY, REGISTRY, TAG and PLATFORMS)

# Without VERSION, these targets build a development version whose images are tagged dev.
VERSION ?=
# REPOSITORY is the GitHub repository that publishes the release, as OWNER/NAME. It decides every link in the
# release, and the default registry. Image names must be in lower case.
REPOSITORY ?=
REGISTRY_HOST ?= ghcr.io
REGISTRY ?= $(if $(REPOSITORY),$(REGISTRY_HOST)/$(shell dirname '$(REPOSITORY)' | tr A-Z a-z))
TAG ?= $(VERSION)
# PLATFORMS limits the images and the kubectl plugin to some Linux platforms, for example linux/amd64.
PLATFORMS ?=
IMAGE_FLAGS := $(strip $(if $(REGISTRY),--registry=$(REGISTRY)) $(if $(TAG),--tag=$(TAG)) \
	$(if $(REPOSITORY),--github-repository=$(REPOSITORY)) $(if $(PLATFORMS),--platforms=$(PLATFORMS)))
RELEASE_FLAGS := --out=$(BIN)/release $(if $(VERSION),--version=$(VERSION)) $(IMAGE_FLAGS)
require-version = $(if $(VERSION),,$(error VERSION is not set. Set it to the version of the release, for example VERSION=v0.2.0))

.PHONY: images
images: ## Build the container images in bin/images. ARGS=--push also pushes them
	$(GO) run ./hack/images --out=$(BIN)/images $(IMAGE_FLAGS) $(ARGS)

.PHONY: release-artifacts
release-artifacts: ## Write the manifests and the archives of the kubectl plugin to bin/release
	@$(GO) run ./hack/release-artifacts $(RELEASE_FLAGS)

.PHONY: release-manifests
release-manifests: ## Write only the manifests to bin/release
	@$(GO) run ./hack/release-artifacts --plugin=false $(RELEASE_FLAGS)

.PHONY: local-repository
local-repository: ## Add a release to a local clusterctl repository in bin/repository
	@$(GO) run ./hack/release-artifacts --repository=bin/repository $(RELEASE_FLAGS)

.PHONY: release-check
release-check: ## Check that VERSION is new, and that metadata.yaml has its release series
	$(require-version)
	@$(GO) run ./hack/release-artifacts --check $(RELEASE_FLAGS)

.PHONY: release-files
release-files: headlamp-plugin ## Write all files of a GitHub release to bin/release, after `make images ARGS=--push` (needs syft or micromamba)
	$(require-version)
	@source hack/scripts/require.sh && require syft 1.44.0 && \
		$(GO) run ./hack/release-artifacts --pushed-images=$(BIN)/images --include=$(HEADLAMP_ARCHIVE) $(RELEASE_FLAGS)

# A draft has no tag. Publishing it creates the tag at the target, so clusterctl never sees a tag without a release.
.PHONY: release-upload
release-upload: ## Create a draft GitHub release from the result of release-files (needs gh)
	$(require-version)
	gh release create $(VERSION) --draft --target "$$(git rev-parse HEAD)" --title $(VERSION) \
		$(if $(REPOSITORY),--repo $(REPOSITORY)) $(if $(findstring -,$(VERSION)),--prerelease) \
		--notes-file $(BIN)/release-notes.md --generate-notes $(BIN)/release/*

.PHONY: release-draft
release-draft: release-files ## Run release-files and release-upload
	@$(MAKE) --no-print-directory release-upload

##@ Test

# test/conformance has its own modules, which test/integration/conformance builds and runs.
TEST_FILES := $(shell find . \( -path ./bin -o -path ./test/conformance -o -name '.?*' -o -name testdata -o -name node_modules \) -prune -o -name '*_test.go' -print)
packages-of = $(sort $(patsubst %/,%,$(dir $(1))))
# tagged CONSTRAINT returns the packages in which a test file has that build constraint. test/tags_test.go lists them.
tagged = $(call packages-of,$(shell grep -lx '//go:build $(1)' $(TEST_FILES)))
UNTAGGED_PACKAGES := $(call packages-of,$(shell grep -L '^//go:build' $(TEST_FILES)))
# `make test` leaves the tests of our tooling to `make test-extended`.
TOOLING := ./hack/% ./test/cmd/% ./test/pkg/%

UNIT_PACKAGES := $(filter-out $(TOOLING),$(UNTAGGED_PACKAGES))
INTEGRATION_PACKAGES := $(call tagged,integration)
MAIN_PATH_PACKAGES := $(call packages-of,$(shell grep -lF expectations.MainPath $(filter ./test/integration/%,$(TEST_FILES))))
EXTENDED_PACKAGES := $(sort $(call tagged,extended) $(filter $(TOOLING),$(UNTAGGED_PACKAGES)))
PERIODIC_PACKAGES := $(call tagged,periodic)
E2E_PACKAGES := $(call tagged,e2e)
PERIODIC_E2E_PACKAGES := $(call tagged,e2e && periodic)

# Packages whose goroutines share memory. They also run with the race detector.
RACE_PACKAGES := $(addprefix ./agent/,conflist guard remover server socket) ./controllers/... ./internal/kube/queue ./internal/kube/availability ./controllers/internal/events ./internal/workload/... ./controllers/internal/throttle ./internal/nodes ./test/integration/nodetaints

# slowest-first PACKAGES reorders packages, because a run ends sooner if the slowest suites start first.
# booking and kubectl start later: together with scheduledpool, they would overload their shared API server.
SLOWEST := $(addprefix ./test/integration/,operations scheduledpool scheduledmachine) ./test/sequences \
	$(addprefix ./test/integration/,crash aetherinstallation) ./controllers/scheduledmachine \
	$(addprefix ./test/e2e/,clusterctl providers aether kubeadm)
slowest-first = $(filter $(1),$(SLOWEST)) $(call suites-first,$(filter-out $(SLOWEST),$(1)))
suites-first = $(filter ./test/integration/%,$(1)) $(filter-out ./test/integration/%,$(1))

# The number of packages that are tested in parallel. Suites mostly wait, so it may exceed the number of CPUs.
LANES ?= 4
LINK_CACHE_FLAG = $(if $(LINKED),'-toolexec=$(abspath $(BIN)/linkonce $(LINKED))')
# Go's test cache does not notice the sources of a program that a test builds. Many of the slower tests build one.
COUNT_FLAG = -count=1
# Tests run with -vet=off, because `make lint` runs go vet.
GO_TEST := $(GO) test -vet=off
PREBUILD = env $(BUILD_ENV) $(GO) run ./test/cmd/prebuild
# BATCH runs a command with the batch scheduling policy of Linux, under which the servers preempt each other less often.
BATCH = $(shell chrt --batch 0 echo chrt --batch 0 2> /dev/null)
comma := ,
# tags-flag TAGS turns a list of build tags into a flag for the go command.
tags-flag = -tags=$(subst $() ,$(comma),$(1))
# compile TAGS,PACKAGES compiles tests before any of them runs, so that no spec competes with the compiler.
compile = env $(BUILD_ENV) hack/scripts/compile-tests.sh $(call tags-flag,$(1)) $(2)
# run-suites TAGS,LABEL_FILTER,PACKAGES runs tests beside a shared management cluster. GOGC trades memory for CPU time.
run-suites = $(call compile,$(1),$(3)) && $(BATCH) env GOGC=400 $(BUILD_ENV) SPECS='$(2)' \
	$(BIN)/run $(call tags-flag,$(1)) -vet=off -p $(LANES) -timeout 45m $(COUNT_FLAG) $(LINK_CACHE_FLAG) $(GOTEST_ARGS) $(call slowest-first,$(3))
# run-on-nodes TAGS,LABEL_FILTER,PACKAGES runs suites on real nodes. They link their images, so the link cache is in GOFLAGS.
run-on-nodes = $(call compile,$(1),$(3)) && env $(BUILD_ENV) SPECS='$(2)' GOFLAGS="$(GOFLAGS) $(LINK_CACHE_FLAG)" \
	hack/scripts/test-e2e.sh $(REPEAT) $(call tags-flag,$(1)) $(GOTEST_ARGS) $(call slowest-first,$(3))

.PHONY: test
test: COUNT_FLAG =
test: runner ## Run the unit tests and the main paths on real control planes
	@$(call run-suites,integration,main && !periodic,$(MAIN_PATH_PACKAGES) $(UNIT_PACKAGES))

.PHONY: test-unit
test-unit: ## Run only the unit and property tests
	@$(GO_TEST) $(GOTEST_ARGS) $(UNIT_PACKAGES)

.PHONY: test-extended
test-extended: prebuild-latest-release prebuild-flux ## Test variations of the main paths, upgrades, crash recovery, embedding, alert rules and the tooling, as CI does
	@$(call run-suites,integration extended,!main && !periodic,$(sort $(INTEGRATION_PACKAGES) $(EXTENDED_PACKAGES)))

.PHONY: test-nodes
test-nodes: prebuild-nodes ## Test each main path on real nodes, as CI does (needs root)
	@$(call run-on-nodes,e2e,!periodic,$(E2E_PACKAGES))

# Each part NAME is the target test-NAME. .github/workflows/periodic.yaml runs one job for each.
PARTS ?= specs recovery slow e2e race schedules sequences fuzz compat conda images

.PHONY: test-periodic
test-periodic: ## Run the parts below, which CI leaves out (needs root and micromamba). PARTS='race fuzz' selects some
	@+hack/scripts/test-periodic.sh $(PARTS)

.PHONY: list-parts
list-parts: ## Print the names of the parts of test-periodic
	@echo $(PARTS)

# The parts run all specs of their suites, so only the unit tests remain.
.PHONY: test-all
test-all: test-unit test-periodic ## Run all tests (needs root and micromamba; installs missing packages with apt-get)

.PHONY: test-integration
test-integration: test-specs test-recovery test-slow ## Run all specs of all suites on real control planes

##@ Parts of test-periodic

.PHONY: test-specs
test-specs: prebuild-latest-release prebuild-earlier-releases ## Run all specs of the suites with the tag integration
	@$(call run-suites,integration,,$(INTEGRATION_PACKAGES))

.PHONY: test-recovery
test-recovery: prebuild-latest-release prebuild-earlier-releases prebuild-neighbors ## Run all specs of the suites with the tag extended
	@$(call run-suites,extended,,$(EXTENDED_PACKAGES))

.PHONY: test-slow
test-slow: LANES = 2
test-slow: prebuild-neighbors ## Run the suites for GitOps tools, outages, metrics, templates and browsers
	@$(call run-suites,periodic,,$(PERIODIC_PACKAGES))

# The sequence tests run one reconcile at a time, so the race detector would only slow them down.
.PHONY: test-race
test-race: runner ## Test concurrent code with the race detector (needs a C compiler)
	env $(BUILD_ENV) CGO_ENABLED=1 $(GO_TEST) -tags=integration -exec 'env -u GOGC' -race -skip '^TestSequences$$' -trimpath=false -p 2 -timeout 30m \
		$(COUNT_FLAG) $(LINK_CACHE_FLAG) $(GOTEST_ARGS) $(RACE_PACKAGES)

# The default takes about two minutes of CPU time.
SCHEDULES ?= 100000

.PHONY: test-schedules
test-schedules: ## Compare random schedules with a reference implementation. SCHEDULES=1000000 sets the number
	$(GO_TEST) -count=1 -v -timeout 0 -run '^TestRandomSchedulesMatchOracle$$' ./internal/schedule -rapid.seed=0 -rapid.checks=$(SCHEDULES) $(GOTEST_ARGS)

.PHONY: test-sequences
test-sequences: runner ## Search for violations of the guarantees with new seeds. MODEL_SECONDS=1200 sets the time, and CHECKS=all runs all checks
	@hack/scripts/test-sequences.sh $(GOTEST_ARGS)

FUZZTIME ?= 30s

.PHONY: test-fuzz
test-fuzz: ## Run each fuzz target. FUZZTIME=5m sets the time for each
	@hack/scripts/test-fuzz.sh $(FUZZTIME)

REPEAT ?= 1

.PHONY: test-e2e
test-e2e: prebuild-nodes ## Run all specs on real nodes (needs root). REPEAT=10 runs them ten times
	@$(call run-on-nodes,e2e periodic,,$(E2E_PACKAGES) $(PERIODIC_E2E_PACKAGES))

.PHONY: test-compat
test-compat: ## Run the demo on the oldest supported Kubernetes and Cluster API, and the policies on the newest Kubernetes (needs micromamba)
	@hack/scripts/test-compat.sh
	@hack/scripts/test-compat-newest.sh

.PHONY: test-conda
test-conda: ## Run the suites with the tag integration on the servers of conda-forge (needs micromamba)
	@$(MAKE) --no-print-directory runner SERVERS=conda
	@export SERVERS=conda && $(call run-suites,integration,!periodic,$(INTEGRATION_PACKAGES))

.PHONY: test-images
test-images: images release-artifacts ## Build the images and files of a release for all platforms

##@ Prepare and measure

.PHONY: servers
servers: runner ## Keep control planes running for repeated runs of a suite, until Ctrl-C
	@exec $(BIN)/run host

# Each benchmark builds the programs that it uses, but does not download them.
.PHONY: bench
bench: export SERVERS := $(or $(SERVERS),build)
bench: ## Run the benchmarks of docs/benchmarks.md (some need root). ARGS=NAME runs one
	@$(if $(filter-out build,$(SERVERS)),exec $(PREPARE) $(CONTROL_PLANE_BINARIES))
	@echo "compiling the benchmarks"
	@$(GO) build -v -o $(BIN)/bench ./test/cmd/bench
	@exec $(BIN)/bench $(ARGS)

.PHONY: runner
runner: ## Build the test runner and the binaries that `make test` needs
	@exec $(PREPARE) run $(if $(LINKED),linkonce) manager kubectl-5spot $(CONTROL_PLANE_BINARIES) capi-core

.PHONY: binaries
binaries: export SERVERS := $(or $(SERVERS),build)
binaries: ## Build etcd, Kubernetes and Cluster API from their Go modules, and cache them in bin/
	@exec $(PREPARE)

prebuild-%: binaries runner
	@$(PREBUILD) $*

.PHONY: prebuild
prebuild: prebuild-latest-release prebuild-flux prebuild-nodes $(addprefix $(TOOLS)/,controller-gen crd-ref-docs golangci-lint) ## Build everything that CI runs
	@$(call compile,integration,$(INTEGRATION_PACKAGES) $(UNIT_PACKAGES))
	@$(call compile,extended e2e,$(EXTENDED_PACKAGES) $(E2E_PACKAGES))

##@ Develop

.PHONY: generate
generate: $(TOOLS)/controller-gen $(TOOLS)/crd-ref-docs ## Regenerate deepcopy functions, CRDs, RBAC, ClusterClass variables, reference pages and dashboards
	$(TOOLS)/controller-gen object:headerFile=hack/boilerplate.go.txt paths=./api/... paths=./test/pkg/infrastructure/api/...
	$(TOOLS)/controller-gen crd paths=./api/... output:crd:dir=config/crd/bases
	$(TOOLS)/controller-gen crd paths=./test/pkg/infrastructure/api/... output:crd:dir=test/pkg/infrastructure/config/crd
	$(TOOLS)/controller-gen rbac:roleName=manager-role paths=. paths=./controllers/... paths=./exp/... paths=./internal/... output:rbac:dir=config/rbac
	@mkdir -p docs/reference
	$(TOOLS)/crd-ref-docs --source-path=api/v1alpha1 --config=hack/crd-ref-docs/config.yaml --templates-dir=hack/crd-ref-docs --renderer=markdown --output-path=docs/reference/api.md --log-level=ERROR
	$(GO) run ./hack/classvariables
	$(GO) run ./hack/dashboards
	$(GO) run ./hack/patchschema
	UPDATE_VERDICTS=1 $(GO) test -count=1 ./controllers/fleet -run ShowTheRankOfEveryReason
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
	$(CONFORMANCE_GO) run golang.org/x/vuln/cmd/govulncheck@v1.10.0 $(CONFORMANCE_COMMAND)

.PHONY: ci
ci: ## Run all checks that a change must pass (needs root)
	@.ci/run

.PHONY: docs
docs: ## Build the documentation website and check its links (needs micromamba, or mdbook and lychee)
	@hack/scripts/build-docs.sh

# Some npm packages contain Go files. The go command ignores directories that start with an underscore.
PICTURES_DIR := $(BIN)/_pictures

.PHONY: pictures
pictures: binaries ## Regenerate the pictures in docs/images (needs npm; takes several minutes)
	@mkdir -p $(PICTURES_DIR) && cp hack/pictures/* $(PICTURES_DIR)/
	npm --prefix $(PICTURES_DIR) install --ignore-scripts --no-audit --no-fund --loglevel=error
	npm --prefix $(PICTURES_DIR) run build
	ARTIFACTS=$(CURDIR)/docs/images $(GO) test -tags=periodic -count=1 ./test/calendar/
	PICTURES=$(CURDIR)/docs/images $(GO) test -tags=extended -count=1 -run FleetDashboard ./test/alerts/

.PHONY: time-zones
time-zones: ## Update the embedded time zone rules, which change several times a year (needs Debian)
	$(GO) run ./hack/timezones

.PHONY: clean
clean: ## Delete all build output
	rm -rf $(BIN) exp/headlamp/dist exp/headlamp/node_modules

.PHONY: help
help: ## Show this help
	@awk 'BEGIN {FS = ":.*##"; printf "Usage: make TARGET\n"} /^[a-zA-Z0-9_-]+:.*?##/ {printf "  %-18s %s\n", $$1, $$2} /^##@/ {printf "\n%s\n", substr($$0, 5)}' $(MAKEFILE_LIST)

##@ Deprecated

.PHONY: test-thorough test-others test-punctual test-patient measure measure-fleet
test-thorough: test-integration ## Use test-integration
test-others: test-recovery test-slow ## Use test-recovery and test-slow
test-punctual: test-integration ## Use test-integration
test-patient: test-integration ## Use test-integration
measure: override ARGS += starts reboots nodes
measure: bench ## Use bench with ARGS='starts reboots nodes'
measure-fleet: override ARGS += clusters
measure-fleet: bench ## Use bench with ARGS=clusters
