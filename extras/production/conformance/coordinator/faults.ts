/**
 * Lists the faults that the harness can inject at a coordinator's calls to the log, the children and the PED, and between calls. network.ts carries them out.
 *
 * In a row, `effect` says whether the call is carried out, `reply` what the coordinator gets, and `lasts` that retries fail too. An *outage* is the scenario's
 * `outageMs`. `alias(name, text, weight)` copies a row of the harness's common faults; the weight says how often the search draws it. Saved schedules contain
 * the names, and seeds depend on their order.
 */

import { alias, type CallFault, NO_FAULT } from '../../../../conformance/harness/search/faults.ts';
import type { Decision } from '../../../../model/names.ts';

/** The replies that only this role has. The first three come from the log, and the others from a child. A `foreign` receipt is about something else. */
type SpecialReply = 'no value' | 'retired' | 'garbled' | 'not yet' | 'foreign';

export interface CoordinatorFault extends CallFault<SpecialReply> {
  /** Another incarnation of the coordinator writes this decision just before the call. With `finishes`, it also sends the decision to the children. */
  readonly rival?: Decision;
  readonly finishes?: true;
  /** EH_C is revoked just before the call. */
  readonly revokes?: true;
  /** The delay ends at the deadline of the composite, and not after the time of an outage. */
  readonly untilDeadline?: true;
  /** After the kill, the coordinator stays down for the time of an outage. */
  readonly staysDown?: true;
  /** The harness submits the composite again afterwards. */
  readonly repeats?: true;
}

const plain = (text: string, more: Partial<CoordinatorFault>): CoordinatorFault => ({ ...NO_FAULT, text, ...more });
/** A fault at which the call has no effect, and gets this reply. */
const repliesInstead = (reply: SpecialReply, text: string) => plain(text, { effect: 'never', reply });
const rival = (value: Decision, rest: string, more?: Partial<CoordinatorFault>) =>
  plain(`another incarnation wrote ${value}${rest}`, { rival: value, ...more });
const rivalWithoutValue = (value: Decision) =>
  rival(value, ', and the log refused without a value', { effect: 'never', reply: 'no value' });

const ROWS = {
  'reply-lost': alias('reply-lost', 'it took effect, and the reply was lost'),
  'kill-after': alias('kill-after', 'the coordinator was killed before the reply', 0.3),
  'rival-commit': rival('COMMIT', ' first', { weight: 2 }),
  'rival-abort': rival('ABORT', ' first'),
  'commit-unsaid': rivalWithoutValue('COMMIT'),
  'abort-unsaid': rivalWithoutValue('ABORT'),
  'no-value': repliesInstead('no value', 'the log refused without a value'),
  down: alias('down', 'it was not reachable for a while'),
  'not-yet': { ...repliesInstead('not yet', 'the child was not done for a while'), lasts: true },
  'foreign-receipt': repliesInstead('foreign', 'the answer was about something else'),
  held: { ...alias('request-slow', 'the request stayed open for a while'), lasts: true },
  'at-deadline': { ...alias('reply-slow', 'the vote came exactly at the deadline'), untilDeadline: true },
  revoked: plain('EH_C was revoked', { revokes: true }),
  'request-lost': alias('request-lost'),
  'lost-revoked': { ...alias('request-lost', 'the request was lost, and EH_C was revoked'), revokes: true },
  'kill-before': alias('kill-before', 'the coordinator was killed before the request arrived', 0.3),
  late: alias('late', 'no reply came, and the request arrived later'),
  deaf: alias('deaf', 'it took effect, and then was not reachable for a while'),
  retired: plain('the log said RETIRED', { reply: 'retired' }),
  garbled: repliesInstead('garbled', 'the log said a word that is no value'),
  slow: alias('reply-slow', 'it took effect, and the reply came after a while'),
  'rival-finishes': rival('COMMIT', ' and told the children', { finishes: true }),
  'rival-releases': rival('ABORT', ' and told the children', { finishes: true }),
  repeat: plain('the composite was given again', { repeats: true }),
  'kill-late': alias('kill-late', 'the coordinator was killed, and the request arrived later', 0.2),
  'kill-long': {
    ...alias('kill-after', 'the coordinator was killed, and stayed down for a while', 0.2),
    staysDown: true,
  },
  kill: alias('kill-before', 'the coordinator was killed', 0.3),
  'kill-repeat': {
    ...alias('kill-before', 'the coordinator was killed, and given the composite again', 0.3),
    repeats: true,
  },
} satisfies Record<string, CoordinatorFault>;

export type CoordinatorFaultName = keyof typeof ROWS;
export const FAULTS: Readonly<Record<CoordinatorFaultName, CoordinatorFault>> = ROWS;
