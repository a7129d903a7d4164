import { describe, expect, it } from 'vitest';
import { readAnyFailure } from '../../../../runs/kinds/engines.ts';
import type { Act } from '../../../../sims/composite/act.ts';
import type { CompositeScenario } from '../../../../sims/composite/scenario.ts';
import type { SavedRunFailure as AnyFailure } from '../../../../sims/run/failures/failure.ts';
import { checkReplay, replayResult } from '../../../../sims/run/failures/replay.ts';
import { runWithChoices } from '../../../../sims/run/run.ts';
import type { System } from '../../../../sims/system.ts';
import { composite } from '../../fixture.ts';
import { failure } from '../failure-fixture.ts';

type Failure = AnyFailure<Act, CompositeScenario>;
const replay = (file: Failure, draftName: string) => {
  const system = composite(draftName) as System;
  const run = runWithChoices(system, file.act, file.scenario, file.tape);
  return { run, system, judged: checkReplay(file, system, run) };
};

/** The recording as if a message had been lost in its second step. */
const withFault = (recorded: Failure['recorded']): Failure['recorded'] =>
  recorded.map((step, index) =>
    index === 1
      ? {
          ...step,
          showed: [...step.showed.slice(0, 1), '{"fault":"message lost","type":"fault"}', ...step.showed.slice(1)],
        }
      : step,
  );

describe('replaying a failure file', () => {
  it('says STILL FAILS under the draft that it was recorded under', () => {
    const { judged, run, system } = replay(failure, 'reference+M-17');
    expect(judged.verdict).toBe('STILL FAILS');
    expect(replayResult(failure, system, run, judged).steps).toBe(failure.steps);
  });

  it('says FIXED where the rule is back: the first difference is a reaction of the party judged', () => {
    expect(replay(failure, 'reference').judged.verdict).toBe('FIXED');
  });

  it('says DIVERGED at the step where the harness itself takes another way', () => {
    const recorded = failure.recorded.map((step, index) =>
      index === 3 ? { ...step, stimulus: 'something else' } : step,
    );
    expect(replay({ ...failure, recorded }, 'reference+M-17').judged).toMatchObject({
      verdict: 'DIVERGED',
      step: 4,
      expected: expect.stringContaining('something else'),
    });
  });

  it('says DIVERGED where the engine no longer does what it did, and not FIXED', () => {
    expect(replay({ ...failure, tape: {}, recorded: withFault(failure.recorded) }, 'reference').judged.verdict).toBe(
      'DIVERGED',
    );
  });

  it('survives a round trip through JSON', () => {
    const read = readAnyFailure(JSON.parse(JSON.stringify(failure)));
    expect(read.ok && read.value.failure).toEqual(failure);
  });
});

describe('a failure file that cannot be replayed', () => {
  const broken: readonly (readonly [string, unknown, string])[] = [
    ['no object', [failure], ''],
    ['another format', { ...failure, format: 'composite-finality/trace' }, '/format'],
    ['another version', { ...failure, version: 2 }, '/version'],
    ['an unknown field', { ...failure, extra: 1 }, ''],
    ['a missing tape', { ...failure, tape: undefined }, '/tape'],
    ['a negative choice', { ...failure, tape: { swarm: [-1] } }, '/tape/swarm/0'],
    ['a choice that is no number', { ...failure, tape: { swarm: ['1'] } }, '/tape/swarm/0'],
    ['an unknown property', { ...failure, property: 'T3' }, '/property'],
    ['an unknown draft', { ...failure, draft: 'reference+M-99' }, 'M-99'],
    [
      'a negative TTL',
      { ...failure, act: { ...failure.act, children: [{ child: 'a', ttlMs: -1, verification: 'ok' }] } },
      '/act/children/0/ttlMs',
    ],
    ['a tape for a site that the act has not', { ...failure, tape: { 'crash nobody': [1] } }, '/tape/crash nobody'],
    ['no children', { ...failure, act: { ...failure.act, children: [] } }, '/act/children'],
    [
      'weights that leave no benign choice',
      { ...failure, scenario: { ...failure.scenario, faults: { ...failure.scenario.faults, delay: 40, loss: 40 } } },
      '/faults',
    ],
  ];
  it.each(broken)('is refused with a pointer: %s', (_name, value, pointer) => {
    const read = readAnyFailure(value);
    expect(read.ok).toBe(false);
    if (!read.ok) expect(read.problems.map((problem) => problem.pointer)).toContain(pointer);
  });
});
