/** Random schedules: none alarms on a sink that is right, a wrong one is found and shrunk, and what was found repeats itself. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { referenceSink, type SinkMutant } from '../../conformance/sink/builtin.ts';
import { COMMAND } from '../command.ts';
import { sizeOf } from '../search.ts';
import { seedFor } from './seed-for.ts';
import { searchOf, VARIANTS } from './sink/suite.ts';

let cwd = '';
beforeAll(() => {
  cwd = mkdtempSync(join(tmpdir(), 'finality-random-'));
});
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

const hunted = (mutants: readonly SinkMutant[], runs: number, seed = 'test') =>
  searchOf(referenceSink(...mutants), { seed, runs, mostFailures: 1 });

function finality(...args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [...COMMAND, 'test', 'sink', ...args], {
    cwd,
    encoding: 'utf8',
    env: { ...process.env, NO_COLOR: '1' },
  });
  return { code: status, out: stdout, err: stderr };
}

describe('random schedules', () => {
  /** Schedules are played in driven time only. */
  const driven = VARIANTS.filter((mutant) => mutant !== 'keepsItsOwnTime');

  test.each([[], ...driven.map((mutant) => [mutant])])(
    'break nothing at a sink that is right: %s',
    async (...mutants) => {
      const { found, stuck } = await hunted(
        mutants,
        mutants.length === 0 ? sizeOf({ sample: 100, whole: 2_000 }) : sizeOf({ sample: 10, whole: 100 }),
        seedFor(['test', ...mutants].join('+')),
      );
      expect(found).toEqual([]);
      expect(stuck).toBeNull();
    },
  );

  const FOUND = [
    ['takesALostCasForCommit', 'a write that loses'],
    ['keepsPromisesInMemory', 'a kill'],
    ['sharesWhatItReadAtPrepare', 'an answer of the log that is cached'],
    ['takesAFailedLookupForFound', 'a look-up that fails and counts as found'],
    ['forgetsWhatIsStaged', 'what a snapshot leaves out'],
    ['remembersDecisionsById', 'identity without the digest'],
    ['keysByChildOnly', 'identity without the composite'],
    ['saysDefiniteWhereTwoAreSilent', '"nothing happened" while a release is unconfirmed'],
  ] as const;

  test.each(FOUND)('find %s (%s), and shrink it to a few steps and faults', async (mutant, _) => {
    const { found } = await hunted([mutant], 1_500);
    expect(found).toMatchObject([{ isReproduced: true }]);
    expect(Object(found[0]?.scenario).steps.length + (found[0]?.faults?.length ?? 0)).toBeLessThanOrEqual(6);
  });

  test('are the same for the same seed', async () => {
    const [first, second, other] = [
      await hunted(['postsBySilence'], 50),
      await hunted(['postsBySilence'], 50),
      await hunted(['postsBySilence'], 50, 'another'),
    ];
    expect(second).toEqual(first);
    expect(other).not.toEqual(first);
  });
});

describe('finality test sink', () => {
  const target = 'builtin:reference+takesALostCasForCommit';

  test('keeps what random schedules found, and plays it again', () => {
    const found = finality(target, '--case', 'good-handle-is-prepared', '--runs', '200', '--max-failures', '1');
    expect(found.code).toBe(1);
    const [file = ''] = readdirSync(join(cwd, '.finality', 'failures')).filter((name) => name.endsWith('.json'));
    expect(found.out).toContain(`--schedule .finality/failures/${file}`);
    const replayed = spawnSync(process.execPath, [...COMMAND, 'replay', file.replace('.json', '')], { cwd });
    expect(replayed.status).toBe(1);
    const again = finality(target, '--schedule', join('.finality', 'failures', file));
    expect(again.code).toBe(1);
    const [clause] = JSON.parse(readFileSync(join(cwd, '.finality', 'failures', file), 'utf8')).breaks;
    expect(again.out).toMatch(new RegExp(`^Broken +.*${clause}`, 'm'));
    expect(finality('builtin:reference', '--schedule', join('.finality', 'failures', file)).code).toBe(0);
    const broken = join(cwd, 'broken.json');
    writeFileSync(
      broken,
      readFileSync(join(cwd, '.finality', 'failures', file), 'utf8').replace('"prepare"', '"perhaps"'),
    );
    const refused = finality(target, '--schedule', broken);
    expect(refused.code).toBe(65);
    expect(refused.err).toContain('/scenario/steps/0');
  });

  test('passes the built-in sink in all named cases and in generated schedules', () => {
    const runs = String(sizeOf({ sample: 100, whole: 2_000 }));
    const { code, out, err } = finality('builtin:reference', '--runs', runs, '--seed', seedFor('ci'));
    expect(code, out + err).toBe(0);
  });

  test('breaks nothing at the built-in sink', () => {
    const { code, out } = finality('builtin:reference', '--case', 'good-handle-is-prepared', '--runs', '30');
    expect(code).toBe(0);
    expect(out).toContain('30 runs of seed 1, 0 kinds of failure');
  });
});
