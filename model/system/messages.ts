/**
 * The actions by which a machine sends messages. They are XState's `emit`, so the machine also runs under
 * `createActor`, where it emits `{ type: 'send', to, event }`.
 */

import { type ActionFunction, type EventObject, emit, type MachineContext, type ParameterizedObject } from 'xstate';
import { isComputingStep } from '../machine/ambient.ts';
import { warningOfSurplusData, withWarning } from '../machine/surplus.ts';
import type { PartyEvent } from './model.ts';

/** A role, which means all its parties but the sender, or the id of one party. */
type Address<Role extends string> = Role | `${Role} ${number}`;
type RoleOf<To extends string> = To extends `${infer Role} ${number}` ? Role : To;
type Addressees = string | Iterable<string> | null | undefined;

interface Arguments<Context, Event> {
  readonly context: Context;
  readonly event: Event;
}

/** The fields of a message that its sender gives. The engine adds `from`. */
type Data<Event> = Event extends unknown ? Omit<Event, 'type' | 'from'> : never;
/** The members of the union `Event` that have this `Type`. */
type Named<Event, Type> = Event extends { readonly type: infer Own } ? (Type extends Own ? Event : never) : never;
/** The last argument of `send` and `reply`. It is optional if the message has no required field. */
type DataArgument<Message, Given> =
  Record<never, never> extends Data<Message>
    ? [data?: Data<Message> | ((given: Given) => Data<Message>)]
    : [data: Data<Message> | ((given: Given) => Data<Message>)];

// In the types below, `Taken` is the event that the action reacts to, and `Event` is any event of its machine.
type Params = ParameterizedObject['params'] | undefined;
// biome-ignore format: XState's nine parameters
type Action<Context extends MachineContext, Taken extends EventObject, Event extends EventObject, P extends Params> =
  ActionFunction<Context, Taken, Event, P, never, never, never, never, never>;

/** `Events` has, for each role, the union of the events that it takes. */
export interface Messages<Events extends Record<keyof Events, EventObject>> {
  /** `to` may be a function, which returns an address, several, or none. */
  send<
    Type extends Events[RoleOf<To> & keyof Events]['type'],
    Context extends MachineContext,
    Taken extends EventObject,
    Event extends EventObject,
    P extends Params,
    To extends Address<keyof Events & string> = keyof Events & string,
  >(
    to: To | ((given: NoInfer<Arguments<Context, Taken>>) => Addressees),
    type: Type,
    ...data: DataArgument<Named<Events[RoleOf<To> & keyof Events], Type>, NoInfer<Arguments<Context, Taken>>>
  ): Action<Context, Taken, Event, P>;
  /** Sends a message to the sender of the one that is being handled. */
  reply<
    Type extends Events[keyof Events]['type'],
    Context extends MachineContext,
    Taken extends EventObject,
    Event extends EventObject,
    P extends Params,
  >(
    type: Type,
    ...data: DataArgument<Named<Events[keyof Events], Type>, NoInfer<Arguments<Context, Taken>>>
  ): Action<Context, Taken, Event, P>;
}

/** What a sending action emits. */
export interface EmittedSend {
  readonly type: 'send';
  readonly to: readonly string[];
  readonly event: PartyEvent;
}

/** What is known of a sending action without running it. `to` is undefined if it is computed. */
export interface DeclaredSend {
  readonly message: string;
  readonly to: string | undefined;
}

type Given = Arguments<unknown, PartyEvent>;

function send(to: string | ((given: Given) => Addressees), message: string, data?: object): object {
  if (typeof message !== 'string')
    throw new TypeError("a message is given by its type and its data: send('role', 'TYPE', data), reply('TYPE', data)");
  const action = emit((given: Given): EmittedSend => {
    const addressees = (typeof to === 'function' ? to(given) : to) ?? [];
    const fields = { ...(typeof data === 'function' ? data(given) : data) };
    /** A whole message that is passed on gets a new sender. */
    if ('type' in fields && fields.from === given.event.from) delete fields.from;
    const event = { ...fields, type: message };
    return { type: 'send', to: typeof addressees === 'string' ? [addressees] : [...addressees], event };
  });
  const sends: DeclaredSend = { message, to: typeof to === 'string' ? to : undefined };
  Object.assign(action, { sends });
  const isUsableData = data === undefined || data === null || Object(data) === data;
  // Warnings are collected from the definition. An action that is made during a step is not in it, and so gets none.
  if (isUsableData || isComputingStep()) return action;
  return withWarning(action, `the data of ${message} is no object, so it does not arrive: write { value: … }`);
}

/**
 * The prover of the built-in two-phase commit must know whether a machine reads the field `from`. It therefore also puts the sender under this key,
 * where `reply` finds it without such a read.
 */
export const SENDER_KEY_FOR_REPLY = Symbol.for('composite-finality/sender');

function senderOf({ event }: Given): string {
  const sender: unknown = Reflect.get(event, SENDER_KEY_FOR_REPLY) ?? event.from;
  if (typeof sender === 'string') return sender;
  throw new TypeError(`reply() needs a message to answer, and ${event.type} has no sender: use send()`);
}

/** `send` and `reply`, typed so that a wrong role, message or field fails in the editor. */
export function messages<Events extends Record<keyof Events, EventObject>>(): Messages<Events> {
  const reply = (message: string, data?: object): object => send(senderOf, message, data);
  // The wrappers warn an author who passes more arguments than these functions take.
  const actions = { send: warningOfSurplusData('send', send), reply: warningOfSurplusData('reply', reply) };
  return actions as unknown as Messages<Events>;
}
