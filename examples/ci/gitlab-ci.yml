# A job for .gitlab-ci.yml. The same script works in any other CI system.
finality:
  image: node:26-bookworm
  variables:
    # These give the tests the files that the gate will use. A failed test then exits with 0 only if the baseline accepts the failure.
    # If you have no baseline, leave out FINALITY_GATE_BASELINE and --baseline.
    FINALITY_GATE_POLICY: $CI_PROJECT_DIR/finality-policy.json
    FINALITY_GATE_BASELINE: $CI_PROJECT_DIR/finality-baseline.json
  script:
    # Without a package.json, write: npm install --no-save "$FINALITY_PACKAGE"
    - npm ci
    - rm -rf .finality
    # The script remembers a failure, so that the gate still runs.
    - npx vitest run || failed=$?
    - npx --no finality report .finality/runs --format junit --output finality.xml
    # --summary writes the decision and the failures as Markdown.
    - npx --no finality gate .finality/runs --policy finality-policy.json --baseline finality-baseline.json --summary finality.md
    - exit "${failed:-0}"
  artifacts:
    when: always
    paths: [.finality, finality.md]
    reports: { junit: finality.xml }
