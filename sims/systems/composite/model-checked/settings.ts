/**
 * A setting is one small search with one kind of fault. `finality compare` searches a draft in each of these settings. Together
 * they exercise every property that a single step can violate, and they cost less than one search with all faults at once.
 */
import type { Draft } from '../../../../model/composite/draft.ts';
import { allowedFaultNames, allowOptionValue } from './allow-option.ts';
import { type CompositeBounds, FAULT_FREE } from './bounds.ts';

export interface ComparisonSetting {
  readonly name: string;
  readonly bounds: Partial<CompositeBounds>;
  /** The number of required children, if the setting needs more than the user has asked for. */
  readonly children?: number;
  /** Restricts the setting to the drafts that it can affect. */
  readonly when?: (draft: Draft) => boolean;
}

/** Whether the decision of one composite can reach the children of another. */
export const canDecisionReachOtherComposite = ({ rules }: Draft): boolean =>
  rules.cdlKey === 'id' || rules.decisionFor === 'whatever_is_pending';

/** Replies to writes may be lost, so that a party does not know whether its write has won. */
const LOST_REPLIES = { lostReplies: 'of writes' } as const;

export const COMPARISON_SETTINGS: readonly ComparisonSetting[] = [
  { name: 'nothing goes wrong', bounds: {} },
  { name: 'lost replies to writes, a crash of the coordinator', bounds: { ...LOST_REPLIES, coordinatorCrashes: 1 } },
  { name: 'a crash of a child', bounds: { childCrashes: 1 } },
  { name: 'an outage of the log', bounds: { logOutages: 1 } },
  { name: 'sinks that refuse, and whose store is down', bounds: { refusals: true, storeDown: true } },
  { name: 'effects at once', bounds: { atOnce: true } },
  { name: 'a legal stop', bounds: { stops: 1, refusals: true } },
  { name: 'a legal stop among three', bounds: { stops: 1 }, children: 3 },
  { name: 'a revocation, the log in three steps', bounds: { revocations: 1, logAccess: 'split' } },
  { name: 'an operator', bounds: { operatorActs: 1 } },
  { name: 'an attack at a sink', bounds: { attacks: 1 } },
  { name: 'another node of the log', bounds: { replica: true } },
  { name: 'a restart of the log', bounds: { ...LOST_REPLIES, logRestarts: 1 } },
  { name: 'a log that collects old decisions', bounds: { ...LOST_REPLIES, logCollections: 1 } },
  { name: 'a second coordinator', bounds: { ...LOST_REPLIES, secondCoordinator: true } },
  {
    name: 'another list under the same id',
    bounds: { composites: 2 },
    when: canDecisionReachOtherComposite,
  },
  { name: 'two acts of a rogue', bounds: { rogueActs: 2 }, when: ({ rules }) => rules.coordinator === 'rogue' },
];

/** Returns the settings in which these drafts are compared. `allowed` is the user's `--allow`, which replaces the usual settings. */
export function settingsFor(
  drafts: readonly Draft[],
  allowed: CompositeBounds | undefined,
): readonly ComparisonSetting[] {
  if (allowed === undefined) return COMPARISON_SETTINGS.filter(({ when }) => when === undefined || drafts.some(when));
  // A second composite, a third child and an access in three steps are no faults, so `--allow` does not rule them out.
  const hasOtherShape = ({ bounds, children }: ComparisonSetting): boolean =>
    (bounds.composites ?? bounds.logAccess ?? children) !== undefined;
  const isAllowed = ({ bounds }: ComparisonSetting): boolean =>
    allowedFaultNames({ ...FAULT_FREE, ...bounds }).every((name) => allowedFaultNames(allowed).includes(name));
  const further = settingsFor(drafts, undefined).filter(hasOtherShape).filter(isAllowed);
  return [{ name: `--allow ${allowOptionValue(allowed)}`, bounds: allowed }, ...further];
}
