# Creates a draft release. See docs/development/releasing.md. test/e2e/release rehearses the commands of this file.
name: Release
run-name: Release ${{ inputs.version }}

on:
  workflow_dispatch:
    inputs:
      version:
        description: The version, such as v0.2.0. Do not create its tag.
        type: string
        required: true

permissions: {}

concurrency: release

env:
  VERSION: ${{ inputs.version }}
  REPOSITORY: ${{ github.repository }}

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
    steps:
    - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      with:
        fetch-depth: 0 # The check reads the tags.
        persist-credentials: false
    - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
      with:
        go-version: "1.26"
    - run: make release-check

  ci:
    needs: check
    uses: ./.github/workflows/ci.yaml
    permissions:
      contents: read

  periodic:
    needs: check
    uses: ./.github/workflows/periodic.yaml
    with:
      # These parts test installations and upgrades. None uses new random inputs, so a commit always gets the same result.
      parts: specs recovery slow e2e compat images
    permissions:
      contents: read

  release:
    needs: [ci, periodic]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: write # Create the draft release.
      packages: write # Push the images.
      id-token: write # Sign the attestation.
      attestations: write # Store the attestation.
    steps:
    - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      with:
        fetch-depth: 0
        persist-credentials: false
    - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
      with:
        go-version: "1.26"
        check-latest: true
        cache: false
    - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
      with:
        node-version: "22"
    - uses: mamba-org/setup-micromamba@add3a49764cedee8ee24e82dfde87f5bc2914462 # v2.0.7
      with:
        init-shell: none
    # Another draft may have been published while the tests ran.
    - run: make release-check
    # This job repeats the check of CI, so that it covers the Go that builds the release.
    - run: make vulncheck
    - uses: docker/login-action@c94ce9fb468520275223c153574b00df6fe4bcc9 # v3.7.0
      with:
        registry: ghcr.io
        username: ${{ github.actor }}
        password: ${{ github.token }}
    - run: make images ARGS=--push
    - run: make release-files
    - uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
      with:
        subject-checksums: bin/release-subjects.txt
    - run: make release-upload
      env:
        GH_TOKEN: ${{ github.token }}
