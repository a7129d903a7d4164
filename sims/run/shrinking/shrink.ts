/**
 * This file shrinks a failing run. `delta-debugging.ts` proposes simpler inputs, and `candidates.ts` runs them. A candidate replaces the
 * best run so far only if it violates the same property and is strictly smaller, so shrinking ends.
 */
import type { PropertyId } from '../../../properties/property.ts';
import type { AnyScenario, System } from '../../system.ts';
import { type RunInput, type RunViolation, recordedRun, type SimulatedRunRecord } from '../run.ts';
import { type Candidate, CandidateRunner } from './candidates.ts';
import { minimizeChoices, weightOfChoices } from './delta-debugging.ts';
import { type CounterexampleLength, compareLengths } from './length.ts';

export interface RunCounterexample<Act = unknown, Scenario extends AnyScenario = AnyScenario> {
  readonly run: SimulatedRunRecord<Act, Scenario>;
  readonly violation: RunViolation;
  readonly length: CounterexampleLength;
}

/** A budget is the number of candidates that one shrinking may run. The quick budget takes a fraction of a second. */
const FULL_SHRINK_BUDGET = 12_000;
export const QUICK_SHRINK_BUDGET = 800;

/** This is the argument `polish` of `shrink` for a caller that skips the costly last pass. */
export const SKIP_EARLY_FAULT_PASS = false;

/**
 * Returns undefined if `start` does not violate the property. With `polish`, shrinking also tries to add an early fault that shortens
 * the run. That needs many candidates, so callers ask for it only on runs that are short already.
 */
export function shrink<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  start: RunInput<Act, Scenario>,
  property: PropertyId,
  polish: boolean,
  budget: number = FULL_SHRINK_BUDGET,
): RunCounterexample<Act, Scenario> | undefined {
  const runner = new CandidateRunner(system, property, budget);
  const first = runner.run(start);
  if (first === undefined) return undefined;
  let best = first;

  function acceptIfSmaller(candidate: Candidate<Act, Scenario> | undefined): boolean {
    if (candidate === undefined || !isSmaller(candidate, best)) return false;
    best = candidate;
    return true;
  }

  function trySimplerActOrScenario(): boolean {
    const { tape } = best;
    const simpler = system.simpler(best.act, best.scenario);
    return simpler.some(([act, scenario]) => acceptIfSmaller(runner.run({ act, scenario, tape })));
  }

  const pointNames = (): readonly string[] => runner.simulationOf(best).choicePoints;
  minimizeChoices({
    best: () => best.tape,
    tryChoices: (tape) => acceptIfSmaller(runner.run({ act: best.act, scenario: best.scenario, tape }, best.length)),
    trySimplerActOrScenario,
    pointsForEarlyFault: () => (polish ? pointNames() : []),
    choicesTakenAt: (point) => best.choices.taken(pointNames().indexOf(point)),
    isBudgetSpent: () => runner.isBudgetSpent,
    spendBudget: (candidates) => runner.spendBudget(candidates),
  });

  const run = recordedRun(system, best, runner.simulationOf(best));
  const violation = run.violations.find((each) => each.property === property);
  return violation && { run, violation, length: best.length };
}

type Comparable = Pick<Candidate<unknown, AnyScenario>, 'length' | 'size' | 'tape'>;

/** The length decides first, then the size of the act and the scenario, and then the choices. */
function isSmaller(one: Comparable, other: Comparable): boolean {
  const sizeDifferences = one.size.map((measure, index) => measure - (other.size[index] ?? 0));
  const bySize = sizeDifferences.find((difference) => difference !== 0) ?? 0;
  const order =
    compareLengths(one.length, other.length) || bySize || weightOfChoices(one.tape) - weightOfChoices(other.tape);
  return order < 0;
}
