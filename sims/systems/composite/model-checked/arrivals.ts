/**
 * What a message does at a sink depends on things outside the machines: whether the handle verifies, whether the provider
 * refuses, whether the store is down. So one message can arrive as several events, and the model checker tries each of them.
 * This file lists these events for a message to a child and for an access to the log, as far as the bounds allow them.
 */
import { childEventOf, refusedFormOfEvent } from '../../../../model/composite/received-events.ts';
import { isRetry } from '../../../../model/composite/retries.ts';
import { hasPlaceholderSender } from '../../../../model/composite/unnamed-senders.ts';
import type { EventObject } from '../../../../model/machine/setup.ts';
import {
  type PresentedHandleKind,
  VERIFICATION_BY_PRESENTED_HANDLE,
  type Verification,
  WRONG_PRESENTED_HANDLES,
} from '../../../../model/names.ts';
import type { CompositeMessage, LogAccess } from '../../../../model/outputs.ts';
import type { AccessOutcome, LogCaller, LogEvent } from '../../../model-checker/assembly.ts';
import type { CompositeBounds } from './bounds.ts';
import { ENOUGH_HAVE_PROMISED } from './spontaneous-events.ts';

/** The draft's error codes for a revoked handle, and for a consume store that is down. */
const REVOKED: Verification = 'EF-041';
const STORE_DOWN: Verification = 'EF-081';

/**
 * `handle` is the result of verifying the child's handle, unless it has been revoked since. A child is *edited* if a
 * draft file has changed its machine. ATTEMPT asks a child to post without a prepare, and COMPENSATE to reverse a post.
 */
export function eventsAtChild(
  message: CompositeMessage,
  bounds: CompositeBounds,
  handle: Verification | 'revoked',
  isChildEdited: boolean,
): readonly EventObject[] {
  // A message that a draft file sends to a named receiver has a placeholder as its sender, and arrives unchanged.
  if (hasPlaceholderSender(message)) return [message];
  if (message.type === 'PREPARE') return prepareEvents(isRetry(message), bounds, handle, isChildEdited);
  const accepted = childEventOf(message);
  if (message.type !== 'ATTEMPT' && message.type !== 'COMPENSATE') return [accepted];
  const refused = refusedFormOfEvent(accepted);
  if (message.type === 'ATTEMPT' && handle !== 'ok') return [refused];
  return bounds.refusals ? [accepted, refused] : [accepted];
}

/** The built-in child refuses a bad handle whatever else goes wrong, so only an edited child is tried with both at once. */
function prepareEvents(
  isRepeated: boolean,
  bounds: CompositeBounds,
  handle: Verification | 'revoked',
  isChildEdited: boolean,
): readonly EventObject[] {
  // `VERIFICATION_BY_PRESENTED_HANDLE` gives, for each wrong handle or effect that an attacker may present, the result of a correct verification.
  const attacks =
    bounds.attacks > 0
      ? WRONG_PRESENTED_HANDLES.map((wrong) => prepare(VERIFICATION_BY_PRESENTED_HANDLE[wrong], wrong))
      : [];
  const storeDown = bounds.storeDown ? [prepare(STORE_DOWN, 'bound')] : [];
  if (handle === 'revoked')
    return [prepare(REVOKED, 'revoked handle'), ...(isChildEdited ? [...storeDown, ...attacks] : [])];
  if (handle !== 'ok') return [prepare(handle, 'bound'), ...(isChildEdited ? storeDown : []), ...attacks];
  return [
    { ...prepare('ok', 'bound'), ...(isRepeated && { retry: true }) },
    ...(bounds.refusals ? [prepare('ok', 'bound', 'refused')] : []),
    ...storeDown,
    ...(bounds.atOnce ? [prepare('ok', 'bound', 'at_once')] : []),
    ...attacks,
  ];
}

/**
 * `presented` says which handle the sender has shown, and is `bound` for the right one. `act` is what the provider does: it
 * reserves, refuses, or makes the effect at once.
 */
const prepare = (
  verification: Verification,
  presented: PresentedHandleKind,
  act: 'accepted' | 'refused' | 'at_once' = 'accepted',
) => ({ type: 'PREPARE', verification, act, presented });

interface LogCircumstances {
  /** The composite's handle is revoked. */
  readonly isRevoked: boolean;
  /** The log's machine may care whether a COMMIT is backed by enough promises. */
  readonly logChecksVotes: boolean;
  /** A second node of the log may get the access instead. */
  readonly hasReplica: boolean;
}

/** The suffix of a COMMIT says what a log that checks could object to. An `unproven` one lacks some promises. */
export function eventsAtLog(
  access: LogAccess,
  caller: LogCaller,
  { isRevoked, logChecksVotes, hasReplica }: LogCircumstances,
): readonly LogEvent[] {
  const atEachNode = (type: string): readonly LogEvent[] =>
    (hasReplica ? [type, `${type}.replica`] : [type]).map((each) => ({ event: { type: each } }));
  if (access.operation === 'read') return atEachNode('READ');
  if (access.value === 'ABORT') return atEachNode('CAS.ABORT');
  if (caller === 'child') return [{ event: { type: 'CAS.COMMIT.participant' } }];
  // A guarded write asks the log to check the composite's handle in the same operation.
  if (access.guarded === true && isRevoked) return [{ event: { type: 'CAS.COMMIT.revoked' } }];
  if (!logChecksVotes) return atEachNode('CAS.COMMIT');
  return [
    ...atEachNode('CAS.COMMIT').map((commit) => ({ ...commit, when: ENOUGH_HAVE_PROMISED })),
    { event: { type: 'CAS.COMMIT.unproven' }, unless: ENOUGH_HAVE_PROMISED },
  ];
}

/** Returns each way in which an access to the log may end within these bounds. */
export function outcomesOfAccess({ operation }: LogAccess, bounds: CompositeBounds): readonly AccessOutcome[] {
  const outcomes: AccessOutcome[] = ['answered'];
  if (bounds.unreachable) outcomes.push('unreachable');
  if (bounds.lostReplies === 'all' || (bounds.lostReplies === 'of writes' && operation === 'cas'))
    outcomes.push('reply lost');
  if (bounds.refusedWithoutValue) outcomes.push('refused without value');
  return outcomes;
}

/** Whether a replica serves the access, or the sink refuses the act or lacks its store. */
export function isFaultyArrival(
  event: EventObject & { readonly act?: string; readonly verification?: string },
): boolean {
  return event.type.endsWith('.replica') || event.act === 'refused' || event.verification === 'EF-081';
}
