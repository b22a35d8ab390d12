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
  directory: /exp/headlamp
  schedule:
    interval: monthly
- package-ecosystem: gomod
  directories: [/, /hack/tools, /test/conformance/example]
  schedule:
    interval: weekly
  groups:
    go:
      patterns: ["*"]
  # Minor versions of these modules must match Cluster API's and those in hack/binaries.
  # Update them together by hand.
  ignore:
  - dependency-name: k8s.io/*
    update-types: [version-update:semver-major, version-update:semver-minor]
  - dependency-name: sigs.k8s.io/*
    update-types: [version-update:semver-major, version-update:semver-minor]
