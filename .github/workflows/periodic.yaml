name: Periodic tests

on:
  schedule:
  - cron: "17 2 * * *"
  workflow_dispatch:
  workflow_call:
    inputs:
      parts:
        description: The parts to run, separated by spaces. The default is all parts.
        type: string

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
    - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      with:
        persist-credentials: false
    - id: list
      run: echo "parts=$(make list-parts ${SELECTED:+"PARTS=$SELECTED"} | jq --raw-input --compact-output 'split(" ")')" >> "$GITHUB_OUTPUT"
      env:
        SELECTED: ${{ inputs.parts }}

  test:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    uses: ./.github/workflows/run.yaml
    with:
      name: ${{ matrix.part }}
      command: make test-periodic PARTS=${{ matrix.part }}

  # The README's commands, with the newest Go and in a container without privileges or further tools.
  newest-go:
    if: ${{ !inputs.parts }} # A release selects its parts, and must not depend on an image that changes.
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container: golang:latest
    steps:
    - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      with:
        persist-credentials: false
    # The checkout belongs to the runner's user, but Git runs as root in the container.
    - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
    - run: make demo ARGS=--exit
    - run: make test
