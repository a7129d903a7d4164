/**
 * The entry `composite-finality/machines`: the machines of the reference protocol as plain XState machines, without the
 * branches of other readings and of planted bugs. They emit their outputs as XState events, for the user's program to
 * carry out (docs/explanation/drafts.md).
 */

import {
  type AnyStateMachine,
  emit,
  type MachineContext,
  type MetaObject,
  type ParameterizedObject,
  type StateMachine,
  type StateSchema,
  type StateValue,
} from 'xstate';
import { referenceChild } from '../composite/child.ts';
import { CHILD_ALPHABET, type ChildEvent } from '../composite/child-events.ts';
import { builtInFoldsOf } from '../composite/coordinator.ts';
import { referenceHead } from '../composite/coordinator-head.ts';
import { HEAD_ALPHABET, type HeadEvent } from '../composite/coordinator-head-events.ts';
import { LEG_ALPHABET, referenceLeg } from '../composite/coordinator-leg.ts';
import { LOG_EVENTS, type LogEvent, referenceLog } from '../composite/decision-log.ts';
import { REFERENCE } from '../composite/draft.ts';
import { referenceDelegator } from '../delegation/delegator.ts';
import { DELEGATOR_ALPHABET, type DelegatorEvent } from '../delegation/delegator-events.ts';
import { obligationTermsOf } from '../delegation/delegator-guards.ts';
import { ANY_TASK } from '../delegation/machines.ts';
import type { DelegationMessage } from '../delegation/messages.ts';
import { hasHandlerForEvent } from '../machine/handlers.ts';
import { type CompositeMessage, OUTPUT_TYPES, type Output } from '../outputs.ts';
import { type CoordinatorInput, FROM_CHILD, wholeCoordinator } from './coordinator.ts';

export type { ChildEvent, CoordinatorInput, DelegatorEvent as GateEvent, LogEvent };

type OutputOf<Type extends Output['type']> = Extract<Output, { readonly type: Type }>;
type Sends<Sent> = { readonly type: 'send'; readonly message: Sent };
type FromChild = Extract<CompositeMessage, { readonly type: (typeof FROM_CHILD)[number] }>;

/**
 * What a program sends to the coordinator. The machine raises the conditions on all children (`FOLD.*`) by itself, and the steps of a
 * dishonest coordinator (`ROGUE.*`) exist only in the harness.
 */
export type CoordinatorEvent =
  Exclude<HeadEvent, { readonly type: `${'FOLD' | 'ROGUE'}.${string}` }> | (FromChild & { readonly child: string });
export type CoordinatorOutput =
  | (Sends<Exclude<CompositeMessage, FromChild | { readonly type: 'OPERATOR' }>> & { readonly child: string })
  | (OutputOf<'observe'> & { readonly child?: string })
  | OutputOf<'call' | 'arm' | 'disarm'>;
export type ChildOutput = Sends<FromChild> | OutputOf<'call' | 'arm' | 'disarm' | 'observe'>;
export type LogOutput = OutputOf<'answer' | 'observe'>;
export type GateOutput = Sends<DelegationMessage> | OutputOf<'arm' | 'disarm' | 'observe'>;

/** XState's type of a machine, of which only the events, the emitted outputs and the input are specified. */
type Plain<
  Event extends { readonly type: string },
  Emitted extends { readonly type: string },
  Input = undefined,
> = StateMachine<
  MachineContext,
  Event,
  Record<never, never>,
  never,
  ParameterizedObject,
  ParameterizedObject,
  never,
  StateValue,
  string,
  Input,
  unknown,
  Emitted,
  MetaObject,
  StateSchema
>;

/**
 * The machine with actions that emit its outputs. `tell` is not emitted, since it only goes from the coordinator's head
 * to its legs.
 */
function emitting<Machine extends AnyStateMachine>(machine: AnyStateMachine): Machine {
  const emitted = OUTPUT_TYPES.filter((type) => type !== 'tell');
  const actions = emitted.map((type) => [type, emit((_, params) => ({ type, ...Object(params) }))]);
  return machine.provide({ actions: Object.fromEntries(actions) }) as Machine;
}

/** The coordinator of one composite. */
export const coordinator: Plain<CoordinatorEvent, CoordinatorOutput, CoordinatorInput> = emitting(
  wholeCoordinator(referenceHead(), referenceLeg(), builtInFoldsOf(REFERENCE.rules)),
);

/** The participant that carries out one act of a composite. */
export const child: Plain<ChildEvent, ChildOutput> = emitting(referenceChild());

/** The register of one composite in the decision log. */
export const log: Plain<LogEvent, LogOutput> = emitting(referenceLog());

/**
 * The delegator's record of one task that can have effects. `ANY_TASK` is such a task, and `obligationTermsOf` says
 * what opens and what settles the duty to compensate it.
 */
export const gate: Plain<DelegatorEvent, GateOutput> = emitting(referenceDelegator(obligationTermsOf(ANY_TASK)));

const handledBy = <Event extends { readonly type: string }>(
  machine: AnyStateMachine,
  events: readonly Event[],
): Event[] => events.filter(({ type }) => hasHandlerForEvent(machine, type));

/** The events that `child` takes, with each of their values. `xstate/graph` takes such a list as its option `events`. */
export const childEvents: ChildEvent[] = handledBy(child, CHILD_ALPHABET);

export const logEvents: LogEvent[] = handledBy(
  log,
  LOG_EVENTS.map((type) => ({ type })),
);

export const gateEvents: DelegatorEvent[] = handledBy(gate, DELEGATOR_ALPHABET);

/** The events that `coordinator` takes if it has this `input`. */
export function coordinatorEvents({ children, optional = [] }: CoordinatorInput): CoordinatorEvent[] {
  const ofHead = handledBy(coordinator, HEAD_ALPHABET).filter(({ type }) => !type.startsWith('FOLD.'));
  /** A leg knows a vote by the name of its event, and a child sends it as a field. */
  const messages = LEG_ALPHABET.flatMap((event) => {
    const [type, vote] = event.type.split('.');
    return FROM_CHILD.some((each) => each === type) ? [{ ...event, type, ...(vote && { vote }) }] : [];
  });
  const ofChildren = [...children, ...optional].flatMap((name) => messages.map((each) => ({ ...each, child: name })));
  return [...ofHead, ...ofChildren] as CoordinatorEvent[];
}
