/**
 * Shows a counterexample of the generic engine on both compared systems. `falls` is the index of the system that violates the property, and `seq` is an
 * observation's index in its trace.
 */

import type { SeparatingSchedule, VerificationResult } from '../../../../properties/results/result.ts';
import { walkAgain } from '../../../../sims/generic/replayed-walk.ts';
import { Space, spaceOptionsOfSaved } from '../../../../sims/generic/space.ts';
import type { GenericSystem } from '../../../../sims/generic/system.ts';
import { possibleStepsAt } from '../../../../sims/generic/walk.ts';
import type { SavedPath } from '../../../../sims/model-checker/explorer/saved-path.ts';
import type { VerificationOutput } from '../../../../sims/model-checker/verification-result.ts';
import { withFailureFile } from '../failure-files.ts';
import type { Pair } from '../options.ts';
import { counterexampleBesideOtherDraft, type RunInOtherDraft } from '../side-by-side.ts';

export const boundsText = ({ bounds }: VerificationResult): string =>
  bounds.map(({ name, value }) => (name === 'within' ? 'within its bounds' : `${name} ${value}`)).join(', ');

/** Replays the counterexample of a property on both systems, and returns the two runs side by side. The list is empty if no path was saved. */
export function counterexampleOnBoth(
  id: string,
  falls: 0 | 1,
  { result, files }: VerificationOutput,
  systems: Pair<GenericSystem>,
): readonly SeparatingSchedule[] {
  const failure = result.failures.find(({ property }) => property === id);
  const saved = files.find((file): file is SavedPath => file.property === id && 'schedule' in file);
  if (failure?.timeline === undefined || saved === undefined) return [];
  const { rule, clauses, timeline } = failure;
  const lastSeq = timeline.events.at(-1)?.seq ?? 0;
  const trace = replayedOn(systems[falls], saved).trace.slice(0, lastSeq + 1);
  const endless = timeline.goesOn === true ? failure.seen.slice(-1) : [];
  const run = counterexampleBesideOtherDraft(
    { property: id, timeline, trace, endless },
    replayedOn(systems[falls === 0 ? 1 : 0], saved),
  );
  return [
    withFailureFile({ property: id, rule, clauses, falls, setting: boundsText(result), ...run }, saved, failure.replay),
  ];
}

/** What a system does with a schedule, up to the first step that it cannot take. */
function replayedOn(system: GenericSystem, { schedule, setting, property }: SavedPath): RunInOtherDraft {
  const space = new Space(system.compiled, spaceOptionsOfSaved(setting));
  const { walk } = walkAgain(space, schedule);
  const stuck = schedule.findIndex(({ step }, index) => walk.steps[index]?.step.name !== step);
  /** The field `composite` has the name of the system, which is no difference in behaviour. */
  const trace = walk.trace.slice(0, walk.steps[stuck]?.from).map((line) => ({ ...line, composite: '' }));
  if (stuck >= 0) return { trace, ending: `does not take the step "${schedule[stuck]?.step}"` };
  const judged = system.properties.find(({ id }) => id === property);
  if (judged === undefined) return { trace, ending: `has no property ${property}` };
  const onward = possibleStepsAt(space, walk.state).find(({ step, changes }) => changes && !step.isFault);
  if (judged.kind === 'liveness' && onward !== undefined)
    return { trace, ending: `can go on with "${onward.step.name}"` };
  return { trace, ending: `does not violate ${property} here` };
}
