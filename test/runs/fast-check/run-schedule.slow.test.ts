/** fast-check against real adapters. bench/fast-check.ts measures how many faulty ones it catches. */
import { hooksSchedules, runSchedule, sinkSchedules } from 'composite-finality/fast-check';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import type { CreateHooks } from '../../../conformance/kit/hooks/instance.ts';
import { checkWithoutThrowing } from '../../../runs/fast-check/details.ts';
import { VARIANTS as RIGHT_HOOKS } from '../../conformance/hooks/mutants.ts';
import { VARIANTS as RIGHT_SINKS } from '../../conformance/sink/suite.ts';
import { fullRows, fullTest } from '../../level.ts';
import { sizeOf } from '../../search.ts';
import { harmOf, pattern } from '../../sentences.ts';

const ofSink = (target: string) => fc.property(sinkSchedules(), (schedule) => runSchedule('sink', target, schedule));
const ofHooks = (createHooks: CreateHooks) =>
  fc.property(hooksSchedules(), (schedule) => runSchedule('hooks', createHooks, schedule));

/** The map stands for a database, which outlives a restart. */
function cards({ marksRelease }: { marksRelease: boolean }, books = new Map<string, string>()): CreateHooks {
  const set = (key: string, state: string) => {
    books.set(key, state);
    return 'done' as const;
  };
  return () => ({
    reserve: ({ key }) => (books.get(key) === 'released' ? 'refused' : set(key, books.get(key) ?? 'held')),
    post: ({ key }) => ((books.get(key) ?? 'released') === 'released' ? 'refused' : set(key, 'posted')),
    release: ({ key }) => (marksRelease || books.has(key) ? set(key, 'released') : 'done'),
    lookup: ({ key }) => (books.get(key) === 'posted' ? 'done' : 'absent'),
  });
}

const ON_VIRTUAL_CLOCK = RIGHT_SINKS.filter((name) => name !== 'keepsItsOwnTime');
const numRuns = sizeOf({ sample: 20, whole: 200 });

test.each(['', ...fullRows(ON_VIRTUAL_CLOCK).map((name) => `+${name}`)])(
  'the right sink reference%s passes',
  (variant) => fc.assert(ofSink(`builtin:reference${variant}`), { numRuns }),
);

test.each([['cards', cards({ marksRelease: true })] as const, ...fullRows(Object.entries(RIGHT_HOOKS))])(
  'the right hooks %s pass',
  (_, design) => fc.assert(ofHooks(design as CreateHooks), { numRuns }),
);

test('a bug of hooks shrinks to one fault, and its seed and path repeat it', async () => {
  const property = ofHooks(cards({ marksRelease: false }));
  const { counterexample, errorInstance, seed, counterexamplePath } = await checkWithoutThrowing(property);
  expect(counterexample).toEqual([
    { scenario: { decisions: ['COMMIT'] }, steps: [{ at: 'key-1 reserve#1', fault: 'call-late' }] },
  ]);
  expect(String(errorInstance)).toMatch(pattern`${harmOf('hooks/overtaken')} \(HOOK-RELEASE\)`);
  expect(await checkWithoutThrowing(property, { seed, path: String(counterexamplePath) })).toMatchObject({
    counterexample,
    numRuns: 1,
  });
});

fullTest('the reference passes every schedule that is tried while a bug of a sink shrinks', async () => {
  const blamed: unknown[] = [];
  const property = fc.property(sinkSchedules(), async (schedule) => {
    await runSchedule('sink', 'builtin:reference', schedule).catch((error) => blamed.push(error));
    await runSchedule('sink', 'builtin:reference+takesALostCasForCommit', schedule);
  });
  const { errorInstance, numShrinks } = await checkWithoutThrowing(property, { numRuns: 500 });
  expect(String(errorInstance)).toContain('POSTS');
  expect(numShrinks).toBeGreaterThan(0);
  expect(blamed).toEqual([]);
});

const LOST = { at: 'key-1 post#1', fault: 'answer-lost' };
const IDLE = { at: 'key-1 release#1', fault: 'restart' };
const ONE_COMMIT = { scenario: { decisions: ['COMMIT'] }, steps: [IDLE, LOST] } as const;

test('a pass says which faults applied, and the books can be checked afterwards', async () => {
  const books = new Map<string, string>();
  const afterwards = vi.fn();
  await runSchedule('hooks', cards({ marksRelease: true }, books), ONE_COMMIT, { afterwards });
  expect(afterwards.mock.lastCall?.[0]).toMatchObject({ applied: [LOST], unapplied: [IDLE] });
  /** The first key has shown whether the hooks call a provider. */
  expect([...books.values()]).toEqual(['posted', 'posted']);
});

test('`afterwards` gets the folder of the run, and its error is the failure', async () => {
  const createHooks = vi.fn(cards({ marksRelease: true }));
  const afterwards = vi.fn().mockRejectedValue(new Error('the sums differ'));
  await expect(runSchedule('hooks', createHooks, ONE_COMMIT, { afterwards })).rejects.toThrow('the sums differ');
  expect(afterwards.mock.lastCall?.[0].dataDir).toBe(createHooks.mock.lastCall?.[0].dataDir);
  await expect(runSchedule('hooks', createHooks, ONE_COMMIT, { afterwards: () => false })).rejects.toThrow(
    'returned false',
  );
});

test('what could not be judged is no pass', async () => {
  const broken = () => Promise.reject(new Error('no database'));
  const right = cards({ marksRelease: true });
  await expect(runSchedule('hooks', broken, ONE_COMMIT)).rejects.toThrow('no database');
  await expect(runSchedule('hooks', right, { ...ONE_COMMIT, steps: [{ ...LOST, fault: 'lost' }] })).rejects.toThrow(
    '/steps/0/fault',
  );
  await expect(
    runSchedule('hooks', right, { ...ONE_COMMIT, steps: [{ ...LOST, at: 'key-1 psot#1' }] }),
  ).rejects.toThrow('/steps/0/at');
  await expect(runSchedule('hooks', right, ONE_COMMIT, { runs: 5 } as never)).rejects.toThrow('no option "runs"');
  const { errorInstance } = await checkWithoutThrowing(ofSink('builtin:mail'), { endOnFailure: true });
  expect(String(errorInstance)).toContain('it cannot prepare');
});
