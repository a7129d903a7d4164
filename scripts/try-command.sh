#!/usr/bin/env bash
# Installs the packed package in a new project, and runs a little of each kind of work: enough to show that the package
# has every file that it needs. Usage: scripts/try-command.sh PACKED.tgz NEW_FOLDER
set -euo pipefail
packed=$(realpath "$1")
mkdir "$2"
cd "$2"
npm init -y >/dev/null
npm install --no-audit --no-fund --prefer-offline "$packed"

# wants CODE ARGUMENT…: not through npx, which would ask the registry for another package of that name.
wants() {
  local wanted=$1 code=0
  shift
  node_modules/.bin/finality "$@" >said.txt 2>&1 || code=$?
  [ "$code" -ne "$wanted" ] || return 0
  cat said.txt
  echo "finality $*: exit $code, not $wanted" >&2
  return 1
}

example=node_modules/composite-finality/examples/invoice-strict.composite.json
node --input-type=module -e "import { simulate } from 'composite-finality'; process.exitCode = (await simulate('$example', { runs: 2000 })).exitCode"
wants 0 lint "$example"
wants 0 sim "$example" --runs 8000 --workers 2
wants 1 sim "$example" --runs 2000 --draft reference+M-17 --workers 2
wants 0 report latest --format html --output page.html
grep -q '<svg' page.html
wants 0 draft init my-draft.ts --extends reference
wants 0 draft show ./my-draft.ts
wants 0 verify --children 2
wants 0 init python
wants 0 test sink 'stdio:python3 sink.py' --case cas-lost-to-abort timer-log-commit
wants 1 test sink builtin:reference+takesALostCasForCommit --case cas-lost-to-abort
wants 0 test saga builtin:reference --case reply-lost
echo 'the packed command works'
