# A workflow for GitHub Actions, in which each service of a monorepo has its own job and its own gate.
# Each service keeps its policy and its baseline in its folder. OWNER and COMMIT name your clone of composite-finality, and a commit of it.
on: [pull_request, merge_group]
jobs:
  finality:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix: { service: [cards, refunds] }
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - run: npm ci
      - uses: OWNER/composite-finality@COMMIT
        with:
          working-directory: services/${{ matrix.service }}
          run: npx vitest run
          policy: finality-policy.json
