/**
 * Turns what one service sends to another, or exchanges with a broker, into a fault point, and hands it to `FaultPath`. The message's `sort` chooses
 * its faults, whatever its protocol. What a service sends again and again before the first request, such as a heartbeat, is its *routine*, and gets
 * no faults.
 *
 * The *place* of a message, such as `orders>wallet POST /debit`, is stored in saved failures, and must be the same in every run. `path.pass` may first pause
 * the message for a rival. It then asks `admit` for the possible faults, and injects one through the `Transport` that `open` returns. Of the faults, `down`
 * is an outage in which no try arrives, `deaf` one in which the responses are lost, and `late` makes a call arrive after its caller was cut off.
 */
import { hash } from 'node:crypto';
import type { CallEvent, Field, MessageSort } from '../../../conformance/harness/events/events.ts';
import type { MessageFault } from '../../../conformance/harness/search/faults.ts';
import { CALL_DELAYS, type DelayKind } from '../clock/time.ts';
import { shapeOfKey } from '../database/commands.ts';
import { placeOnEdge } from '../history/points.ts';
import { notSeenLine } from '../history/unseen.ts';
import type { Transport } from '../messages/message.ts';
import type { Instance } from '../sandbox/instance.ts';
import type { EdgeContext } from './context.ts';

export interface EdgeMessage {
  /** The instance that sends the message. For a delivery, it is the consumer. */
  readonly caller: Instance;
  readonly callee: string;
  readonly mayRestartCallee: boolean;
  readonly sort: MessageSort;
  readonly label: string;
  /** The message's content, such as the query and the body of a call. */
  readonly content?: string | undefined;
  /** Returns the content as pairs of name and value. */
  fields(): readonly Field[];
  /** Whether the caller has closed the connection. */
  isGone(): boolean;
  open(event: CallEvent): Transport;
}

const AT_CALLS = ['kill-after', 'reply-lost', 'deaf', 'late', 'down', 'request-lost', 'restart'] as const;

/** A GET may write too. `search/edge-points.ts` takes its faults away if it is seen not to. */
const FAULTS: Readonly<Record<MessageSort, readonly MessageFault[]>> = {
  read: AT_CALLS,
  call: AT_CALLS,
  publish: ['kill-after', 'reply-lost', 'request-lost'],
  deliver: ['kill-before', 'request-lost', 'restart'],
  ack: ['request-lost'],
};

/** The fault `time-passes` can delay each sort of message in these ways. */
const WAITS_AT: Readonly<Record<MessageSort, readonly DelayKind[]>> = {
  read: CALL_DELAYS,
  call: CALL_DELAYS,
  publish: ['a slow request'],
  deliver: ['a slow delivery'],
  ack: [],
};

/** A word such as `v2` or `2pc`, which has a digit and is no id. */
const WORD_WITH_DIGIT = /^(v\d+|\d[g-z][a-z]*)$/;

/** A path or a routing key without its ids, which differ from run to run: `/debit/{account}/?`. */
export const nameWithoutIds = (name: string, { withNames }: EdgeContext): string =>
  withNames(name)
    .replace(/[()]/g, '')
    .replace(/[^/. ]+/g, (part) => (WORD_WITH_DIGIT.test(part) ? part : shapeOfKey(part)));

export async function relayWithFaults(context: EdgeContext, message: EdgeMessage): Promise<void> {
  const { caller, callee, sort, label, isGone, open } = message;
  const { polls, path } = context;
  const place = placeOf(message);
  if (polls.isLearningRoutine && sort === 'read') polls.learnRoutine(place);
  else if (polls.isLearningRoutine) polls.noticeIdleWrite(place);
  const form = contentDigestOf(message);
  if (polls.isLearningRoutine) polls.noticeIdleForm(place, form);

  /** Messages are recorded while faults are being tried, during background work or `recover` (a `phase`), and when a driver asks for it. */
  const isRecorded = context.isTrying || context.phase !== undefined || context.isRecordingStatements;
  if (!isRecorded || context.signal.aborted) {
    // The message passes at once, and its caller gets the real response.
    const transport = open(path.eventOf(message));
    await transport.carryOut('now', 'prompt');
    await transport.answer('true');
    return;
  }

  const isRoutine = polls.isRoutineInForm(place, form);
  if (isRoutine && sort === 'call') context.unseen.push(notSeenLine('routine-call', { call: place }));
  if (!isRoutine) polls.noticeCall(place);
  const isPossible = (fault: MessageFault) =>
    fault === 'restart' ? message.mayRestartCallee : caller.service.hasFaults;
  /** Such a message may be paused for a rival. `hasFaults` is false for a service that the file exempts from faults. */
  const mayBeHeld = !isRoutine && sort !== 'ack' && caller.service.hasFaults;
  await path.pass({
    caller,
    callee,
    place,
    label,
    isGone,
    isWrite: sort === 'call' || sort === 'publish',
    isDelivery: sort === 'deliver',
    isCall: sort === 'read' || sort === 'call',
    mayBeHeld,
    ...(mayBeHeld && { waits: WAITS_AT[sort] }),
    admit: () => ({
      faults: FAULTS[sort].filter(isPossible),
      isSpared: isRoutine,
      facts: { sort, outcome: 'ok', ...(isRoutine ? { isRoutine } : { fields: message.fields() }) },
      open,
    }),
  });
}

/** Returns a digest that is equal for two heartbeats, which differ only in their numbers and ids. */
const contentDigestOf = ({ content = '' }: EdgeMessage): string =>
  hash(
    'sha1',
    content.replace(/[\w.:+-]+/g, (word) => (/\d/.test(word) ? '?' : word)),
  );

function placeOf({ caller: { service }, callee, sort, label }: EdgeMessage): string {
  return sort === 'deliver' ? placeOnEdge(callee, service.name, label) : placeOnEdge(service.name, callee, label);
}
