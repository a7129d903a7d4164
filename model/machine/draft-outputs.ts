/** The outputs as draft files see them: those of `setup.ts`, which also take messages, orders and timers with new names. */

import type { Timer } from '../names.ts';
import { type LegOrder, type Message, SENDER } from '../outputs.ts';
import * as known from './setup.ts';
import { checkedAction } from './surplus.ts';

export { type EventObject, eventKey, OUTPUT_ACTIONS, type RoleMachine } from './setup.ts';

/** Any text, for which an editor still offers the known names. */
type Or<Known extends string> = Known | (string & Record<never, never>);

type AnyMessage = Message | { readonly type: string; readonly [member: string]: unknown };

export const send = checkedAction('send', (message: AnyMessage) => known.send(message as Message));
/** `to`: `head`, `child` or a role of the file, which means all its other parties; or one party, such as `child 2`. */
export const sendTo = checkedAction(
  'sendTo',
  (to: string, message: AnyMessage) => ({ type: 'send', params: { message, to } }) as ReturnType<typeof known.send>,
);
/** Answers a message that has named its receiver. */
export const reply = checkedAction('reply', (message: AnyMessage) => sendTo(SENDER, message));
export const start = checkedAction('start', (timer: Or<Timer>) => known.start(timer as Timer));
export const resume = checkedAction('resume', (timer: Or<Timer>) => known.resume(timer as Timer));
export const disarm = checkedAction('disarm', (timer: Or<Timer>) => known.disarm(timer as Timer));
export const tell = checkedAction('tell', (order: Or<LegOrder>) => known.tell(order as LegOrder));
export const answer = checkedAction('answer', known.answer);
export const call = checkedAction('call', known.call);
export const later = checkedAction('later', known.later);
export const observe = checkedAction('observe', known.observe);
