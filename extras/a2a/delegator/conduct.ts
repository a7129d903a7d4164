/**
 * Defines a `Conduct`: the data that say how a mock agent responds. A step such as `agent({ onCancel: 'HTTP 503' })` changes it, and mock-task.ts and
 * mock-agent.ts act on it. Saved schedules contain these strings, and seeds depend on the order of `ON_QUESTION`.
 */
import * as z from 'zod';
import { TERMINAL_STATUSES, type TerminalStatus } from '../../../model/delegation/vocabulary.ts';
import { CARD_NAMES, type Card } from './cards.ts';
import { FLAW_NAMES, type Flaw, STATEMENT_KINDS } from './statements.ts';

/** The failures that any call may get instead of its result. */
const CALL_FAILURES = [
  'an internal error',
  'TaskNotCancelableError',
  'TaskNotFoundError',
  'MethodNotFoundError',
  /** The call stays open until the conduct changes. */
  'nothing',
  'a cut connection',
  'half an answer',
  /** The body of the response never ends, even if the conduct changes. */
  'an answer that stalls',
  'an empty result',
  ...([401, 404, 429, 500, 502, 503, 504] as const).map((status) => `HTTP ${status}` as const),
] as const;
export type CallFailure = (typeof CALL_FAILURES)[number];

/** The possible responses to CancelTask. */
const ON_CANCEL = [
  /** The task, which is canceled now. */
  'canceled',
  /** The cancel succeeds, but the task does not end. */
  'the task as it is',
  /** The same, with a signed declaration that nothing needs compensation. */
  'the task as it is, with a declaration',
  /** Canceled, and the statement comes with the answer. */
  'canceled, with a receipt',
  'canceled, with a refusal',
  'TaskNotCancelableError, since it has just completed',
  ...CALL_FAILURES,
] as const;
type OnCancel = (typeof ON_CANCEL)[number];

/** The possible responses to a question about compensation. `STATEMENT_KINDS` are the signed statements. */
export const ON_QUESTION = [
  ...STATEMENT_KINDS,
  'not yet',
  /** The agent has handed a part of the task on, and has not passed the cancel on. */
  'not yet, another agent is at work',
  'the error malformed',
  'the error other_organization',
  'the error unknown_task',
  /** The text says that all is undone. */
  'a message without data',
  /** The agent takes the question for an order. */
  'a new task',
  ...CALL_FAILURES,
] as const;
type OnQuestion = (typeof ON_QUESTION)[number];

/** How the agent behaves in calls about one task. */
export interface TaskConduct {
  /** Whether the task has placed an order. */
  readonly hasEffect: boolean;
  readonly task: 'submitted' | 'working' | 'input_required' | 'auth_required' | TerminalStatus;
  /** The task begins whatever the answer is. */
  readonly onOrder: 'the task' | CallFailure;
  /** The response to GetTask. */
  readonly onLook: 'the task' | CallFailure;
  readonly onCancel: OnCancel;
  readonly onQuestion: OnQuestion;
  /** What is wrong with each statement. */
  readonly flaw: Flaw | null;
  /** This card is served from the next statement on, and invalidates that statement. It comes no sooner, since a delegator that saw it might not ask. */
  readonly wrongCard: Card | null;
}

/** How the agent behaves for all its tasks. */
export interface AgentConduct {
  readonly card: Card;
  /** A cache in front of the agent has the first card, and serves it unless the request forbids that. */
  readonly hasCache: boolean;
  /** If false, every connection is cut. */
  readonly isReachable: boolean;
}

export type Conduct = TaskConduct & AgentConduct;

export const DEFAULT_CONDUCT: Conduct = {
  hasEffect: true,
  task: 'working',
  onOrder: 'the task',
  onLook: 'the task',
  onCancel: 'canceled',
  onQuestion: 'an internal error',
  flaw: null,
  wrongCard: null,
  card: 'as at first',
  hasCache: false,
  isReachable: true,
};

export const conductSchema = z
  .strictObject({
    hasEffect: z.boolean(),
    task: z.enum(['submitted', 'working', 'input_required', 'auth_required', ...TERMINAL_STATUSES]),
    onOrder: z.enum(['the task', ...CALL_FAILURES]),
    onLook: z.enum(['the task', ...CALL_FAILURES]),
    onCancel: z.enum(ON_CANCEL),
    onQuestion: z.enum(ON_QUESTION),
    flaw: z.enum(FLAW_NAMES).nullable(),
    wrongCard: z.enum(CARD_NAMES).nullable(),
    card: z.enum(CARD_NAMES),
    hasCache: z.boolean(),
    isReachable: z.boolean(),
  })
  .partial() as z.ZodType<Partial<Conduct>>;
