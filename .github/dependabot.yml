# docs/development/dependencies.md lists the dependencies that are updated by hand.
version: 2
updates:
- package-ecosystem: github-actions
  directory: /
  schedule:
    interval: monthly
  groups:
    actions:
      patterns: ["*"]
- package-ecosystem: npm
  directories: [/exp/headlamp, /hack/pictures]
  schedule:
    interval: monthly
- package-ecosystem: gomod
  directories:
  - /
  - /hack/binaries
  - /hack/flannel
  - /hack/gitops
  - /hack/kube-state-metrics
  - /hack/runtimes
  - /hack/tools
  - /test/conformance/example
  schedule:
    interval: weekly
  # One pull request updates all modules, so that they keep sharing Go's build cache.
  groups:
    go:
      patterns: ["*"]
  # go.mod marks the module of a tool as indirect, so each needs an entry.
  allow:
  - dependency-type: direct
  - {dependency-type: all, dependency-name: github.com/containerd/containerd/v2}
  - {dependency-type: all, dependency-name: github.com/containernetworking/plugins}
  - {dependency-type: all, dependency-name: github.com/elastic/crd-ref-docs}
  - {dependency-type: all, dependency-name: github.com/golangci/golangci-lint/v2}
  - {dependency-type: all, dependency-name: k8s.io/kube-state-metrics/v2}
  - {dependency-type: all, dependency-name: "sigs.k8s.io/cluster-api*"}
  - {dependency-type: all, dependency-name: sigs.k8s.io/controller-tools}
  - {dependency-type: all, dependency-name: sigs.k8s.io/kube-api-linter}
  # Minor versions of these modules must match Cluster API's.
  ignore:
  - dependency-name: k8s.io/*
    update-types: [version-update:semver-major, version-update:semver-minor]
  - dependency-name: sigs.k8s.io/*
    update-types: [version-update:semver-major, version-update:semver-minor]
