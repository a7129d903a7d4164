/**
 * The schemas of the lines in a saga's trace. `traceLineSchema(type, description, fields)` defines one type of line. A description
 * that begins with "Oracle" is of a line that tells what really happened, which the orchestrator may not know.
 *
 * All traces share their common fields, which are named for atomic commit: here `composite` holds the id of the saga,
 * and `child` the step. The orchestrator has the role `coordinator`, and a step's provider the role `child`.
 */
import * as z from 'zod';
import { id, traceLineSchema } from '../observation-envelope.ts';

/** The four kinds of end that a workflow can name (SAGA-05). */
export const SAGA_ENDS = ['success', 'compensated', 'partially_resolved', 'escalated'] as const;
export type SagaEnd = (typeof SAGA_ENDS)[number];

/**
 * The proof from others that a step is reversed, which some steps need besides the orchestrator's own status query
 * (AMB-X02). `contained`: the step is an atomic commit across several services, and each effect that it has made is
 * compensated (CEF-THM-18). `discharged`: the step is a task of another organization, which has acknowledged the
 * compensation (GATE-30).
 */
export const REVERSAL_PROOFS = ['contained', 'discharged'] as const;
export type ReversalProof = (typeof REVERSAL_PROOFS)[number];

/** Whether a line says that a confirmed inverse has been taken back. */
export const isInverseTakenBack = (line: {
  readonly type: string;
  readonly outcome?: unknown;
  readonly bounced?: unknown;
}): boolean => line.type === 'inverse.answered' && line.outcome === 'failed' && line.bounced === true;

/**
 * Answers that leave open whether a step has taken effect. `error`: the HTTP status 408, 500, 502 or 504, before or
 * after the effect. `busy`: an earlier call under the key is still running. `throttled`: the status 429; this call was
 * not carried out, which says nothing about earlier ones.
 */
export const INDEFINITE_OUTCOMES = ['error', 'busy', 'throttled'] as const;
export type IndefiniteOutcome = (typeof INDEFINITE_OUTCOMES)[number];

const TOO_MANY_REQUESTS = 429;
/** Timeouts and server errors, which may come before or after the effect. */
const INDEFINITE_STATUSES: readonly number[] = [408, 500, 502, 504];

/** What an answer means. A recorder may write `failed` for every status but 2xx, so the status takes precedence. */
export function outcomeOfSagaAnswer<Outcome extends string>(answer: {
  readonly outcome: Outcome;
  readonly httpStatus?: number | undefined;
}): Outcome | IndefiniteOutcome {
  const { outcome, httpStatus = 0 } = answer;
  if (outcome !== 'failed') return outcome;
  if (httpStatus === TOO_MANY_REQUESTS) return 'throttled';
  return INDEFINITE_STATUSES.includes(httpStatus) ? 'error' : outcome;
}

/** The fields that the answers to a step and to an inverse share. */
const answer = {
  httpStatus: z.int().min(100).max(599).optional(),
  retryAfterMs: z.int().min(0).optional(),
  stored: z.boolean().optional(),
};
const closure = z.enum(REVERSAL_PROOFS);

export const SAGA_OBSERVATIONS = [
  traceLineSchema(
    'saga.started',
    'The first line about a saga: its steps that have an effect, and the steps that each of them depends on. A `conditional` step may be left out. `provider`: the service that remembers its keys; `forgetsKeysAfterMs`: for how long after the first call under each.',
    {
      steps: z
        .array(
          z.looseObject({
            step: id,
            after: z.array(id).max(256).optional(),
            /** The proofs from others that the reversal of this step needs. */
            closures: z.array(closure).max(2).optional(),
            /** The person who has approved the step. */
            approvedBy: id.optional(),
            conditional: z.boolean().optional(),
            provider: id.optional(),
            forgetsKeysAfterMs: z.int().min(1).optional(),
          }),
        )
        .max(256),
      version: id.optional(),
      /** What must not be true at the end: all steps in `stands` have their effect, and none in `without` has. */
      invariants: z
        .array(z.strictObject({ stands: z.array(id).min(1).max(16), without: z.array(id).max(16) }))
        .max(64)
        .optional(),
      /** Whoever has approved a step may decide neither about its inverse nor about what remains of it. */
      separatesDuties: z.boolean().optional(),
    },
  ),
  traceLineSchema(
    'journal.appended',
    'An entry about a step was added to the journal. `intent`: the call will follow.',
    {
      entry: z.enum(['intent', 'committed', 'failed', 'unknown', 'compensated']),
    },
  ),
  traceLineSchema('journal.lost', 'Oracle: a journal entry is gone or has changed.', {}),
  traceLineSchema('step.called', 'The orchestrator asks for a step, under an idempotency key.', { key: id }),
  traceLineSchema(
    'step.answered',
    'The answer to a call reached the orchestrator. `in part`: some sinks of a composite have posted, and the others never will. `error`: 500, 502 or 504, so the effect is unknown; `stored`: the provider gives this answer to every call under the key. `busy`: an earlier call under the key is still running. `throttled`: 429, this call was not carried out. `retryAfterMs`: its Retry-After.',
    { outcome: z.enum(['ok', 'failed', 'in part', ...INDEFINITE_OUTCOMES]), ...answer },
  ),
  traceLineSchema(
    'key.forgotten',
    'The time for which the provider remembers a key of a step, or of its inverse, is over: a call under it acts again.',
    { key: id },
  ),
  traceLineSchema(
    'step.timed.out',
    'No answer in time: the step was not received, or not carried out, or carried out (SAGA-48).',
    {},
  ),
  traceLineSchema(
    'step.committed',
    'Oracle: the step took effect in the world. `isPart`: at some sinks of a composite, and never at the others.',
    { isPart: z.boolean().optional() },
  ),
  traceLineSchema(
    'step.resolved',
    'The answer to a status query about a step. `absent`: it has had no effect and never will. "Not found" is `unknown` if the request may still be on its way (AMB-S02).',
    { status: z.enum(['committed', 'absent', 'unknown']) },
  ),
  traceLineSchema(
    'inverse.permitted',
    'A person, or a rule of the workflow, permits the inverse of a step (SAGA-63).',
    {
      by: id.optional(),
    },
  ),
  traceLineSchema(
    'inverse.called',
    'The orchestrator asks for the inverse of a step, under an idempotency key. `version`: that of the workflow whose rules it follows.',
    { key: id, version: id.optional() },
  ),
  traceLineSchema(
    'inverse.answered',
    'The answer to the call of an inverse; it proves no effect (SAGA-66). `bounced`, with `failed`: an inverse that was confirmed has been taken back for good, and the effect stands again. The other members are those of `step.answered`.',
    { outcome: z.enum(['ok', 'failed', ...INDEFINITE_OUTCOMES]), ...answer, bounced: z.boolean().optional() },
  ),
  traceLineSchema(
    'inverse.committed',
    "Oracle: an inverse took effect in the world. `percent`: how much of the step's effect it reverses; if absent, all of it. `expired`: no inverse has done that, but the step was a hold that has expired.",
    { percent: z.int().min(1).max(100).optional(), expired: z.boolean().optional() },
  ),
  traceLineSchema(
    'inverse.proved',
    "Others show that an inverse is done. `contained`: receipts of compensation acts that cover whatever a composite has posted. `discharged`: another organization's acknowledgment, or its declaration that nothing was committed.",
    { closure },
  ),
  traceLineSchema(
    'target.changed',
    'Oracle: the target of a step has left the state in which its inverse applies, or the time for the inverse is over.',
    {},
  ),
  traceLineSchema('saga.reconciled', 'Authoritative systems were read again, and the business invariants evaluated.', {
    holds: z.boolean(),
  }),
  traceLineSchema(
    'residual.accepted',
    'An authorized owner accepts what remains: the effect of `child`, or all remaining effects if no step is named.',
    {},
  ),
  traceLineSchema(
    'manual.action',
    'A person decides or does something about a saga. `authority`: what permits it; `evidence`: what it rests on; `expires`: the time after which that authority no longer counts.',
    { by: id.optional(), authority: id.optional(), evidence: id.optional(), expires: z.int().min(0).optional() },
  ),
  traceLineSchema('saga.escalated', 'The saga was handed to a person, together with what is unknown about it.', {}),
  traceLineSchema('saga.closed', 'The orchestrator reports the saga as closed.', { state: z.enum(SAGA_ENDS) }),
  traceLineSchema(
    'saga.ended',
    'The end of the trace of a saga; `quiet`: every party was up, and nothing was under way any more.',
    { quiet: z.boolean() },
  ),
] as const;
