/**
 * What the runner has found out about the target. A trial gets the facts from before its start, and returns them with its own added.
 * The facts are never changed in place: `mergeFacts` joins those of cases that have run side by side, or on another machine.
 */
import type { Remark } from '../../../properties/results/remarks/index.ts';
import type { Role } from '../role.ts';
import type { Identity } from '../trial.ts';

export interface TargetFacts {
  /** The name and version that the target reported when it first started. It is null until then. */
  readonly identity: Identity | null;
  /** True if the harness moves the target's clock, and false if the target runs in real time. */
  readonly hasVirtualClock: boolean;
  /** The reason why no further case can be judged, or null if further cases can be. */
  readonly fatalReason: string | null;
  /** True once the target has passed a case, which proves that it is able to respond to calls. */
  readonly hasPassedCase: boolean;
  /** True once the target has met the default power cut. */
  readonly hasCutPower: boolean;
  /** Why the default power cut has tested nothing, if a case has tried to make it. */
  readonly whyNoPowerCut: string | null;
  /** The time on the clock of the latest trial when that trial ended. */
  readonly clockMs: number;
  /** The warnings and notes that the report lists once for the whole run. No two have the same text. */
  readonly remarks: readonly Remark[];
  /** The facts that only this role needs, such as the capabilities of a sink. `RoleDefinition.learnt` is their schema. */
  readonly learnt: object;
}

/** Returns the facts with which a run begins. */
export const initialFacts = (role: Role): TargetFacts => ({
  identity: null,
  hasVirtualClock: true,
  fatalReason: null,
  hasPassedCase: false,
  hasCutPower: false,
  whyNoPowerCut: null,
  clockMs: 0,
  remarks: [],
  learnt: role.learnt.parse({}),
});

/**
 * Adds new facts to the known ones. The first identity and the first fatal reason stay, a passed case stays known, and the remarks add
 * up. What `added` says about the clock replaces what was known.
 */
export function mergeFacts(known: TargetFacts, added: Partial<TargetFacts>): TargetFacts {
  const remarksByText = new Map([...known.remarks, ...(added.remarks ?? [])].map((each) => [each.text, each]));
  return {
    identity: known.identity ?? added.identity ?? null,
    hasVirtualClock: added.hasVirtualClock ?? known.hasVirtualClock,
    fatalReason: known.fatalReason ?? added.fatalReason ?? null,
    hasPassedCase: known.hasPassedCase || added.hasPassedCase === true,
    hasCutPower: known.hasCutPower || added.hasCutPower === true,
    whyNoPowerCut: known.whyNoPowerCut ?? added.whyNoPowerCut ?? null,
    clockMs: added.clockMs ?? known.clockMs,
    remarks: [...remarksByText.values()],
    learnt: mergeLearnt(known.learnt, added.learnt ?? {}),
  };
}

/** A list gains the new items. Any other field is set only while it is null or false, so its first real value stays. */
function mergeLearnt(known: object, added: object): object {
  const merged: Record<string, unknown> = { ...known };
  for (const [name, value] of Object.entries(added)) {
    const old = merged[name];
    if (Array.isArray(old)) merged[name] = [...new Set(old.concat(value))];
    else if (old === null || old === false) merged[name] = value ?? old;
  }
  return merged;
}

/** Returns the remarks in the order of their texts, which does not depend on the order in which the cases have ended. */
export const sortedRemarks = ({ remarks }: TargetFacts): readonly Remark[] =>
  remarks.toSorted((one, other) => (one.text < other.text ? -1 : 1));
