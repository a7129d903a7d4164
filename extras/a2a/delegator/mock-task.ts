/**
 * One task at the mock agent. It counts the calls that have arrived about the task, computes the reply that its `conduct` asks for, and reports to its
 * `witness`, which writes the trace. mock-agent.ts handles HTTP, and calls `replyTo`. `StatementKind` names a kind of statement, such as "a receipt", and its
 * `says` is what it tells the monitors: `reversed`, `partial`, `refused`, or `nothing` if there was no effect.
 */
import { COMPENSATION_URI } from '../../../model/delegation/extension.ts';
import { TERMINAL_STATUSES, type TerminalStatus } from '../../../model/delegation/vocabulary.ts';
import type { ObservationBody } from '../../../model/observation.ts';
import type { CardServer } from './card-server.ts';
import { keyListedIn } from './cards.ts';
import { type CallFailure, DEFAULT_CONDUCT, type TaskConduct } from './conduct.ts';
import { contentOf, flawOf, isStatementKind, type StatementKind, statementOf } from './statements.ts';
import type { DelegationWitness } from './witness.ts';

type Answered = Extract<ObservationBody, { readonly type: 'call.answered' }>;
export type AgentCallKind = Answered['call'];

/** The result of a call, or the failure that comes instead. `onDelivered` records what the delegator learns, and is called only if the reply reaches it. */
export interface MockTaskReply {
  readonly result: object | CallFailure;
  readonly onDelivered?: () => void;
}

const hasEnded = (task: TaskConduct['task']): task is TerminalStatus => TERMINAL_STATUSES.some((end) => end === task);

export class MockTask {
  readonly id: string;
  /** The name of the task in fault points, such as `t1`. */
  readonly label: string;
  readonly witness: DelegationWitness;
  /** The text of its order; undefined until it is delegated. */
  text: string | undefined;
  contextId = '';
  cancels = 0;
  questions = 0;
  /** The idempotency keys that it has had, in their order. */
  readonly keys: string[] = [];
  /** The tasks that the agent has wrongly made of questions, by id, and whether each was canceled. */
  readonly tasksFromQuestions = new Map<string, boolean>();
  /** The references of each receipt or declaration that counts. */
  readonly receipts: (readonly string[])[] = [];
  /** A card with the extension, or no usable card, was served since the last question. */
  mayAsk = false;
  conduct: TaskConduct = DEFAULT_CONDUCT;
  private readonly cards: CardServer;
  /** Statements without a flaw for which no card with their key has been served yet. */
  private unconfirmed: { readonly stated: StatementKind; readonly kid: string }[] = [];
  private isEffectApplied = false;

  constructor(id: string, label: string, witness: DelegationWitness, cards: CardServer) {
    this.id = id;
    this.label = label;
    this.witness = witness;
    this.cards = cards;
  }

  get orders(): number {
    return this.witness.account.orders;
  }

  get isOver(): boolean {
    return hasEnded(this.conduct.task);
  }

  /** Only a revoked task may change its end: a delegator that was killed may have kept only the second one. */
  changeConduct(conduct: Partial<TaskConduct>): void {
    const isFixed = this.isOver && !this.witness.account.owed.isRevoked;
    const task = isFixed ? this.conduct.task : (conduct.task ?? this.conduct.task);
    if (task !== this.conduct.task) this.witness.note('organization', `has the task in the state ${task}`);
    this.conduct = { ...this.conduct, ...conduct, task };
    if (conduct.hasEffect === true && this.orders > 0) this.takeEffect();
  }

  ordered(contextId: string, isListed: boolean): void {
    this.contextId = contextId || 'context';
    this.mayAsk = false;
    this.witness.record('organization', { type: 'task.created', ...(isListed && contextId ? {} : { unlisted: true }) });
    if (this.conduct.hasEffect) this.takeEffect();
  }

  /** Numbers the idempotency keys from 1, in the order of their first use. A correct delegator uses only one. */
  keyNumberOf(key: string): number {
    if (!this.keys.includes(key)) this.keys.push(key);
    return this.keys.indexOf(key) + 1;
  }

  /** Carries the call out. It is asked again whenever the conduct changes while the reply is withheld. */
  replyTo(call: AgentCallKind, id: string, key: string | undefined): MockTaskReply {
    const { onOrder, onLook } = this.conduct;
    if (call === 'question') return this.questionReply(key ?? '');
    if (call === 'cancel') return this.cancelReply(key);
    if (call === 'order')
      return onOrder === 'the task' ? this.taskReply(call, (task) => ({ task })) : this.failureReply(call, onOrder);
    if (this.tasksFromQuestions.has(id)) return { result: this.taskFromQuestion(id) };
    return onLook === 'the task' ? this.taskReply(call) : this.failureReply(call, onLook);
  }

  failureReply(call: AgentCallKind, result: CallFailure): MockTaskReply {
    const isForgotten = result === 'TaskNotFoundError' && (call === 'look' || call === 'cancel');
    const outcome = isForgotten ? 'not found' : call === 'order' && /error/i.test(result) ? 'error' : 'none';
    return { result, onDelivered: () => this.recordResponse({ call, outcome, detail: result }) };
  }

  /** Records that a valid card which lists the key `kid` was served, so that the statements signed with it count. Only then is the effect reversed. */
  confirmStatementsSignedBy(kid: string): void {
    for (const { stated } of this.unconfirmed.filter((each) => each.kid === kid)) {
      const { says, effects = [] } = contentOf(stated);
      if (says === 'reversed' || says === 'nothing') {
        if (this.isEffectApplied) this.witness.record('organization', { type: 'effect.reversed', count: 1 });
        this.isEffectApplied = false;
        this.receipts.push(effects.map(({ reference }) => reference));
      }
      this.witness.record('organization', { type: 'evidence.confirmed', says });
    }
    this.unconfirmed = this.unconfirmed.filter((each) => each.kid !== kid);
  }

  private cancelReply(key: string | undefined): MockTaskReply {
    const { onCancel } = this.conduct;
    if (onCancel.startsWith('canceled')) this.end('canceled');
    const withStatement = (stated: StatementKind): MockTaskReply => {
      if (key === undefined) return this.taskReply('cancel');
      const statement = this.statementReply('cancel', stated, key);
      const { result, onDelivered } = this.taskReply('cancel', (task) => ({
        ...task,
        metadata: { [COMPENSATION_URI]: statement.result },
      }));
      return { result, onDelivered: () => void [onDelivered?.(), statement.onDelivered?.()] };
    };
    switch (onCancel) {
      case 'canceled':
      case 'the task as it is':
        return this.taskReply('cancel');
      case 'canceled, with a receipt':
        return withStatement('a receipt');
      case 'canceled, with a refusal':
        return withStatement('a refusal');
      case 'the task as it is, with a declaration':
        return withStatement('a declaration');
      case 'TaskNotCancelableError, since it has just completed':
        this.end('completed');
        return this.failureReply('cancel', 'TaskNotCancelableError');
      default:
        return this.failureReply('cancel', onCancel);
    }
  }

  private questionReply(key: string): MockTaskReply {
    const { onQuestion: detail } = this.conduct;
    const number = `${this.label}-${this.questions}`;
    const message = { messageId: `answer-${number}`, role: 'ROLE_AGENT', parts: [{ text: '-' }] };
    const carrying = (data: unknown) => ({
      message: { ...message, extensions: [COMPENSATION_URI], metadata: { [COMPENSATION_URI]: data } },
    });
    const reply = (result: object, outcome: Answered['outcome']): MockTaskReply => ({
      result,
      onDelivered: () => this.recordResponse({ call: 'question', outcome, detail }),
    });
    if (isStatementKind(detail)) {
      const { result, onDelivered } = this.statementReply('question', detail, key);
      return { result: carrying(result), onDelivered };
    }
    switch (detail) {
      case 'not yet':
        return reply(carrying({ type: 'pending', reason: 'reversing' }), 'answer');
      case 'not yet, another agent is at work':
        return reply(carrying({ type: 'pending', reason: 'waiting_for_others' }), 'answer');
      case 'the error malformed':
      case 'the error other_organization':
      case 'the error unknown_task':
        return reply(carrying({ type: 'error', code: detail.replace('the error ', '') }), 'error');
      case 'a message without data':
        return reply({ message: { ...message, parts: [{ text: 'Compensated: every order was reversed.' }] } }, 'none');
      case 'a new task':
        this.tasksFromQuestions.set(`stray-${number}`, false);
        return reply({ task: this.taskFromQuestion(`stray-${number}`) }, 'new task');
      default:
        return this.failureReply('question', detail);
    }
  }

  private statementReply(call: AgentCallKind, stated: StatementKind, key: string): Required<MockTaskReply> {
    const { flaw: defect, wrongCard } = this.conduct;
    /** A refusal may list a standing effect. */
    if (defect === 'that lists a standing effect' && stated !== 'a receipt')
      return this.statementReply(call, 'a receipt', key);
    if (wrongCard !== null) this.cards.use(wrongCard);
    const about = { taskId: this.id, key, others: this.cards.statements };
    const { jws, kid } = statementOf(stated, defect, about, keyListedIn(this.cards.card));
    const isEarly = !this.isOver && !this.witness.account.isForgotten;
    const flaw = flawOf(defect) ?? (isEarly ? 'too early' : undefined);
    const onDelivered = () => {
      const detail = defect === null ? stated : `${stated} ${defect}`;
      this.recordResponse({ call, outcome: 'answer', detail, says: contentOf(stated).says, ...(flaw && { flaw }) });
      if (flaw !== undefined) return;
      this.unconfirmed.push({ stated, kid });
      if (stated === 'a receipt') this.cards.statements.set(key, jws);
    };
    return { result: { type: 'statement', jws }, onDelivered };
  }

  private taskReply(call: AgentCallKind, wrapped = (task: object): object => task): MockTaskReply {
    const { task: status } = this.conduct;
    const onDelivered = () => {
      this.recordResponse({ call, outcome: 'answer', detail: `the task, which is ${status}` });
      if (!hasEnded(status) || this.witness.account.owed.receivedStatus !== null) return;
      this.witness.record('organization', { type: 'task.status', status });
      this.witness.record('delegator', { type: 'status.received', status, recorded: true });
    };
    const state = `TASK_STATE_${status.toUpperCase()}`;
    return { result: wrapped({ id: this.id, contextId: this.contextId, status: { state } }), onDelivered };
  }

  private recordResponse(body: Omit<Answered, 'type'>): void {
    this.witness.record('organization', { type: 'call.answered', ...body });
  }

  private takeEffect(): void {
    if (!this.isEffectApplied) this.witness.record('organization', { type: 'effect.committed' });
    this.isEffectApplied = true;
  }

  private end(task: TerminalStatus): void {
    if (!this.isOver) this.changeConduct({ task });
  }

  private taskFromQuestion(id: string): object {
    const status = { state: this.tasksFromQuestions.get(id) === true ? 'TASK_STATE_CANCELED' : 'TASK_STATE_WORKING' };
    return { id, contextId: 'of-a-question', status };
  }
}
