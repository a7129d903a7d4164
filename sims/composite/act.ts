/**
 * An *act* is what the engines know about one composite: its children, their TTLs, whether each handle is valid, and the deadline. It has no
 * digests or signatures. This file defines acts, and makes larger and smaller copies of one.
 */
import * as z from 'zod';
import { parseJoinRule } from '../../model/composite/join-rule.ts';
import type { SwitchValue } from '../../model/composite/switches.ts';
import type { InputProblem } from '../../model/input.ts';
import { VERIFICATIONS } from '../../model/names.ts';
import { CHILD_GROUPS, type ChildGroup } from '../../model/outputs.ts';

const id = z.string().min(1).max(128);

const childSchema = z.strictObject({
  child: id,
  handle: id.optional(),
  /** The TTL of the child's reservation, in ms. */
  ttlMs: z.int().min(1).max(1_000_000_000),
  /** The provider voids a reservation by itself after so many ms, if the draft has such providers (AMB-25). */
  providerExpiryMs: z.int().min(1).max(1_000_000_000).optional(),
  /** Whether the composite needs this child to take effect. Optional children come after the required ones. */
  required: z.boolean().default(true),
  /** The child cannot reserve without posting, so it is attempted last. It comes after the other required children (CEF-PRE-12, 14). */
  noPrepare: z.boolean().optional(),
  /** The result of verifying the child's handle at its sink: `ok`, or an error code of the specification (CEF-PRE-05). */
  verification: z.enum(VERIFICATIONS),
});
type ActChild = z.infer<typeof childSchema>;

export const groupOf = ({ required, noPrepare }: ActChild): ChildGroup =>
  !required ? 'optional' : noPrepare === true ? 'unprepared' : 'preparing';

const rankOfGroup = (child: ActChild): number => CHILD_GROUPS.indexOf(groupOf(child));

export const actSchema = z.strictObject({
  compositeId: id,
  joinRule: z.string().max(64),
  children: z
    .array(childSchema)
    .min(1)
    .max(256)
    .refine((children) => children[0] !== undefined && rankOfGroup(children[0]) === 0, {
      error: 'the first child must be required and able to prepare',
    })
    .refine(
      (children) =>
        children.every((each, index) => index === 0 || rankOfGroup(children[index - 1] ?? each) <= rankOfGroup(each)),
      {
        error: 'required children that can prepare come first, then those that cannot, then optional ones',
      },
    ),
  deadlineMs: z.int().min(1).max(1_000_000_000),
  /** Whether the composite's handle is valid. `EF-041` is the error code for one that is expired or revoked (CEF-COO-06, 07). */
  compositeHandle: z.enum(['current', 'EF-041']),
});
export type Act = z.infer<typeof actSchema>;

/**
 * Says why an act cannot be simulated under a profile. Only mitigation, with a log (`_cdl`) or without (`_nocdl`), allows quorums, and sinks that
 * cannot prepare.
 */
export function whyNotSimulable(act: Act, profile: SwitchValue<'profile'>): InputProblem | undefined {
  const rule = parseJoinRule(act.joinRule);
  const remedy = 'use ALL_REQUIRED, ALL_THEN_OPTIONAL, QUORUM(k) or BEST_EFFORT';
  if (rule === null) return { pointer: '/act/joinRule', reason: `"${act.joinRule}" is no join rule`, remedy };
  if (profile !== 'strict') return undefined;
  const under = 'use a draft with profile=mitigation_cdl or profile=mitigation_nocdl';
  if (rule.kind === 'QUORUM' || rule.kind === 'BEST_EFFORT')
    return { pointer: '/act/joinRule', reason: `the strict profile has no ${act.joinRule}`, remedy: under };
  const unable = act.children.find(({ noPrepare }) => noPrepare === true)?.child;
  if (unable === undefined) return undefined;
  return {
    pointer: '/act/children',
    reason: `"${unable}" cannot prepare, and the strict profile asks it to`,
    remedy: under,
  };
}

/** Returns the same act with `preparing` copies of the first required child in place of those that can prepare. The other children stay. */
export function actWithPreparingCopies(act: Act, preparing: number): Act {
  const [first] = act.children;
  if (first === undefined) return act;
  const same = act.children.filter((child) => groupOf(child) === 'preparing');
  const copies = Array.from({ length: preparing }, (_, index): ActChild => {
    const { handle: _handle, ...rest } = first;
    const named = same[index];
    if (named === undefined) return { ...rest, child: `${first.child}-${index + 1}` };
    return { ...rest, child: named.child, ...(named.handle === undefined ? {} : { handle: named.handle }) };
  });
  return { ...act, children: [...copies, ...act.children.filter((child) => groupOf(child) !== 'preparing')] };
}

/** Returns the act with only the children whose index passes `keep`, for smaller counterexamples. A quorum is reduced if necessary. */
export function withChildren(act: Act, keep: (index: number) => boolean): Act {
  const children = act.children.filter((_, index) => keep(index));
  const rule = parseJoinRule(act.joinRule);
  const joinRule = rule?.kind === 'QUORUM' ? `QUORUM(${Math.min(rule.k, children.length)})` : act.joinRule;
  return { ...act, joinRule, children };
}

/** Returns the name of the composite with this index. The first has the act's own id, and further ones at the same sinks get a number. */
export function compositeName(act: Act, composite: number): string {
  return composite === 0 ? act.compositeId : `${act.compositeId}#${composite + 1}`;
}

/** Returns the name of the child with this index in the model checker, which lists the children of a second composite after those of the first. */
export function childNameAtIndex({ children }: Act, index: number): string {
  return children[index % children.length]?.child ?? '';
}
