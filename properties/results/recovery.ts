/**
 * This file defines the result of `finality saga`, which reads an orchestrator's journal and tells an operator what to do about each saga.
 * A saga is a sequence of *steps*. If one fails, the orchestrator calls the *inverse* of each earlier one, such as a refund. What cannot be
 * reversed must be *accepted* by a person, its *owner*. A *workflow* is the document that defines the steps. Times are those of the
 * journal's clock, in ms.
 */
import * as z from 'zod';
import { REVERSAL_PROOFS, SAGA_ENDS } from '../../model/saga/observations.ts';
import type { Plain } from './plain.ts';
import { unknownNameSchema } from './unknown-name.ts';

const name = z.string();
const moment = z.int();

/**
 * This says what the journal proves of a step's effect. It `stands` if it is applied and not reversed. After a call without a response it
 * is `unknown`, and after such an inverse `reversal unknown`. `stepSchema` describes the others.
 */
export const EFFECTS = [
  'none',
  'unknown',
  'stands',
  'reversal unknown',
  'reversal unconfirmed',
  'partly reversed',
  'reversed',
  'accepted',
] as const;

/** These are all calls of a step, or of its inverse, under one idempotency key. `times` counts them. */
const callSchema = z.object({
  key: name.nullable().describe('Null: the journal has the intention, and no call under a key.'),
  times: z.int().describe('0: the intention is in the journal, and no call.'),
  firstAt: moment,
  lastAt: moment,
  outcome: z.enum(['no answer', 'done', 'not done']),
  reason: z.string().optional(),
});

/** This is an owner's decision to leave an effect: who took it, what permits that, and what it rests on. */
const acceptanceSchema = z.object({
  at: moment,
  by: name,
  authority: z.string().optional(),
  evidence: z.string().optional(),
});

const stepSchema = z.object({
  step: name,
  /** These are the steps that this step depends on. */
  after: z.array(name),
  provider: name.optional(),
  owner: name.optional().describe('Who is accountable for an inverse that fails.'),
  amount: z.string().optional(),
  /** This is the id that the step's provider has given to the effect. */
  remoteId: name.optional(),
  effect: z
    .enum(EFFECTS)
    .describe(
      'What the journal proves. `reversal unconfirmed`: the inverse was answered, which shows no effect (SAGA-66). `accepted`: an owner has taken over what remains.',
    ),
  left: z.int().describe('How much of the effect is left at most, in percent.'),
  isUnresolved: z.boolean().describe('A call has no answer, and no status query has settled it.'),
  /** These are the calls of the step itself. */
  forward: z.array(callSchema).describe('One for each idempotency key.'),
  inverse: z.array(callSchema),
  checks: z
    .array(z.object({ at: moment, status: z.enum(['committed', 'absent', 'unknown']) }))
    .describe('Answers to status queries.'),
  /** These are the proofs of the reversal that other parties must give. */
  closures: z
    .array(
      z.object({
        closure: z.enum(REVERSAL_PROOFS),
        at: moment.nullable().describe('When it was shown. Null: not yet.'),
      }),
    )
    .optional()
    .describe(
      'What others must show of its inverse, whatever was read (AMB-X02). contained: receipts cover all that a composite has posted. discharged: the other organization acknowledges it.',
    ),
  remains: z.array(z.string()).describe('What stays even after the inverse, as the workflow says.'),
  acceptance: acceptanceSchema.optional(),
});

/** These are the reasons for which a saga needs a person, the most important first. */
export const NEEDS = [
  'double effect',
  'inverse unknown',
  'inverse failed',
  'outcome unknown',
  'closed without proof',
  'deadline passed',
  /** The inverse was answered with OK, and nobody has checked that the effect is gone. */
  'inverse unconfirmed',
  /** One of the step's `closures` is missing. */
  'not closed by others',
  /** The saga has failed, and some steps are still to be undone. */
  'effects left',
  /** The orchestrator has escalated the saga. */
  'with a person',
  /** The saga is open, and its orchestrator has stopped writing to the journal. */
  'silent',
  'journal incomplete',
  'no owner',
] as const;

/**
 * This says what an operator can do: query a status, call a step again, call its inverse, let the owner accept its effect, read all systems
 * again, close the saga, or hand it to its owner.
 */
export const COMMANDS = ['ask', 'call', 'reverse', 'accept', 'reconcile', 'close', 'hand over'] as const;

const sagaSchema = z.object({
  saga: name,
  /** This is the id of the business case, such as an order number. It is only passed on, like `initiator` and `riskTier`. */
  businessKey: name.optional(),
  workflow: name.optional(),
  workflowVersion: name.optional(),
  initiator: name.optional(),
  riskTier: name.optional(),
  owner: name.optional().describe('Who may accept what remains.'),
  hasWorkflow: z
    .boolean()
    .describe(
      'A workflow document of its version was given. Without one, some deadlines, owners and inverses are unknown.',
    ),
  parties: z.array(z.object({ party: name, toldOf: z.array(z.enum(SAGA_ENDS)) })).describe('Affected parties.'),
  state: z.enum(['running', 'needs a person', 'settled']).describe('`settled`: closed, and the journal proves it.'),
  closedAs: z.enum(SAGA_ENDS).nullable().describe('What the orchestrator reports.'),
  startedAt: moment,
  lastAt: moment.describe('The last entry.'),
  needs: z
    .array(z.object({ kind: z.enum(NEEDS), step: name.optional(), says: z.string(), since: moment.optional() }))
    .describe('Why a person is needed, the most important reason first.'),
  steps: z.array(stepSchema),
  deadlines: z.array(
    z.object({
      of: z.enum(['saga', 'step', 'inverse']),
      step: name.optional(),
      at: moment,
      isPassed: z.boolean(),
      owner: name.optional(),
    }),
  ),
  commands: z
    .array(
      z.object({
        command: z.enum(COMMANDS),
        about: z
          .enum(['step', 'inverse', ...REVERSAL_PROOFS])
          .optional()
          .describe(
            'ask: whether the step took effect, or its inverse did; or for what others must show of the inverse.',
          ),
        step: name.optional(),
        provider: name.optional(),
        remoteId: name.optional(),
        key: name.optional().describe('The idempotency key to use.'),
        by: name.optional().describe('Whose decision it is.'),
        isPermitted: z.boolean(),
        because: z.string(),
      }),
    )
    .describe('What may be done next, in a sensible order, and what may not be done yet.'),
});

const countsSchema = z.object({
  sagas: z.int(),
  running: z.int(),
  needsPerson: z.int(),
  settled: z.object({ success: z.int(), compensated: z.int(), partially_resolved: z.int() }),
  openFor: z
    .object({ minutes: z.int(), hours: z.int(), days: z.int(), oldest: name.nullable(), oldestMs: z.int() })
    .describe('Sagas that are not settled, by age: under an hour, under a day, longer.'),
  unresolved: z.int().describe('Steps whose outcome, or that of their inverse, is unknown.'),
  inverses: z
    .object({ steps: z.int(), reversed: z.int(), accepted: z.int(), failed: z.int(), open: z.int() })
    .describe('Steps whose inverse was called.'),
  decidedByPerson: z.int().describe('Sagas that a person had to take over or accept.'),
  /** This is the money that the sagas have left behind, by currency. */
  residual: z
    .array(z.object({ currency: z.string(), accepted: z.string(), standing: z.string(), unknown: z.string() }))
    .describe(
      'accepted: taken over by an owner. standing: effects of failed sagas that are not reversed. unknown: at most so much more.',
    ),
  causes: z
    .array(z.object({ step: name, reason: z.string(), times: z.int() }))
    .describe('The most frequent reasons why steps and inverses failed.'),
});

export const RECOVERY_FORMAT = 'composite-finality/recovery';

export const recoverySchema = z.object({
  format: z.literal(RECOVERY_FORMAT),
  version: z.literal(1),
  files: z.array(z.string()),
  workflows: z.array(z.object({ workflow: name, version: name.optional() })),
  at: moment.describe('The time at which deadlines and ages are judged.'),
  clock: z.enum(['calendar', 'counter']).describe('calendar: ms since 1970. counter: ms since any beginning.'),
  entries: z.int(),
  journal: z
    .object({
      ignored: z.int().describe('Lines about composites and delegated tasks.'),
      repeated: z.int().describe('Entries that stood there twice.'),
      missing: z.int().describe('Numbers that no line has.'),
      /** This is the number of lines that could not be read. */
      unread: z.int(),
      timeUnit: z
        .enum(['seconds', 'microseconds', 'nanoseconds'])
        .optional()
        .describe('The unit that times were taken to be in, if not milliseconds.'),
      problems: z.array(z.object({ file: z.string(), line: z.int(), saga: name.nullable(), reason: z.string() })),
      unknownNames: z
        .array(unknownNameSchema.extend({ file: z.string() }))
        .optional()
        .describe('Absent if there are none.'),
    })
    .describe('How much of the journal could be read.'),
  counts: countsSchema,
  sagas: z
    .array(sagaSchema)
    .describe('All that are not settled, the most urgent first, or the one that was asked for.'),
});

export type Recovery = Plain<typeof recoverySchema>;
export type RecoverySaga = Recovery['sagas'][number];
export type RecoveryStep = RecoverySaga['steps'][number];
export type RecoveryCommand = RecoverySaga['commands'][number];
export type RecoveryNeed = RecoverySaga['needs'][number];
export type RecoveryDeadline = RecoverySaga['deadlines'][number];
export type RecoveryEffect = (typeof EFFECTS)[number];
