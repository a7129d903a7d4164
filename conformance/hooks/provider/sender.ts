/**
 * Guesses which call of a hook has sent an HTTP request, since nothing in a request says so. If the calls for key-1 and key-2 are open,
 * `PUT /holds/<key-2>` belongs to the second because it has that key, and a body with `amount=1901` to the order for that amount.
 */

import { providerKeyOf } from '../../kit/sink/provider-key.ts';
import type { CallRecord } from '../record/facts.ts';

export interface RequestText {
  readonly method: string;
  /** The URL, the headers and the beginning of the body. */
  readonly text: string;
  /** The provider takes the amount as the act has it, so that number identifies an order too. */
  readonly hasAmountOfAct: boolean;
}

export interface Sender {
  /** It is undefined only before the first call. */
  readonly called: CallRecord | undefined;
  /** Calls for several orders were open, and the request named none of them. */
  readonly isGuess: boolean;
}

/** Returns the first of these calls whose key the request has, or else the first whose amount it has. */
function callNamedIn({ text, hasAmountOfAct }: RequestText, calls: readonly CallRecord[]): CallRecord | undefined {
  const byKey = calls.find(({ order }) => text.includes(providerKeyOf(order.call)));
  if (byKey !== undefined || !hasAmountOfAct) return byKey;
  const words = text.split(/\W+/);
  return calls.find(({ order }) => words.includes(String(order.call.act.amount)));
}

/** A request belongs to the call that it names, or else to the latest call. `paused` has the calls that are paused at a pause point. */
export function senderOf(request: RequestText, calls: readonly CallRecord[], paused: ReadonlySet<CallRecord>): Sender {
  const running = calls.filter((called) => called.outcome === undefined && !paused.has(called));
  /** A post that has returned "unknown" may go on in the background. */
  const unclearPosts = calls.filter(({ hook, order }) => hook === 'post' && order.phase === 'posting');
  const named =
    callNamedIn(request, [...running, ...paused]) ??
    (request.method === 'POST' ? callNamedIn(request, unclearPosts) : undefined);
  const latest = running.at(-1) ?? calls.at(-1);
  const areAllForNamedOrder = running.length > 1 && running.every(({ order }) => order === named?.order);
  return {
    called: areAllForNamedOrder ? latest : (named ?? latest),
    isGuess: named === undefined && running.some(({ order }) => order !== latest?.order),
  };
}
