# `.ci/run` on every change; `.ci/full` and `.ci/search` for each lane every night. CONTRIBUTING.md describes the three.
name: checks

on:
  push:
    branches: [main]
  pull_request:
  merge_group:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  commands:
    runs-on: ubuntu-latest
    outputs:
      commands: ${{ steps.choose.outputs.commands }}
    steps:
      - uses: actions/checkout@v7
      - id: choose
        name: Choose the commands
        env:
          IS_NIGHTLY: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}
        run: |
          commands='[".ci/run"]'
          if [ "$IS_NIGHTLY" = true ]; then
            full=".ci/full --third=$(($(date +%-j) % 3 + 1)) "
            commands=$(jq -c --arg full "$full" 'keys_unsorted | map($full + ., ".ci/search 180 " + .)' .ci/lanes.json)
          fi
          echo "commands=$commands" >>"$GITHUB_OUTPUT"

  check:
    needs: commands
    name: ${{ matrix.command }}
    runs-on: ubuntu-latest
    timeout-minutes: 200
    # The scripts install their servers from Debian. Tests of containment and of power loss need namespaces and seccomp.
    container:
      image: node:26-bookworm
      options: --init --privileged
    strategy:
      fail-fast: false
      matrix:
        command: ${{ fromJSON(needs.commands.outputs.commands) }}
    steps:
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: Run the checks
        env:
          COMMAND: ${{ matrix.command }}
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          bash -c "$COMMAND"
      - name: Keep what the search has found
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: found-${{ strategy.job-index }}
          path: .finality/search
          include-hidden-files: true
          if-no-files-found: ignore
