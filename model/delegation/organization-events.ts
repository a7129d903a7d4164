/**
 * The events of the organization's machine: the delegator's messages, and what the engine lets happen around the
 * organization. In a request to reverse, the field `act` is not the sender's. The engine adds it, to choose whether the
 * reversal is `possible`, possible only `in part`, or `impossible`.
 */
import { APPROVAL_FLAWS, type ApprovalFlaw } from './vocabulary.ts';

export type OrganizationEvent =
  | { readonly type: 'COMPENSATE'; readonly key: 1 | 2; readonly act: 'possible' | 'in part' | 'impossible' }
  | { readonly type: 'CANCEL_AND_COMPENSATE'; readonly key: 1 | 2; readonly act: 'possible' | 'impossible' }
  /** A human answers a request for approval. `flaw`: why the answer does not approve this call. */
  | { readonly type: 'APPROVAL'; readonly flaw?: ApprovalFlaw }
  /** The organization's own delegates answer a request to reverse. */
  | { readonly type: 'DELEGATES.reverse'; readonly act: 'possible' | 'impossible' }
  | {
      readonly type:
        | 'DELEGATE'
        | 'CANCEL'
        /** The organization cannot cancel a running task; A2A allows that. */
        | 'CANCEL.impossible'
        /** The delegator asks for the status of the task (`tasks/get`), and repeats that until the task has ended. */
        | 'GET'
        /** A tool call in flight takes effect (`lands`), or fails without one (`ends`). */
        | 'CALL.lands'
        | 'CALL.ends'
        /** The same happens to a call of a task that the organization has forgotten, or has created twice. */
        | 'CALL.lands.unseen'
        | 'CALL.ends.unseen'
        /** The same happens to a call of the delegates. */
        | 'DELEGATES.land'
        | 'DELEGATES.end'
        /** The delegates' answer reaches the organization. */
        | 'DELEGATES.report'
        /** The delegates restart, and may lose an answer that has not arrived. */
        | 'DELEGATES.restart'
        /** The run is resumed from a checkpoint, or the answer to a call was lost. */
        | 'RUN.repeats'
        /** The task ends as completed, failed or rejected. */
        | 'FINISH'
        | 'FAIL'
        | 'REJECT'
        /** The organization sends the result of a task that it has already reported as canceled. */
        | 'ANSWER.late'
        | 'RESTART';
    };

const KEYS = [1, 2] as const;

/** Every event that an engine may send to the organization. A table knows an event by its position here. */
export const ORGANIZATION_ALPHABET: readonly OrganizationEvent[] = [
  ...KEYS.flatMap((key) =>
    (['possible', 'in part', 'impossible'] as const).map(
      (act): OrganizationEvent => ({ type: 'COMPENSATE', key, act }),
    ),
  ),
  ...KEYS.flatMap((key) =>
    (['possible', 'impossible'] as const).map(
      (act): OrganizationEvent => ({ type: 'CANCEL_AND_COMPENSATE', key, act }),
    ),
  ),
  { type: 'APPROVAL' },
  ...APPROVAL_FLAWS.map((flaw): OrganizationEvent => ({ type: 'APPROVAL', flaw })),
  { type: 'DELEGATES.reverse', act: 'possible' },
  { type: 'DELEGATES.reverse', act: 'impossible' },
  { type: 'DELEGATE' },
  { type: 'CANCEL' },
  { type: 'CANCEL.impossible' },
  { type: 'GET' },
  { type: 'CALL.lands' },
  { type: 'CALL.ends' },
  { type: 'CALL.lands.unseen' },
  { type: 'CALL.ends.unseen' },
  { type: 'DELEGATES.land' },
  { type: 'DELEGATES.end' },
  { type: 'DELEGATES.report' },
  { type: 'DELEGATES.restart' },
  { type: 'RUN.repeats' },
  { type: 'FINISH' },
  { type: 'FAIL' },
  { type: 'REJECT' },
  { type: 'ANSWER.late' },
  { type: 'RESTART' },
];
