/** Names of the properties of a saga, in the order in which they are printed. */
export const SAGA_PROPERTY_NAMES = [
  'SAGA-LEAK', // No saga is closed as compensated while an effect remains that no owner has accepted.
  'SAGA-SUCCESS', // A saga is closed as a success only if its steps have their effects.
  'SAGA-DOUBLE', // A step takes effect at most once, and is reversed at most once.
  'SAGA-PHANTOM', // No inverse takes effect for a step that had none.
  'SAGA-UNKNOWN', // A step without a clear answer counts as unknown until it is resolved.
  'SAGA-KEY', // A step and its inverse each have a key of their own, and keep it for retries.
  'SAGA-ORDER', // A step is reversed only after the steps that build on it.
  'SAGA-PROOF', // A saga is closed as compensated only after it was reconciled, or an owner has accepted the rest.
  'SAGA-INVARIANT', // The business invariants hold when a saga is closed.
  'SAGA-VERSION', // An inverse follows the version of the workflow under which the saga began.
  'SAGA-STATE', // An inverse takes effect only while its target is in the state to which it applies.
  'SAGA-PERMIT', // No inverse is called before a person or a rule has permitted it.
  'SAGA-MANUAL', // A manual action is recorded with its actor, authority and evidence.
  'SAGA-DUTIES', // If duties are separated, whoever has approved a step does not decide about its inverse.
  'SAGA-CONTAINED', // A failed saga is closed only after the effects of its composites are compensated or accepted.
  'SAGA-DISCHARGED', // A failed saga is closed only after its remote tasks are discharged or accepted.
  'SAGA-CLOSE', // Every saga is closed or escalated in the end.
  'JRN', // The journal has the intent before each call, and keeps every entry unchanged.
] as const;
export type SagaPropertyName = (typeof SAGA_PROPERTY_NAMES)[number];
