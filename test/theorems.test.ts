/**
 * The claims as fast-check properties. A schedule is drawn with crashes, timers, partitions and outages of the log; the XState
 * machines of `model/` play it, and a monitor of `properties/` judges it. Beside each claim stands a mutant that must break it.
 */
import { compositeSchedules, type Schedule, taskSchedules } from 'composite-finality/fast-check';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { byLevel } from './level.ts';

const act = (draft: string) => compositeSchedules('examples/invoice-strict.composite.json', { draft });
const task = (draft: string) => taskSchedules('examples/a2a/purchase.task.json', { draft: `gate-${draft}` });

const CLAIMS = [
  {
    claim: 'Theorem 1: no child posts while another has lost its reservation',
    monitor: 'T1',
    schedules: act,
    mutant: 'M-17',
    bug: 'a timer that releases',
  },
  {
    claim: 'closure: once the faults end, either all children post or none does',
    monitor: 'T2',
    schedules: act,
    mutant: 'M-19',
    bug: 'a child that never writes ABORT',
  },
  {
    claim: 'no release on a timeout',
    monitor: 'NO-TIMEOUT-RELEASE',
    schedules: act,
    mutant: 'M-25',
    bug: 'a child that releases when the log stays silent',
  },
  {
    claim: "the gate's rule: a canceled task keeps its budget until it is compensated or written off",
    monitor: 'GATE-RELEASE',
    schedules: task,
    mutant: 'M-63',
    bug: 'a delegator that frees the budget on a timeout',
  },
];

for (const { claim, monitor, schedules, mutant, bug } of CLAIMS)
  describe(claim, () => {
    const under = (draft: string) =>
      fc.property(schedules(draft) as fc.Arbitrary<unknown> as fc.Arbitrary<Schedule>, (schedule) => {
        const run = schedule.play();
        run.assertHolds(monitor);
        /** A run that was cut off shows nothing about its end. */
        fc.pre(run.quiet);
      });

    test('passes on the reference', () => {
      fc.assert(under('reference'), { numRuns: byLevel({ run: 1_000, full: 20_000 }), maxSkipsPerRun: 1 });
    });

    test(`fails on ${bug} (${mutant})`, () => {
      const { counterexample } = fc.check(under(`reference+${mutant}`), { numRuns: 20_000 });
      expect(counterexample?.[0].play().violations.map(({ property }) => property)).toContain(monitor);
    });
  });
