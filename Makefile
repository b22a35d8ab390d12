# The two commands to know: `make demo` and `make test`. `make help` lists all.

SHELL := /bin/bash
.SHELLFLAGS := -eu -o pipefail -c
.DEFAULT_GOAL := help

BIN := bin
TOOLS := $(BIN)/tools
GO ?= go
# ARGS goes to the demo (ARGS=--exit ends it by itself) and to the images.
ARGS ?=
# The demo and the cluster fetch released servers. SERVERS=build builds them instead,
# SERVERS=https://mirror.example.com/servers names a mirror.
# GOTEST_ARGS goes to every go test, such as GOTEST_ARGS='-run TestPlan -v'.
GOTEST_ARGS ?=

# What is compiled for one command serves all others, but for tests with the race detector,
# which needs cgo.
export CGO_ENABLED := 0
export GOFLAGS := $(strip $(GOFLAGS) -trimpath)
# Compilers and the linter spend a fifth less time where they collect their garbage less often.
# What they make is to run as it does elsewhere.
HASTE := GOGC=400
# Dozens of servers wake each other all the time. As batch jobs of Linux they let whoever runs go on
# for its turn, and need a tenth less processor time. Not for the demo, nor for what measures.
BATCH = $(shell chrt --batch 0 true 2> /dev/null && echo chrt --batch 0)
# The linter vets. go test would do it again, dependencies included, for each way of compiling them.
TEST := $(GO) test -vet=off
RACE = $(BATCH) env $(HASTE) CGO_ENABLED=1 $(TEST) -exec 'env -u GOGC' -race -trimpath=false

# Go's flag with which tools and servers are kept beside the programs of tests. It is for .ci/run, whose bin/ is new each time.
LINK_ONCE ?=

# build-tool NAME PACKAGE: builds a pinned tool once for each state of hack/tools/go.sum.
define build-tool
$(TOOLS)/$(1): hack/tools/go.mod hack/tools/go.sum
	@echo "building $(1) (once, cached in $(TOOLS))"
	@env $(HASTE) $(GO) -C hack/tools build $(LINK_ONCE) -ldflags "-s -w" -o $(CURDIR)/$(TOOLS)/$(1) $(2)
	@touch $$@
endef
$(eval $(call build-tool,controller-gen,sigs.k8s.io/controller-tools/cmd/controller-gen))
$(eval $(call build-tool,crd-ref-docs,github.com/elastic/crd-ref-docs))
$(eval $(call build-tool,golangci-lint,github.com/golangci/golangci-lint/v2/cmd/golangci-lint))

# prepare PROGRAMS: has programs ready, and says all the while how far it is. What does so has to
# be compiled itself: Go names each package whose turn comes, which are counted here, and told by the
# clock, since one package or the linker may take long. The bash of macOS tells the end of what is
# read from a timeout by nothing but the time that it took.
define prepare
@mkdir -p $(BIN)
@env $(HASTE) GOTMPDIR=$(CURDIR)/$(BIN) $(GO) build -v -o $(BIN)/binaries ./test/harness/cmd/binaries 2>&1 | { \
	n=0; told=$$SECONDS; while asked=$$SECONDS; do \
		if IFS= read -r -t 2 line; then case "$$line" in *' '*) echo "$$line" ;; *) n=$$((n + 1)) ;; esac; \
		elif ((SECONDS == asked)); then break; fi; \
		if ((SECONDS - told >= 3)); then told=$$SECONDS; echo "step 1 of $(if $(1),3,2): compiling what builds the rest: $$n of some 200 packages"; fi; \
	done; }
@exec $(BIN)/binaries $(1)
endef

##@ Use

.PHONY: demo
demo: ## Show the main job on real control planes; NODES=kubelet with real nodes, ARGS=--exit ends it by itself
	$(call prepare,demo kubectl-5spot etcd kube-apiserver kube-controller-manager capi-core kubectl \
		$(if $(filter kubelet,$(NODES)),kube-scheduler kubelet kube-proxy) > /dev/null)
	@exec $(BIN)/demo $(if $(NODES),--nodes=$(NODES)) $(ARGS)

.PHONY: cluster
cluster: ## Run a cluster of real nodes until Ctrl-C, as root; NODES=2 says how many
	$(call prepare,cluster etcd kube-apiserver kube-controller-manager kube-scheduler kubelet kube-proxy kubectl clusterctl \
		$(if $(findstring management,$(ARGS)),capi-core capi-kubeadm-bootstrap kubeadm) > /dev/null)
	@exec $(BIN)/cluster $(if $(NODES),--nodes=$(NODES)) $(ARGS)

.PHONY: build
build: ## Build the manager into bin/manager
	env $(HASTE) $(GO) build -ldflags "-s -w" -o $(BIN)/manager .

.PHONY: plugin
plugin: ## Build the kubectl plugin into bin/kubectl-5spot; kubectl finds it in the PATH
	env $(HASTE) $(GO) build -ldflags "-s -w" -o $(BIN)/kubectl-5spot ./cmd/kubectl-5spot

# What is released is called so; without VERSION it is what comes next, with images tagged dev.
VERSION ?=
REGISTRY ?=
TAG ?= $(VERSION)
IMAGE := $(if $(REGISTRY),--registry=$(REGISTRY)) $(if $(TAG),--tag=$(TAG))
RELEASE := $(if $(VERSION),--version=$(VERSION)) $(IMAGE)
# Another Go makes other bytes of the same sources, if only its last number differs. A release is
# built by this one wherever that is done: the go command fetches it (https://go.dev/doc/toolchain).
ifneq ($(VERSION),)
images release-artifacts: export GOTOOLCHAIN := go1.26.8
endif

.PHONY: images
images: ## Build the container images into bin/images; REGISTRY=R ARGS=--push pushes them, ARGS=--help tells more
	$(GO) run ./hack/images $(IMAGE) $(ARGS)

.PHONY: release-artifacts
release-artifacts: ## Write the files of a release into bin/release; VERSION=v0.1.0, REGISTRY and TAG say which
	@$(GO) run ./hack/release-artifacts $(RELEASE)

.PHONY: local-repository
local-repository: ## Add a release to a clusterctl repository in bin/repository; VERSION, REGISTRY and TAG as above
	@$(GO) run ./hack/release-artifacts --repository=bin/repository $(RELEASE)

##@ Test

# What needs no server.
UNITS := . ./agent/... ./api/... ./cmd/... ./config/... ./controllers/... ./exp/... ./internal/... ./test/cluster/ ./test/environment/ ./test/images/... ./test/doctest/ ./test/run/
# Suites on real API servers, whose specs labelled thorough are left to test-all. Those that take
# longest come first.
SUITES := $(addprefix ./test/integration/,nodetaints lifecycle installation crash agent guard kubectl topology extension aetheraddon taints admission noadmission)
# What test-all runs besides: suites that show what only a clean machine, clusterctl, Prometheus
# or a browser can, and the tests of what builds images and releases, and of the tools of tests.
OTHERS := $(addprefix ./test/integration/,outage scale kubeadm templates metrics release install move gitops) ./test/infrastructure/... ./test/alerts ./test/calendar \
	./hack/compatibility ./hack/pkg/... \
	$(addprefix ./test/harness/,binaries capi cmd/... controlplane crds fault kubeconfig ports process prometheus versions workdir)
# Where goroutines of ours share memory.
RACED := $(addprefix ./agent/,conflist guard remover server socket) ./controllers/... ./internal/queue ./internal/nodes ./test/integration/nodetaints

# Where the programs of tests are kept, to be linked again only when their code has changed.
LINKED ?= $(BIN)/tests
ONCE = '-toolexec=$(abspath $(BIN)/linkonce $(LINKED))'

# Suites mostly wait, so more of them run side by side than there are processors.
RUN = $(BATCH) env $(HASTE) $(BIN)/run -vet=off -p $(LANES) -timeout 30m $(ONCE)
LANES ?= 4

.PHONY: runner
runner:
	$(call prepare,run linkonce manager kubectl-5spot etcd kube-apiserver kube-controller-manager capi-core kubectl > /dev/null)

.PHONY: test
test: runner ## Run what proves a change within minutes: unit tests, and suites on real control planes
	@SPECS='!thorough' $(RUN) $(GOTEST_ARGS) $(SUITES) $(UNITS)

# No more side by side than keeps the processors busy: servers, kubelets and specs that wait use them too,
# for as long as their suite lasts.
THEN = $(MAKE) --no-print-directory -j 3 -o runner -o binaries

.PHONY: test-all
test-all: test binaries ## Run every test; installs with apt-get what is missing, and has real nodes, as root
	@+$(THEN) test-e2e test-race test-schedules
	@+$(THEN) LANES=2 test-specs test-others

.PHONY: servers
servers: runner ## Keep control planes up for suites that one runs again and again, until Ctrl-C
	@exec $(BIN)/run host

.PHONY: test-unit
test-unit: ## Run the unit and property tests alone
	$(TEST) $(GOTEST_ARGS) $(UNITS)

.PHONY: test-integration test-punctual test-patient
test-integration test-punctual test-patient: runner binaries ## Run all suites on real control planes, whole
	@$(RUN) $(GOTEST_ARGS) $(SUITES) $(OTHERS)

.PHONY: test-thorough test-specs test-others
test-thorough: test-specs test-others ## Run what make test leaves out, but for test-race and test-e2e

# Suites that test-race runs are whole there. Those without such specs need not be linked.
test-specs: runner
	@SPECS=thorough $(RUN) $(GOTEST_ARGS) $(filter $(patsubst %/,./%,$(dir $(shell grep -lr expectations.Thorough test/integration))),$(filter-out $(RACED),$(SUITES)))

test-others: runner binaries
	@$(RUN) $(GOTEST_ARGS) $(OTHERS)

.PHONY: test-race
test-race: runner ## Run what shares memory between goroutines with the race detector, which needs a C compiler
	$(RACE) -p 2 -timeout 30m $(ONCE) $(GOTEST_ARGS) $(RACED)

# As many as two minutes of a processor allow.
SCHEDULES ?= 100000

# With nice, they take what suites beside them leave idle.
.PHONY: test-schedules
test-schedules: ## Hold random schedules against a reading of the clock; SCHEDULES=1000000 makes it a million
	nice -n 19 $(TEST) -count=1 -v -timeout 0 -run '^TestManySchedules$$' ./internal/schedule -rapid.checks=$(SCHEDULES) $(GOTEST_ARGS)

# How many times in a row test-e2e runs.
REPEAT ?= 1
# Those that take longest come first.
ON_NODES := ./test/e2e/clusterctl ./test/e2e/aether ./test/e2e/kubeadm ./test/e2e/... ./test/harness/nodes/

# The suites build the same images, by go commands of their own: GOFLAGS reaches those.
.PHONY: test-e2e
test-e2e: runner binaries ## Run the suites on real nodes, as root; REPEAT=10 runs them ten times
	@$(GO) build -o $(BIN)/clean ./test/harness/cmd/clean
	@for run in $$(seq $(REPEAT)); do \
		echo "run $$run of $(REPEAT)"; \
		: > $(BIN)/told; \
		passed=0; $(BATCH) $(BIN)/clean env $(HASTE) GOFLAGS="$(GOFLAGS) $(ONCE)" TOLD=$(abspath $(BIN))/told $(TEST) -count=1 -p 3 -timeout 30m $(GOTEST_ARGS) $(ON_NODES) || passed=$$?; \
		cat $(BIN)/told; ((passed == 0)); \
	done

.PHONY: bench
bench: binaries ## Take every figure of docs/benchmarks.md, as root; ARGS=NAME takes one, ARGS=--help tells more
	@echo "compiling the measurements"
	@$(GO) build -v -o $(BIN)/bench ./test/bench
	@exec $(BIN)/bench $(ARGS)

# The rows that they took before there was one table.
.PHONY: measure measure-fleet
measure: override ARGS += starts reboots nodes
measure-fleet: override ARGS += clusters
measure measure-fleet: bench

.PHONY: binaries
binaries: export SERVERS := $(or $(SERVERS),build)
binaries: ## Build etcd, Kubernetes and Cluster API from their Go modules into bin/, once
	$(call prepare)

##@ Develop

.PHONY: generate
generate: $(TOOLS)/controller-gen $(TOOLS)/crd-ref-docs ## Regenerate deepcopy, CRDs, RBAC, the references in docs/ and the dashboards
	$(TOOLS)/controller-gen object:headerFile=hack/boilerplate.go.txt paths=./api/... paths=./test/infrastructure/api/...
	$(TOOLS)/controller-gen crd paths=./api/... output:crd:dir=config/crd/bases
	$(TOOLS)/controller-gen crd paths=./test/infrastructure/api/... output:crd:dir=test/infrastructure/config/crd
	$(TOOLS)/controller-gen rbac:roleName=manager-role paths=. paths=./controllers/... paths=./exp/... output:rbac:dir=config/rbac
	@mkdir -p docs/reference
	$(TOOLS)/crd-ref-docs --source-path=api/v1alpha1 --config=hack/crd-ref-docs/config.yaml --templates-dir=hack/crd-ref-docs --renderer=markdown --output-path=docs/reference/api.md --log-level=ERROR
	$(GO) run ./hack/dashboards
	$(GO) run ./hack/reference

.PHONY: time-zones
time-zones: ## Take over the current time zone rules, on Debian; they change several times a year
	$(GO) run ./hack/timezones

# Some npm packages have Go files; the go command sees none in a folder with that first letter.
PAGE := $(BIN)/_pictures

.PHONY: pictures
pictures: binaries ## Draw the pictures in docs/images anew; needs npm, and some minutes
	@mkdir -p $(PAGE) && cp hack/pictures/* $(PAGE)/
	npm --prefix $(PAGE) install --ignore-scripts --no-audit --no-fund --loglevel=error
	npm --prefix $(PAGE) run build
	ARTIFACTS=$(CURDIR)/docs/images $(GO) test -count=1 ./test/calendar/
	PICTURES=$(CURDIR)/docs/images $(GO) test -count=1 -timeout 20m ./test/integration/metrics/ -ginkgo.focus='are seen on the dashboards'

.PHONY: verify
verify: generate ## Fail where a generated file or go.mod is stale, or what was released would break
	$(GO) mod tidy
	$(GO) -C hack/binaries mod tidy
	$(GO) -C hack/gitops mod tidy
	$(GO) -C hack/flannel mod tidy
	$(GO) -C hack/runtimes mod tidy
	@dirty="$$(git status --porcelain -- api config docs templates test/infrastructure go.mod go.sum hack)"; \
	if [ -n "$$dirty" ]; then echo "stale, or not committed; run 'make generate' and commit:"; echo "$$dirty"; git --no-pager diff -- api config docs templates test/infrastructure go.mod go.sum hack | head -100; exit 1; fi
	@broken=0; $(GO) run ./hack/compatibility || broken=1; \
	$(TEST) $(LINK_ONCE) -run 'OfARelease$$' $(addprefix ./,$(dir $(shell git ls-files '*/released_test.go'))) || broken=1; exit $$broken
	@forgotten="$$(comm -13 <($(GO) list $(UNITS) $(SUITES) $(OTHERS) $(ON_NODES) | sort -u) \
		<($(GO) list -f '{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}' ./... | sort -u))"; \
	if [ -n "$$forgotten" ]; then echo "no target runs the tests of these; add them to UNITS, SUITES or OTHERS:"; echo "$$forgotten"; exit 1; fi
	@echo "generated files are up to date, and what was released goes on working"

.PHONY: docs
docs: ## Make a website of the documentation in bin/docs, and fail where a link leads nowhere
	@$(GO) run ./hack/docs

# To read all dependencies takes the linter minutes, so what it has learnt is kept wherever Go's cache is.
# But for findings in other checkouts: it would look for their files there, which may be gone.
lint: export GOLANGCI_LINT_CACHE = $(shell $(GO) env GOCACHE)/lint

.PHONY: lint
lint: $(TOOLS)/golangci-lint ## Run gofmt, and the linter with all that go vet finds
	@unformatted="$$(gofmt -l $$(git ls-files '*.go'))"; if [ -n "$$unformatted" ]; then echo "gofmt these:"; echo "$$unformatted"; exit 1; fi
	@grep -rlsF FromLinter "$$GOLANGCI_LINT_CACHE" | while read -r found; do \
		if grep -qsF .go "$$found" && ! grep -qsF "$(CURDIR)/" "$$found"; then rm -f "$$found"; fi; done || true
	env $(HASTE) $(TOOLS)/golangci-lint run --allow-parallel-runners

.PHONY: clean
clean: ## Remove everything that was built
	rm -rf $(BIN)

.PHONY: help
help: ## Show this help
	@awk 'BEGIN {FS = ":.*##"; printf "Usage: make TARGET\n"} /^[a-zA-Z0-9_-]+:.*?##/ {printf "  %-18s %s\n", $$1, $$2} /^##@/ {printf "\n%s\n", substr($$0, 5)}' $(MAKEFILE_LIST)
