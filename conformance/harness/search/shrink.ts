/** Shorter schedules that still fail. */
import type { FaultSchedule, Injection } from './faults.ts';
import type { Schedule } from './saved.ts';

/**
 * Fewer faults and a simpler scenario, in turn, until neither can be had. `fails` returns the schedule with the faults
 * that struck, if it still fails. `singles`: schedules of one fault, to try when none of several can be left out.
 */
export async function shrunkSchedule(
  schedule: Schedule,
  smaller: (scenario: unknown) => readonly unknown[],
  fails: (schedule: Schedule) => Promise<Schedule | undefined>,
  singles: (steps: Schedule['steps']) => readonly Schedule[] = () => [],
): Promise<Schedule> {
  const tried = new Set([JSON.stringify(schedule)]);
  const firstFailing = async (candidates: readonly Schedule[]): Promise<Schedule | undefined> => {
    for (const candidate of candidates) {
      const { size } = tried;
      const failing = tried.add(JSON.stringify(candidate)).size > size ? await fails(candidate) : undefined;
      if (failing !== undefined) return failing;
    }
    return undefined;
  };
  const simpler = ({ scenario, steps }: Schedule) => smaller(scenario).map((each) => ({ scenario: each, steps }));
  const fewer = ({ scenario, steps }: Schedule) => withFewerFaults(steps).map((each) => ({ scenario, steps: each }));
  /** A step that goes may take a call with it, so that the try at which a fault struck has a lower number. */
  const simplerAndEarlier = ({ scenario, steps }: Schedule) =>
    steps.flatMap((step, index) =>
      step.at.endsWith('#1') ? [] : simpler({ scenario, steps: steps.with(index, oneTryEarlier(step)) }),
    );
  /** A single fault gives way only to the kinds that are listed before its own, which replay more reliably. */
  const single = ({ steps }: Schedule) => {
    const all = steps.length === 0 ? [] : singles(steps);
    const own = steps.length === 1 ? all.findIndex((each) => each.steps[0]?.fault === steps[0]?.fault) : -1;
    return own === -1 ? all : all.slice(0, own);
  };
  let best = schedule;
  for (let before: Schedule | undefined; before !== best; ) {
    before = best;
    for (const candidatesOf of [fewer, single, simpler, simplerAndEarlier])
      for (let next: Schedule | undefined = best; next !== undefined; next = await firstFailing(candidatesOf(best)))
        best = next;
  }
  return best;
}

const oneTryEarlier = ({ at, fault }: Injection<string>): Injection<string> => ({
  at: at.replace(/\d+$/, (count) => `${Number(count) - 1}`),
  fault,
});

/** Without all faults, without a half, without one. A fault that goes may take a retry with it, and so renumber the later tries. */
function withFewerFaults(steps: FaultSchedule<string>): readonly FaultSchedule<string>[] {
  const half = steps.length >> 1;
  const halves = half < 2 ? [] : [steps.slice(half), steps.slice(0, half)];
  const withoutOne = steps.flatMap(({ at: gone }, index) => {
    const call = gone.slice(0, gone.lastIndexOf('#') + 1);
    const earlier = steps.slice(index + 1).map((step) => (step.at.startsWith(call) ? oneTryEarlier(step) : step));
    return [steps.toSpliced(index, 1), [...steps.slice(0, index), ...earlier]];
  });
  return steps.length === 0 ? [] : [[], ...halves, ...withoutOne];
}
