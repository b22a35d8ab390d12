# This search has known failures, which docs/development/testing.md lists. It has a workflow of its own, so that a failure
# of the periodic tests always means a new fault.
name: Search for wrong Warnings

on:
  schedule:
  - cron: "47 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/run.yaml
    with:
      name: failed-windows
      command: make test-failed-windows
