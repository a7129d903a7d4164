/**
 * The actions with which the built-in machines write their outputs, such as `send({ type: 'PREPARE' })`, and the types
 * that all machines share. `../outputs.ts` says what each output means.
 *
 * The implementations in `OUTPUT_ACTIONS` are empty on purpose. A machine never acts by itself: XState's `transition()`
 * returns its actions as data, and the engine carries them out.
 */
import type { AnyStateMachine, EventObject } from 'xstate';
import type { CompositeTimerName, Decision } from '../names.ts';
import type { ObservationBody } from '../observation.ts';
import type { CompositeMessage, LegOrder, LogAccess, LogReply } from '../outputs.ts';

/** The engines use this type, and never import XState themselves. */
export type { EventObject } from 'xstate';

export const OUTPUT_ACTIONS = {
  send: (_: unknown, _params: { readonly message: CompositeMessage }) => {},
  call: (_: unknown, _params: { readonly access: LogAccess }) => {},
  arm: (_: unknown, _params: { readonly timer: CompositeTimerName; readonly mode: 'start' | 'resume' }) => {},
  disarm: (_: unknown, _params: { readonly timer: CompositeTimerName }) => {},
  tell: (_: unknown, _params: { readonly order: LegOrder }) => {},
  answer: (_: unknown, _params: { readonly reply: LogReply }) => {},
  later: (_: unknown, _params: { readonly write: Decision }) => {},
  observe: (_: unknown, _params: { readonly observation: ObservationBody }) => {},
} as const;

export const send = (message: CompositeMessage) => ({ type: 'send', params: { message } }) as const;
export const call = (access: LogAccess) => ({ type: 'call', params: { access } }) as const;
export const start = (timer: CompositeTimerName) => ({ type: 'arm', params: { timer, mode: 'start' } }) as const;
export const resume = (timer: CompositeTimerName) => ({ type: 'arm', params: { timer, mode: 'resume' } }) as const;
export const disarm = (timer: CompositeTimerName) => ({ type: 'disarm', params: { timer } }) as const;
export const tell = (order: LegOrder) => ({ type: 'tell', params: { order } }) as const;
export const answer = (reply: LogReply) => ({ type: 'answer', params: { reply } }) as const;
export const later = (write: Decision) => ({ type: 'later', params: { write } }) as const;
export const observe = (observation: ObservationBody) => ({ type: 'observe', params: { observation } }) as const;

/** The machine of a role, with its alphabet: every event that an engine may send to the machine. */
export interface RoleMachine {
  readonly role: string;
  readonly machine: AnyStateMachine;
  readonly alphabet: readonly EventObject[];
}

const textOf = (value: unknown): string => (typeof value === 'object' ? JSON.stringify(value) : String(value));

/**
 * Returns the text that identifies an event: its type, then its fields in alphabetical order, as in
 * `DECISION{evidence:true,value:ABORT}`.
 */
export function eventKey(event: EventObject): string {
  const { type } = event;
  const parameters = event as EventObject & Record<string, unknown>;
  const names = Object.keys(event)
    .filter((name) => name !== 'type')
    .sort();
  return names.length === 0 ? type : `${type}{${names.map((name) => `${name}:${textOf(parameters[name])}`).join(',')}}`;
}
