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
	$(COMPILE) $(GO) run ./hack/images --out=$(BIN)/images $(IMAGE_FLAGS) $(ARGS)

.PHONY: release-artifacts
release-artifacts: ## Write the manifests and the archives of the kubectl plugin to bin/release
	@$(COMPILE) $(GO) run ./hack/release-artifacts $(RELEASE_FLAGS)

.PHONY: release-manifests
release-manifests: ## Write only the manifests to bin/release
	@$(COMPILE) $(GO) run ./hack/release-artifacts --plugin=false $(RELEASE_FLAGS)

.PHONY: local-repository
local-repository: ## Add a release to a local clusterctl repository in bin/repository
	@$(COMPILE) $(GO) run ./hack/release-artifacts --repository=bin/repository $(RELEASE_FLAGS)

.PHONY: release-check
release-check: ## Check that VERSION is new, and that metadata.yaml has its release series
	$(require-version)
	@$(COMPILE) $(GO) run ./hack/release-artifacts --check $(RELEASE_FLAGS)

.PHONY: release-files
release-files: headlamp-plugin ## Write all files of a GitHub release to bin/release, after `make images ARGS=--push` (needs syft or micromamba)
	$(require-version)
	@source hack/scripts/require.sh && require syft 1.44.0 && \
		$(COMPILE) $(GO) run ./hack/release-artifacts --pushed-images=$(BIN)/images --include=$(HEADLAMP_ARCHIVE) $(RELEASE_FLAGS)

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
