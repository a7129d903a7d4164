/**
 * The rules that one response of a sink must keep, as pure functions. `response-monitor.ts` calls `findingsIn` for every response. For example, the
 * state EFFECTUATED breaks the clause CEF-COO-12 if the provider has no effect for the child.
 */

import type { ChildState } from '../../model/names.ts';
import { type Reason, reason } from '../../properties/results/reasons/index.ts';
import type { SinkResult } from '../kit/contract/sink-methods.ts';
import type { Rule } from './contract/rules.ts';

/** A clause that a response breaks. `saw` is the message of the failure, and `reason` is its cause, if the rule knows that. */
export interface ResponseFinding {
  readonly clause: Rule;
  readonly saw: string;
  readonly reason?: Reason;
}

/** The fields by which a receipt names the handle that it is about. */
export interface ReceiptIds {
  readonly sinkId: string;
  readonly compositeId: string;
  readonly compositeDigest: string;
  readonly childId: string;
  readonly handleId: string;
  readonly actDigest: string;
}

export type Receipt = NonNullable<SinkResult<'sink.commit'>['receipt']>;

/** A response about one child, to a prepare, a commit, an abort or a status request. */
export interface ChildResponse {
  readonly state: string;
  readonly reasonCode: string | undefined;
  readonly receipt: Receipt | undefined;
}

/** What the harness knows about the child when the response arrives. */
export interface KnownOfChild {
  /** Whether the provider has the child's effect. It is null if an effect can be seen only later. */
  readonly hasEffect: boolean | null;
  /** The states that the child may be in. It is null if the state is not checked at this response. */
  readonly possible: readonly ChildState[] | null;
  /** A receipt must have one of these sets of ids. */
  readonly acceptedReceiptIds: readonly ReceiptIds[];
  /** The span of the sink's virtual time in which a receipt may have been made. It is null in real time. */
  readonly receiptTimeSpan: { readonly from: number; readonly to: number } | null;
}

/** Whether the response reports an effect, by its state or in its receipt (CEF-COO-12). */
export const reportsEffect = ({ state, receipt }: ChildResponse): boolean =>
  state === 'EFFECTUATED' || receipt?.decision === 'EFFECTUATED' || receipt?.effectId !== undefined;

export const missingEffectFinding = (method: string): ResponseFinding => ({
  clause: 'CEF-COO-12',
  saw: `its answer to ${method} tells of an effect that the provider does not have`,
});

/** The clause that binds each field of a handle. A receipt with a wrong field also breaks CEF-DIG-13. */
const BOUND_BY: Readonly<Record<keyof ReceiptIds, Rule>> = {
  compositeId: 'CEF-DIG-13',
  handleId: 'CEF-DIG-13',
  childId: 'CEF-DIG-18',
  compositeDigest: 'CEF-DIG-14',
  sinkId: 'CEF-DIG-12',
  actDigest: 'CEF-DIG-11',
};

export function findingsIn(method: string, response: ChildResponse, known: KnownOfChild): readonly ResponseFinding[] {
  return [
    ...(known.hasEffect === false && reportsEffect(response) ? [missingEffectFinding(method)] : []),
    ...codeFindings(method, response),
    ...stateFindings(method, response, known),
    ...(response.receipt === undefined ? [] : receiptFindings(method, response.receipt, known.acceptedReceiptIds)),
    ...(response.receipt === undefined ? [] : contentFindings(method, response.state, response.receipt, known)),
  ];
}

/** Checks CEF-COD-05: a sink reports the code EF-048 if and only if the child is in HOLD. */
function codeFindings(method: string, { state, reasonCode, receipt }: ChildResponse): readonly ResponseFinding[] {
  const isWrong = (reasonCode === 'EF-048' || receipt?.reasonCode === 'EF-048') && state !== 'HOLD';
  if (isWrong) return [{ clause: 'CEF-COD-05', saw: `its answer to ${method} reports EF-048 in the state ${state}` }];
  if (state === 'HOLD' && reasonCode !== 'EF-048')
    return [{ clause: 'CEF-COD-05', saw: `in HOLD its answer to ${method} reports ${reasonCode ?? 'no code'}` }];
  return [];
}

/** Checks CONTRACT-STATES: the state must be a possible one. A false EFFECTUATED is left to CEF-COO-12. */
function stateFindings(
  method: string,
  { state }: ChildResponse,
  { possible }: KnownOfChild,
): readonly ResponseFinding[] {
  if (possible === null || state === 'EFFECTUATED' || (possible as readonly string[]).includes(state)) return [];
  const saw = `its answer to ${method} says ${state} where only ${[...new Set(possible)].join(', ')} is possible`;
  return [{ clause: 'CONTRACT-STATES', saw }];
}

/** Checks CONTRACT-RECEIPT: a receipt must have the state of its response, and a time within the allowed span. */
function contentFindings(
  method: string,
  state: string,
  { decision, at }: Receipt,
  { receiptTimeSpan: made, hasEffect }: KnownOfChild,
): readonly ResponseFinding[] {
  const about = `the receipt in its answer to ${method}`;
  const saw = [
    // A receipt for an effect that does not exist is left to CEF-COO-12.
    ...(decision === state || (decision === 'EFFECTUATED' && hasEffect === false)
      ? []
      : [`${about} says ${decision}, and the answer says ${state}`]),
    ...(made === null || (at >= made.from && at <= made.to)
      ? []
      : [`${about} was made at ${at} ms, and the sink's clock shows ${made.to} ms`]),
  ];
  return saw.map((each) => ({ clause: 'CONTRACT-RECEIPT', saw: each }));
}

/** A receipt must have one of the sets of ids in `about`. If it has none, each field that differs from the first set is reported. */
function receiptFindings(method: string, receipt: Receipt, about: readonly ReceiptIds[]): readonly ResponseFinding[] {
  const fields = Object.keys(BOUND_BY) as (keyof ReceiptIds)[];
  if (about.length === 0 || about.some((names) => fields.every((field) => receipt[field] === names[field]))) return [];
  const [names] = about as readonly [ReceiptIds];
  const wrong = fields.filter((field) => receipt[field] !== names[field]);
  const list = wrong.map((field) => `the ${field} "${receipt[field]}" instead of "${names[field]}"`).join(', ');
  return [...new Set<Rule>(['CEF-DIG-13', ...wrong.map((field) => BOUND_BY[field])])].map((clause) => ({
    clause,
    saw: `the receipt in its answer to ${method} names ${list}`,
    reason: reason('sink/receipt-of-another', { members: wrong.join(', ') }),
  }));
}
