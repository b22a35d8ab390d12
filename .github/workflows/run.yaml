# Runs one step of CI, or one part of the periodic tests. Each has its own runner, because all of them together
# need more disk space than a runner has.
name: Run

on:
  workflow_call:
    inputs:
      name:
        description: The name of the job and of its cache.
        type: string
        required: true
      command:
        description: The command to run.
        type: string
        required: true

permissions:
  contents: read

jobs:
  run:
    name: ${{ inputs.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # The suites on real nodes need root and Debian's packages. They create namespaces and cgroups.
    container:
      image: golang:1.26-bookworm
      options: --privileged --init --cgroupns=host --volume /tmp
    env:
      SERVERS: download
      LINKED: "" # The link cache would take 5 GB.
      GOCACHE: /go/cache
      ARTIFACTS: /tmp/artifacts # The suites copy their servers' logs here.
      # The checkout belongs to the runner's user, but Git runs as root in the container.
      GIT_CONFIG_COUNT: "1"
      GIT_CONFIG_KEY_0: safe.directory
      GIT_CONFIG_VALUE_0: "*"
    steps:
    - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      with:
        fetch-depth: 0 # The upgrade tests build earlier releases from the Git history.
        persist-credentials: false
    - uses: actions/cache@0057852bfaa89a56745cba8c7296529d2fc39830 # v4.3.0
      with:
        path: /go/cache
        key: go-${{ inputs.name }}-${{ hashFiles('go.sum', 'hack/*/go.sum', 'test/conformance/**/go.sum') }}
        restore-keys: go-${{ inputs.name }}-
    - uses: mamba-org/setup-micromamba@add3a49764cedee8ee24e82dfde87f5bc2914462 # v2.0.7
      with:
        init-shell: none
    - run: ${{ inputs.command }}
    - if: failure()
      uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
      with:
        name: logs-${{ inputs.name }}-${{ github.run_attempt }}
        path: ${{ env.ARTIFACTS }}
        if-no-files-found: ignore
        retention-days: 14
