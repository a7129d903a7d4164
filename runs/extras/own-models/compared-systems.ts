/**
 * Compares two user-defined systems for `finality compare`. Each is verified by the generic engine. For each property whose verdict differs, the
 * counterexample is replayed on both systems. `falls` is the index of the system that violates the property.
 *
 * A result's `bounded` says why its search is incomplete, and a property's `excuse` says why it is not required. `seq` is an observation's index in its trace.
 */

import { walkAgain } from '../../../extras/own-models/engine/replayed-walk.ts';
import { Space, spaceOptionsOfSaved } from '../../../extras/own-models/engine/space.ts';
import type { GenericSystem } from '../../../extras/own-models/engine/system.ts';
import { type GenericVerificationOptions, verifyingGeneric } from '../../../extras/own-models/engine/verification.ts';
import { possibleStepsAt } from '../../../extras/own-models/engine/walk.ts';
import { remarksField } from '../../../properties/results/remarks/index.ts';
import type {
  ComparedProperty,
  ComparedVerdict,
  ComparisonResult,
  SeparatingSchedule,
  VerificationResult,
} from '../../../properties/results/result.ts';
import type { SavedPath } from '../../../sims/model-checker/explorer/saved-path.ts';
import type { VerificationOutput } from '../../../sims/model-checker/verification-result.ts';
import { changeOfVerdict } from '../../authors/comparison/difference.ts';
import { withFailureFile } from '../../authors/comparison/failure-files.ts';
import type { Pair } from '../../authors/comparison/options.ts';
import { counterexampleBesideOtherDraft, type RunInOtherDraft } from '../../authors/comparison/side-by-side.ts';
import type { StopAndProgressCallbacks } from '../../authors/judge/plan.ts';
import { verifyWithEnginePlan } from '../../authors/verification/one-engine.ts';

/** Returns undefined after an interruption. */
export async function comparisonOfSystems(
  systems: Pair<GenericSystem>,
  options: GenericVerificationOptions,
  control: StopAndProgressCallbacks,
): Promise<ComparisonResult | undefined> {
  const verified = (system: GenericSystem) =>
    verifyWithEnginePlan(
      system,
      { properties: system.properties, search: (each) => verifyingGeneric(each, options) },
      control,
    );
  const first = await verified(systems[0]);
  const second = first.interrupted ? first : await verified(systems[1]);
  if (second.interrupted) return undefined;
  const [a, b] = [first.result, second.result];
  const all = new Map(systems.flatMap(({ properties }) => properties.map((each) => [each.id, each] as const)));
  const properties = [...all.values()].map(({ id, kind }): ComparedProperty => {
    const verdicts = [verdictOf(id, a, b), verdictOf(id, b, a)] as const;
    // The length of a counterexample to liveness says nothing.
    return { property: id, verdicts, change: changeOfVerdict(verdicts, kind !== 'liveness') };
  });
  const upTo = ({ bounded, depth }: VerificationResult): number | null => (bounded === null ? null : depth);
  const [before, after] = [boundsText(a), boundsText(b)];
  return {
    drafts: [a.draft, b.draft],
    children: 0,
    settings: [
      {
        name: before === after ? before : `${before}; CHANGED to ${after}`,
        states: [a.states, b.states],
        upTo: [upTo(a), upTo(b)],
      },
    ],
    properties,
    schedules: properties.flatMap(({ property, change }) => {
      if (change === 'same') return [];
      return change === 'broken' || change === 'sooner'
        ? counterexampleOnBoth(property, 1, second, systems)
        : counterexampleOnBoth(property, 0, first, systems);
    }),
    ...remarksField(b.remarks ?? []),
  };
}

const boundsText = ({ bounds }: VerificationResult): string =>
  bounds.map(({ name, value }) => (name === 'within' ? 'within its bounds' : `${name} ${value}`)).join(', ');

function verdictOf(id: string, own: VerificationResult, other: VerificationResult): ComparedVerdict {
  const [judged, beside] = [own, other].map(({ properties }) => properties.find(({ property }) => property === id));
  const none = { steps: null, upTo: null, runs: null };
  if (judged === undefined)
    return { ...none, verdict: 'not judged', claimed: beside?.required === true, why: 'it has no such property' };
  const { verdict, required: claimed, excuse } = judged;
  const steps = own.failures.find(({ property }) => property === id)?.steps ?? null;
  const isLost = verdict === 'not exercised' && beside?.verdict !== verdict;
  const why =
    verdict === 'held' || steps !== null ? null : (own.bounded ?? excuse ?? (isLost ? 'it cannot come up' : null));
  return { ...none, verdict, claimed, steps, ...(why !== null && { why }) };
}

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
