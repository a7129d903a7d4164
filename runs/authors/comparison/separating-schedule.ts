/**
 * Turns a path on which one draft violates a property into a schedule for the report. The same path is followed in the
 * other draft until the two diverge, so that the report can show what the other draft does instead.
 */

import type { Draft } from '../../../model/composite/draft.ts';
import type { FamilyDraft } from '../../../model/family/family.ts';
import type { Observation } from '../../../model/observation.ts';
import { withCauses } from '../../../properties/derived-causes.ts';
import type { Property } from '../../../properties/property.ts';
import { property } from '../../../properties/registry.ts';
import { type ComparedSide, otherSide, type SeparatingSchedule } from '../../../properties/results/result.ts';
import { violationTimeline } from '../../../properties/timeline.ts';
import { divergenceOf } from '../../../sims/model-checker/counterexamples/divergence.ts';
import { replayCommand } from '../../../sims/model-checker/counterexamples/failure.ts';
import type { TracedPath } from '../../../sims/model-checker/counterexamples/path.ts';
import type { SystemWithProperties } from '../../../sims/model-checker/counterexamples/timeline.ts';
import { savedPathOfSearch } from '../../../sims/model-checker/explorer/saved-path.ts';
import { StateSpace } from '../../../sims/model-checker/successors/state-space.ts';
import type { ViolatingPath } from '../search/search.ts';
import { modelCheckerInputOf, type NamedSetting, propertiesCheckedIn } from '../search/setting.ts';
import { withFailureFile } from './failure-files.ts';
import type { Pair } from './options.ts';
import { counterexampleBesideOtherDraft } from './side-by-side.ts';

/** One of the two drafts, with the properties that are checked in it. */
export interface ComparedDraft extends SystemWithProperties {
  readonly draft: Draft | FamilyDraft;
  isRequired(property: Property): boolean;
}

export function separatingSchedule(
  { property: id, path, endless = [], end }: ViolatingPath,
  failingSide: ComparedSide,
  sides: Pair<ComparedDraft>,
  setting: NamedSetting,
): SeparatingSchedule {
  const { rule, clauses } = property(id);
  const traceInOtherDraft = replayedTrace(path, sides[otherSide(failingSide)], setting);
  const trace = withCausesInSteps(path).slice(0, path.lastIndex + 1);
  const { properties, judgement } = sides[failingSide];
  const timeline = violationTimeline(trace, { property: property(id), properties, judgement, clock: 'steps' });
  const { draft } = sides[failingSide];
  const file = savedPathOfSearch(draft.name, modelCheckerInputOf(draft, setting), id, path, endless.length > 0);
  const run = {
    property: id,
    rule,
    clauses,
    falls: failingSide,
    setting: setting.name,
    ...counterexampleBesideOtherDraft(
      { property: id, end, timeline, trace, endless: endless.map(withoutMessageFields) },
      { trace: traceInOtherDraft },
    ),
  };
  return withFailureFile(run, file, replayCommand(file.id, draft));
}

/**
 * Returns the observations that both drafts share, followed by those of the first step that `other` takes differently.
 */
function replayedTrace(path: TracedPath, other: ComparedDraft, setting: NamedSetting): readonly Observation[] {
  const model = modelCheckerInputOf(other.draft, setting);
  const space = new StateSpace(model.assembly(propertiesCheckedIn(setting)));
  const divergence = divergenceOf(space, path, model.nameOf);
  const divergedSteps = path.steps.slice(divergence?.common ?? path.steps.length);
  const sharedCount = path.trace.length - divergedSteps.flatMap(({ observations }) => observations).length;
  return [...path.trace.slice(0, sharedCount), ...(divergence?.instead ?? [])];
}

/** Shortens `deliver PREPARE{…} to child 2` to `deliver PREPARE to child 2`. Only the engine needs those fields. */
const withoutMessageFields = (text: string): string => text.replace(/\bPREPARE\{[^}]*\}/g, 'PREPARE');

/**
 * A report shows a timer only if it has caused a step. The model checker records no causes, so within a step each
 * observation gets the previous one as its cause. `seq` is the index of an observation in the trace.
 */
function withCausesInSteps({ trace, steps }: TracedPath): readonly Observation[] {
  const laterInStep = new Set(steps.flatMap(({ observations }) => observations.slice(1).map(({ seq }) => seq)));
  return withCauses(trace).map((each) =>
    each.cause === undefined && laterInStep.has(each.seq) ? { ...each, cause: each.seq - 1 } : each,
  );
}
