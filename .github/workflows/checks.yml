# `.ci/run` on every change, and each part of `.ci/full` every night. CONTRIBUTING.md describes the two levels.
name: checks

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  parts:
    runs-on: ubuntu-latest
    outputs:
      commands: ${{ steps.choose.outputs.commands }}
    steps:
      - uses: actions/checkout@v4
      - id: choose
        name: Choose the level
        env:
          IS_FULL: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}
        run: |
          commands='[".ci/run"]'
          if [ "$IS_FULL" = true ]; then commands=$(jq -c 'keys_unsorted | map(".ci/full " + .)' .ci/parts.json); fi
          echo "commands=$commands" >>"$GITHUB_OUTPUT"

  check:
    needs: parts
    name: ${{ matrix.command }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # The scripts install their servers from Debian. Tests of containment and of power loss need namespaces and seccomp.
    container:
      image: node:20-bookworm
      options: --init --privileged
    strategy:
      fail-fast: false
      matrix:
        command: ${{ fromJSON(needs.parts.outputs.commands) }}
    steps:
      - uses: actions/checkout@v4
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: Run the checks
        env:
          COMMAND: ${{ matrix.command }}
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          bash -c "$COMMAND"
