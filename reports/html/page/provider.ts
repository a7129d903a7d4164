/**
 * Shows the calls that a tested sink has made to its provider (the bank), as a lane of the diagram and as a table.
 *
 * In a test, the harness simulates the provider. The calls are read from the JSON-RPC messages of the failed case, in which
 * `<` marks a line from the sink, `>` marks a line to it, and the methods of the provider begin with `world.`:
 *
 *     < {"id":7,"method":"world.post","params":{"childId":"pay","idempotencyKey":"k1",…}}
 *     > {"id":7,"result":{"accepted":true,"providerReference":"p-1"}}
 */
import * as z from 'zod';
import type { Timeline, TimelineEvent } from '../../../properties/results/timeline.ts';
import { countWithNoun } from '../../characters.ts';
import { type HtmlPart, html, isolatedName } from '../markup.ts';

interface ProviderCall {
  /** The method without its prefix, such as `reserve`, `post` or `release`. */
  readonly verb: string;
  readonly child: string | undefined;
  readonly key: string | undefined;
  readonly amount: string | undefined;
  answer: string;
}

const text = z.string().optional().catch(undefined);
const messageSchema = z.object({
  id: z.unknown(),
  method: text,
  params: z
    .object({
      childId: text,
      handleId: text,
      idempotencyKey: text,
      act: z
        .object({ parameters: z.object({ amount: z.union([z.string(), z.number()]), currency: text }) })
        .optional()
        .catch(undefined),
    })
    .optional(),
  result: z.record(z.string(), z.unknown()).optional(),
  error: z.object({ message: text }).optional(),
});
type Message = z.infer<typeof messageSchema>;

const FROM_SINK = '<';
const TO_SINK = '>';
const PROVIDER_PREFIX = 'world.';
/** This also matches a call whose line was cut. */
const CALL_LINES = /^< .*"method":"world\./gm;
/** The messages begin with this if the earliest ones were left out. */
const OMISSION = '…';
const REFUSED = 'refused';
const MAX_ROWS = 40;

/** A message that was cut for its length is no JSON any more, and is left out. */
function messageOf(line: string): Message | undefined {
  try {
    return messageSchema.safeParse(JSON.parse(line.slice(`${FROM_SINK} `.length))).data;
  } catch {
    return undefined;
  }
}

function answerOf({ result = {}, error }: Message): string {
  if (error !== undefined) return `error: ${error.message ?? 'no message'}`;
  const reference = typeof result.providerReference === 'string' ? `: ${result.providerReference}` : '';
  if (result.found !== undefined) return `${result.found === true ? 'found' : 'not found'}${reference}`;
  return result.accepted === false ? REFUSED : `accepted${reference}`;
}

function providerCalls(messages = ''): readonly ProviderCall[] {
  if (!messages.includes(`"${PROVIDER_PREFIX}`)) return [];
  const calls: ProviderCall[] = [];
  const unanswered = new Map<unknown, ProviderCall>();
  /** A later call may name only the handle (the permission) of its child. */
  const childOfHandle = new Map<string | undefined, string>();
  for (const line of messages.split('\n')) {
    const message = messageOf(line);
    if (message === undefined) continue;
    const { id, method, params: { childId, handleId, idempotencyKey, act } = {} } = message;
    if (line.startsWith(TO_SINK) && method === undefined) {
      const call = unanswered.get(id);
      if (call !== undefined) call.answer = answerOf(message);
      unanswered.delete(id);
    } else if (line.startsWith(FROM_SINK) && method !== undefined) {
      /** A sink that was started again uses its ids anew. */
      unanswered.delete(id);
      if (!method.startsWith(PROVIDER_PREFIX)) continue;
      if (childId !== undefined && handleId !== undefined) childOfHandle.set(handleId, childId);
      const call = {
        verb: method.slice(PROVIDER_PREFIX.length),
        child: childId ?? childOfHandle.get(handleId),
        key: idempotencyKey,
        amount: act && `${act.parameters.amount} ${act.parameters.currency ?? ''}`.trim(),
        answer: 'no answer',
      };
      calls.push(call);
      unanswered.set(id, call);
    }
  }
  return calls;
}

/**
 * Adds the provider to the timeline as a last party, and connects each event that a call has caused (one with a `providerCall`) to that party, by the
 * event's field `with`. Messages and events share no id, so an event gets the amount and the key of its call only if there is no doubt which call that
 * is: all calls have one key, or there are as many keys as events.
 */
export function withProviderLane(timeline: Timeline, messages = ''): Timeline {
  const calls = providerCalls(messages);
  if (calls.length === 0) return timeline;
  const { parties } = timeline;
  const provider = parties.length;
  const isNothingOmitted = timeline.omitted === 0 && !messages.startsWith(OMISSION);
  const hasAllCalls = isNothingOmitted && calls.length === messages.match(CALL_LINES)?.length;
  const changed = new Map<TimelineEvent, TimelineEvent>();
  for (const [party, { name: partyName }] of parties.entries())
    for (const verb of new Set(calls.map((call) => call.verb))) {
      /** Among several transactions, a party is called `pay in order-1`, and its calls name only `pay`. */
      const [child] = partyName.split(' in ', 1);
      const own = calls.filter((call) => call.child === child && call.verb === verb && call.answer !== REFUSED);
      /** Without a call, the provider has ended the reservation by itself. */
      if (own.length === 0) continue;
      const byKey = [...new Map(own.map((call) => [call.key, call])).values()];
      const events = timeline.events.filter((event) => event.party === party && event.providerCall === verb);
      for (const [index, event] of events.entries()) {
        const call = byKey.length === 1 ? byKey[0] : byKey.length === events.length ? byKey[index] : undefined;
        const values = hasAllCalls ? [call?.amount, call?.key && `key ${call.key}`].filter(Boolean) : [];
        changed.set(event, { ...event, with: provider, text: [event.text, ...values].join(', ') });
      }
    }
  if (changed.size === 0) return timeline;
  return {
    ...timeline,
    parties: [...parties, { name: 'provider', role: 'provider' }],
    events: timeline.events.map((event) => changed.get(event) ?? event),
  };
}

/** The table also has the calls that had no effect. It starts unfolded if the sink has posted under several keys. */
export function providerTable(messages: string | undefined): HtmlPart {
  const calls = providerCalls(messages);
  if (calls.length === 0) return undefined;
  const keysOfPosts = new Set(calls.flatMap(({ verb, key }) => (verb === 'post' ? [key] : [])));
  return html`<details class="provider"${keysOfPosts.size > 1 && { markup: ' open' }}><summary>${countWithNoun(calls.length, 'call')} to the provider${
    calls.length > MAX_ROWS && `; these are the first ${MAX_ROWS}`
  }</summary><table><thead><tr><th>call</th><th>amount</th><th>idempotency key</th><th>answer</th></tr></thead><tbody>${calls
    .slice(0, MAX_ROWS)
    .map(
      ({ verb, child, key, amount, answer }) =>
        html`<tr><td><b>${verb}</b> ${isolatedName(child ?? '')}</td><td>${amount}</td><td><code>${key}</code></td><td>${answer}</td></tr>`,
    )}</tbody></table></details>`;
}
