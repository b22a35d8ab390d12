name: CI

on:
  pull_request:
  push:
    branches: [main]
  workflow_call:

permissions:
  contents: read

concurrency:
  # The release workflow calls this one. Its name keeps a push from canceling that call.
  group: ci-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        step: [verify, lint, headlamp, test, demo, extended, nodes]
    uses: ./.github/workflows/run.yaml
    with:
      name: ${{ matrix.step }}
      command: .ci/run ${{ matrix.step }}

  checks:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        target: [lint-workflows, vulncheck]
    steps:
    - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      with:
        persist-credentials: false
    - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
      with:
        go-version: "1.26"
        check-latest: true
    - run: make ${{ matrix.target }}
