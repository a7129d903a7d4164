/** Names of the properties of a delegation, in the order in which they are printed. */
export const DELEGATION_PROPERTY_NAMES = [
  'GATE-LEAK',
  'GATE-RELEASE',
  'GATE-TIMEOUT',
  'GATE-DOUBLE',
  'GATE-ONCE',
  'GATE-APPROVAL',
  'GATE-KEY',
  'GATE-REPEAT',
  'GATE-BIND',
  'GATE-MIX',
  'GATE-DURA',
  'GATE-FINAL',
  'GATE-LATE',
  'GATE-SURF',
  'GATE-SKIP',
  'GATE-IDREV',
  'GATE-WRITEOFF',
  'GATE-ALERT',
  'GATE-ASK',
  'GATE-ANSWER',
  'GATE-CLOSE',
] as const;

/** Names of the further properties of a side that is seen over A2A. */
export const WIRE_PROPERTY_NAMES = {
  delegator: ['GATE-HOLD', 'GATE-FIRST', 'GATE-ORDER', 'GATE-OWNKEY', 'GATE-WORK', 'GATE-LIST', 'GATE-DUE'],
  agent: ['GATE-ENDS', 'GATE-QUIET', 'GATE-TRUE', 'GATE-STATES', 'GATE-UNDO', 'GATE-SPARE', 'GATE-CALLER'],
} as const;

export type DelegationPropertyName =
  | (typeof DELEGATION_PROPERTY_NAMES)[number]
  | (typeof WIRE_PROPERTY_NAMES)['delegator' | 'agent'][number];
