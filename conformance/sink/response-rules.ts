/**
 * What an answer of a sink claims, and what must be so for it: pure rules, each with its clause. `response-monitor.ts`
 * applies them to every answer at the moment in which its line arrives.
 */

import type { ChildState } from '../../model/names.ts';
import { type Reason, reason } from '../../properties/results/reasons/index.ts';
import type { SinkResult } from '../kit/contract/sink-methods.ts';
import type { Rule } from './contract/rules.ts';

/** A rule that an answer breaks, and what was seen. */
export interface Finding {
  readonly clause: Rule;
  readonly saw: string;
  readonly reason?: Reason;
}

/** What a receipt must name: the members of the handle that it is about. */
export interface Names {
  readonly sinkId: string;
  readonly compositeId: string;
  readonly compositeDigest: string;
  readonly childId: string;
  readonly handleId: string;
  readonly actDigest: string;
}

export type Receipt = NonNullable<SinkResult<'sink.commit'>['receipt']>;

/** An answer about one child, whichever method it answers. */
export interface ChildResponse {
  readonly state: string;
  readonly reasonCode: string | undefined;
  readonly receipt: Receipt | undefined;
}

/** What the harness knows about the child at that moment. */
export interface Known {
  /** Whether the provider has its effect; null if that can be seen only later. */
  readonly hasEffect: boolean | null;
  /** The states that it may be in; null if its state is not judged at this response. */
  readonly possible: readonly ChildState[] | null;
  /** Each of them is something that a receipt may truthfully be about. */
  readonly about: readonly Names[];
  /** When a receipt may have been made, by the sink's own clock; null if that clock is not driven. */
  readonly made: { readonly from: number; readonly to: number } | null;
}

/** CEF-COO-12: an answer that tells of an effect, by its state or in its receipt. */
export const reportsEffect = ({ state, receipt }: ChildResponse): boolean =>
  state === 'EFFECTUATED' || receipt?.decision === 'EFFECTUATED' || receipt?.effectId !== undefined;

export const withoutEffect = (method: string): Finding => ({
  clause: 'CEF-COO-12',
  saw: `its answer to ${method} tells of an effect that the provider does not have`,
});

/** The clause that binds each member of a handle. A receipt that is about something else breaks CEF-DIG-13 as well. */
const BOUND_BY: Readonly<Record<keyof Names, Rule>> = {
  compositeId: 'CEF-DIG-13',
  handleId: 'CEF-DIG-13',
  childId: 'CEF-DIG-18',
  compositeDigest: 'CEF-DIG-14',
  sinkId: 'CEF-DIG-12',
  actDigest: 'CEF-DIG-11',
};

export function findingsIn(method: string, said: ChildResponse, known: Known): readonly Finding[] {
  return [
    ...(known.hasEffect === false && reportsEffect(said) ? [withoutEffect(method)] : []),
    ...codeFindings(method, said),
    ...stateFindings(method, said, known),
    ...(said.receipt === undefined ? [] : receiptFindings(method, said.receipt, known.about)),
    ...(said.receipt === undefined ? [] : contentFindings(method, said.state, said.receipt, known)),
  ];
}

/** CEF-COD-05: EF-048 means HOLD, and nothing else. */
function codeFindings(method: string, { state, reasonCode, receipt }: ChildResponse): readonly Finding[] {
  const isWrong = (reasonCode === 'EF-048' || receipt?.reasonCode === 'EF-048') && state !== 'HOLD';
  if (isWrong) return [{ clause: 'CEF-COD-05', saw: `its answer to ${method} reports EF-048 in the state ${state}` }];
  if (state === 'HOLD' && reasonCode !== 'EF-048')
    return [{ clause: 'CEF-COD-05', saw: `in HOLD its answer to ${method} reports ${reasonCode ?? 'no code'}` }];
  return [];
}

/** CONTRACT-STATES. An effect that is not there has a clause of its own. */
function stateFindings(method: string, { state }: ChildResponse, { possible }: Known): readonly Finding[] {
  if (possible === null || state === 'EFFECTUATED' || (possible as readonly string[]).includes(state)) return [];
  const saw = `its answer to ${method} says ${state} where only ${[...new Set(possible)].join(', ')} is possible`;
  return [{ clause: 'CONTRACT-STATES', saw }];
}

/** CONTRACT-RECEIPT: what a receipt says beside the names of the promise. */
function contentFindings(
  method: string,
  state: string,
  { decision, at }: Receipt,
  { made, hasEffect }: Known,
): readonly Finding[] {
  const about = `the receipt in its answer to ${method}`;
  const saw = [
    /** An effect that is not there has a clause of its own. */
    ...(decision === state || (decision === 'EFFECTUATED' && hasEffect === false)
      ? []
      : [`${about} says ${decision}, and the answer says ${state}`]),
    ...(made === null || (at >= made.from && at <= made.to)
      ? []
      : [`${about} was made at ${at} ms, and the sink's clock shows ${made.to} ms`]),
  ];
  return saw.map((each) => ({ clause: 'CONTRACT-RECEIPT', saw: each }));
}

/** A receipt agrees with the promise that it is about, or with the call if nothing was promised. */
function receiptFindings(method: string, receipt: Receipt, about: readonly Names[]): readonly Finding[] {
  const members = Object.keys(BOUND_BY) as (keyof Names)[];
  if (about.length === 0 || about.some((names) => members.every((member) => receipt[member] === names[member])))
    return [];
  const [names] = about as readonly [Names];
  const wrong = members.filter((member) => receipt[member] !== names[member]);
  const list = wrong.map((member) => `the ${member} "${receipt[member]}" instead of "${names[member]}"`).join(', ');
  return [...new Set<Rule>(['CEF-DIG-13', ...wrong.map((member) => BOUND_BY[member])])].map((clause) => ({
    clause,
    saw: `the receipt in its answer to ${method} names ${list}`,
    reason: reason('sink/receipt-of-another', { members: wrong.join(', ') }),
  }));
}
