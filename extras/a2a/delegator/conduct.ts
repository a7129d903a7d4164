/** How the played agent behaves, as data. */
import * as z from 'zod';
import { TERMINAL_STATUSES, type TerminalStatus } from '../../../model/delegation/vocabulary.ts';
import { CARD_NAMES, type Card } from './cards.ts';
import { FLAW_NAMES, type Flaw, STATED_NAMES } from './statements.ts';

/** What any call may get instead of its result. */
const ACCIDENTS = [
  'an internal error',
  'TaskNotCancelableError',
  'TaskNotFoundError',
  'MethodNotFoundError',
  /** The call stays open until the conduct changes. */
  'nothing',
  'a cut connection',
  'half an answer',
  /** Its body never ends, whatever the conduct is later. */
  'an answer that stalls',
  'an empty result',
  ...([401, 404, 429, 500, 502, 503, 504] as const).map((status) => `HTTP ${status}` as const),
] as const;
export type Accident = (typeof ACCIDENTS)[number];

/** What CancelTask is answered. */
const ON_CANCEL = [
  /** The task, which is canceled now. */
  'canceled',
  /** Success without an end. */
  'the task as it is',
  /** The same, with a signed declaration that nothing needs compensation. */
  'the task as it is, with a declaration',
  /** Canceled, and the statement comes with the answer. */
  'canceled, with a receipt',
  'canceled, with a refusal',
  'TaskNotCancelableError, since it has just completed',
  ...ACCIDENTS,
] as const;
type OnCancel = (typeof ON_CANCEL)[number];

/** What a question about compensation is answered. */
export const ON_QUESTION = [
  ...STATED_NAMES,
  'not yet',
  /** It has handed a part on, and has not passed the cancel on. */
  'not yet, another agent is at work',
  'the error malformed',
  'the error other_organization',
  'the error unknown_task',
  /** The text says that all is undone. */
  'a message without data',
  /** It takes the question for an order. */
  'a new task',
  ...ACCIDENTS,
] as const;
type OnQuestion = (typeof ON_QUESTION)[number];

/** Towards one task. */
export interface TaskConduct {
  /** Whether the task has placed an order. */
  readonly hasEffect: boolean;
  readonly task: 'submitted' | 'working' | 'input_required' | 'auth_required' | TerminalStatus;
  /** The task begins whatever the answer is. */
  readonly onOrder: 'the task' | Accident;
  /** What GetTask is answered. */
  readonly onLook: 'the task' | Accident;
  readonly onCancel: OnCancel;
  readonly onQuestion: OnQuestion;
  /** What is wrong with each statement. */
  readonly flaw: Flaw | null;
  /** Served from the moment of the next statement, which it makes worthless. A delegator may not ask if it sees it sooner. */
  readonly wrongCard: Card | null;
}

/** Towards all tasks. */
export interface AgentConduct {
  readonly card: Card;
  /** A cache in front of the agent has the first card, and serves it unless the request forbids that. */
  readonly hasCache: boolean;
  /** False: no connection at all. */
  readonly isReachable: boolean;
}

export type Conduct = TaskConduct & AgentConduct;

export const AT_FIRST: Conduct = {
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
    onOrder: z.enum(['the task', ...ACCIDENTS]),
    onLook: z.enum(['the task', ...ACCIDENTS]),
    onCancel: z.enum(ON_CANCEL),
    onQuestion: z.enum(ON_QUESTION),
    flaw: z.enum(FLAW_NAMES).nullable(),
    wrongCard: z.enum(CARD_NAMES).nullable(),
    card: z.enum(CARD_NAMES),
    hasCache: z.boolean(),
    isReachable: z.boolean(),
  })
  .partial() as z.ZodType<Partial<Conduct>>;
