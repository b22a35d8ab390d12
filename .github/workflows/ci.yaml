name: CI

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # The suites on real nodes need root and Debian's packages. They create namespaces and cgroups.
    container:
      image: golang:1.26-bookworm
      options: --privileged --init --cgroupns=host --volume /tmp
    env:
      # The checkout belongs to the runner's user, but Git runs as root in the container.
      GIT_CONFIG_COUNT: "1"
      GIT_CONFIG_KEY_0: safe.directory
      GIT_CONFIG_VALUE_0: "*"
    steps:
    - uses: actions/checkout@v5
      with:
        fetch-depth: 0 # The upgrade tests build earlier releases from the Git history.
        persist-credentials: false
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
    - run: make ci

  checks:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        target: [lint-workflows, vulncheck]
    steps:
    - uses: actions/checkout@v5
      with:
        persist-credentials: false
    - uses: actions/setup-go@v6
      with:
        go-version: "1.26"
        check-latest: true
    - run: make ${{ matrix.target }}
