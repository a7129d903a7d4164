/** Names of the properties of a delegation, in the order in which they are printed. */
export const DELEGATION_PROPERTY_NAMES = [
  'GATE-LEAK', // No budget is free while an effect of its canceled task is neither reversed nor written off.
  'GATE-RELEASE', // Only evidence or a write-off frees the budget of a canceled or failed task.
  'GATE-TIMEOUT', // No timeout alone frees a budget or ends an obligation.
  'GATE-DOUBLE', // There are no more reversals than effects.
  'GATE-ONCE', // Each effect happens at most once.
  'GATE-APPROVAL', // A call that needs approval is made only after exactly that call was approved.
  'GATE-KEY', // All requests for one compensation have the same idempotency key.
  'GATE-REPEAT', // The organization always gives the same answer under one key.
  'GATE-BIND', // Evidence counts only if the organization has signed it for this cancel and key.
  'GATE-MIX', // Evidence for one task does not count for another.
  'GATE-DURA', // An open obligation survives a restart.
  'GATE-FINAL', // The first terminal status stays.
  'GATE-LATE', // A success that arrives after another end needs an obligation.
  'GATE-SURF', // A record with an open obligation is shown as pending, and is never archived.
  'GATE-SKIP', // A task that has succeeded, or cannot have effects, is neither blocked nor compensated.
  'GATE-IDREV', // Once the identity of the organization is revoked, only a write-off ends an obligation.
  'GATE-WRITEOFF', // Only a person writes an obligation off.
  'GATE-ALERT', // A person is told of an obligation that is overdue or escalated.
  'GATE-ASK', // The delegator keeps asking for compensation until the obligation ends or is escalated.
  'GATE-ANSWER', // The organization answers repeated requests about a task that has ended.
  'GATE-CLOSE', // Every obligation ends, and the budget is freed.
] as const;

/** Names of the further properties of a side that is seen over A2A. */
export const WIRE_PROPERTY_NAMES = {
  delegator: [
    'GATE-HOLD', // The budget is held while the task runs.
    'GATE-FIRST', // After an escalation for a refusal or a lost identity, only a person ends the obligation.
    'GATE-ORDER', // One delegation creates at most one task.
    'GATE-OWNKEY', // Each task has an idempotency key of its own.
    'GATE-WORK', // No request to compensate goes to an agent that would take it for new work.
    'GATE-LIST', // The delegator lists its running tasks and open obligations truthfully.
    'GATE-DUE', // The delegator takes each next step while the agent answers.
  ],
  agent: [
    'GATE-ENDS', // A canceled task reaches a terminal status, and keeps it.
    'GATE-QUIET', // No call begins after the cancel, and no effect follows the statement.
    'GATE-TRUE', // A statement lists every effect, with what has really become of it.
    'GATE-STATES', // Every valid request about an ended task gets the same statement.
    'GATE-UNDO', // Each effect is reversed at most once.
    'GATE-SPARE', // A task that was not canceled keeps its effects.
    'GATE-CALLER', // A request to compensate starts no task, and a caller who cannot see the task learns nothing.
  ],
} as const;

export type DelegationPropertyName =
  (typeof DELEGATION_PROPERTY_NAMES)[number] | (typeof WIRE_PROPERTY_NAMES)['delegator' | 'agent'][number];
