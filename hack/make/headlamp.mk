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

.PHONY: record-headlamp
record-headlamp: ## Run the manager, and record the hosts that the plugin's component tests show
	@UPDATE_HOSTS=1 $(COMPILE) $(GO_TEST) -count=1 -timeout 45m -tags integration ./test/integration/kubectl \
		-ginkgo.focus='recorded hosts of the Headlamp plugin' $(GOTEST_ARGS)
