import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { filesOfCommand } from '../../../runs/fingerprints/target-files.ts';

/** Tests may not change the working directory of their process, so the files are named from there. */
let folder = '';
beforeAll(() => {
  folder = relative('', mkdtempSync(join(tmpdir(), 'finality-target-')));
  for (const name of [
    'main.py',
    'app/__main__.py',
    'app/core.py',
    'config.json',
    'state.json',
    'a.jar',
    'b.jar',
    'out',
    'pay.db',
    '.venv/bin/pay',
  ]) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), 'from app import core');
  }
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const named = (command: string, cwd?: string) => {
  const { files, program } = filesOfCommand(command, folder, cwd);
  return [files, program].map((paths) => paths.map((path) => relative(folder, path)).join(' '));
};

test.each([
  ['python3 main.py', 'main.py', 'main.py'],
  ['python3 -u main.py --config=config.json', 'main.py config.json', 'main.py'],
  ['python3 main.py && python3 -m app', 'main.py app/__main__.py', 'main.py app/__main__.py'],
  ['python3 -m app.core', 'app/core.py', 'app/core.py'],
  ['cd app && python3 core.py', 'app/core.py', 'app/core.py'],
  ['python3 main.py > out 2>>out', 'main.py', 'main.py'],
  ['python3 "a > b" main.py', 'main.py', 'main.py'],
  ['python3 "$PWD/main.py" --db "$PWD/pay.db"', 'main.py', 'main.py'],
  ['cd app && python3 $(pwd)/core.py', 'app/core.py', 'app/core.py'],
  ['APP=app; python3 $APP/core.py', 'app/core.py', 'app/core.py'],
  ['sh -c "cd app && exec python3 core.py > ../out" && python3 main.py', 'app/core.py main.py', 'app/core.py main.py'],
  [`/bin/bash -o pipefail -ec 'sh -c "python3 main.py"'`, 'main.py', 'main.py'],
  ['sh -c "docker run -i bank/sink python3 main.py"', 'main.py', ''],
  ['python3 -c "print main.py"', '', ''],
  ['java -cp a.jar:b.jar Sink', 'a.jar b.jar', 'a.jar b.jar'],
  ['sink-server config.json', 'config.json', ''],
  ['docker run -i bank/sink python3 main.py', 'main.py', ''],
  ['.venv/bin/pay', '.venv/bin/pay', ''],
  ['python3 -m installed', '', ''],
  ['/usr/bin/env sink', '', ''],
])('%s names the files "%s", and as its program "%s"', (command, files, program) => {
  expect(named(command)).toEqual([files, program]);
});

test('a service names its files from the folder in which it runs', () => {
  for (const cwd of ['app', '{here}/app'])
    expect(named('python3 core.py {here}/main.py', cwd)[0]).toBe('app/core.py main.py');
});
