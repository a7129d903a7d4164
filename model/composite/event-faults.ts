/** The fault of `--allow` without which an event never comes to a machine. */
import type { EventObject } from '../machine/setup.ts';
import type { MachineKind } from './machines.ts';

const OF_ACCESSES = {
  'READ.unknown': 'unreachable',
  'CAS.unknown': 'unreachable',
  'CAS.refused_no_value': 'reply-loss',
};

const BY_TYPE: Readonly<Record<MachineKind, Readonly<Record<string, string>>>> = {
  head: {
    ...OF_ACCESSES,
    CRASH: 'coordinator-crash',
    RESTART: 'coordinator-crash',
    'HANDLE.revoked': 'revocation',
    'CAS.refused_handle': 'revocation',
  },
  leg: { CRASH: 'coordinator-crash', PREPARE_FAILED: 'unreachable' },
  child: {
    ...OF_ACCESSES,
    CRASH: 'child-crash',
    RESTART: 'child-crash',
    STOP: 'stop',
    REVOKED: 'revocation',
    IMPATIENT: 'impatience',
    OPERATOR: 'operator',
    UNDO: 'attack',
    'EFFECT.changed': 'attack',
    'COMPENSATE.unverified': 'attack',
  },
  log: {
    CRASH: 'log-restart',
    COLLECT: 'collect',
    'CAS.COMMIT.revoked': 'revocation',
    'READ.replica': 'replica',
    'CAS.COMMIT.replica': 'replica',
    'CAS.ABORT.replica': 'replica',
  },
  operator: { ...OF_ACCESSES, INTERVENE: 'operator' },
};

export function faultOfEvent(machine: MachineKind, event: EventObject): string | undefined {
  const { act, verification, presented = 'bound' } = event as Readonly<Record<string, unknown>>;
  if (Object.hasOwn(BY_TYPE[machine], event.type)) return BY_TYPE[machine][event.type];
  if (event.type.startsWith('ROGUE.')) return 'rogue';
  if (machine !== 'child') return undefined;
  if (act === 'refused') return 'refusal';
  if (act === 'at_once') return 'at-once';
  if (verification === 'EF-081') return 'store-down';
  if (presented === 'revoked handle') return 'revocation';
  return presented === 'bound' ? undefined : 'attack';
}
