/**
 * The schema of a trace: a header line, and then one observation on each line. Every engine writes observations, and
 * every property reads them. `traceLineSchema(type, description, fields)` declares one kind of line.
 *
 * The descriptions are published by `traceJsonSchema()`, and use this notation:
 * - "Oracle:" marks what has really happened, for example at the bank, whatever a party says about it.
 * - EH_C is the coordinator's handle for the whole composite.
 * - C' is a compensation: a new act that reverses the effect of a child.
 *   Its field `through` names the handle that it uses: a new one (`fresh`), the one that has already posted the effect
 *   (`consumed`), or one that fails verification (`unverified`).
 * - Theorem 2 of the Internet-Draft says that every composite ends. It rests on the assumptions A4 to A7, which are
 *   described at `run.ended`.
 */
import * as z from 'zod';
import { joinRuleSchema } from './composite/join-rule.ts';
import { APPROVAL_FLAWS, OBLIGATION_STATES, STATED_OUTCOMES, TERMINAL_STATUSES } from './delegation/vocabulary.ts';
import {
  STATEMENT_FLAWS,
  statedEffectsSchema,
  TESTED_SIDES,
  WIRE_OBSERVATIONS,
} from './delegation/wire-observations.ts';
import { CHILD_STATES, COMPOSITE_STATES, REJECTION_CODES, TIME_BOUND_NAMES, TIMERS, VERIFICATIONS } from './names.ts';
import { type commonLineFields, id, traceLineSchema } from './observation-envelope.ts';
import { SAGA_OBSERVATIONS } from './saga/observations.ts';

export const TRACE_FORMAT = 'composite-finality/trace';
export const TRACE_VERSION = 1;

/**
 * What an operator can do: write a decision to the log, or make a sink post or release directly. `unproven` means that
 * the deployment has no log, and that the operator marks the decision as one without proof (CEF-OPS-03).
 */
export const OPERATOR_ACTS = [
  'CAS ABORT',
  'CAS COMMIT',
  'post',
  'release',
  'post, unproven',
  'release, unproven',
] as const;

const decision = z.enum(['COMMIT', 'ABORT']);
/** RETIRED: the log has deleted the decision of a closed composite and says so. It does not mean EMPTY (AMB-23). */
const logValue = z.enum(['EMPTY', 'COMMIT', 'ABORT', 'RETIRED']);
/**
 * True if this belongs to another handle, child or composite, even if the party accepts it (CEF-DIG-13, CEF-DIG-16).
 */
const foreign = z.boolean().optional();
/** If only a part of the effect is reversed, as in a partial refund. */
const percent = z.int().min(1).max(100).optional();
const operation = z.enum(['read', 'cas']);

export const observationSchema = z.discriminatedUnion('type', [
  traceLineSchema(
    'composite.issued',
    'The composite and its listed children; the first line about a composite (CEF-DIG-04).',
    {
      children: z
        .array(
          z.looseObject({
            child: id,
            required: z.boolean(),
            /** The child cannot reserve without posting (CEF-PRE-12): it gives no promise, and is attempted last. */
            unprepared: z.boolean().optional(),
          }),
        )
        .max(256),
      joinRule: joinRuleSchema.describe('`ALL_REQUIRED`, `ALL_THEN_OPTIONAL`, `BEST_EFFORT` or `QUORUM(2)`'),
    },
  ),
  traceLineSchema('prepare.sent', 'The coordinator asks a child to prepare.', {}),
  traceLineSchema(
    'prepare.received',
    'Oracle: a prepare reached the sink. `truth` is the verdict of the real verification on what was presented, compared with the effect that is really pending; `presented` names what was presented if it differs from the documents.',
    { truth: z.enum(VERIFICATIONS), presented: z.string().max(64).optional() },
  ),
  traceLineSchema(
    'prepare.failed',
    'A prepare ended without a verdict: nothing was reserved and a repeat is a first prepare.',
    {
      reason: z.string().max(64),
    },
  ),
  traceLineSchema('reserved', 'Oracle: a reservation exists, perhaps only provisionally (CEF-PRE-07).', {}),
  traceLineSchema(
    'prepared',
    'PREPARED was answered. `repeat`: the same promise was answered again; without it a second line is a second promise. `readOnly`: the child has nothing to post and takes no further part (the read-only vote of XA).',
    { repeat: z.boolean().optional(), readOnly: z.boolean().optional() },
  ),
  traceLineSchema('rejected', 'REJECTED was answered; a usable handle may still be prepared later.', {
    code: z.enum(REJECTION_CODES).or(z.string().max(64)),
    handleUsable: z.boolean(),
  }),
  traceLineSchema('tombstone', 'A decision was read for a handle that was never prepared; it never will be (AMB-06).', {
    value: decision,
  }),
  traceLineSchema('vote.received', 'The answer to a prepare reached the coordinator.', {
    vote: z.enum(['PREPARED', 'REJECTED']),
    code: z.string().max(64).optional(),
  }),
  traceLineSchema('log.invoked', 'A party starts one access to the log; `value` is what a CAS would write.', {
    operation,
    value: decision.optional(),
  }),
  traceLineSchema(
    'log.effective',
    "Oracle, only if the engine runs the log: the register's value changed to `value` at this moment. `foreign`: the write was made for another list of children under the same id (CEF-LOG-01, AMB-22); `register` names the register if a wrong log has several (M-41).",
    { value: logValue, foreign, register: z.string().max(64).optional() },
  ),
  traceLineSchema(
    'log.answered',
    'What the party learned. `value` accompanies the outcomes `value` (of a read), `won` and `refused` (of a CAS). `foreign`: it is the answer for another composite.',
    {
      operation,
      /**
       * `refused_no_value`: the log has refused the write without telling what it holds. `refused_handle`: it has
       * refused the write because the coordinator's handle is revoked. `unknown`: no response has come.
       */
      outcome: z.enum(['value', 'won', 'refused', 'refused_no_value', 'refused_handle', 'unknown']),
      value: logValue.optional(),
      foreign,
    },
  ).refine(
    ({ outcome, value }) =>
      (outcome === 'unknown' || outcome === 'refused_no_value' || outcome === 'refused_handle') ===
      (value === undefined),
    {
      path: ['value'],
      message: 'value, won and refused come with a value; unknown, refused_no_value and refused_handle come without',
    },
  ),
  traceLineSchema(
    'certificate.accepted',
    'A child verified log evidence carried by a message; it counts as a read (AMB-01).',
    {
      value: decision,
      foreign,
    },
  ),
  traceLineSchema('decision.sent', 'The coordinator tells a child the decision.', { value: decision }),
  traceLineSchema(
    'decision.received',
    'A child was told a decision; this does not count as a read of the log. `foreign`: the decision is about another handle, child or composite.',
    { value: decision, foreign },
  ),
  traceLineSchema('message.sent', 'A party sends a message that a draft file has added.', {
    message: z.string().max(256),
  }),
  traceLineSchema('message.received', 'A party reacts to a message that a draft file has added.', {
    message: z.string().max(256),
  }),
  traceLineSchema('timer.armed', 'A timer was set.', { timer: z.enum(TIMERS).or(z.string().max(64)) }),
  traceLineSchema(
    'timer.fired',
    'A timer went off. `reservation` is the timer of a promise, at the child or at another party.',
    {
      timer: z.enum(TIMERS).or(z.string().max(64)),
    },
  ),
  traceLineSchema('held', 'A child entered HOLD: it could not reach the log.', {}),
  traceLineSchema('hold.left', 'A child says that it has left HOLD.', {}),
  traceLineSchema(
    'posted',
    "Oracle: the external effect happened. Never taken from the party's own receipt. `changed`: what took effect is not the act that was prepared (AMB-24).",
    { effect: id.optional(), changed: z.boolean().optional() },
  ),
  traceLineSchema(
    'posting',
    'A post in two steps has begun: the intent is recorded, the effect still to come (AMB-35).',
    {},
  ),
  traceLineSchema('released', 'The party claims that it has released its reservation.', {}),
  traceLineSchema(
    'dropped',
    'Oracle: a reservation promised by a PREPARED answer ended without a post, whatever the party calls it.',
    {},
  ),
  traceLineSchema('cannot.post', 'Evidence that the child can never post (AMB-17).', {}),
  traceLineSchema(
    'stopped',
    'Oracle: a child was stopped by force (a legal stop), so that A4 does not hold from here on.',
    {},
  ),
  traceLineSchema('declared', 'The coordinator declares a state to itself without asking the log.', {
    state: z.enum(COMPOSITE_STATES),
  }),
  traceLineSchema('receipt', 'A composite receipt.', {
    state: z.enum(COMPOSITE_STATES),
    code: z.string().max(64).optional(),
  }),
  traceLineSchema('child.receipt', "A child's receipt or status answer: the state that it reports.", {
    state: z.enum(CHILD_STATES).or(z.string().max(64)),
    code: z.string().max(64).optional(),
  }),
  traceLineSchema('alert', 'An operator is called.', { code: z.string().max(64) }),
  traceLineSchema('crashed', 'The party has crashed and has lost everything volatile.', {}),
  traceLineSchema('restarted', 'The party is running again.', {}),
  traceLineSchema('log.down', 'The log stops answering this party.', {}),
  traceLineSchema('log.up', 'The log answers this party again.', {}),
  traceLineSchema('fault', 'The name of a fault that the engine injected at this point.', {
    fault: z.string().max(64),
  }),
  traceLineSchema(
    'operator.act',
    '`CAS ABORT` and `CAS COMMIT` go through the log; `post` and `release` act on the sink directly (CEF-OPS-01).',
    { value: z.enum(OPERATOR_ACTS).or(z.string().max(64)) },
  ),
  traceLineSchema('revoked', 'A handle was revoked: the handle of `child`, or EH_C if no child is named.', {}),
  traceLineSchema('handle.checked', 'EH_C was checked separately from the CAS (CEF-COO-06).', { current: z.boolean() }),
  traceLineSchema('effect.changed', 'The pending effect was altered after it was prepared (AMB-24).', {}),
  traceLineSchema(
    'compensation.issued',
    "C' was issued for one posted child; `through` says whether its handle is fresh (CEF-CMP-02).",
    { attempt: z.int().min(1), through: z.enum(['fresh', 'consumed']) },
  ),
  traceLineSchema(
    'compensation.posted',
    "Oracle: C' took effect in the world. `percent`: how much of the child's effect it reverses; if absent, all of it. `unverified`: its handle would have failed verification (CEF-CMP-04).",
    { attempt: z.int().min(1), through: z.enum(['fresh', 'consumed', 'unverified']), percent },
  ),
  traceLineSchema('compensation.answered', "The sink's receipt for C'.", {
    attempt: z.int().min(1),
    outcome: z.enum(['EFFECTUATED', 'REJECTED']),
  }),
  traceLineSchema('undo.refused', 'The sink refuses an undo through a consumed handle (CEF-CMP-03).', {}),
  traceLineSchema('bound.passed', 'The clock: a party has missed a time bound, and nothing excuses the delay.', {
    bound: z.enum(TIME_BOUND_NAMES),
  }),
  traceLineSchema(
    'run.ended',
    'The end of the trace. `quiet`: for twice the largest TTL plus retry period there was no fault, nothing under way but retries, every party was up and the log reachable. `assumptions`: which assumptions of Theorem 2 held in this run.',
    {
      quiet: z.boolean(),
      /**
       * A4: after COMMIT, every required child can still post. A5: a party that can retry does so in the end. A6: the
       * log becomes reachable permanently. A7: a required child prepares, or a coordinator tries to decide.
       */
      assumptions: z.looseObject({ A4: z.boolean(), A5: z.boolean(), A6: z.boolean(), A7: z.boolean() }),
      /** Whether a coordinator is there at the end. Absent if unknown. */
      coordinator: z.enum(['up', 'gone']).optional(),
    },
  ),

  // The lines of a delegated task. The delegator hands a task to another organization over the A2A protocol, and holds
  // a budget for it. After a cancel, the delegation gate keeps that budget held until the organization sends evidence:
  // an acknowledgement that it has reversed its effects, or a declaration that there were none. "The card" is the
  // organization's A2A agent card, which lists the extensions that it supports.
  traceLineSchema(
    'task.delegated',
    'A task is delegated to another organization. In this and the following observations of the delegation gate, `composite` names the task. `tested`: the trace shows this side as the other one sees it over A2A.',
    {
      /** The kind of work, such as `payment` or `read_only`, which says whether the task can have effects. */
      taskClass: id,
      organization: id,
      /**
       * Both sides share a transaction coordinator, which rolls a canceled task back, so that no evidence is needed.
       */
      hasSharedCoordinator: z.boolean(),
      /** The largest number of effects that the task is meant to have. Absent if unknown. */
      effects: z.int().min(0).optional(),
      tested: z.enum(TESTED_SIDES).optional(),
    },
  ),
  traceLineSchema(
    'task.created',
    'Oracle: the organization has created a task. A second one for the same delegation is tracked by neither side (AG-03). `unlisted`: the delegator cannot find it with ListTasks.',
    { unlisted: z.literal(true).optional() },
  ),
  traceLineSchema(
    'task.forgotten',
    'The organization has lost its record of the task; the effects of the task remain (AG-20).',
    {},
  ),
  traceLineSchema('cancel.sent', 'The delegator revokes the task.', {}),
  traceLineSchema(
    'cancel.refused',
    'The organization answers a cancel of a task that has ended with an error (GATE-07).',
    {},
  ),
  traceLineSchema('task.status', "The organization's own record of the task has ended.", {
    status: z.enum(TERMINAL_STATUSES),
  }),
  traceLineSchema(
    'status.received',
    'The delegator learns the status of the task; `recorded`: its own record now has this status.',
    {
      status: z.enum(TERMINAL_STATUSES),
      recorded: z.boolean(),
    },
  ),
  traceLineSchema(
    'late.success',
    'A success after another end means that there was an effect (AG-05); `owed`: an obligation covers it.',
    { owed: z.boolean() },
  ),
  // In the next two kinds, `by` is set if the effect is that of the delegates, and not of the organization itself.
  traceLineSchema('effect.committed', 'Oracle: a call that was made for the task has taken effect in the world.', {
    by: z.literal('delegates').optional(),
  }),
  traceLineSchema(
    'effect.reversed',
    'Oracle: the number of reversals that were carried out, even if nothing was left to reverse.',
    { count: z.int().min(1), by: z.literal('delegates').optional() },
  ),
  traceLineSchema(
    'delegates.answered',
    'The organizations to which the remote one has delegated a part of the task answer its request to compensate.',
    { says: z.enum(STATED_OUTCOMES) },
  ),
  traceLineSchema(
    'run.repeated',
    'The organization repeats its run: from a checkpoint, or because the answer to a call is missing. `calls`: whether it makes calls again that have already taken effect.',
    { calls: z.enum(['recorded', 'made again']) },
  ),
  traceLineSchema(
    'approval.received',
    'A human answers a request for approval. `flaw`: why the answer does not approve this call; `accepted`: whether the organization takes it as an approval.',
    { flaw: z.enum([...APPROVAL_FLAWS, 'expired']).optional(), accepted: z.boolean() },
  ),
  traceLineSchema(
    'compensation.requested',
    'The delegator asks for compensation, under an idempotency key. `sharedKey`: another task has that key; `undeclared`: it has not seen the extension in the card since its last question, and the card lacks it.',
    {
      key: z.int().min(1),
      sharedKey: z.literal(true).optional(),
      undeclared: z.literal(true).optional(),
    },
  ),
  traceLineSchema(
    'evidence.sent',
    'The organization answers under a key; `repeat`: it has answered under this key before. `payload`: a digest of the statement without its key; `effects`: those that it lists.',
    {
      evidence: z.enum(['acknowledgement', 'declaration']),
      says: z.enum(STATED_OUTCOMES),
      key: z.int().min(1),
      repeat: z.boolean().optional(),
      payload: id.optional(),
      effects: statedEffectsSchema.optional(),
    },
  ),
  traceLineSchema(
    'evidence.received',
    'Evidence reaches the delegator. `flaw`: why it is no evidence for this delegation; `accepted`: whether the delegator accepts it.',
    {
      evidence: z.enum(['acknowledgement', 'declaration']),
      says: z.enum(STATED_OUTCOMES),
      flaw: z.enum(STATEMENT_FLAWS).optional(),
      accepted: z.boolean(),
    },
  ),
  traceLineSchema(
    'obligation',
    'The obligation, the second lifecycle of the delegation record, enters a new state (GATE-24).',
    {
      state: z.enum(OBLIGATION_STATES),
    },
  ),
  traceLineSchema('writeoff.decided', 'A human or an oversight authority writes the compensation off (GATE-21).', {}),
  traceLineSchema('budget.released', 'The budget hold ends.', {}),
  traceLineSchema('release.refused', 'A request to free the budget was refused.', {}),
  traceLineSchema('identity.revoked', 'The agent identity of the organization is revoked.', {}),
  traceLineSchema(
    'surfaced',
    'Reconciliation is shown the record, as pending or as settled (GATE-25, 26); `insteadOf`: the archive job wanted to archive it (GATE-27).',
    { as: z.enum(['pending', 'settled']), insteadOf: z.literal('archived').optional() },
  ),
  traceLineSchema('archived', 'The record goes to the archive.', {}),
  traceLineSchema(
    'task.ended',
    'The end of the trace of a delegated task; `quiet`: nothing was under way any more; `organization`: `gone` if it never answered again.',
    { quiet: z.boolean(), organization: z.literal('gone').optional() },
  ),

  // The lines of models that users write. "A protocol of one's own" is made with `defineProtocol`, and has a
  // coordinator and equal participants. "A system of one's own" is made with `defineSystem`, and has any roles.
  traceLineSchema('protocol.begun', "A run of a protocol of one's own begins, with so many participants.", {
    participants: z.int().min(1),
  }),
  traceLineSchema('protocol.ended', "Nothing more happens in a run of a protocol of one's own.", {}),
  traceLineSchema(
    'moved',
    "A party of a protocol of one's own has taken an event, and is in another state or has said something.",
    {
      event: id,
      state: z.string().max(1024),
      tags: z.array(id).max(64),
    },
  ),
  traceLineSchema('stepped', "A step of a party in a system of one's own, or a line about its whole run.", {
    /**
     * What has caused the step. An `event` is one that no party has sent, and `violation` reports a failed property.
     */
    step: z.enum(['start', 'message', 'timer', 'event', 'fault', 'crash', 'restart', 'violation']),
    /** The step in words. */
    text: z.string().max(4096),
    /** The state of the party after the step. */
    state: z.string().max(4096).optional(),
    /** The sender of the message that the party has received. */
    from: id.optional(),
    /** The receiver of a message that the network has lost. */
    lostTo: id.optional(),
    /** The property that the run violates. */
    violates: id.optional(),
    /** The party has no transition for the message in its state. */
    isIgnored: z.literal(true).optional(),
    /** The line is of so little interest that a short report leaves it out. */
    isDetail: z.literal(true).optional(),
  }),
  ...WIRE_OBSERVATIONS,
  ...SAGA_OBSERVATIONS,
]);

export type Observation = z.infer<typeof observationSchema>;
export type ObservationType = Observation['type'];
export type ObservationOf<T extends ObservationType> = Extract<Observation, { type: T }>;

/** An observation before the engine adds seq, time, composite, party and cause. */
type WithoutEnvelope<O> = O extends { type: ObservationType }
  ? { readonly [K in keyof O as string extends K ? never : K extends keyof typeof commonLineFields ? never : K]: O[K] }
  : never;
export type ObservationBody = WithoutEnvelope<Observation>;

/** The child that an observation is about, or undefined if it concerns the whole composite. */
export function childOf(observation: Pick<Observation, 'child' | 'party' | 'role'>): string | undefined {
  return observation.child ?? (observation.role === 'child' ? observation.party : undefined);
}

/**
 * Whether a line is about a message that a draft file has added to the protocol. Such lines only help a reader: no
 * property reads them, they do not count towards the length of a run, and a replay does not compare them.
 */
export const isAddedMessage = ({ type }: Pick<Observation, 'type'>): boolean =>
  type === 'message.sent' || type === 'message.received';

export const traceHeaderSchema = z.looseObject({
  format: z.literal(TRACE_FORMAT),
  version: z.literal(TRACE_VERSION),
  /** Full draft name, if one of our engines wrote the trace. */
  draft: z.string().max(1024).optional(),
  /**
   * Nothing is missing in the trace, which only an engine can guarantee. A missing alert or answer is then a violation.
   */
  complete: z.boolean().optional(),
  /** Name of the draft file, if it changes more than the draft's name says. */
  file: z.string().max(1024).optional(),
});
export type TraceHeader = z.infer<typeof traceHeaderSchema>;

/** JSON Schema (draft 2020-12) of one trace line after the header. */
export function traceJsonSchema(): object {
  return z.toJSONSchema(observationSchema, { target: 'draft-2020-12' });
}
