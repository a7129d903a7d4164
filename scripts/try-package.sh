#!/bin/bash
# Runs the examples of library.md, fast-check.md and logs.md in an empty project with the packed package: under vitest, under node:test, and
# through the type checker. An example whose first line is `// FILE` is a part of that file.
# Usage: scripts/try-package.sh PACKED.tgz [VITEST FAST-CHECK], such as vitest@4 fast-check@4.
# The default is our own version of each.
set -euo pipefail
packed=$(realpath "$1")
root=$(cd "$(dirname "$0")/.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/project" "$work/tmp"
cd "$work/project"

pinned() { node -p "const { devDependencies: all } = require('$root/package.json'); '$1@' + all['$1']"; }
echo '{ "private": true, "type": "module" }' >package.json
npm install --prefer-offline --no-audit --no-fund --loglevel error "$packed" "${2:-$(pinned vitest)}" "$(pinned @types/node)" \
  "${3:-$(pinned fast-check)}"
PATH=$PWD/node_modules/.bin:$PATH
finality init typescript >/dev/null
finality init saga typescript >/dev/null
finality init hooks typescript --module >/dev/null
rm hooks.test.ts
cp "$root"/test/runs/fast-check/project/* .
node paste.ts >pasted.test.ts
awk '/^```/ { first = ($0 == "```ts"); file = ""; next }
  first { first = 0; if ($0 ~ /^\/\/ [a-z.]+\.ts$/) file = $2 }
  file { print >> file }' node_modules/composite-finality/docs/{reference/library,reference/fast-check,extras/production/logs}.md
cat >log.test.ts <<'END'
import { describeConformance } from 'composite-finality';
import { describe, it } from 'vitest';
import { createLog } from './log.ts';

describeConformance('log', createLog, { describe, it });
END
# The page says that only the import differs under node:test.
sed "s/from 'vitest'/from 'node:test'/" finality.test.ts >finality.node.ts
before=$(ls -A)

export TMPDIR=$work/tmp NO_COLOR=1
vitest run --reporter json --outputFile "$work/vitest.json" >"$work/vitest.log" 2>&1 &
vitest=$!
failed=0
node --test --test-reporter tap finality.node.ts >"$work/node.log" 2>&1 || { cat "$work/node.log"; failed=1; }
node "$root/node_modules/typescript/bin/tsc" --noEmit --strict --skipLibCheck --module nodenext --target es2023 \
  --allowImportingTsExtensions --types node *.test.ts finality.node.ts || failed=1
wait "$vitest" || { cat "$work/vitest.log"; failed=1; }

node - "$work/vitest.json" <<'END'
const tests = require(process.argv[2]).testResults.flatMap((file) => file.assertionResults);
for (const { status, fullName, failureMessages } of tests) if (status === 'failed') console.log(fullName, failureMessages);
const count = (status, start = '') => tests.filter((each) => each.status === status && each.fullName.startsWith(start)).length;
const passed = ['sink conformance', 'log conformance', 'saga conformance', 'the hooks leave', 'the counterexample'].map((start) => count('passed', start));
console.log(`vitest: ${count('passed')} passed (sink, log, saga, fast-check, pasted: ${passed.join(', ')}), ${count('skipped')} skipped`);
if (passed.includes(0) || count('skipped') === 0) process.exit(1);
END
echo "node:test: $(grep -E '^# (pass|skipped) ' "$work/node.log" | tr -d '#' | xargs)"
grep -q '^# pass [1-9]' "$work/node.log"
grep -q '^# skipped [1-9]' "$work/node.log"

# No example asks for a file, so none may be left.
diff <(echo "$before") <(ls -A)
[ -z "$(find "$TMPDIR" -name 'finality-*')" ]
exit "$failed"
