/**
 * The events of a step's journal: orders of the plan, messages of its provider, and internal events. `alphabetFor` must list every one, since the
 * engines build their tables from it.
 */

import { INDEFINITE_OUTCOMES } from '../../../model/saga/observations.ts';
import { MISSING_PROOF_SETS, type SagaMessage, STEP_STATUSES } from './messages.ts';

/** The plan's orders to one step, by its name, and the orders to all steps. `LEAVE` gives up a step that has no inverse. */
export type StepOrder = `${'CALL' | 'REVERSE' | 'LEAVE' | 'QUERY_HOLD'}.${string}` | 'RESTART' | 'ACCEPT' | 'TRY_AGAIN';

export type StepEvent =
  | { readonly type: StepOrder }
  | Extract<SagaMessage, { readonly type: 'ANSWER' | 'INVERSE' | 'STATE' | 'PROVED' | 'HOLD_STATE' }>
  /** A status that shows the reversal, of an inverse that will bounce. The orchestrator cannot tell it from any other. */
  | (Extract<SagaMessage, { readonly type: 'STATE' }> & { readonly bouncesLater: true })
  | {
      readonly type: /** The call that the journal holds is made. */
        | 'GO'
        /** No answer has come in time. */
        | 'NO_ANSWER'
        /** The provider is asked for the status. */
        | 'ASK'
        /** The call is made again. */
        | 'REPEAT'
        /** The circuit breaker of the provider opens. */
        | 'BREAKER'
        /** The journal is migrated to a new version. */
        | 'MIGRATE'
        /** A new version of the workflow is released. */
        | 'RELEASE'
        /** The time for which the provider remembers the key is over. */
        | 'EXPIRE'
        /** The notice arrives that a confirmed inverse was taken back. */
        | 'BOUNCE'
        /** The orchestrator stops asking for the status. */
        | 'GIVE_UP';
    };

export const alphabetFor = (steps: readonly string[]): readonly StepEvent[] => [
  ...steps.flatMap((step): readonly StepEvent[] => [
    { type: `CALL.${step}` },
    { type: `REVERSE.${step}` },
    { type: `LEAVE.${step}` },
  ]),
  ...(['RESTART', 'ACCEPT', 'TRY_AGAIN'] as const).map((type): StepEvent => ({ type })),
  ...(['ok', 'failed', 'completed', 'in part', ...INDEFINITE_OUTCOMES, 'stored error'] as const).map(
    (outcome): StepEvent => ({ type: 'ANSWER', outcome }),
  ),
  ...(['ok', 'failed', 'error', 'throttled'] as const).map((outcome): StepEvent => ({ type: 'INVERSE', outcome })),
  ...STEP_STATUSES.flatMap((is) => MISSING_PROOF_SETS.map((each): StepEvent => ({ type: 'STATE', is, lacks: each }))),
  ...MISSING_PROOF_SETS.map((each): StepEvent => ({ type: 'STATE', is: 'reversed', lacks: each, bouncesLater: true })),
  { type: 'PROVED' },
  ...(
    ['GO', 'NO_ANSWER', 'ASK', 'REPEAT', 'BREAKER', 'MIGRATE', 'RELEASE', 'EXPIRE', 'BOUNCE', 'GIVE_UP'] as const
  ).map((type): StepEvent => ({ type })),
  ...steps.map((step): StepEvent => ({ type: `QUERY_HOLD.${step}` })),
  ...[true, false].map((isHeld): StepEvent => ({ type: 'HOLD_STATE', isHeld })),
];
