name: Release

on:
  push:
    tags: ["v*"]

permissions: {}

jobs:
  ci:
    uses: ./.github/workflows/ci.yaml
    permissions:
      contents: read

  periodic:
    uses: ./.github/workflows/periodic.yaml
    permissions:
      contents: read

  release:
    needs: [ci, periodic]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: write # Create the draft release.
      packages: write # Push the images.
    steps:
    - uses: actions/checkout@v5
      with:
        fetch-depth: 0
        persist-credentials: false
    - uses: actions/setup-go@v6
      with:
        go-version: "1.26"
        cache: false
    - uses: actions/setup-node@v5
      with:
        node-version: "22"
    - uses: docker/login-action@v3
      with:
        registry: ghcr.io
        username: ${{ github.actor }}
        password: ${{ github.token }}
    - run: make images VERSION="$GITHUB_REF_NAME" ARGS=--push
    - run: make release-draft VERSION="$GITHUB_REF_NAME"
      env:
        GH_TOKEN: ${{ github.token }}
