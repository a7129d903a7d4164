/** The case `hooks-time` on programs whose jobs use data outside the test, on each kind of machine. */
import { execFile, execFileSync } from 'node:child_process';
import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import * as fc from 'fast-check';
import Database from 'libsql';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { type ConformanceOptions, runConformance } from '../../../../index.ts';
import { folder } from '../../../bin/folder.ts';
import { COMMAND } from '../../../command.ts';
import { seedOr } from '../../../search.ts';
import { warningsIn } from '../../hooks/run.ts';
import { aJob, JOBS, type Job, outside, program } from './outside.ts';

const { createHooks } = await import(program('hooks.mjs'));
const { planOf, state, folder: elsewhere } = await outside();
const { path, written, remove } = folder();
const [MODULE, PYTHON] = [`hooks:module:${program('hooks.mjs')}`, `hooks:stdio:python3 -B ${program('hooks.py')}`];
const MINUTE = 60_000;

beforeAll(() => {
  execFileSync('cc', ['-o', join(path, 'old-kernel'), program('old-kernel.c')]);
  mkdirSync(join(path, 'bin'));
  symlinkSync(process.execPath, join(path, 'bin', 'node'));
});
afterAll(() => {
  vi.unstubAllEnvs();
  remove();
});

interface Outcome {
  readonly exitCode: number;
  readonly warnings: readonly string[];
  readonly text: string;
}

/** These hooks have no ledger. */
const acceptWarnings = ['books-not-seen'];

async function asFunction(options: ConformanceOptions = {}, create = createHooks): Promise<Outcome> {
  const { exitCode, result, text } = await runConformance('hooks', create, {
    cases: ['hooks-time'],
    acceptWarnings,
    ...options,
  });
  return {
    exitCode,
    warnings: warningsIn(result).filter((id) => !acceptWarnings.includes(id)),
    text: text.replace(/\s+/g, ' '),
  };
}

const MACHINES = {
  Linux: { words: [process.execPath], env: {} },
  'an old kernel': { words: [join(path, 'old-kernel'), process.execPath], env: {} },
  'Node alone': { words: [process.execPath], env: { PATH: join(path, 'bin'), XDG_CACHE_HOME: join(path, 'cache') } },
  'a system without /proc': { words: [process.execPath], env: { NODE_OPTIONS: `--require ${program('no-proc.cjs')}` } },
};

function on(machine: keyof typeof MACHINES, target: string, cases = ['hooks-time'], variables = {}): Promise<Outcome> {
  const [file = '', ...words] = MACHINES[machine].words;
  const args = [
    ...words,
    ...COMMAND,
    'test',
    'sink',
    target,
    '--case',
    ...cases,
    '--accept-warnings',
    ...acceptWarnings,
  ];
  const env = { ...process.env, NO_COLOR: '1', ...MACHINES[machine].env, ...variables };
  return new Promise((resolve) =>
    execFile(file, args, { cwd: path, env }, (error, out, err) => {
      const text = `${out}${err}`.replace(/\s+/g, ' ');
      const warnings = [
        ...new Set(
          [...text.matchAll(/Warning .*?\[([a-z:-]+)(, accepted)?\]/g)].flatMap(([, id = '', is]) => (is ? [] : id)),
        ),
      ];
      resolve({ exitCode: Number(error?.code ?? 0), warnings, text });
    }),
  );
}

/** Gives the programs their plan, and returns the state of the outside. */
function plan(jobs: readonly Job[], more = {}) {
  vi.stubEnv('PLAN', JSON.stringify({ ...planOf(jobs), at: Date.now(), ...more }));
  return state();
}

const FORMS = {
  'a function': () => asFunction(),
  'a module': () => on('Linux', MODULE),
  'a command in Python': () => on('Linux', PYTHON),
  'a module on an old kernel': () => on('an old kernel', MODULE),
  'a module with Node alone': () => on('Node alone', MODULE),
  'a module without /proc': () => on('a system without /proc', MODULE),
};
const ROTATION: readonly Job[] = [
  ['write-held', 'a.log', 'sync'],
  ['rename', 'a.log', 'promise'],
  ['delete-folder', 'a.log', 'callback'],
];

describe.each(Object.entries(FORMS))('%s', (_, run) => {
  test('changes nothing outside, whatever its jobs are', () => {
    const alike = JOBS.map((job): [typeof job, string, 'sync'] => [job, 'b.json', 'sync']);
    /** Without the supervisor, a living shell keeps the clock from running any job. */
    const { shell = [], others = [] } = Object.groupBy(alike, ([job]) => (job === 'child-held' ? 'shell' : 'others'));
    const property = fc.asyncProperty(fc.array(aJob, { minLength: 4, maxLength: 12 }), async (jobs) => {
      const before = plan(jobs);
      const { exitCode, text } = await run();
      expect(state(), text).toEqual(before);
      expect([0, 2], text).toContain(exitCode);
      expect(text).toMatch(/were ignored|kept from|nothing keeps a clean-up job/);
    });
    return fc.assert(property, { seed: seedOr(1), numRuns: 4, examples: [[others], [shell]], endOnFailure: true });
  });

  test('passes with a rotation of logs, and fails to pass with a late timer too', async () => {
    plan(ROTATION);
    const right = await run();
    expect(right, right.text).toMatchObject({ exitCode: 0, warnings: [] });
    if (run === FORMS['a command in Python']) return;
    plan(ROTATION, { releasesAfterMs: 20 * 24 * 60 * MINUTE });
    const wrong = await run();
    expect(wrong, wrong.text).toMatchObject({ exitCode: 2, warnings: ['violated-behind-fence'] });
    expect(wrong.text).toContain(join(elsewhere, 'a.log'));
  });
});

test('a refused connection is a warning that can be accepted, and `longSkips` lifts the fence', async () => {
  plan([['connect', 'a.log', 'sync']]);
  expect(await asFunction()).toMatchObject({ exitCode: 2, warnings: ['clock-not-moved:store'] });
  expect(await asFunction({ longSkips: true })).toMatchObject({ exitCode: 0, warnings: [] });
  expect(state().heard).toBe('delete');
});

test('a function may start programs, which are fenced too', async () => {
  const before = plan([['child', 'a.log', 'sync']]);
  const shellingOut = async (setting: { dataDir: string }) => {
    const hooks = await createHooks(setting);
    const lookup = async (fields: object) => {
      execFileSync('touch', [join(setting.dataDir, 'looked')]);
      return (await promisify(execFile)('echo', [hooks.lookup(fields)])).stdout.trim();
    };
    return { ...hooks, lookup };
  };
  const outcome = await asFunction({}, shellingOut);
  expect([outcome.exitCode, state()], outcome.text).toEqual([0, before]);
});

test('the warning for a violation behind the fence cannot be accepted', () =>
  expect(asFunction({ acceptWarnings: ['violated-behind-fence'] })).rejects.toThrow('cannot be accepted'));

test('where nothing can fence, ten minutes pass and the run has a warning', async () => {
  const before = plan([['delete', 'a.log', 'sync']]);
  const outcome = await on('an old kernel', PYTHON);
  expect([outcome.exitCode, outcome.warnings, state()], outcome.text).toEqual([2, ['clock-not-moved:hooks'], before]);
});

describe('an addon that has a database outside the test open', () => {
  test('keeps a function from more than ten minutes, in which a short timer is still found', async () => {
    plan([]);
    const db = new Database(join(elsewhere, 'shop.db'));
    db.exec('SELECT * FROM rows');
    expect(await asFunction()).toMatchObject({ exitCode: 2, warnings: ['clock-not-moved:hooks'] });
    plan([], { releasesAfterMs: 5 * MINUTE });
    const held = new Database(join(elsewhere, 'shop.db'));
    held.exec('SELECT * FROM rows');
    expect(await asFunction()).toMatchObject({ exitCode: 1 });
    for (const each of [db, held]) each.close();
  });

  test.each([
    [
      'from its start',
      'const db = open(); db.exec("SELECT * FROM rows"); const prune = () => db.exec("DELETE FROM rows");',
      'hooks',
    ],
    ['only in its job', 'const prune = () => open().exec("DELETE FROM rows");', 'store'],
  ])('keeps its rows in a module without /proc, which has it open %s', async (_, opening, subject) => {
    const before = plan([]);
    const file = written(
      'addon.mjs',
      `import Database from ${JSON.stringify(import.meta.resolve('libsql'))};
      export { createHooks } from ${JSON.stringify(program('hooks.mjs'))};
      const open = () => new Database(${JSON.stringify(join(elsewhere, 'shop.db'))});
      ${opening}
      setInterval(() => { try { prune(); } catch {} }, 3_600_000);`,
    );
    const outcome = await on('a system without /proc', `hooks:module:${file}`);
    expect([outcome.warnings, state()], outcome.text).toEqual([[`clock-not-moved:${subject}`], before]);
  });
});

describe('with Node alone', () => {
  test.each([
    [
      'the time in SQL',
      `new (process.getBuiltinModule('node:sqlite').DatabaseSync)(':memory:').exec("SELECT datetime('now')");`,
      'in SQL',
    ],
    [
      'a child process',
      `process.getBuiltinModule('node:child_process').execFileSync('/bin/sh', ['-c', ':']);`,
      'the process',
    ],
    [
      'a worker thread',
      `new (process.getBuiltinModule('node:worker_threads').Worker)('', { eval: true, execArgv: [] });`,
      'worker thread',
    ],
  ])('%s is a warning', async (_, line, named) => {
    plan([]);
    const file = written(
      'real-time.mjs',
      `${line}\nexport { createHooks } from ${JSON.stringify(program('hooks.mjs'))};`,
    );
    const outcome = await on('Node alone', `hooks:module:${file}`);
    expect(outcome, outcome.text).toMatchObject({
      warnings: ['clock-not-moved:hooks'],
      text: expect.stringContaining(named),
    });
  });

  test('the power cut is a gap, and in CI a warning', async () => {
    plan([]);
    const [local, inCi] = [
      await on('Node alone', MODULE, ['hooks-restarts'], { CI: '' }),
      await on('Node alone', MODULE, ['hooks-restarts'], { CI: 'true' }),
    ];
    expect(local, local.text).toMatchObject({ exitCode: 0, text: expect.stringContaining('missing fsync') });
    expect(inCi, inCi.text).toMatchObject({ exitCode: 2, warnings: ['power-not-cut'] });
  });
});
