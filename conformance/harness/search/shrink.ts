/** Shrinks a failing schedule, as a property test shrinks its input: to fewer faults and a simpler scenario that still fail. */
import type { FaultSchedule, Injection } from './faults.ts';
import type { Schedule } from './saved.ts';

/** One way of making a schedule simpler. It returns the candidates, those that remove the most first. */
type Simplification = (schedule: Schedule) => readonly Schedule[];

/**
 * Applies each simplification for as long as it helps, and begins again until none does.
 *
 * - `smaller` returns simpler scenarios.
 * - `stillFails` runs a candidate. If that fails, it returns the candidate with only those faults that were injected.
 * - `singleFaults` returns schedules of one fault that may fail like the given faults.
 */
export async function shrinkSchedule(
  schedule: Schedule,
  smaller: (scenario: unknown) => readonly unknown[],
  stillFails: (candidate: Schedule) => Promise<Schedule | undefined>,
  singleFaults: (steps: Schedule['steps']) => readonly Schedule[] = () => [],
): Promise<Schedule> {
  const tried = new Set([JSON.stringify(schedule)]);
  const firstFailing = async (candidates: readonly Schedule[]): Promise<Schedule | undefined> => {
    for (const candidate of candidates) {
      const key = JSON.stringify(candidate);
      if (tried.has(key)) continue;
      tried.add(key);
      const failing = await stillFails(candidate);
      if (failing !== undefined) return failing;
    }
    return undefined;
  };
  const simplifyRepeatedly = async (start: Schedule, simplify: Simplification): Promise<Schedule> => {
    const simpler = await firstFailing(simplify(start));
    return simpler === undefined ? start : simplifyRepeatedly(simpler, simplify);
  };

  const fewerFaults: Simplification = ({ scenario, steps }) =>
    withFewerFaults(steps).map((fewer) => ({ scenario, steps: fewer }));
  /** A single fault gives way only to the faults that are listed before its own, which replay more reliably. */
  const oneOtherFault: Simplification = ({ steps }) => {
    const candidates = steps.length === 0 ? [] : singleFaults(steps);
    const ownIndex = steps.length === 1 ? candidates.findIndex((each) => each.steps[0]?.fault === steps[0]?.fault) : -1;
    return ownIndex === -1 ? candidates : candidates.slice(0, ownIndex);
  };
  const simplerScenario: Simplification = ({ scenario, steps }) =>
    smaller(scenario).map((simpler) => ({ scenario: simpler, steps }));
  /** A simpler scenario may make a call less often, so that a fault at `post#2` must move to `post#1`. */
  const simplerScenarioAndEarlierFault: Simplification = ({ scenario, steps }) =>
    steps.flatMap((step, index) =>
      step.at.endsWith('#1') ? [] : simplerScenario({ scenario, steps: steps.with(index, oneTryEarlier(step)) }),
    );

  let simplest = schedule;
  let beforeRound: Schedule;
  do {
    beforeRound = simplest;
    for (const simplify of [fewerFaults, oneOtherFault, simplerScenario, simplerScenarioAndEarlierFault])
      simplest = await simplifyRepeatedly(simplest, simplify);
  } while (simplest !== beforeRound);
  return simplest;
}

/** Moves a fault at `post#3` to `post#2`. */
const oneTryEarlier = ({ at, fault }: Injection<string>): Injection<string> => ({
  at: at.replace(/\d+$/, (count) => `${Number(count) - 1}`),
  fault,
});

/** Returns the list without any fault, without each of its halves, and without each single fault. */
function withFewerFaults(steps: FaultSchedule<string>): readonly FaultSchedule<string>[] {
  if (steps.length === 0) return [];
  const half = Math.floor(steps.length / 2);
  const halves = half < 2 ? [] : [steps.slice(half), steps.slice(0, half)];
  const withoutOne = steps.flatMap(({ at: removedPoint }, index) => {
    // Without the fault at `post#1` there may be no retry, so the later faults at `post` are also tried one try earlier.
    const prefixOfCall = removedPoint.slice(0, removedPoint.lastIndexOf('#') + 1);
    const renumbered = steps
      .slice(index + 1)
      .map((step) => (step.at.startsWith(prefixOfCall) ? oneTryEarlier(step) : step));
    return [steps.toSpliced(index, 1), [...steps.slice(0, index), ...renumbered]];
  });
  return [[], ...halves, ...withoutOne];
}
