/**
 * Some wrong rules show only under a certain fault, or with two composites. A search without that would pass the wrong draft.
 * This file knows these blind spots for the switches and the mutations. It names the properties that would catch the rule, and
 * `verdicts.ts` then reports them as not judged.
 */
import type { Draft } from '../../../../model/composite/draft.ts';
import { EXPECTED_VERDICTS } from '../../../../model/registry/index.ts';
import type { PropertyId } from '../../../../properties/property.ts';
import { property } from '../../../../properties/registry.ts';
import { type Act, groupOf } from '../../../composite/act.ts';
import { verifyOptionsForBounds } from './allow-option.ts';
import { type CompositeBounds, FAULT_FREE } from './bounds.ts';
import { EXPLORED_MUTANTS, type ExploredMutant } from './mutants.ts';
import { isStepProperty } from './observer.ts';

/** A mutant needs so many required children, unless it names another number. */
const USUAL_CHILDREN = 2;

/**
 * Returns, for each property that cannot be trusted in this search, the reason for the report. `finality explain ID` describes ids such as `EXTRA`,
 * `BIND` and `I2w`.
 */
export function blindSpots(
  draft: Draft,
  act: Act,
  bounds: CompositeBounds,
  checksClosure: boolean,
): ReadonlyMap<PropertyId, string> {
  const found = new Map<PropertyId, string>();
  const { mutation, rules } = draft;
  if (bounds.composites === 1) {
    if (rules.cdlKey === 'id')
      addReason(found, ['EXTRA', 'BIND'], 'a log keyed by the id alone shows only with --composites 2');
    if (rules.decisionFor === 'whatever_is_pending')
      addReason(found, ['T1', 'I2w'], 'a decision for whatever is pending shows only with --composites 2');
  }
  if (rules.locks === 'per_sink')
    // TB is the property of time bounds.
    addReason(found, ['TB'], 'a lock that another composite holds needs a clock: finality sim judges it');
  if (rules.compensationHandle === 'unchecked' && bounds.attacks === 0)
    addReason(
      found,
      ['BIND'],
      `an unchecked compensation shows only with ${verifyOptionsForBounds({ attacks: 1 }).join(' ')}`,
    );
  if (mutation === undefined) return found;
  const { id } = mutation;
  // The registry says which properties catch each mutation.
  const catching = (EXPECTED_VERDICTS.find((each) => each.id === id)?.caughtBy.map(({ by }) => by) ?? [
    mutation.caughtBy,
  ]) as readonly PropertyId[];
  const mutant = EXPLORED_MUTANTS.find((each) => each.id === id);
  const missing = mutant === undefined ? undefined : missingOptions(mutant, draft, act, bounds);
  if (missing !== undefined) addReason(found, catching, `${id} shows only with ${missing}`);
  // The search checks the properties that a single step can violate, and T2 if it checks closure.
  const notSearched = catching.filter((each) => !isStepProperty(property(each)) && !(each === 'T2' && checksClosure));
  addReason(
    found,
    notSearched,
    `${id} is noticed by it: finality sim judges it${notSearched.includes('T2') ? ', and so does this command without --no-closure' : ''}`,
  );
  return found;
}

/** A property keeps the first reason that it gets. */
function addReason(found: Map<PropertyId, string>, ids: readonly PropertyId[], reason: string): void {
  for (const id of ids) if (!found.has(id)) found.set(id, reason);
}

/** Returns what the user must add so that the search can find the mutation, or undefined if nothing is missing. */
function missingOptions(mutant: ExploredMutant, draft: Draft, act: Act, bounds: CompositeBounds): string | undefined {
  // `under` is a suffix of a draft's name, such as `+coordinator=rogue`. The hint leaves out the plus sign.
  if (mutant.under !== undefined && draft.rules.coordinator !== 'rogue')
    return `the draft's switch ${mutant.under.slice(1)}`;
  const isVisible = Object.entries(mutant.bounds).every(([key, wanted]) =>
    isAllowed(key as keyof CompositeBounds, wanted, bounds),
  );
  // The hint lists all faults of the mutant and not only the missing ones, because `--allow` replaces the defaults.
  const options = isVisible ? [] : verifyOptionsForBounds(mutant.bounds);
  const required = act.children.filter((child) => groupOf(child) !== 'optional').length;
  const neededChildren = mutant.children ?? USUAL_CHILDREN;
  if (required < neededChildren) options.push(`--children ${neededChildren}`);
  if (act.children.length - required < (mutant.optional ?? 0)) options.push('a document with an optional child');
  return options.length === 0 ? undefined : options.join(' ');
}

/** Whether the bounds allow a fault at all. A budget may be smaller than the mutant's, but both composites must be there. */
function isAllowed(
  name: keyof CompositeBounds,
  wanted: CompositeBounds[keyof CompositeBounds],
  bounds: CompositeBounds,
): boolean {
  const allowed = bounds[name];
  if (typeof wanted === 'number')
    return typeof allowed === 'number' && allowed >= 1 && (name !== 'composites' || allowed >= wanted);
  if (name === 'lostReplies') return allowed !== FAULT_FREE.lostReplies;
  return allowed === wanted;
}
