#!/bin/bash
# The command `finality` of the GitHub action. A gate accepts only the records of its own release, so this prefers the project's copy of
# the package. It chooses at each call, since the lines of `run` may install that copy.
set -e

for folder in "$PWD" "${FINALITY_PROJECT:-}"; do
  while [[ $folder == */* ]]; do
    copy="$folder/node_modules/composite-finality"
    if [ -e "$copy/dist/bin/finality.js" ]; then exec node "$copy/dist/bin/finality.js" "$@"; fi
    folder=${folder%/*}
  done
done

# Several calls may begin at once. One of them builds, and the others wait for it.
build() (
  cd "$FINALITY_HOME"
  for _ in $(seq 900); do
    if mkdir .building 2> /dev/null; then
      trap 'rmdir .building' EXIT
      if [ -e dist/bin/finality.js ] || { npm ci --include=dev --no-audit --no-fund && npm run build; }; then exit 0; fi
      rm -rf dist
      break
    fi
    [ -w . ] || break
    sleep 1
  done
  echo "::error title=composite-finality::the action could not build its command in $FINALITY_HOME"
  exit 70
)

if [ ! -e "$FINALITY_HOME/dist/bin/finality.js" ] || [ -e "$FINALITY_HOME/.building" ]; then build >&2 < /dev/null; fi
exec node "$FINALITY_HOME/dist/bin/finality.js" "$@"
