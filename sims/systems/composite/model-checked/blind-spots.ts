/**
 * What a wrong rule needs before it can be noticed. If an exploration excludes it, the properties that would notice are
 * reported as not judged; otherwise a wrong draft could pass.
 */
import type { Draft } from '../../../../model/composite/draft.ts';
import { EXPECTED_VERDICTS } from '../../../../model/registry/index.ts';
import type { PropertyId } from '../../../../properties/property.ts';
import { property } from '../../../../properties/registry.ts';
import { type Act, groupOf } from '../../../composite/act.ts';
import { boundOptions } from './allow-option.ts';
import { type CompositeBounds, FAULT_FREE } from './bounds.ts';
import { EXPLORED_MUTANTS, type ExploredMutant } from './mutants.ts';
import { isStepProperty } from './observer.ts';

/** Per property: why it is not judged for this draft within these bounds. */
export function blindSpots(
  draft: Draft,
  act: Act,
  bounds: CompositeBounds,
  closure: boolean,
): ReadonlyMap<PropertyId, string> {
  const found = new Map<PropertyId, string>();
  const { mutation, rules } = draft;
  if (bounds.composites === 1) {
    if (rules.cdlKey === 'id')
      note(found, ['EXTRA', 'BIND'], 'a log keyed by the id alone shows only with --composites 2');
    if (rules.decisionFor === 'whatever_is_pending')
      note(found, ['T1', 'I2w'], 'a decision for whatever is pending shows only with --composites 2');
  }
  if (rules.locks === 'per_sink')
    note(found, ['TB'], 'a lock that another composite holds needs a clock: finality sim judges it');
  if (rules.compensationHandle === 'unchecked' && bounds.attacks === 0)
    note(found, ['BIND'], `an unchecked compensation shows only with ${boundOptions({ attacks: 1 }).join(' ')}`);
  if (mutation === undefined) return found;
  const { id } = mutation;
  const noticing = (EXPECTED_VERDICTS.find((each) => each.id === id)?.caughtBy.map(({ by }) => by) ?? [
    mutation.caughtBy,
  ]) as readonly PropertyId[];
  const row = EXPLORED_MUTANTS.find((each) => each.id === id);
  const missing = row === undefined ? undefined : missingFor(row, draft, act, bounds);
  if (missing !== undefined) note(found, noticing, `${id} shows only with ${missing}`);
  const elsewhere = noticing.filter((each) => !isStepProperty(property(each)) && !(each === 'T2' && closure));
  note(
    found,
    elsewhere,
    `${id} is noticed by it: finality sim judges it${elsewhere.includes('T2') ? ', and so does this command without --no-closure' : ''}`,
  );
  return found;
}

function note(found: Map<PropertyId, string>, ids: readonly PropertyId[], reason: string): void {
  for (const id of ids) if (!found.has(id)) found.set(id, reason);
}

/** The options that a mutant's row has and these bounds do not. */
function missingFor(row: ExploredMutant, draft: Draft, act: Act, bounds: CompositeBounds): string | undefined {
  if (row.under !== undefined && draft.rules.coordinator !== 'rogue') return `the draft's switch ${row.under.slice(1)}`;
  /** All bounds of the row, because `--allow` takes the place of what is allowed without it. */
  const isVisible = Object.entries(row.bounds).every(([key, wanted]) =>
    isAllowed(key as keyof CompositeBounds, wanted, bounds),
  );
  const options = isVisible ? [] : boundOptions(row.bounds);
  const required = act.children.filter((child) => groupOf(child) !== 'optional').length;
  if (required < (row.children ?? 2)) options.push(`--children ${row.children ?? 2}`);
  if (act.children.length - required < (row.optional ?? 0)) options.push('a document with an optional child');
  return options.length === 0 ? undefined : options.join(' ');
}

function isAllowed(
  name: keyof CompositeBounds,
  wanted: CompositeBounds[keyof CompositeBounds],
  bounds: CompositeBounds,
): boolean {
  const given = bounds[name];
  if (typeof wanted === 'number')
    return typeof given === 'number' && given >= 1 && (name !== 'composites' || given >= wanted);
  if (name === 'lostReplies') return given !== FAULT_FREE.lostReplies;
  return given === wanted;
}
