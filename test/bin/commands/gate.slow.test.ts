/**
 * What `finality gate` answers after runs that failed, were refused or left nothing. Each case has a twin that is as it should be. The target
 * is a module, because a process costs more than the case that is run against it.
 */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from 'vitest';
import { COMMAND } from '../../command.ts';
import { fullTest } from '../../level.ts';

const TEST = ['test', 'sink', 'module:./sink.mjs', '--case', 'cas-lost-to-abort'];
const STARTER = fileURLToPath(new URL('../../../starters/sink.py', import.meta.url));
const BUILTIN = fileURLToPath(new URL('../../../conformance/sink', import.meta.url));
/** It is wrong with one database, and cannot be loaded without any. */
const SINK = `import { referenceSink } from './builtin.mjs';
if (process.env.DB === 'none') throw new Error('no database');
export const createSink = referenceSink(...(process.env.DB === 'mysql' ? ['takesALostCasForCommit'] : []));
`;

let [cwd, good] = ['', ''];
/** A good run and its policy, which each test begins with a copy of. */
beforeAll(() => {
  good = mkdtempSync(join(tmpdir(), 'finality-good-'));
  cwd = good;
  const contents = `export * from './builtin.ts';`;
  const outfile = join(cwd, 'builtin.mjs');
  buildSync({
    absWorkingDir: process.cwd(),
    stdin: { contents, resolveDir: BUILTIN },
    bundle: true,
    alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' },
    format: 'esm',
    platform: 'node',
    outfile,
  });
  writeFileSync(join(cwd, 'sink.mjs'), SINK);
  expect(finality(TEST).code).toBe(0);
  expect(finality(['gate', 'latest', '--write-policy', 'policy.json']).code).toBe(0);
});
afterAll(() => rmSync(good, { recursive: true, force: true }));
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), 'finality-gate-'));
  cpSync(good, cwd, { recursive: true });
});
afterEach(() => rmSync(cwd, { recursive: true, force: true }));

const ENVIRONMENT = { ...process.env, NO_COLOR: '1', FINALITY_CI: 'none', FINALITY_JOB: 'today' };

function finality(args: readonly string[], variables: Readonly<Record<string, string>> = {}) {
  const env = { ...ENVIRONMENT, ...variables };
  const { status, stdout, stderr } = spawnSync(process.execPath, [...COMMAND, ...args], { cwd, encoding: 'utf8', env });
  return { code: status, out: stdout, err: stderr };
}
const records = (): readonly string[] =>
  readdirSync(join(cwd, '.finality', 'runs'))
    .filter((name) => name.endsWith('.events.ndjson'))
    .map((name) => join('.finality', 'runs', name));
const gate = (runs = records(), variables = {}) => finality(['gate', ...runs, '--policy', 'policy.json'], variables);

fullTest('keeps the run that failed beside a repeat that did not, until the build is another one', () => {
  expect(finality(TEST, { DB: 'postgres' }).code).toBe(0);
  expect(records(), 'equal runs are one record').toHaveLength(1);
  expect(gate().code).toBe(0);
  expect(finality(TEST, { DB: 'mysql' }).code).toBe(1);
  expect(finality(TEST).code).toBe(0);
  expect(gate()).toMatchObject({ code: 1, out: expect.stringContaining('a repeat takes nothing back') });
  expect(gate(['latest']).code, 'also if only the last one is handed in').toBe(1);
  writeFileSync(join(cwd, 'sink.mjs'), `${SINK}// repaired\n`);
  expect(gate().code, 'nothing ran of what is there now').toBe(2);
  expect(finality(TEST).code).toBe(0);
  expect(gate().code).toBe(0);
});

it('says how to make a policy that is not there', () => {
  rmSync(join(cwd, 'policy.json'));
  expect(gate()).toMatchObject({ code: 65, err: expect.stringMatching(/no such file\s+--write-policy FILE/) });
});

it('finds what --events wrote over', () => {
  const named = [...TEST, '--events', 'run.ndjson'];
  finality(named, { DB: 'mysql' });
  expect(finality(named).code).toBe(0);
  expect(gate(['run.ndjson']).code).toBe(1);
});

fullTest(
  'finds a failure among records of several machines that were unpacked over each other, in whatever order',
  () => {
    const machines = ['mysql', 'postgres', 'mysql'].map((DB, at) => {
      rmSync(join(cwd, '.finality'), { recursive: true, force: true });
      expect(finality(TEST, { DB }).code).toBe(DB === 'mysql' ? 1 : 0);
      renameSync(join(cwd, '.finality'), join(cwd, `machine-${at}`));
      return join(cwd, `machine-${at}`);
    });
    for (const order of [machines.slice(0, 2), machines.slice(1)]) {
      rmSync(join(cwd, '.finality'), { recursive: true, force: true });
      for (const machine of order) cpSync(machine, join(cwd, '.finality'), { recursive: true });
      expect(gate(['.finality']).code, 'a folder stands for all records in it').toBe(1);
    }
    rmSync(join(cwd, '.finality'), { recursive: true });
    expect(gate(['machine-1']).code).toBe(0);
    expect(gate(['.finality/runs'])).toMatchObject({ code: 65, err: expect.stringContaining('step was skipped') });
    mkdirSync(join(cwd, 'nothing'));
    expect(gate(['nothing']).code).toBe(65);
  },
);

fullTest('adds up no parts of two versions of a sink, also if no file tells them apart', () => {
  const versioned = `import { referenceSink } from './builtin.mjs';
export const createSink = async (host) => {
  const sink = await referenceSink()(host);
  const version = process.env.VERSION;
  const handle = async (method, params) => {
    const answer = await sink.handle(method, params);
    return method === 'initialize' ? { ...answer, sink: { ...answer.sink, version } } : answer;
  };
  return { ...sink, handle };
};
`;
  writeFileSync(join(cwd, 'sink.mjs'), versioned);
  const part = (index: number, VERSION: string) =>
    finality([...TEST, 'timer-log-empty', '--shard', `${index}/2`, '--events', `part-${index}.ndjson`], { VERSION })
      .code;
  expect([part(1, '1'), part(2, '1')]).toEqual([0, 0]);
  expect(finality(['runs', 'merge', 'part-1.ndjson', 'part-2.ndjson']).code).toBe(0);
  expect(part(2, '2')).toBe(0);
  expect(finality(['runs', 'merge', 'part-1.ndjson', 'part-2.ndjson'])).toMatchObject({
    code: 65,
    err: expect.stringContaining('several versions of the sink: 1, 2'),
  });
});

it('misses a run that was killed as soon as it had begun, also if --events names the record of an earlier one', async () => {
  const named = [...TEST, '--events', 'run.ndjson'];
  expect(finality(named).code).toBe(0);
  rmSync(join(cwd, '.finality'), { recursive: true });
  expect(gate(['run.ndjson']).code).toBe(0);
  const greenRecord = readFileSync(join(cwd, 'run.ndjson'));
  const child = spawn(process.execPath, [...COMMAND, ...named], { cwd, env: ENVIRONMENT, stdio: 'ignore' });
  const hasBegun = () =>
    existsSync(join(cwd, '.finality', 'runs')) && records().some((path) => readFileSync(join(cwd, path)).length > 0);
  while (!hasBegun()) await setTimeout(5);
  child.kill('SIGKILL');
  await once(child, 'exit');
  expect(gate().code).toBe(2);
  // The run has removed the earlier record. A cache of the CI may bring that record back.
  writeFileSync(join(cwd, 'run.ndjson'), greenRecord);
  expect(gate(['run.ndjson']).code).toBe(2);
});

it('misses a command that was refused before it ran anything, until it has run', () => {
  expect(finality([...TEST, '--no-such-option']).code).toBe(64);
  expect(gate()).toMatchObject({ code: 2, out: expect.stringContaining('was refused or ended before it judged') });
  expect(finality(TEST).code).toBe(0);
  expect(gate().code).toBe(0);
  const nowhere = finality(TEST, { TMPDIR: join(cwd, 'nowhere') });
  expect(nowhere).toMatchObject({ code: 65, err: expect.stringContaining('set TMPDIR') });
  expect(gate().code).toBe(2);
  expect(finality(TEST).code).toBe(0);
  expect(gate().code).toBe(0);
  expect(finality(TEST, { DB: 'none' }).code, 'its code ran, and failed').not.toBe(0);
  expect(finality(TEST).code).toBe(0);
  expect(gate().code).toBe(2);
});

fullTest('forgets that the program of a target was not there once it was, and no run that began', () => {
  cpSync(STARTER, join(cwd, 'sink.py'));
  const test = ['test', 'sink', 'stdio:snake sink.py', '--case', 'cas-lost-to-abort'];
  const there = { PATH: `${join(cwd, 'programs')}:${process.env.PATH}` };
  const snake = (text: string) =>
    writeFileSync(join(cwd, 'programs', 'snake'), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  mkdirSync(join(cwd, 'programs'));
  snake('exec python3 "$@"');
  expect(finality(test).code).toBe(3);
  expect(finality(test, there).code).toBe(0);
  finality(['gate', 'latest', '--write-policy', 'policy.json']);
  expect(gate().code).toBe(0);
  expect(finality(test).code).toBe(3);
  expect(gate().code, 'it is gone again').toBe(2);
  snake('exit 127');
  expect(finality(test, there).code).toBe(3);
  snake('exec python3 "$@"');
  expect(finality(test, there).code).toBe(0);
  expect(gate(), 'the same build has failed').toMatchObject({
    code: 2,
    out: expect.stringContaining('a repeat takes'),
  });
});

it('asks for the runs of its own job', () => {
  expect(gate(records(), { FINALITY_JOB: 'tomorrow' })).toMatchObject({
    code: 2,
    out: expect.stringContaining('is of the job today'),
  });
  expect(gate(records(), { FINALITY_JOB: 'today' }).code).toBe(0);
});

fullTest('finds the record of a user who may not write into .finality', () => {
  const [record = ''] = records();
  renameSync(join(cwd, record), join(cwd, 'good.ndjson'));
  rmSync(join(cwd, '.finality'), { recursive: true });
  /** Permissions do not stop root, who runs tests in many containers; a file in the place of the folder does. */
  writeFileSync(join(cwd, '.finality'), '');
  expect(finality(TEST, { DB: 'mysql' }).err).toContain('the record of this run goes to');
  expect(gate(['good.ndjson']).code).toBe(1);
  rmSync(join(cwd, `.finality-${process.getuid?.()}`), { recursive: true });
  expect(gate(['good.ndjson']).code).toBe(0);
  writeFileSync(join(cwd, `.finality-${process.getuid?.()}`), '');
  const [, elsewhere = ''] = /goes to (\S+)/.exec(finality(TEST, { DB: 'mysql' }).err) ?? [];
  expect(gate(['good.ndjson']).code, 'also if nothing can be written into the working directory').toBe(1);
  expect(gate(['good.ndjson'], { FINALITY_JOB: '' }).code, 'its job has cleaned up since').toBe(0);
  rmSync(dirname(dirname(elsewhere)), { recursive: true });
});

it('misses a schedule that the corpus got after the run', () => {
  mkdirSync(join(cwd, 'corpus'));
  expect(finality([...TEST, '--corpus', 'corpus']).code).toBe(0);
  expect(gate(['latest']).code).toBe(0);
  writeFileSync(join(cwd, 'corpus', 'failure.json'), '{}');
  expect(gate(['latest'])).toMatchObject({
    code: 2,
    out: expect.stringContaining('corpus/failure.json (new) has changed since'),
  });
});

it('does not go on with a killed run that was edited, and does with one that was not', () => {
  const args = [...TEST, '--events', 'killed.ndjson'];
  finality([...args, '--shard', '1/1'], { DB: 'mysql' });
  const written = readFileSync(join(cwd, 'killed.ndjson'), 'utf8').split('\n');
  const [header = '', ...units] = written.filter((line) => /"(shard|unit)"/.test(line));
  const resumed = (text: string) => {
    writeFileSync(join(cwd, 'killed.ndjson'), text);
    return finality([...args, '--shard', '1/1', '--resume']);
  };
  const killed = `${[header, ...units].join('\n')}\n`;
  expect(killed).toContain('"verdict":"failed"');
  expect(resumed(killed).code).toBe(1);
  expect(resumed(killed.replace('"verdict":"failed"', '"verdict":"passed"')).code).toBe(65);
});

fullTest('lets a shard whose target could not run exit with 3, as its merge does', () => {
  const shard = ['test', 'sink', 'stdio:false', '--case', 'cas-lost-to-abort', '--shard', '1/1'];
  const ways: Record<string, string>[] = [{}, { FINALITY_GATE_POLICY: join(cwd, 'policy.json') }];
  for (const env of ways) expect(finality([...shard, '--events', 'part.ndjson'], env).code).toBe(3);
  expect(finality(['runs', 'merge', 'part.ndjson']).code).toBe(3);
});

it('keeps the exit code of a failed test that has no policy, whatever FINALITY_GATED says', () => {
  expect(finality(TEST, { FINALITY_GATED: 'true', GITHUB_WORKSPACE: cwd, DB: 'mysql' }).code).toBe(1);
});

it('takes no evidence from a run whose target changed meanwhile, also if it was changed back', () => {
  const changes = `import { appendFileSync } from 'node:fs';\nappendFileSync(new URL(import.meta.url), '// more\\n');\n${SINK}`;
  writeFileSync(join(cwd, 'sink.mjs'), changes);
  expect(finality(TEST).code).toBe(0);
  writeFileSync(join(cwd, 'sink.mjs'), changes);
  expect(gate()).toMatchObject({ code: 2, out: expect.stringContaining('its files changed while') });
});
