/**
 * The functions with which a draft file writes outputs, as in `outputs.start('patience')`. They are those of
 * `setup.ts` with two differences: their types also admit new names of messages, orders and timers, and they check for
 * surplus arguments (`surplus.ts`).
 */

import type { CompositeTimerName } from '../names.ts';
import { BACK_TO_SENDER, type CompositeMessage, type LegOrder } from '../outputs.ts';
import * as known from './setup.ts';
import { warningOfSurplusData } from './surplus.ts';

export { type EventObject, eventKey, OUTPUT_ACTIONS, type RoleMachine } from './setup.ts';

/** Any text, for which an editor still offers the known names. */
type Or<Known extends string> = Known | (string & Record<never, never>);

type AnyMessage = CompositeMessage | { readonly type: string; readonly [member: string]: unknown };

/** Sends a message from a child to the coordinator, or from a leg of the coordinator to its child. */
export const send = warningOfSurplusData('send', (message: AnyMessage) => known.send(message as CompositeMessage));
/**
 * `to` is `head`, `child` or a role of the file, which means all its other parties; or one party, such as `child 2`.
 */
export const sendTo = warningOfSurplusData(
  'sendTo',
  (to: string, message: AnyMessage) => ({ type: 'send', params: { message, to } }) as ReturnType<typeof known.send>,
);
/** Responds to a message that was sent with `sendTo`. */
export const reply = warningOfSurplusData('reply', (message: AnyMessage) => sendTo(BACK_TO_SENDER, message));
/** Starts a timer with its full duration. The machine later gets the event `TIMER.<name>`. */
export const start = warningOfSurplusData('start', (timer: Or<CompositeTimerName>) =>
  known.start(timer as CompositeTimerName),
);
/** Starts a timer with the deadline of its first start, for example after a crash. */
export const resume = warningOfSurplusData('resume', (timer: Or<CompositeTimerName>) =>
  known.resume(timer as CompositeTimerName),
);
/** Stops a timer. */
export const disarm = warningOfSurplusData('disarm', (timer: Or<CompositeTimerName>) =>
  known.disarm(timer as CompositeTimerName),
);
/** Gives an order to other machines of the same party, as the coordinator's head does to its legs. */
export const tell = warningOfSurplusData('tell', (order: Or<LegOrder>) => known.tell(order as LegOrder));
/** The decision log responds to a `call`. */
export const answer = warningOfSurplusData('answer', known.answer);
/** Reads or writes the decision log. */
export const call = warningOfSurplusData('call', known.call);
/** The decision log postpones a write, and later gets the event `WRITE.COMMIT` or `WRITE.ABORT`. */
export const later = warningOfSurplusData('later', known.later);
/** Writes a line to the trace. */
export const observe = warningOfSurplusData('observe', known.observe);
