/**
 * Some events reach a machine only if the engine may inject a certain fault. This file names that fault as the option
 * `--allow` does, so that a report can say which option would reach a handler that no run has reached.
 */

import type { EventObject } from '../machine/setup.ts';
import type { MachineKind } from './machines.ts';
import { isRogueEvent } from './rogue-writes.ts';

/** A call of the log gets no reply, or a refused write does not return the log's value. */
const FAULTS_OF_LOG_REPLIES = {
  'READ.unknown': 'unreachable',
  'CAS.unknown': 'unreachable',
  'CAS.refused_no_value': 'reply-loss',
};

const FAULT_BY_EVENT: Readonly<Record<MachineKind, Readonly<Record<string, string>>>> = {
  head: {
    ...FAULTS_OF_LOG_REPLIES,
    CRASH: 'coordinator-crash',
    RESTART: 'coordinator-crash',
    'HANDLE.revoked': 'revocation',
    'CAS.refused_handle': 'revocation',
  },
  leg: { CRASH: 'coordinator-crash', PREPARE_FAILED: 'unreachable' },
  child: {
    ...FAULTS_OF_LOG_REPLIES,
    CRASH: 'child-crash',
    RESTART: 'child-crash',
    STOP: 'stop', // A legal stop forbids the child to post.
    REVOKED: 'revocation',
    IMPATIENT: 'impatience', // A compromised child writes ABORT before its TTL is over.
    OPERATOR: 'operator', // A human posts or releases by hand.
    UNDO: 'attack', // Someone tries to reverse the effect with the handle that has posted it.
    'EFFECT.changed': 'attack', // The pending effect is altered after the prepare.
    'COMPENSATE.unverified': 'attack', // A compensation comes with an invalid handle.
  },
  log: {
    CRASH: 'log-restart',
    COLLECT: 'collect', // The log's garbage collection reaches an old decision.
    'CAS.COMMIT.revoked': 'revocation',
    'READ.replica': 'replica', // The log's second node serves the call.
    'CAS.COMMIT.replica': 'replica',
    'CAS.ABORT.replica': 'replica',
  },
  operator: { ...FAULTS_OF_LOG_REPLIES, INTERVENE: 'operator' },
};

const CONSUME_STORE_IS_DOWN = 'EF-081';
/** The value of `presented` if the coordinator has presented the right handle for the staged act. */
const RIGHT_HANDLE = 'bound';

/** An engine adds to a child's message how the sink's own checks turn out. Each bad outcome needs a fault. */
function faultOfChildMessage(event: EventObject): string | undefined {
  const { act, verification, presented = RIGHT_HANDLE } = event as Readonly<Record<string, unknown>>;
  if (act === 'refused') return 'refusal'; // The sink refuses the act for a business reason.
  if (act === 'at_once') return 'at-once'; // The provider makes the effect in place of a reservation.
  if (verification === CONSUME_STORE_IS_DOWN) return 'store-down';
  if (presented === 'revoked handle') return 'revocation';
  return presented === RIGHT_HANDLE ? undefined : 'attack';
}

/** The fault that the event needs, or undefined if it also comes in a run without faults. */
export function faultOfEvent(machine: MachineKind, event: EventObject): string | undefined {
  if (Object.hasOwn(FAULT_BY_EVENT[machine], event.type)) return FAULT_BY_EVENT[machine][event.type];
  if (isRogueEvent(event)) return 'rogue';
  return machine === 'child' ? faultOfChildMessage(event) : undefined;
}
