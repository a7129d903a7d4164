/** The work of `.ci/search`, in a small repository that has our scripts and tests of its own. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readProcFile } from '../../../conformance/io/launch/tree.ts';
import { ROOT } from '../../../scripts/checks/lanes.ts';
import { folder } from '../../bin/folder.ts';

const HEAD = `import { describe, expect, test } from 'vitest';\nimport { seedOr } from './search.ts';\n`;

function repositoryWith(tests: string) {
  const { path, written, remove } = folder();
  onTestFinished(remove);
  for (const name of ['scripts/checks', 'test/search.ts'])
    cpSync(join(ROOT, name), join(path, name), { recursive: true });
  for (const name of ['conformance', 'node_modules']) symlinkSync(join(ROOT, name), join(path, name));
  mkdirSync(join(path, '.ci'));
  written('.ci/lanes.json', '{ "only": { "folders": ["test/*"] } }');
  written('package.json', '{ "type": "module" }');
  written('test/a.full.test.ts', HEAD + tests);
  const run = (script: string, ...words: string[]) =>
    spawnSync(process.execPath, ['--import', 'tsx', `scripts/checks/${script}.ts`, ...words], {
      cwd: path,
      encoding: 'utf8',
    });
  return { path, written, run };
}

/** It interrupts the search, whose vitest is the parent of the process that runs the test. */
const INTERRUPT = `const { readFileSync } = await import('node:fs');
  process.kill(Number(/^PPid:\\s*(\\d+)/m.exec(readFileSync('/proc/' + process.ppid + '/status', 'utf8'))[1]), 'SIGINT');`;

test('a failure under one seed is saved, and its replay fails until the repair', () => {
  const tests = (bad: number) => `describe('a sum (of two)', () => {
    test('holds', () => expect(seedOr(1)).not.toBe(${bad}));
    test('holds too', async () => { if (seedOr(1) === 9) { ${INTERRUPT} } });
  });`;
  const { path, written, run } = repositoryWith(tests(7));
  const searched = run('search', '3000', '7', 'only');
  expect([searched.status, searched.stdout]).toEqual([1, expect.stringContaining('seed 7: 1 passed, 1 failed')]);
  const [name = '', ...others] = readdirSync(join(path, '.finality/search'));
  const saved = join('.finality/search', name);
  expect([JSON.parse(readFileSync(join(path, saved), 'utf8')), others]).toEqual([
    {
      file: 'test/a.full.test.ts',
      test: 'a sum (of two) > holds',
      seed: 7,
      errors: [expect.stringContaining('not to be 7')],
    },
    [],
  ]);

  cpSync(join(path, saved), join(path, 'test/corpus/found', name));
  expect([run('replay-found', saved).status, run('replay-found', 'only').status]).toEqual([1, 1]);
  written('test/a.full.test.ts', HEAD + tests(0));
  expect(run('replay-found', 'only')).toMatchObject({ status: 0, stdout: expect.stringContaining('passes: ') });
  written('test/a.full.test.ts', HEAD + tests(0).replace("'holds'", "'has another name'"));
  expect(run('replay-found', 'only')).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('0 tests had passed'),
  });
});

test('a search is stopped at its time, and is no pass if no test has ended', () => {
  const { run } = repositoryWith(`test('never ends', { timeout: 0 }, () => new Promise(() => {}));`);
  const { status, stdout } = run('search', '20', '7', 'only');
  expect([status, stdout]).toEqual([1, expect.stringMatching(/0 passed, 0 failed, stopped after.*No test has ended/s)]);
});

test('a search that is stopped leaves no server, although that has left its group of processes', async () => {
  const { path, run } = repositoryWith(`import { spawn } from 'node:child_process';
    import { writeFileSync } from 'node:fs';
    test('starts a server', { timeout: 0 }, async () => {
      writeFileSync('server', String(spawn('sleep', ['600'], { detached: true }).pid));
      ${INTERRUPT}
      await new Promise(() => {});
    });`);
  expect(run('search', '3000', '7', 'only').status).toBe(130);
  const server = readFileSync(join(path, 'server'), 'utf8');
  await expect.poll(() => readProcFile(`${server}/cmdline`), { timeout: 60_000 }).toBe('');
});

test('an uncaught error is a failure, although its search is stopped before its end', () => {
  const { run } = repositoryWith(`import { readFileSync as read } from 'node:fs';
    test('throws from a timer', () => void setTimeout(() => { throw new Error('it was not caught'); }));
    test('goes on', { timeout: 0 }, async () => {
      await expect.poll(() => read(process.env.RESULT_LINES, 'utf8'), { timeout: 60_000 }).toContain('it was not caught');
      ${INTERRUPT}
      await new Promise(() => {});
    });`);
  const { status, stdout } = run('search', '3000', '7', 'only');
  expect([status, stdout]).toEqual([
    1,
    expect.stringMatching(/1 failed, stopped after.*a.full.test.ts.*it was not caught/s),
  ]);
});

test('a file that cannot be loaded is a failure', () => {
  const { path, written, run } = repositoryWith(`throw new Error('it cannot be loaded');`);
  written('case.json', JSON.stringify({ file: 'test/a.full.test.ts', test: null, seed: 1, errors: [] }));
  expect(run('replay-found', join(path, 'case.json'))).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('it cannot be loaded'),
  });
});
