/**
 * Drafts whose export Spin runs, each with a property and with what may go wrong: every bound of an exploration is in one of them.
 * `spin.full.test.ts` demands the verdict and the number of states that our explorer has with every reduction off.
 */
import { parseDraft } from '../../../model/composite/draft.ts';
import type { Rules } from '../../../model/composite/rules.ts';
import type { PropertyId } from '../../../properties/property.ts';
import { PROPERTIES } from '../../../properties/registry.ts';
import type { Act } from '../../../sims/composite/act.ts';
import type { Assembly } from '../../../sims/model-checker/assembly.ts';
import { compositeAssembly } from '../../../sims/systems/composite/model-checked/assembly.ts';
import { type CompositeBounds, FAULT_FREE } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { actOf } from './acts.ts';

export interface ExportedDraft {
  readonly draft: string;
  readonly property: PropertyId;
  readonly bounds: Partial<CompositeBounds>;
  /** Absent: two children that are alike. */
  readonly act?: Act;
  /** As a draft file sets them. */
  readonly rules?: Partial<Rules>;
}

const lost = { lostReplies: 'of writes' } as const;
const lastUnprepared = (act: Act): Act => ({
  ...act,
  children: act.children.map((child, index, all) => (index < all.length - 1 ? child : { ...child, noPrepare: true })),
});

export const EXPORTED: readonly ExportedDraft[] = [
  { draft: 'reference', property: 'T1', bounds: { ...lost, coordinatorCrashes: 1 } },
  { draft: 'reference', property: 'I2', bounds: { logOutages: 1 } },
  { draft: 'reference+M-17', property: 'T1', bounds: { coordinatorCrashes: 1 } },
  { draft: 'reference+M-20', property: 'T1', bounds: lost },
  { draft: 'reference+M-23', property: 'NoSplit', bounds: { childCrashes: 1 } },
  { draft: 'reference+M-45', property: 'T1', bounds: { operatorActs: 1 } },
  { draft: 'reference', property: 'CUR', bounds: { revocations: 1, logAccess: 'split' } },
  { draft: 'reference+M-32', property: 'RCPT', bounds: { ...lost, secondCoordinator: true } },
  { draft: 'reference+M-07', property: 'EXTRA', bounds: { composites: 2 }, act: actOf(1) },
  { draft: 'reference+PY-01a', property: 'T1', bounds: { composites: 2 }, act: actOf(1) },
  { draft: 'reference+M-44', property: 'A1', bounds: { ...lost, coordinatorCrashes: 1 } },
  {
    draft: 'reference',
    property: 'NoSplit',
    bounds: { logAccess: 'split', childCrashes: 1 },
    rules: { onEmptyRead: 'cas_commit', commitWriters: 'ehc_holder' },
  },
  { draft: 'reference+M-41', property: 'A3', bounds: { replica: true } },
  { draft: 'reference+M-43', property: 'DURA', bounds: { ...lost, logRestarts: 1 } },
  { draft: 'reference+M-42', property: 'A1', bounds: { ...lost, logCollections: 1 } },
  {
    draft: 'reference+coordinator=rogue+commit_guard=log_checks_votes',
    property: 'NoSplit',
    bounds: { rogueActs: 2 },
  },
  { draft: 'reference+M-10', property: 'CODES', bounds: { storeDown: true, refusals: true, atOnce: true } },
  { draft: 'reference+M-59', property: 'DUP', bounds: { stops: 1 } },
  { draft: 'reference', property: 'BIND', bounds: { attacks: 1 } },
  { draft: 'published', property: 'I3', bounds: { losses: 1, impatience: 1 } },
  { draft: 'published', property: 'I4', bounds: { lostReplies: 'all', unreachable: true, refusedWithoutValue: true } },
  { draft: 'reference+M-51', property: 'EXTRA', bounds: lost, act: actOf(1, 1) },
  {
    draft: 'reference+profile=mitigation_nocdl',
    property: 'NoSplit',
    bounds: { refusals: true },
    act: lastUnprepared(actOf(2)),
  },
];

export function assemblyOf({ draft, property, bounds, act = actOf(2), rules }: ExportedDraft): Assembly {
  const named = parseDraft(draft);
  if (!named.ok) throw new Error(`no draft ${draft}`);
  const judged = PROPERTIES.filter(({ id }) => id === property);
  const changed = { ...named.value, rules: { ...named.value.rules, ...rules } };
  return compositeAssembly(changed, act, { ...FAULT_FREE, ...bounds }, judged);
}
