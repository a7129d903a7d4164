/**
 * Compares the messages that a program sends in one step with those of its model. Their order counts only where the network keeps it: on a FIFO link,
 * for each receiver.
 */
import { eventText } from '../../../model/system/data.ts';
import type { PartyEvent } from '../../../model/system/model.ts';
import type { Difference } from './difference.ts';
import { comparedText, fromJsonForm } from './json-form.ts';
import type { ExpectedReaction, Seat } from './model-party.ts';
import type { Response } from './wire.ts';

type Message = ExpectedReaction['sends'][number];

/** Returns the program's messages with one receiver each. A role as receiver stands for its parties other than the sender, as in `send()`. */
function sentIn({ sends }: Response, { id, parties }: Seat): readonly Message[] {
  return (sends ?? []).flatMap(({ to, event: json }) => {
    const event = fromJsonForm(json) as PartyEvent;
    const receivers = Object.hasOwn(parties, to) ? parties[to]?.filter((each) => each !== id || each === to) : [to];
    return (receivers ?? []).map((receiver) => ({ to: receiver, event: { ...event, from: event.from ?? id } }));
  });
}

export function messagesText(messages: readonly Message[], sender: string): string {
  const each = messages.map(({ to, event }) => {
    const posingAs = event.from === sender ? '' : ` in the name of ${comparedText(event.from)}`;
    return `${eventText(event)} to ${to}${posingAs}`;
  });
  return `sends ${each.join(', ') || 'nothing'}`;
}

function inComparedOrder(messages: readonly Message[], isFifo: boolean): string {
  const lines = messages.map(({ to, event }) => ({ to, text: comparedText([to, event]) }));
  const sortKey = isFifo ? 'to' : 'text';
  const sorted = lines.toSorted((a, b) => Number(a[sortKey] > b[sortKey]) - Number(a[sortKey] < b[sortKey]));
  return sorted.map(({ text }) => text).join('\n');
}

const WAITS = 'lets the message wait';
const TAKES = 'uses the message up';

export function messageDifferences(
  expected: ExpectedReaction,
  response: Response,
  seat: Seat,
  isFifo: boolean,
): readonly Difference[] {
  const rule = 'PARTY-MESSAGES';
  const sent = sentIn(response, seat);
  const differences: Difference[] = [];
  if (expected.waits !== (response.waits === true))
    differences.push({ rule, model: expected.waits ? WAITS : TAKES, program: expected.waits ? TAKES : WAITS });
  if (inComparedOrder(expected.sends, isFifo) !== inComparedOrder(sent, isFifo))
    differences.push({ rule, model: messagesText(expected.sends, seat.id), program: messagesText(sent, seat.id) });
  return differences;
}
