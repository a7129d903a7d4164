/** The outputs as draft files see them: those of `setup.ts`, which also take messages, orders and timers with new names. */
import type { Timer } from '../names.ts';
import { type LegOrder, type Message, SENDER } from '../outputs.ts';
import * as known from './setup.ts';

export { answer, call, type EventObject, eventKey, later, OUTPUT_ACTIONS, observe, type RoleMachine } from './setup.ts';

/** Any text, for which an editor still offers the known names. */
type Or<Known extends string> = Known | (string & Record<never, never>);

type AnyMessage = Message | { readonly type: string; readonly [member: string]: unknown };

export const send = (message: AnyMessage) => known.send(message as Message);
/** `to`: `head`, `child` or a role of the file, which means all its other parties; or one party, such as `child 2`. */
export const sendTo = (to: string, message: AnyMessage) =>
  ({ type: 'send', params: { message, to } }) as ReturnType<typeof known.send>;
/** Answers a message that has named its receiver. */
export const reply = (message: AnyMessage) => sendTo(SENDER, message);
export const start = (timer: Or<Timer>) => known.start(timer as Timer);
export const resume = (timer: Or<Timer>) => known.resume(timer as Timer);
export const disarm = (timer: Or<Timer>) => known.disarm(timer as Timer);
export const tell = (order: Or<LegOrder>) => known.tell(order as LegOrder);
