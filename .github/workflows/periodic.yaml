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
