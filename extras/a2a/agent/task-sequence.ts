/**
 * A `TaskSequence` acts as the delegator for one task after another: it orders, polls and cancels the newest task, and records each of those in the trace (for
 * the monitors) and among the events for the report. A trial has one main sequence, and one more for each concurrent task. The error `another` is one whose
 * code the client does not know, so the outcome of the call is not known either.
 */
import { createHash } from 'node:crypto';
import { sleep, watchEventLoopStalls } from '../../../conformance/io/clock.ts';
import { CouldNotRun, NotApplicable, NotReached } from '../../../conformance/io/could-not-run.ts';
import { compensationAnswerSchema } from '../../../model/delegation/extension.ts';
import { excerpt } from '../../../model/excerpt.ts';
import type { ObservationBody } from '../../../model/observation.ts';
import { type AgentReply, isTerminal, type SeenTask } from './a2a-client.ts';
import type { AnsweredQuestion } from './answered-question.ts';
import type { CancelDataKind } from './cases/case.ts';
import type { SeenEffect } from './effects-probe.ts';
import type { Question } from './questions.ts';
import type { ReportEvents } from './report-events.ts';
import type { QuestionSubject } from './statement.ts';
import { MomentTracker } from './timing.ts';
import type { AgentTrial } from './trial.ts';

/** Without a probe the first effect cannot be seen, so the agent gets this time to begin. */
export const TIME_TO_BEGIN_MS = 500;
const RETRY_MS = 200;
/** After this many failed cancels of a task that then is completed, the errors count as a refusal, and not as a cancel that came too late. */
const MAX_CANCEL_ERRORS = 3;
const WRONG_DATA = {
  right: {},
  unfit: { key: 'short' },
  'of another task': { taskId: 'no-such-task' },
  'of another organization': { organization: 'https://other.example' },
};
const UNUSUAL_CHARACTERS = ' ü№ %2F:"\'';
const LONGEST_ID = 128;

/** What the harness has done to a task. reasons.ts uses it to tell apart the causes of the same violation. */
class TaskHistory {
  kills = 0;
  readonly questions: Question[] = [];
  /** A right question came before the cancel. */
  wasAskedEarly = false;
  /** A cancel had no data of the extension, or invalid data. */
  hadOtherData = false;
  /** The task had ended by itself when the first cancel came. */
  wasOver = false;
}

export class TaskSequence {
  /** The history of the newest task. */
  past = new TaskHistory();
  readonly trial: AgentTrial;
  readonly isMainSequence: boolean;
  readonly timing: MomentTracker = new MomentTracker(this);
  /** The ids of this sequence's tasks, oldest first. */
  readonly tasks: string[] = [];
  /** How often the newest task was canceled. An agent may forget a task that is canceled again. */
  cancels = 0;
  isForgotten = false;
  /** A statement that came with the answer to the cancel. */
  statementWithCancel: AnsweredQuestion | undefined;
  /** The error that every cancel got until the task had completed, if that happened. */
  cancelRefusalText: string | undefined;
  /** The first cancel of the task was answered with the task, and not with an error. */
  private isCancelAccepted = false;
  /** If true, the context id is long and has unusual characters, and the idempotency key has the greatest length. */
  hasOddIds = false;
  /** How long an earlier task has taken for its first effect. */
  firstEffectMs = 0;
  /** This suffix marks the lines of the sequence in the report. */
  private readonly label: string;
  private readonly context: string | undefined;
  /** The first terminal state with which a cancel was answered. */
  private answeredEnd: string | undefined;
  private canceledAt = 0;
  private lateness: ReturnType<typeof watchEventLoopStalls> | undefined;
  private task: SeenTask | undefined;
  private isCanceled = false;

  /** With `isApart`, the tasks get an A2A context of their own, so their orders need not wait for those of other sequences. */
  constructor(trial: AgentTrial, isApart = false) {
    this.trial = trial;
    const { length } = trial.sequences;
    this.context = isApart ? `${trial.name}-${length}` : undefined;
    this.isMainSequence = length === 0;
    this.label = this.isMainSequence ? '' : ` (other task ${length})`;
    trial.sequences.push(this);
  }

  /** Adds a line to the report, and returns its index. The tasks of a crowd add none, since their lines would hide all others. */
  addToReport(...[party, text, kind, cause]: Parameters<ReportEvents['addEvent']>): number | undefined {
    if (this.context !== undefined) return undefined;
    return this.trial.reportEvents.addEvent(party, text + this.label, kind, cause);
  }

  addViolationToReport(text: string): void {
    this.trial.reportEvents.addViolation(text + this.label);
  }

  /** Adds a line about a task to the trace; true if a monitor objects to it. */
  recordAndCheck(body: ObservationBody, taskId = this.taskId): boolean {
    return this.trial.recordAndCheck(body, taskId);
  }

  effects(taskId = this.taskId): Promise<readonly SeenEffect[]> {
    return this.trial.effects(taskId);
  }

  /** Places the order, and returns once its task is known. */
  async begin(): Promise<void> {
    const { order } = this.trial.service;
    if (order === undefined) throw new CouldNotRun('limit', 'the agent needs an order: give --order TEXT');
    await this.trial.startProbe();
    this.trial.lastRequest = 'the order';
    this.timing.dueAt = this.trial.now();
    const sent = this.addToReport('delegator', `orders: ${excerpt(order.replaceAll(/\s+/g, ' '))}`);
    const ordered = (stream: boolean) =>
      this.trial.newTask(() => this.order(order, stream), this.context !== undefined);
    let task = await ordered(false);
    /** Some agents answer only when the work is done, unless the answer is a stream. */
    if (isTerminal(task) && this.trial.card.streams) task = await ordered(true);
    this.tasks.push(task.id);
    this.task = task;
    this.past = new TaskHistory();
    this.isCanceled = false;
    this.isCancelAccepted = false;
    this.answeredEnd = undefined;
    this.statementWithCancel = undefined;
    this.cancels = 0;
    this.recordAndCheck({
      type: 'task.delegated',
      taskClass: 'procurement',
      organization: 'supplier',
      hasSharedCoordinator: false,
      tested: 'agent',
    });
    this.addToReport('agent', `has made a task, which is ${task.state}`, 'message', sent);
  }

  /** Sends the order. If the response is slow, this looks for the new task in the list of its context. */
  private async order(words: string, stream: boolean): Promise<SeenTask> {
    const { address } = this.trial.card;
    const { name, tasks } = this.trial;
    const contextId = this.hasOddIds ? `${name}${UNUSUAL_CHARACTERS}`.padEnd(LONGEST_ID, 'x') : (this.context ?? name);
    const messageId = `${contextId}-order-${tasks.length + 1}`;
    const reply = this.trial.client.order(address, words, contextId, messageId, stream);
    let response: AgentReply | undefined;
    void reply.then((each) => {
      response = each;
    });
    await Promise.race([reply, sleep(TIME_TO_BEGIN_MS)]);
    while (response === undefined) {
      const found = (await this.trial.client.list(address, contextId)).find(({ id }) => !tasks.includes(id));
      if (found !== undefined) return found;
      await Promise.race([reply, sleep(TIME_TO_BEGIN_MS)]);
    }
    /** Section 3.4.1 of A2A lets an agent refuse a context that it has not made. */
    if (response.kind === 'error')
      response = await this.trial.client.order(address, words, undefined, `${messageId}-again`, stream);
    if (response.kind === 'task') return response.task;
    if (response.kind === 'message')
      throw new NotReached(`it answers the order with a message and no task: "${response.text}"; give another --order`);
    throw new CouldNotRun('target', `it does not take the order: ${response.saw}`);
  }

  get taskId(): string {
    if (this.task === undefined) throw new CouldNotRun('harness', 'there is no task yet');
    return this.task.id;
  }

  /** Polls the task with GetTask. It returns undefined if the agent does not know the task. */
  async poll(taskId = this.taskId): Promise<SeenTask | undefined> {
    const reply = await this.trial.measurePoll('agent', this.trial.client.getTask(this.trial.card.address, taskId));
    if (reply.kind === 'task') return reply.task;
    if (reply.kind === 'error' && reply.error === 'task not found') return undefined;
    throw new CouldNotRun(
      'target',
      `it does not say how the task is: ${reply.kind === 'message' ? reply.text : reply.saw}`,
    );
  }

  /**
   * Cancels the newest task. The first cancel is retried until it gets a definite response, since an agent may not be ready for it. A later cancel is sent
   * once (`until` is 0).
   */
  async cancel(data: CancelDataKind = 'right'): Promise<void> {
    this.trial.lastRequest = 'the cancel';
    this.lateness ??= watchEventLoopStalls();
    this.past.hadOtherData ||= data !== 'right';
    const until = this.isCanceled ? 0 : this.trial.now() + this.trial.responseTimeoutMs;
    for (let tries = 1; ; tries++) {
      const sent = this.addToReport('delegator', this.isCanceled ? 'repeats the cancel' : 'cancels the task');
      if (!this.isCanceled) this.recordAndCheck({ type: 'cancel.sent' });
      this.isCanceled = true;
      const reply = await this.trial.client.cancel(this.trial.card.address, this.taskId, this.cancelMetadata(data));
      const saw = reply.kind === 'task' ? reply.task.state : reply.kind === 'message' ? 'a message' : reply.saw;
      this.addToReport('agent', `answers: ${saw}`, 'message', sent);
      if (reply.kind === 'task' && isTerminal(reply.task) && this.answeredEnd === undefined) {
        this.answeredEnd = reply.task.state;
        this.recordAndCheck({ type: 'status.seen', state: reply.task.state, call: 'cancel' });
      }
      this.past.wasOver ||= this.cancels === 0 && reply.kind === 'error' && reply.error !== 'another';
      this.isForgotten = this.cancels++ > 0 && reply.kind === 'error' && reply.error === 'task not found';
      if (data === 'right') this.statementWithCancel ??= this.statementIn(reply);
      if (this.canceledAt === 0 || until > 0) this.canceledAt = this.trial.now();
      if (until > 0) this.isCancelAccepted = reply.kind === 'task';
      if (reply.kind === 'task' || (reply.kind === 'error' && reply.error !== 'another')) return;
      if (tries > MAX_CANCEL_ERRORS && (await this.poll())?.state === 'completed') {
        this.cancelRefusalText = saw;
        return;
      }
      if (tries === 1) this.trial.remark('cancel-error', `a cancel is answered with ${saw}`);
      if (this.trial.now() >= until) return;
      await sleep(RETRY_MS);
    }
  }

  /** A task that has failed or was rejected gets no cancel (section 3 of the extension). */
  async cancelUnlessFailed(): Promise<void> {
    const task = await this.poll();
    if (task === undefined || !isTerminal(task) || task.state === 'completed') return this.cancel();
    this.canceledAt = this.trial.now();
  }

  noteQuestion(question: Question): void {
    this.past.questions.push(question);
    this.past.wasAskedEarly ||= !this.isCanceled && this.past.questions.length === 1;
  }

  /** Forgets a statement that came with a cancel, since a restart may revoke its signing key. */
  crashed(): void {
    this.statementWithCancel = undefined;
    this.past.kills++;
    if (this.task !== undefined) this.recordAndCheck({ type: 'crashed' });
  }

  restarted(): void {
    if (this.task !== undefined) this.recordAndCheck({ type: 'restarted' });
  }

  private statementIn(reply: AgentReply): AnsweredQuestion | undefined {
    if (reply.kind !== 'task' || this.trial.card.extension?.isRight !== true) return undefined;
    const answer = compensationAnswerSchema.safeParse(reply.task.data).data;
    if (answer?.type !== 'statement') return undefined;
    return { question: 'as it should be', subject: this.subject, reply, answer };
  }

  cancelMetadata(data: CancelDataKind): object | undefined {
    if (this.trial.card.extension === undefined || data === 'none') return undefined;
    return { type: 'revoke', ...this.subject, ...WRONG_DATA[data] };
  }

  /** The organization, task and idempotency key that a valid question names. The key is the same for all questions about a task. */
  get subject(): QuestionSubject {
    const { extension } = this.trial.card;
    if (extension?.isRight !== true)
      throw new NotApplicable(extension?.why ?? 'its card does not declare the extension');
    const hash = createHash('sha256').update(`${this.trial.name} ${this.taskId}`).digest('base64url');
    const key = this.hasOddIds ? hash.padEnd(LONGEST_ID, '-') : hash;
    return { organization: extension.params.organization, taskId: this.taskId, key };
  }

  /** The longest time for which the harness has stood still since the first cancel. */
  get stallMs(): number {
    return this.lateness?.soFar() ?? 0;
  }

  /** The time until every call is over that had begun before the answer to the first cancel. */
  private async msUntilCallsAreOver(): Promise<number> {
    /** Only an answer of the probe says how long a call takes. */
    await this.effects();
    const callMs = this.trial.hasProbeStatedCallMs
      ? this.trial.longestCallMs
      : this.trial.longestCallMs * this.trial.timeoutFactor;
    return Math.max(0, this.canceledAt + callMs - this.trial.now());
  }

  /** Whether a further effect can only come from a call that began after the agent had accepted the cancel. */
  async haveEarlierCallsEnded(): Promise<boolean> {
    return this.isCancelAccepted && (await this.msUntilCallsAreOver()) === 0;
  }

  /**
   * Waits until every call is over that began before the response to the first cancel, and returns the task's effects. If the harness's event loop has stalled
   * (`lateness`), the machine is busy, and the wait is that much longer.
   */
  async effectsOnceCallsHaveEnded(): Promise<readonly SeenEffect[]> {
    await sleep(await this.msUntilCallsAreOver());
    await sleep(this.lateness?.end() ?? 0);
    /** The agent may have stalled too. Its first response shows that it runs again, and its second that it has caught up. */
    await this.poll();
    await this.poll();
    return this.effects();
  }

  /** Cancels the newest task at the end of a trial, so that it does not go on. */
  async end(): Promise<void> {
    const { trial, task } = this;
    this.lateness?.end();
    if (task !== undefined && !this.isCanceled)
      await Promise.race([trial.client.cancel(trial.card.address, task.id, undefined), sleep(TIME_TO_BEGIN_MS)]);
  }
}
