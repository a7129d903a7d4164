/**
 * The request handler of the SDK with the compensation extension around it. It reads the cancel before the SDK does,
 * because after a restart the SDK writes `canceled` without asking the executor.
 */
import { randomUUID } from 'node:crypto';
import {
  type AgentCard,
  type CancelTaskRequest,
  type Message,
  Role,
  type SendMessageRequest,
  type Task,
  TaskState,
} from '@a2a-js/sdk';
import { ExtensionSupportRequiredError } from '@a2a-js/sdk/errors';
import { type AgentExecutor, DefaultRequestHandler, type ServerCallContext, type TaskStore } from '@a2a-js/sdk/server';
import {
  COMPENSATION_URI,
  type CompensationAnswer,
  compensationRequestSchema,
  type Statement,
} from 'composite-finality/a2a';
import type { Ledger } from './ledger.ts';

export interface Compensation {
  readonly organization: string;
  readonly ledger: Ledger;
  /** Whether this process is making a call for the task. */
  isCalling(task: string): boolean;
  /** Undoes what a closed task has done; undefined if that is not possible now. */
  reverse(task: string): Promise<readonly Effect[] | undefined>;
  /** RFC 8785 text of a statement, and the JWS over such a text. */
  canonical(statement: Statement): string;
  sign(text: string): Promise<string>;
}
export type Effect = Extract<Statement, { type: 'not_compensated' }>['effects'][number];

const ENDED: readonly TaskState[] = [
  TaskState.TASK_STATE_COMPLETED,
  TaskState.TASK_STATE_FAILED,
  TaskState.TASK_STATE_CANCELED,
  TaskState.TASK_STATE_REJECTED,
];

const hasEnded = ({ status }: Task) => status !== undefined && ENDED.includes(status.state);

export class CompensatingHandler extends DefaultRequestHandler {
  readonly tasks: TaskStore;
  readonly compensation: Compensation;
  /** Requests about one task wait for each other. */
  readonly #queues = new Map<string, Promise<CompensationAnswer>>();

  constructor(card: AgentCard, tasks: TaskStore, executor: AgentExecutor, compensation: Compensation) {
    super(card, tasks, executor);
    this.tasks = tasks;
    this.compensation = compensation;
  }

  override async cancelTask(params: CancelTaskRequest, context: ServerCallContext): Promise<Task> {
    const task = await this.tasks.load(params.id, context);
    if (task !== undefined && !hasEnded(task)) this.compensation.ledger.close(task.id);
    return super.cancelTask(params, context);
  }

  override async sendMessage(params: SendMessageRequest, context: ServerCallContext): Promise<Message | Task> {
    const data: unknown = params.message?.metadata?.[COMPENSATION_URI];
    if (data === undefined) return super.sendMessage(params, context);
    // Without this, a question whose header got lost would be taken for a new task.
    if (context.requestedExtensions?.includes(COMPENSATION_URI) !== true)
      throw new ExtensionSupportRequiredError(`Activate ${COMPENSATION_URI}`);
    context.addActivatedExtension(COMPENSATION_URI);
    const answer = await this.answer(data, context);
    return {
      messageId: randomUUID(),
      contextId: '',
      taskId: '',
      role: Role.ROLE_AGENT,
      parts: [
        {
          content: { $case: 'text', value: `Compensation: ${answer.type}.` },
          metadata: {},
          filename: '',
          mediaType: '',
        },
      ],
      metadata: { [COMPENSATION_URI]: answer },
      extensions: [COMPENSATION_URI],
      referenceTaskIds: [],
    };
  }

  async answer(data: unknown, context: ServerCallContext): Promise<CompensationAnswer> {
    const request = compensationRequestSchema.safeParse(data).data;
    if (request === undefined) return { type: 'error', code: 'malformed' };
    const { taskId, key, organization } = request;
    if (organization !== this.compensation.organization) return { type: 'error', code: 'other_organization' };
    // The store shows a task only to the caller that it belongs to.
    const task = await this.tasks.load(taskId, context);
    if (task === undefined) return { type: 'error', code: 'unknown_task' };
    if (!hasEnded(task)) return { type: 'pending', reason: 'task_not_ended' };
    return this.inTurn(taskId, () => this.compensate(taskId, key));
  }

  async inTurn(taskId: string, work: () => Promise<CompensationAnswer>): Promise<CompensationAnswer> {
    const before = this.#queues.get(taskId)?.catch(() => undefined);
    const answer = (before ?? Promise.resolve()).then(work);
    this.#queues.set(taskId, answer);
    try {
      return await answer;
    } finally {
      if (this.#queues.get(taskId) === answer) this.#queues.delete(taskId);
    }
  }

  async compensate(taskId: string, key: string): Promise<CompensationAnswer> {
    const { ledger, organization, isCalling, reverse, canonical, sign } = this.compensation;
    ledger.close(taskId);
    let kept = ledger.outcomeOf(taskId);
    if (kept === undefined) {
      if (isCalling(taskId)) return { type: 'pending', reason: 'calls_under_way', retryAfterMs: 1000 };
      const effects = await reverse(taskId);
      if (effects === undefined) return { type: 'pending', reason: 'reversing', retryAfterMs: 5000 };
      kept = ledger.conclude(taskId, JSON.stringify({ effects, issuedAt: new Date().toISOString() }));
    }
    const { effects, issuedAt } = JSON.parse(kept) as Outcome;
    const statement = statementOn(effects, { organization, taskId, key, quiesced: true, issuedAt });
    return { type: 'statement', jws: await sign(canonical(statement)) };
  }
}

interface Outcome {
  readonly effects: readonly Effect[];
  readonly issuedAt: string;
}
type About = Omit<Extract<Statement, { type: 'no_compensation_required' }>, 'type'>;

function statementOn(effects: readonly Effect[], about: About): Statement {
  if (effects.length === 0) return { type: 'no_compensation_required', ...about };
  const reversed = effects.flatMap((effect) => (effect.outcome === 'reversed' ? [effect] : []));
  return reversed.length === effects.length
    ? { type: 'compensated', ...about, effects: reversed }
    : { type: 'not_compensated', ...about, effects: [...effects] };
}
