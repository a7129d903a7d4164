import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { filesOfTarget } from '../../../runs/fingerprints/target-files.ts';

/** Tests may not change the working directory of their process, so the files are named from there. */
let folder = '';
beforeAll(() => {
  folder = relative('', mkdtempSync(join(tmpdir(), 'finality-target-')));
  const files = {
    'main.py': 'import os\nfrom app import core\nrunpy.run_path("other.py")\n',
    'other.py': 'def a():\n  """Nothing unused.\n  from unused days"""\n  raise Failure("it is unused, and for good")',
    'app/__init__.py': '',
    'app/core.py': 'from .money import Money\nopen("state.json")',
    'app/money.py': '',
    'app/state.json': '{}',
    'unused.py': '',
    'sink.mjs': "import { a } from './lib.mjs';\nexport const b = await import(`./late.mjs`);",
    'lib.mjs': '',
    'late.mjs': '',
    'loader.mjs': '',
    'run.sh': 'cd app\nexec python3 main.py "$@"\n',
    'up.sh': 'docker compose up\n',
    'config.json': '{}',
    'app.jar': '\0',
    'classes/Sink.class': '\0',
    'pay/run.py': 'from shop.till import (\n  money,\n  cards,\n)\n',
    'pay/shop/till/money.py': 'from shop import rates\nfrom ..bank import account\nfrom ... import log\n',
    'pay/shop/till/cards.py': '',
    'pay/shop/rates.py': '',
    'pay/shop/bank/account.py': '',
    'pay/log.py': '',
    'pay/unused.py': '',
    'packages/core/index.mjs': '',
    'service/sink.mjs': "import { core } from '@acme/core';\nimport { other } from 'installed';",
    'node_modules/installed/index.mjs': '',
    'settings.sh': '',
    'container.sh': 'set -e\n. settings.sh\nlog=other.py\nexec docker run --rm \\\n  -i bank/sink\n',
    'module.sh': 'source settings.sh\npython3 other.py\npython3 -m sink\n',
    'installed.sh': 'source settings.sh\nexec sink-server\n',
    gradlew: '#!/bin/sh\n',
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  mkdirSync(join(folder, 'node_modules', '@acme'));
  symlinkSync('../../packages/core', join(folder, 'node_modules', '@acme', 'core'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** `@name` is a file of the folder. */
const of = (target: string) => {
  const { files, isKnown } = filesOfTarget(target.replaceAll('@', `${folder}/`));
  return { isKnown, files: files.map((file) => relative(folder, file)).sort() };
};

test.each([
  ['stdio:python3 @main.py', ['app/__init__.py', 'app/core.py', 'app/money.py', 'main.py', 'other.py']],
  ['stdio:python3 -u @other.py --config=@config.json', ['config.json', 'other.py']],
  ['module:@sink.mjs', ['late.mjs', 'lib.mjs', 'sink.mjs']],
  ['stdio:MODE=test node --import @loader.mjs @lib.mjs -e x', ['lib.mjs', 'loader.mjs']],
  ['stdio:npx tsx @lib.mjs', ['lib.mjs']],
  ['stdio:java -jar @app.jar', ['app.jar']],
  ['stdio:java -cp @app.jar Sink', ['app.jar']],
  [
    'stdio:python3 @pay/run.py',
    ['bank/account', 'rates', 'till/cards', 'till/money']
      .map((name) => `pay/shop/${name}.py`)
      .concat('pay/log.py', 'pay/run.py')
      .sort(),
  ],
  ['stdio:node @service/sink.mjs', ['packages/core', 'service/sink.mjs']],
  ['builtin:reference', []],
])('%s is known by its files, and by those that they mention', (target, files) => {
  expect(of(target)).toEqual({ isKnown: true, files });
});

test.each([
  'stdio:python3 -m sink',
  'stdio:python3 -m sink --config @config.json',
  'stdio:python3 "$PWD/sink.py"',
  'stdio:sh -c "cd . && exec python3 sink.py"',
  'stdio:python3 @app',
  'stdio:java -cp @classes Sink',
  'stdio:node --import @loader.mjs -e "serve()"',
  'stdio:docker run -i -v @config.json:/config.json bank/sink',
  'stdio:docker run -i bank/sink python3 @other.py',
  'stdio:npx sink-server @config.json',
  'stdio:@gradlew run',
  'stdio:@up.sh',
  'stdio:@container.sh',
  'stdio:sh @module.sh',
  'stdio:@installed.sh',
  'stdio:go run @main.go',
  'stdio:/usr/bin/env sink',
  'http://127.0.0.1:8080/rpc',
])('%s says nothing of the program that runs', (target) => {
  expect(of(target).isKnown).toBe(false);
});
