#!/usr/bin/env bash
# Installs the last commit of this repository from Git in a new project, and uses its command and its library.
# npm builds the package through the `prepare` script, which does nothing where the package is itself the project, as
# in `npm ci`. Usage: scripts/try-git-install.sh NEW_FOLDER
set -euo pipefail
repository=$(git -C "$(dirname "$0")" rev-parse --show-toplevel)
commit=$(git -C "$repository" rev-parse HEAD)
mkdir "$1"
cd "$1"
npm init -y >/dev/null
npm install --no-audit --no-fund --prefer-offline "git+file://$repository#$commit"

# Not through npx, which would ask the registry for another package of that name.
test "$(node_modules/.bin/finality --version)" = "$(node -p "require('composite-finality/package.json').version")"
node_modules/.bin/finality sim node_modules/composite-finality/examples/invoice-strict.composite.json --runs 2000 --workers 2 >said.txt 2>&1 ||
  { cat said.txt; exit 1; }
node_modules/.bin/finality main --runs 120000 --workers 1 >said.txt 2>&1 || { cat said.txt; exit 1; }
node --input-type=module -e "
  import { simulate } from 'composite-finality';
  import { COMPENSATION_URI } from 'composite-finality/a2a';
  process.exit(typeof simulate === 'function' && COMPENSATION_URI ? 0 : 1)"
test -s node_modules/composite-finality/dist/index.d.ts
echo 'the package works when it is installed from Git'
