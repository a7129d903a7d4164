# A workflow for GitHub Actions, in which each shard uploads its records, and one job gates all records.
# Require both jobs, because a test that leaves no record fails only the job `test`.
# If you have a baseline, add FINALITY_GATE_BASELINE to the tests and --baseline to the gate.
on: [pull_request, merge_group]
env:
  # The jobs share this name, so that the gate counts the runs of every shard.
  FINALITY_JOB: ${{ github.run_id }}
jobs:
  test:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix: { shard: [1, 2] }
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - run: npm ci
      - run: npx vitest run --shard ${{ matrix.shard }}/2
        env:
          FINALITY_GATE_POLICY: ${{ github.workspace }}/finality-policy.json
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: records-${{ matrix.shard }}
          path: .finality
          include-hidden-files: true
          if-no-files-found: ignore # a shard may get no suite
          overwrite: true # for "Re-run failed jobs"
  gate:
    needs: test
    if: ${{ !cancelled() }} # GitHub takes a skipped job for a passed one
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - run: npm ci
      - uses: actions/download-artifact@v8
        with: { pattern: records-*, path: .finality, merge-multiple: true }
      - run: npx --no finality gate .finality/runs --policy finality-policy.json
