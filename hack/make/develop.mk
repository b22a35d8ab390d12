##@ Maintain

# A released field cannot be corrected, so lint-api reports only the lines that differ from this commit.
API_BASE ?= $(shell git merge-base HEAD main)

.PHONY: lint-api
lint-api: $(TOOLS)/kube-api-linter ## Check new API fields with kube-api-linter. API_BASE=COMMIT sets what counts as new
	$(TOOLS)/kube-api-linter run --config hack/kube-api-linter.yml --new-from-rev=$(API_BASE) ./api/...

.PHONY: lint-workflows
lint-workflows: ## Check the GitHub workflows with actionlint
	$(GO) run github.com/rhysd/actionlint/cmd/actionlint@v1.7.12

.PHONY: vulncheck
vulncheck: ## Check for known vulnerabilities with govulncheck (needs internet access)
	$(GO) run golang.org/x/vuln/cmd/govulncheck@v1.10.0 ./...
	$(CONFORMANCE_GO) run golang.org/x/vuln/cmd/govulncheck@v1.10.0 $(CONFORMANCE_COMMAND)

# Some npm packages contain Go files. The go command ignores directories that start with an underscore.
PICTURES_DIR := $(BIN)/_pictures

.PHONY: pictures
pictures: binaries ## Regenerate the pictures in docs/images (needs npm; takes several minutes)
	@mkdir -p $(PICTURES_DIR) && cp hack/pictures/* $(PICTURES_DIR)/
	npm --prefix $(PICTURES_DIR) install --ignore-scripts --no-audit --no-fund --loglevel=error
	npm --prefix $(PICTURES_DIR) run build
	ARTIFACTS="$(CURDIR)/docs/images" $(GO) test -tags=periodic -count=1 ./cmd/kubectl-5spot/internal/browser/
	PICTURES="$(CURDIR)/docs/images" $(GO) test -tags=extended -count=1 -run FleetDashboard ./test/alerts/

.PHONY: time-zones
time-zones: ## Update the embedded time zone rules, which change several times a year (needs Debian)
	$(GO) run ./hack/timezones
