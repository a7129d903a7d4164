/** What all engines share when a saved failure is opened. */

import type { Observation } from '../../../model/observation.ts';
import { eventWords } from '../../../properties/event-words.ts';
import type { SavedPath } from '../../../sims/model-checker/explorer/saved-path.ts';
import type { SavedRunFailure } from '../../../sims/run/failures/failure.ts';
import { runWithChoices, traceUntilViolation } from '../../../sims/run/run.ts';
import type { AnyScenario, System } from '../../../sims/system.ts';
import type { Exploration } from './exploration.ts';

export interface OpenedFailure {
  readonly exploration: Exploration;
  readonly taken: readonly number[];
  /** Which failure it is, and whether all of it is there. */
  readonly origin: string;
}

/** `parted`: the first step that is not possible any more. */
export const originOfWalk = ({ id }: SavedPath, parted: number | undefined): string =>
  `This is the failure ${id}.${parted === undefined ? '' : ` From step ${parted} on it goes another way than it is in the file.`}`;

/** The trace of a failure up to its violation. */
export function playedAgain<A, S extends AnyScenario>(
  { act, scenario, tape, property }: SavedRunFailure<A, S>,
  system: System<A, S>,
) {
  const run = runWithChoices(system, act, scenario, tape);
  const violation = run.violations.find((each) => each.property === property) ?? run.violations[0];
  return {
    cut: violation === undefined ? run.trace : traceUntilViolation(run, violation),
    isFixed: violation === undefined,
  };
}

export function originOf(id: string, isFixed: boolean, stray: Observation | undefined): string {
  const missing =
    stray === undefined
      ? ''
      : ` This is its beginning, because an exploration of one act without a clock does not show "${stray.party}: ${eventWords(stray)}" next.`;
  return `This is the failure ${id}.${isFixed ? ' It violates nothing under this draft.' : ''}${missing}`;
}
