/**
 * The schemas of the trace lines that `finality test delegator` and `finality test agent` write when they test a real
 * program over A2A, with the harness playing the other side. The properties in `properties/delegation/wire/` read them.
 *
 * `traceLineSchema(type, description, fields)` defines one type of line. "The extension" is our A2A extension for compensation
 * (`extension.ts`), in which the delegator's *question* asks for compensation, and the agent's *statement* is its
 * signed answer. "Oracle" marks what the harness knows to be true, whatever the tested program says.
 */
import * as z from 'zod';
import { traceLineSchema } from '../observation-envelope.ts';
import { EVIDENCE_FLAWS, STATED_OUTCOMES } from './vocabulary.ts';

export const TESTED_SIDES = ['delegator', 'agent'] as const;
export type TestedSide = (typeof TESTED_SIDES)[number];

/** Why a statement does not count: the flaws that the model knows, and four that exist only on the wire. */
export const STATEMENT_FLAWS = [
  ...EVIDENCE_FLAWS,
  'malformed', // The statement does not fit the extension's format.
  'not quiet', // It does not say that the task has stopped making calls.
  'too early', // It came while the task was still running.
  'unlisted key', // The agent's card does not list the key that has signed it.
] as const;
export type StatementFlaw = (typeof STATEMENT_FLAWS)[number];

/** What a delegator lists as the state of an obligation. */
export const LISTED_OBLIGATIONS = ['none', 'open', 'escalated', 'discharged', 'written_off'] as const;

/** The name under which an effect is known outside the agent, such as the number of an order. */
const reference = z.string().max(256);
const detail = z.string().max(1024).optional();
const flag = z.literal(true).optional();

export const statedEffectsSchema = z
  .array(z.looseObject({ reference, outcome: z.enum(['reversed', 'standing', 'unknown']) }))
  .max(1000);

export const WIRE_OBSERVATIONS = [
  traceLineSchema('cancel.received', 'A cancel reaches the agent; `key`: the idempotency key in it.', {
    key: z.int().min(1).optional(),
  }),
  traceLineSchema(
    'call.answered',
    'What the delegator gets for a call. `none`: no usable answer; `error`: one of the three errors of the extension; `new task`: the agent took a question for work. `says` and `flaw` describe a statement in the answer. `stranger`: the caller cannot see the task.',
    {
      /**
       * `order` is the SendMessage that creates the task, and `question` the one that asks for compensation. `list` is
       * ListTasks, `look` is GetTask, and `cancel` is CancelTask. An agent that does not know the extension may take a
       * question for an order and start a new task, which the delegator must cancel too.
       */
      call: z.enum(['order', 'list', 'look', 'cancel', 'question', 'cancel of a new task']),
      outcome: z.enum(['answer', 'none', 'not found', 'error', 'new task']),
      detail,
      says: z.enum(STATED_OUTCOMES).optional(),
      flaw: z.enum(STATEMENT_FLAWS).optional(),
      stranger: flag,
    },
  ),
  traceLineSchema(
    'card.sent',
    'The agent answers a request for its card. `counts`: whether a delegator must believe it; `perhaps` if that depends on which earlier cards it has kept. `alone`: the agent has no other task for which the card may have been fetched.',
    {
      says: z.enum(['keys', 'identity lost', 'no extension']),
      counts: z.enum(['yes', 'perhaps', 'no']),
      detail,
      alone: flag,
    },
  ),
  traceLineSchema(
    'evidence.confirmed',
    'Oracle: a statement without a flaw was followed by a card that lists its key.',
    {
      says: z.enum(STATED_OUTCOMES),
    },
  ),
  traceLineSchema(
    'budget.held',
    'The budget hold begins again; `byRevocation`: as it must when a completed task is revoked.',
    {
      byRevocation: flag,
    },
  ),
  traceLineSchema(
    'record.listed',
    'What the delegator lists about the task; without `obligation`, nothing. `lacksReferences`: it omits some of the receipt.',
    { obligation: z.enum(LISTED_OBLIGATIONS).optional(), lacksReferences: flag },
  ),
  traceLineSchema('delegator.idle', 'The delegator has done all that was due, and has no call open.', {}),
  traceLineSchema(
    // The tested program has not done in time what was due, although the harness did not hold it up.
    'wait.expired',
    'The tested side has had its whole time, and the other side has let it go on. `for`: what has not come.',
    { for: z.string().max(1024) },
  ),
  traceLineSchema(
    'status.seen',
    'The state of the task in an answer of the agent; `unknown` if it does not know the task.',
    {
      state: z.string().max(256),
      call: z.enum(['cancel', 'look']),
    },
  ),
  traceLineSchema(
    'effects.seen',
    'Oracle: all that the task has done so far. `moment`: `calls over` once every call that began before the cancel has had time to end; `statement` as the first statement arrives; `settled` at least one call later.',
    {
      effects: z
        .array(
          // `standing`: the effect is not reversed. `fee`: it is the fee for a reversal, so it may follow the cancel.
          z.looseObject({ reference, standing: z.boolean(), reversals: z.int().min(0), fee: z.boolean().optional() }),
        )
        .max(1000),
      moment: z.enum(['calls over', 'statement', 'settled']).optional(),
    },
  ),
] as const;
