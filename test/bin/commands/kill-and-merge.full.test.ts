/** Runs that are killed, and runs that are dealt out: in the end nobody can tell. Real processes, real signals. */
import { spawn, spawnSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { SINK } from '../../../conformance/sink/role.ts';
import { COMMAND } from '../../command.ts';
import { sizeOf } from '../../search.ts';

const strict = fileURLToPath(new URL('../../../examples/invoice-strict.composite.json', import.meta.url));
let cwd = '';
beforeAll(() => {
  cwd = mkdtempSync(join(tmpdir(), 'finality-runs-'));
});
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

const env = { ...process.env, NO_COLOR: '1' };

function finality(args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [...COMMAND, ...args], { cwd, encoding: 'utf8', env });
  return { code: status, out: stdout, err: stderr };
}

const file = (name: string): string => readFileSync(join(cwd, name), 'utf8');
/** Whole lines only: a kill may leave the beginning of one, which counts as not written. */
const unitsIn = (name: string): number =>
  existsSync(join(cwd, name))
    ? file(name)
        .split('\n')
        .slice(0, -1)
        .filter((line) => line.startsWith('{"event":"unit"')).length
    : 0;

/** SIGKILL once so many pieces of work more are written down. */
async function killedAfter(units: number, args: readonly string[], events: string): Promise<void> {
  const before = unitsIn(events);
  const child = spawn(process.execPath, [...COMMAND, ...args], { cwd, env, stdio: 'ignore' });
  const ended = new Promise<NodeJS.Signals | null>((resolve) => child.once('exit', (_, signal) => resolve(signal)));
  while (unitsIn(events) < before + units && child.exitCode === null) await setTimeout(2);
  child.kill('SIGKILL');
  expect(await ended).toBe('SIGKILL');
}

/** Enough for both kills to come in the middle of the run. */
const SOME_CASES = SINK.cases.filter(({ id }) => /^(cas|timer|commit)-/.test(id)).map(({ id }) => id);
const EXTENT = sizeOf({ sample: ['--runs', '40', '--case', ...SOME_CASES], whole: ['--runs', '120'] });

const KINDS = [
  ['a campaign', ['sim', strict, '--runs', '8000', '--workers', '1']],
  ['a sink under test', ['test', 'sink', 'builtin:reference+takesALostCasForCommit', ...EXTENT]],
] as const;

describe.each(KINDS)('%s', (name, args) => {
  const one = `one ${name}.ndjson`;
  let whole: ReturnType<typeof finality>;
  beforeAll(() => {
    whole = finality([...args, '--events', one]);
  });

  it('that was killed again and again, and once in the middle of a line, ends as if nothing had happened', async () => {
    const killed = `killed ${name}.ndjson`;
    const go = [...args, '--events', killed, '--resume'];
    await killedAfter(1, go, killed);
    appendFileSync(join(cwd, killed), '{"event":"unit","key":"block refer');
    await killedAfter(1, go, killed);
    const done = unitsIn(killed);
    const last = finality(go);
    expect(last.err).toContain(`${done} pieces of work are done`);
    expect([last.code, last.out]).toEqual([whole.code, whole.out]);
    expect(file(killed)).toBe(file(one));
  });

  it('done in three parts adds up to the same bytes, and to nothing while a part is missing', () => {
    const merged = `merged ${name}.ndjson`;
    const parts = [1, 2, 3].map((index) => {
      const events = `${index} ${name}.ndjson`;
      expect([0, 1]).toContain(finality([...args, '--shard', `${index}/3`, '--events', events]).code);
      return events;
    });
    const gap = finality(['runs', 'merge', ...parts.slice(1)]);
    expect([gap.code, gap.out]).toEqual([65, '']);
    expect(gap.err).toContain('part 1 of 3 is missing');
    const sum = finality(['runs', 'merge', ...parts, '--events', merged]);
    expect([sum.code, sum.out]).toEqual([whole.code, whole.out]);
    expect(file(merged)).toBe(file(one));
  });
});
