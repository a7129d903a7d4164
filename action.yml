name: composite-finality
description: Runs finality, lets a policy decide, shows what fails at the change and in the summary, and keeps the evidence.
inputs:
  run:
    description: Shell lines that build and test, for example `finality test sink 'stdio:python3 sink.py'`. The first line that fails ends them; a verdict of finality does not if a policy is given.
    required: true
  working-directory:
    description: Where the lines run, and what `policy` and `baseline` are relative to.
    default: "."
  policy:
    description: Which runs must be there and hold (`finality gate --write-policy`). Without one the first command that fails decides.
    default: ""
  baseline:
    description: Known violations, each with a reason, an owner and a last day.
    default: ""
  artifact:
    description: Begins the name of the artifact that keeps the records and the failing schedules; the job and its place in a matrix follow. Empty for none.
    default: finality
runs:
  using: composite
  steps:
    - name: Prepare
      id: build
      shell: bash
      env:
        FINALITY_HOME: ${{ github.action_path }}
        ARTIFACT: ${{ inputs.artifact }}
        DIRECTORY: ${{ inputs.working-directory }}
        MATRIX_INDEX: ${{ strategy.job-index }}
      run: |
        # Two artifacts of a workflow may not share a name, and a job may use this action several times.
        use=1
        until mkdir "$RUNNER_TEMP/finality-use-$use" 2> /dev/null || [ "$use" -ge 100 ]; do use=$((use + 1)); done
        name="$ARTIFACT-${GITHUB_JOB:-job}-${MATRIX_INDEX:-0}"
        if [ "$use" -gt 1 ]; then name="$name-$use"; fi
        echo "artifact=$name" >> "${GITHUB_OUTPUT:-/dev/null}"
        echo "spare=$name-$RANDOM$RANDOM" >> "${GITHUB_OUTPUT:-/dev/null}"
        # Workflows may download the evidence by the bare name. Entries of a matrix have it only if each gives its own.
        bare="$RUNNER_TEMP/finality-name-$(printf %s "$ARTIFACT" | cksum | tr ' ' -)"
        if { [ "$ARTIFACT" != finality ] || [ "${MATRIX_INDEX:-0}" = 0 ]; } && mkdir "$bare" 2> /dev/null; then
          echo "bare=$ARTIFACT" >> "${GITHUB_OUTPUT:-/dev/null}"
        fi
        cd "${DIRECTORY:-.}"
        mkdir -p "$RUNNER_TEMP/finality-bin"
        printf '#!/bin/bash\nFINALITY_HOME=%q\nFINALITY_PROJECT=${FINALITY_PROJECT:-%q}\n' "$FINALITY_HOME" "$PWD" |
          cat - "$FINALITY_HOME/scripts/action/finality.sh" > "$RUNNER_TEMP/finality-bin/finality"
        chmod +x "$RUNNER_TEMP/finality-bin/finality"
        echo "$RUNNER_TEMP/finality-bin" >> "$GITHUB_PATH"
    - name: Run
      id: run
      shell: bash
      env:
        FINALITY_RUN: ${{ inputs.run }}
        FINALITY_RUN_LINES: ${{ github.action_path }}/scripts/action/run-lines.sh
        FINALITY_DIRECTORY: ${{ inputs.working-directory }}
        FINALITY_POLICY: ${{ inputs.policy }}
        FINALITY_BASELINE: ${{ inputs.baseline }}
        PAGE: ${{ steps.build.outputs.artifact }}.html
        # What the baseline accepts is no error, so the gate annotates, and not the tests.
        FINALITY_CI: none
      run: |
        cd "${FINALITY_DIRECTORY:-.}"
        # Records of an earlier job may lie here on a runner that keeps its folders.
        rm -rf .finality/runs .finality-*/runs
        touch "$RUNNER_TEMP/finality-began"
        code=0
        verdicts=$(mktemp -d "$RUNNER_TEMP/finality-verdicts-XXXXXX")
        absolute() { case $1 in '' | /*) echo "$1" ;; *) echo "$PWD/$1" ;; esac; }
        if [ -n "$FINALITY_POLICY" ]; then
          FINALITY_VERDICTS=$verdicts \
            FINALITY_GATE_POLICY=$(absolute "$FINALITY_POLICY") FINALITY_GATE_BASELINE=$(absolute "$FINALITY_BASELINE") \
            bash -e -o pipefail -c ". \"\$FINALITY_RUN_LINES\"; $FINALITY_RUN" || code=$?
        else
          FINALITY_GATED=false bash -e -o pipefail -c "$FINALITY_RUN" || code=$?
        fi
        shopt -s nullglob
        runs=(.finality/runs/*.events.ndjson .finality-*/runs/*.events.ndjson)
        while IFS= read -r -d '' run; do runs+=("${run#./}"); done < <(find . \( -name node_modules -o -name .git \) -prune -o \
          -path './*/.finality*/runs/*.events.ndjson' -newer "$RUNNER_TEMP/finality-began" -print0)
        # A test may have failed in another folder, or its record may have been removed since.
        refused=("$verdicts"/*.events.ndjson)
        for verdict in "${refused[@]}"; do
          for run in "${runs[@]}"; do if cmp -s "$verdict" "$run"; then continue 2; fi; done
          runs+=("$verdict")
        done
        # GitHub does not insist on required inputs: with `run` misspelt nothing would run, and nothing would fail.
        if [ "${#runs[@]}" -eq 0 ]; then
          asked=$(node -p 'JSON.parse(fs.readFileSync(process.argv[1])).evidence.map(({ name }) => JSON.stringify(name)).join(", ")' "$FINALITY_POLICY" 2> /dev/null || true)
          echo "::error title=composite-finality::no run was kept in .finality/runs, so nothing was judged (the lines of run ended with exit code $code).${asked:+ The policy asks for $asked.} Either no test ran, as when a suite is skipped, or a suite in a test runner lacks the option store: true"
          exit "$(( code == 0 ? 2 : code ))"
        fi
        export FINALITY_PROJECT="$PWD/${runs[0]%/*}"
        if [ -n "$FINALITY_POLICY" ]; then
          if [ "$code" -ne 0 ] && { [ -e "$verdicts.ended" ] || [ "${#refused[@]}" -eq 0 ]; }; then
            echo "::error title=composite-finality::a line of run failed with exit code $code, and the lines after it did not run"
          fi
          finality --ci github gate "${runs[@]}" --policy "$FINALITY_POLICY" ${FINALITY_BASELINE:+--baseline "$FINALITY_BASELINE"} || code=$?
          if [ "$code" -eq 0 ] && { [ -e "$verdicts.failed" ] || [ "${#refused[@]}" -gt 0 ]; }; then
            echo "::error title=composite-finality::a test has failed, and the baseline did not accept the failure when the test ended"
            code=1
          fi
        else
          finality report "${runs[@]}" --format markdown >> "$GITHUB_STEP_SUMMARY"
          [ "$code" -eq 0 ] || finality report "${runs[@]}" --format annotations
        fi
        for run in "${runs[@]}"; do finality report "$run" --format html --output "${run%.events.ndjson}.html"; done
        finality report "${runs[@]}" --format html --output "$RUNNER_TEMP/$PAGE"
        echo "page=$RUNNER_TEMP/$PAGE" >> "${GITHUB_OUTPUT:-/dev/null}"
        exit "$code"
    # No upload decides the verdict: GitHub Enterprise Server does not have this version of upload-artifact.
    - name: Keep the evidence
      id: evidence
      if: ${{ always() && inputs.artifact != '' }}
      continue-on-error: true
      uses: actions/upload-artifact@v7
      with:
        name: ${{ steps.build.outputs.artifact }}
        path: |
          ${{ inputs.working-directory }}/.finality
          ${{ inputs.working-directory }}/.finality-*
        include-hidden-files: true
        if-no-files-found: ignore
        # Only a job that is run again replaces evidence. In a first attempt, an artifact of this name is another job's.
        overwrite: ${{ github.run_attempt != '1' }}
    # The jobs of a reusable workflow that is called twice have the same name.
    - name: Keep the evidence under a spare name
      id: spare
      if: ${{ always() && steps.evidence.outcome == 'failure' }}
      continue-on-error: true
      uses: actions/upload-artifact@v7
      with:
        name: ${{ steps.build.outputs.spare }}
        path: |
          ${{ inputs.working-directory }}/.finality
          ${{ inputs.working-directory }}/.finality-*
        include-hidden-files: true
        if-no-files-found: ignore
    - name: Say that the evidence is not kept
      if: ${{ always() && steps.spare.outcome == 'failure' }}
      shell: bash
      run: |
        echo "::warning title=composite-finality::the evidence could not be uploaded: set artifact to '' and keep .finality in a step of your own"
    - name: Keep the evidence under the bare name
      if: ${{ always() && steps.evidence.outcome == 'success' && steps.build.outputs.bare != '' }}
      # Another job may have taken it.
      continue-on-error: true
      uses: actions/upload-artifact@v7
      with:
        name: ${{ steps.build.outputs.bare }}
        path: ${{ inputs.working-directory }}/.finality
        include-hidden-files: true
        if-no-files-found: ignore
    - name: Keep the page
      id: page
      if: ${{ always() && inputs.artifact != '' && steps.run.outputs.page != '' }}
      # Without it the page still lies in the evidence.
      continue-on-error: true
      uses: actions/upload-artifact@v7
      with:
        # The artifact is named after the file, but `overwrite` deletes by this name, whose default is `artifact`.
        name: ${{ steps.build.outputs.artifact }}.html
        path: ${{ steps.run.outputs.page }}
        # A browser shows a file that is not in an archive.
        archive: false
        overwrite: ${{ github.run_attempt != '1' }}
    - name: Link the page
      if: ${{ always() && steps.page.outputs.artifact-url != '' }}
      shell: bash
      env:
        PAGE_URL: ${{ steps.page.outputs.artifact-url }}
      run: |
        echo "**[Open the run as a page]($PAGE_URL)**: what fails, step by step." >> "$GITHUB_STEP_SUMMARY"
