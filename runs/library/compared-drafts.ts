/**
 * Loads the two drafts of `compare`, and plans the searches that compare them. `a` names the baseline, and `b` the changed draft. The drafts
 * are either of composites, or of another *family* of built-in models: delegated tasks or sagas. A draft has the field `written` if a file has
 * edited it, and `open` if it needs the generic engine.
 */

import { type Draft, parseDraft } from '../../model/composite/draft.ts';
import { PROPERTIES } from '../../properties/registry.ts';
import type { ComparisonResult } from '../../properties/results/result.ts';
import type { TestForm } from '../../properties/results/test-form.ts';
import type { Theorem } from '../../properties/theorems.ts';
import { classified, type PlanOf } from '../../reports/policy/plan-members.ts';
import { draftDigestOf } from '../../sims/run/campaign/stored-plan.ts';
import type { CompositeBounds } from '../../sims/systems/composite/model-checked/bounds.ts';
import { CompositeSystem } from '../../sims/systems/composite/system.ts';
import { compositeClaimsOf } from '../authors/claims/composite-claims.ts';
import type { DraftReloader } from '../authors/claims/repairs.ts';
import { recommendedComparison } from '../authors/comparison/better-comparison.ts';
import type { ComparisonPlan, DraftChange } from '../authors/comparison/comparison.ts';
import { compositePlan, ownPropertiesOf } from '../authors/comparison/composite-plan.ts';
import { familyPlan } from '../authors/comparison/family-plan.ts';
import type { ComparisonOptions, Pair } from '../authors/comparison/options.ts';
import { propertiesCheckedIn } from '../authors/search/setting.ts';
import { normalFormOf } from '../fingerprints/test-form.ts';
import { draftFrom } from '../inputs/documents.ts';
import { compositeChange, unusualFaultsOfChange } from '../inputs/drafts/draft-change.ts';
import { draftFromFile } from '../inputs/drafts/draft-file.ts';
import {
  FILE_DETAILS_BY_DRAFT,
  type FileWarnings,
  switchesNamedIn,
  trackEditedTransitionsOf,
  withRemarks,
} from '../inputs/drafts/file-details.ts';
import { boundsFrom } from '../inputs/exploration.ts';
import { withoutNotices } from '../notices.ts';
import type { JobRunner } from '../workers/jobs.ts';
import type { CompareOptions } from './compare-options.ts';
import { comparedFamilies } from './compared-families.ts';
import { refuseOptionsWithoutEffect, refuseVectors } from './given.ts';

export interface ComparedDrafts {
  /** The name and the digest of each draft, for the plan in the record. */
  readonly drafts: readonly object[];
  readonly plan: PlanOf<'comparison'>;
  /** The task or the workflow on which the drafts are compared. */
  readonly test?: TestForm;
  readonly change: DraftChange;
  /** The remarks and the accepted warnings of the changed draft's file. */
  readonly file: FileWarnings | undefined;
  /** Another comparison that the report recommends, if there is one. */
  readonly better: ComparisonResult['betterComparison'];
  readonly theorems: readonly Theorem[];
  /** The ids of all properties that are compared. */
  readonly properties: readonly string[];
  /** True if one thread is fastest, because new threads would need longer to warm up than the remaining searches take. */
  readonly isSmall: boolean;
  /** Only drafts of composites have a child, and so can have vectors. */
  readonly composites?: Pair<Draft>;
  readonly checks: (runner: JobRunner, options: ComparisonOptions) => ComparisonPlan;
}

/** Turns the option `allow` into bounds of faults. As in `verify`, a dishonest (`rogue`) coordinator acts even if the option does not name it. */
function allowedFor(drafts: readonly [Draft, Draft], allow: string): CompositeBounds {
  const rogue = drafts.find(({ rules }) => rules.coordinator === 'rogue');
  return boundsFrom({ allow, composites: 1, logAccess: 'atomic' }, rogue ?? drafts[0]);
}

/**
 * Lets the comparison load a draft again with further switches, such as `+A7=on`. `name` is as the author has given it. A file is run again,
 * since its edits apply to the charts that the switches give.
 */
const rereadingOf = (name: string, draft: Draft): DraftReloader => ({
  namedSwitches: [...switchesNamedIn(name), ...(FILE_DETAILS_BY_DRAFT.get(draft)?.namedSwitches ?? [])],
  writtenIn: trackEditedTransitionsOf,
  withSuffix: (suffix) =>
    draft.written === undefined
      ? parseDraft(`${draft.name}${suffix}`)
      : withoutNotices(() => draftFromFile(`${name}${suffix}`)),
});

export async function comparedDrafts(
  a: string,
  b: string,
  children: number,
  options: CompareOptions,
): Promise<ComparedDrafts> {
  const families = await comparedFamilies(a, b, options.on, options.allow);
  if (families === undefined) {
    const read = [draftFrom(a), draftFrom(b)] as const;
    // Beside a draft that needs the generic engine, the other one runs there too.
    const needsGenericEngine = read.some(({ open }) => open !== undefined);
    const withCharts = (draft: Draft, name: string) =>
      needsGenericEngine && draft.open === undefined && draft.written !== undefined
        ? draftFrom(name, undefined, true)
        : draft;
    const drafts = [withCharts(read[0], a), withCharts(read[1], b)] as const;
    const allowed = options.allow === undefined ? undefined : allowedFor(read, options.allow);
    const change = compositeChange(drafts);
    const focus = allowed === undefined ? unusualFaultsOfChange(drafts, change) : [];
    return {
      composites: read,
      file: FILE_DETAILS_BY_DRAFT.get(read[1]),
      change,
      better: recommendedComparison(drafts),
      isSmall: children <= 2 && allowed === undefined,
      theorems: compositeClaimsOf(read[1]),
      properties: [...PROPERTIES.map(({ id }) => id), ...ownPropertiesOf(read)],
      drafts: drafts.map((draft) => ({ draft: draft.name, written: draftDigestOf(new CompositeSystem(draft)) })),
      plan: classified('comparison', { children, ...(allowed && { bounds: allowed }) }),
      checks: (runner, how) => compositePlan(runner, drafts, { ...how, allowed, focus }, rereadingOf(b, drafts[1])),
    };
  }
  refuseOptionsWithoutEffect(options, 'drafts of the delegation gate or of sagas', (option) => option === 'children');
  refuseVectors(options, 'drafts of the delegation gate or of sagas');
  const { drafts, settings, theorems, change } = families;
  const { task, plan: workflow } = Object(settings[0]);
  return {
    change,
    file: withRemarks(FILE_DETAILS_BY_DRAFT.get(drafts[1]), families.remarks),
    better: recommendedComparison(drafts),
    isSmall: false,
    theorems,
    properties: settings.flatMap(propertiesCheckedIn).map(({ id }) => id),
    drafts: drafts.map((draft) => ({
      draft: draft.name,
      written: draftDigestOf({ sent: draft.written ? draft : draft.name }),
    })),
    plan: classified('comparison', { settings }),
    test: normalFormOf({ '--on': options.on === undefined ? 'the built-in examples' : (task ?? workflow) }),
    checks: (runner, how) => familyPlan(runner, families, how),
  };
}
