/**
 * The parts of opening a saved failure in `finality explore` that all engines share: replaying a simulated run, and the sentence by which the page introduces
 * the failure.
 */

import type { Observation } from '../../../model/observation.ts';
import { phraseOfObservation } from '../../../properties/event-words.ts';
import type { SavedPath } from '../../../sims/model-checker/explorer/saved-path.ts';
import type { SavedRunFailure } from '../../../sims/run/failures/failure.ts';
import { runWithChoices, traceUntilViolation } from '../../../sims/run/run.ts';
import type { AnyScenario, System } from '../../../sims/system.ts';
import type { Exploration } from './exploration.ts';

export interface OpenedFailure {
  readonly exploration: Exploration;
  /** The steps of the failure, each as its index among those that were possible. */
  readonly taken: readonly number[];
  /** A sentence that says which failure this is, and whether all of it is shown. */
  readonly origin: string;
}

/** `divergedAt` is the number of the first saved step that is no longer possible. */
export const introductionOfSavedPath = ({ id }: SavedPath, divergedAt: number | undefined): string =>
  `This is the failure ${id}.${divergedAt === undefined ? '' : ` From step ${divergedAt} on it goes another way than it is in the file.`}`;

/** Replays a simulated failure from its recorded choices (`tape`). `cut` is the trace up to the violation, and `isFixed` says that there was none. */
export function replaySavedRun<A, S extends AnyScenario>(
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

/** `unmatched` is the first observation of the run that the exploration cannot reproduce. */
export function introductionOfSimulatedRun(id: string, isFixed: boolean, unmatched: Observation | undefined): string {
  const missing =
    unmatched === undefined
      ? ''
      : ` This is its beginning, because an exploration of one act without a clock does not show "${unmatched.party}: ${phraseOfObservation(unmatched)}" next.`;
  return `This is the failure ${id}.${isFixed ? ' It violates nothing under this draft.' : ''}${missing}`;
}
