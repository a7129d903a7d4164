/**
 * `composite-finality/machines`: the reference's machines as plain XState machines, without the branches of other readings
 * and of mutations. They emit their outputs (docs/explanation/drafts.md).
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
import type { ChildEvent } from '../composite/child-events.ts';
import { foldsOf } from '../composite/coordinator.ts';
import { referenceHead } from '../composite/coordinator-head.ts';
import type { HeadEvent } from '../composite/coordinator-head-events.ts';
import { referenceLeg } from '../composite/coordinator-leg.ts';
import { type LogEvent, referenceLog } from '../composite/decision-log.ts';
import { REFERENCE } from '../composite/draft.ts';
import { referenceDelegator } from '../delegation/delegator.ts';
import type { DelegatorEvent } from '../delegation/delegator-events.ts';
import { termsOf } from '../delegation/delegator-guards.ts';
import { ANY_TASK } from '../delegation/machines.ts';
import type { DelegationMessage } from '../delegation/messages.ts';
import { type Message, OUTPUT_TYPES, type Output } from '../outputs.ts';
import { type CoordinatorInput, type FROM_CHILD, wholeCoordinator } from './coordinator.ts';

export type { ChildEvent, CoordinatorInput, DelegatorEvent as GateEvent, LogEvent };

type Of<Type extends Output['type']> = Extract<Output, { readonly type: Type }>;
type Sends<Sent> = { readonly type: 'send'; readonly message: Sent };
type FromChild = Extract<Message, { readonly type: (typeof FROM_CHILD)[number] }>;

export type CoordinatorEvent =
  | Exclude<HeadEvent, { readonly type: `${'FOLD' | 'ROGUE'}.${string}` }>
  | (FromChild & { readonly child: string });
export type CoordinatorOutput =
  | (Sends<Exclude<Message, FromChild | { readonly type: 'OPERATOR' }>> & { readonly child: string })
  | (Of<'observe'> & { readonly child?: string })
  | Of<'call' | 'arm' | 'disarm'>;
export type ChildOutput = Sends<FromChild> | Of<'call' | 'arm' | 'disarm' | 'observe'>;
export type LogOutput = Of<'answer' | 'observe'>;
export type GateOutput = Sends<DelegationMessage> | Of<'arm' | 'disarm' | 'observe'>;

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

/** Orders stay inside the coordinator. */
function emitting<Machine extends AnyStateMachine>(machine: AnyStateMachine): Machine {
  const emitted = OUTPUT_TYPES.filter((type) => type !== 'tell');
  const actions = emitted.map((type) => [type, emit((_, params) => ({ type, ...Object(params) }))]);
  return machine.provide({ actions: Object.fromEntries(actions) }) as Machine;
}

/** The coordinator of one composite. */
export const coordinator: Plain<CoordinatorEvent, CoordinatorOutput, CoordinatorInput> = emitting(
  wholeCoordinator(referenceHead(), referenceLeg(), foldsOf(REFERENCE.rules)),
);

/** One child act at a sink. */
export const child: Plain<ChildEvent, ChildOutput> = emitting(referenceChild());

/** The register of one composite in the decision log. */
export const log: Plain<LogEvent, LogOutput> = emitting(referenceLog());

/** The delegator's record of one task that can have effects. */
export const gate: Plain<DelegatorEvent, GateOutput> = emitting(referenceDelegator(termsOf(ANY_TASK)));
