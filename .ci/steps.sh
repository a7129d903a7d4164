# The steps of `.ci/run` and `.ci/full`. A step that fails does not end the script: `summarize` gives the verdict.
source "$(dirname "${BASH_SOURCE[0]}")/install.sh"
touch "$work/steps.tsv"

# step ROW TITLE COMMAND…: ROW is the row of the last table that counts the step.
step() {
  local row=$1 title=$2 began=$SECONDS code
  shift 2
  printf '\n== %s: %s\n' "$row" "$title"
  # Behind `||`, bash would ignore a failure in the middle of the command.
  set +e
  (set -e; "$@")
  code=$?
  set -e
  printf '%s\t%s\t%s\t%s\t%s\t%s\n' "$row" "$title" "$began" "$SECONDS" "$code" "${report:-}" >>"$work/steps.tsv"
}

# test_step ROW TITLE COMMAND…: a step whose command runs vitest. The table counts each of its tests.
test_step() {
  local report
  report=$(mktemp "$work/tests-XXXXXX.json")
  step "$@" --reporter=default --reporter=json --outputFile.json="$report"
}

# Runs two functions at once, for steps that use one core each. The output of the second follows that of the first.
side_by_side() {
  local first second
  ("$1") &
  first=$!
  ("$2") >"$work/second.txt" 2>&1 &
  second=$!
  wait "$first"
  wait "$second"
  cat "$work/second.txt"
}

# summarize HEADING [LANE…]: prints the table, and fails if anything failed, was skipped or did not run.
summarize() {
  node --import tsx scripts/checks/summary.ts "$work/steps.tsv" "$@"
}

# A digest of Node's version and of all files that git does not ignore, whether they are committed or not.
digest_of_tree() {
  cp "$(git rev-parse --git-path index)" "$work/index"
  GIT_INDEX_FILE=$work/index git add --all
  echo "$(GIT_INDEX_FILE=$work/index git write-tree) $(node --version)"
}

# run_planned failed|other: runs the planned files whose last run has failed, or the other ones. All lanes share one pool of workers,
# so that no lane's last file leaves the cores idle.
run_planned() {
  local files
  files=$(sed -n "s/^$1 //p" "$work/plan")
  # Without a file, vitest would run all tests.
  [ -n "$files" ] || return 0
  test_step vitest "the $1 test files" npx vitest run ${KNOWN_ONLY:+--tagsFilter=known} $files \
    --reporter=./scripts/checks/finished-files-reporter.ts
}

lint_and_types() {
  npm run -s lint
  npm run -s types
}

types_of_core() {
  mkdir "$work/core"
  tar --exclude=./{extras,package,node_modules,dist,.git,.finality,'.built-*'} -cf - . | tar -C "$work/core" -xf -
  ln -s "$PWD/node_modules" "$work/core/node_modules"
  (cd "$work/core" && npm run -s types)
}

# main_job [WRAPPER]: `npm start` must print each line that the README shows of it.
main_job() {
  "$@" npm start >"$work/start.txt" 2>&1 || { cat "$work/start.txt"; return 1; }
  awk '/^`npm start` reports/ { near = 1 } near && /^```text/ { shown = 1; next } shown && /^```/ { exit } shown && $0 != "…"' README.md >"$work/shown.txt"
  [ -s "$work/shown.txt" ] && grep -xFf "$work/shown.txt" "$work/start.txt" | diff "$work/shown.txt" -
}

# Leaves the package installed in $work/empty.
package() {
  npm pack --silent --pack-destination "$work"
  npx publint --strict "$work"/composite-finality-*.tgz
  bash scripts/try-command.sh "$work"/composite-finality-*.tgz "$work/empty"
}

library_page() {
  bash scripts/try-package.sh "$work"/composite-finality-*.tgz
}

library_page_on_earlier_majors() {
  bash scripts/try-package.sh "$work"/composite-finality-*.tgz vitest@4.1.12 fast-check@4.11.0
}

# node_folder VERSION: installs that version of Node, and prints the folder of its program.
node_folder() {
  [ -d "$work/node$1" ] || (mkdir "$work/node$1" && cd "$work/node$1" && npm init -y && npm install --engine-strict=false "node@$1") >/dev/null
  echo "$work/node$1/node_modules/node/bin"
}

# same_bytes VERSION: the installed package gives the committed traces on that version of Node.
same_bytes() {
  "$(node_folder "$1")/node" scripts/compare-traces.mjs "$work/empty/node_modules/composite-finality/dist/bin/finality.js"
}
