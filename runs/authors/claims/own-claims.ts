/**
 * Makes claims of the properties that the changed draft's file defines, and plans the checks that only those claims need. All other checks they share
 * with the built-in claims.
 *
 * | Kind | Proof | Searches |
 * | --- | --- | --- |
 * | `always` | under all faults, unless the draft has roles | without a proof, also each pair of faults |
 * | `leadsTo` | none | those for Closure |
 * | `sometimes` | that it never holds | until one reaches it |
 */

import type { Draft } from '../../../model/composite/draft.ts';
import type { ModelProperty } from '../../../model/system/model.ts';
import type { Theorem } from '../../../properties/theorems.ts';
import { ownPropertiesIn } from '../../../sims/systems/open-composite/on-tables/conditions.ts';
import { searchingOwnCycles, searchingOwnStates } from '../../../sims/systems/open-composite/on-tables/searched.ts';
import { genericSearch } from '../comparison/generic/searches.ts';
import type { ComparisonOptions, Pair } from '../comparison/options.ts';
import { judgeWithOneCheck } from '../judge/judge.ts';
import { runUnlessStopped } from '../judge/plan.ts';
import type { CompositeSetting } from '../search/setting.ts';
import {
  type ClaimSearch,
  type ComparedViolation,
  type ComparisonCheck,
  NOTHING_FOUND,
  TOO_MANY_STATES,
} from './search.ts';

export const ownClaimsOf = (draft: Draft): readonly Theorem[] =>
  ownPropertiesIn(draft).map(({ id, rule }) => ({ name: id, statement: rule, property: id, isOwn: true }));

export const ownIdsOfKind = (draft: Draft, kind: ModelProperty['kind']): readonly string[] =>
  ownPropertiesIn(draft).flatMap((each) => (each.kind === kind ? [each.id] : []));

/** The generic engine has one composite, and calls its check of liveness `ends`. */
export const genericSearchIn = (
  drafts: Pair<Draft>,
  { name, judgedBy, act, bounds }: CompositeSetting,
  options: Parameters<typeof genericSearch>[2],
): ClaimSearch =>
  genericSearch(
    drafts,
    { name, search: { act, bounds, mode: judgedBy === 'steps' ? 'search' : 'ends', onlyOwn: false, ownFaults: false } },
    options,
  );

/**
 * Searches the own properties of drafts without roles. The specialised model checker says which are violated, and only then does the slower generic
 * engine look for the run, with the limit `mostStatesOfRun`.
 */
export function ownSearchOnTables(
  drafts: Pair<Draft>,
  setting: CompositeSetting,
  options: ComparisonOptions,
  mostStatesOfRun: number,
): ClaimSearch {
  const isLiveness = setting.judgedBy !== 'steps';
  const isChecked = ({ kind }: ModelProperty): boolean => (kind === 'leadsTo') === isLiveness;
  const [, changed] = drafts;
  return {
    name: setting.name,
    checks: (id) => ownPropertiesIn(changed).some((each) => each.id === id && isChecked(each)),
    async run(side, ids) {
      const properties = ownPropertiesIn(drafts[side]).filter((each) => ids.includes(each.id) && isChecked(each));
      if (properties.length === 0) return NOTHING_FOUND;
      const searching = isLiveness ? searchingOwnCycles : searchingOwnStates;
      const search = { ...setting, mostStates: options.mostStates };
      const { violated, exercised, isComplete, tables } = await runUnlessStopped(
        searching(drafts[side], properties, search),
        options,
      );
      const generic = genericSearchIn(drafts, setting, { ...options, mostStates: mostStatesOfRun });
      const shown = violated.length === 0 ? NOTHING_FOUND : await generic.run(side, violated);
      const isShownInFull = shown.violations.length === violated.length;
      return {
        violations: shown.violations,
        exercised,
        tables: [tables],
        unfinished: isComplete && isShownInFull ? undefined : TOO_MANY_STATES,
        ...(!isShownInFull && { suspected: violated }),
      };
    },
  };
}

/**
 * A `sometimes` holds as soon as one search reaches it. Searches have few children and faults, so only a proof that it never holds can break it. That
 * proof is tried between the `quick` searches and the `larger` ones.
 */
export function reachabilityCheck(
  ids: readonly string[],
  { quick, larger }: Record<'quick' | 'larger', readonly ClaimSearch[]>,
  proofOfNever: ComparisonCheck | undefined,
): ComparisonCheck {
  return {
    role: 'search',
    scope: () => 'a run reaches it',
    isWitness: true,
    takes: ({ property }) => ids.includes(property),
    async run(side, properties, control) {
      const reachedBy = async (searches: readonly ClaimSearch[], id: string): Promise<boolean> => {
        for (const search of searches.filter((each) => each.checks(id)))
          if (!control.stop() && (await search.run(side, [id])).exercised.includes(id)) return true;
        return false;
      };
      const exercised: string[] = [];
      const gaps = new Map<string, string>();
      const counterexamples: ComparedViolation[] = [];
      for (const id of properties) {
        const isReached = await reachedBy(quick, id);
        const never = isReached
          ? undefined
          : proofOfNever && (await judgeWithOneCheck(side, proofOfNever, [id], control));
        const [answer] = never?.answers ?? [];
        if (answer?.verdict === 'proved')
          counterexamples.push({
            property: id,
            steps: null,
            run: undefined,
            why: `it holds in no state, ${answer.scope}`,
          });
        else if (isReached || (await reachedBy(larger, id))) exercised.push(id);
        else gaps.set(id, 'no run or search has reached it, but it may need more children or faults than they have');
      }
      return { exercised, gaps, counterexamples };
    },
  };
}
