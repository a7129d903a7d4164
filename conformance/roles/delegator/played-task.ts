/** One task at the played agent: what has arrived about it, and what is answered under the conduct that a case wants. */
import { COMPENSATION_URI } from '../../../model/delegation/extension.ts';
import { TERMINAL_STATUSES, type TerminalStatus } from '../../../model/delegation/words.ts';
import { type Card, keyListedIn } from './cards.ts';
import { type Accident, AT_FIRST, type TaskConduct } from './conduct.ts';
import { contentOf, isStated, type Stated, statementOf } from './statements.ts';
import type { DelegationWitness } from './witness.ts';

/** The result of a call, or what comes instead. */
export type Reply = object | Accident;

const hasEnded = (task: TaskConduct['task']): task is TerminalStatus => TERMINAL_STATUSES.some((end) => end === task);

export class PlayedTask {
  readonly id: string;
  readonly witness: DelegationWitness;
  /** The keys of the cancels and questions, in their order. */
  readonly cancels: (string | undefined)[] = [];
  readonly questions: string[] = [];
  /** Tasks that became of questions, and whether each was canceled. */
  readonly strays = new Map<string, boolean>();
  /** Of the effects in the last statement that counts. */
  references: readonly string[] = [];
  /** How often it was ordered. */
  orders = 0;
  contextId = '';
  private conduct: TaskConduct = AT_FIRST;
  private readonly agent: { card: Card };

  constructor(id: string, witness: DelegationWitness, agent: { card: Card }) {
    this.id = id;
    this.witness = witness;
    this.agent = agent;
  }

  behave(conduct: Partial<TaskConduct>): void {
    const { task = this.conduct.task } = conduct;
    if (task !== this.conduct.task) {
      if (hasEnded(task)) this.witness.ended(task);
      else this.witness.met('organization', 'state', task);
    }
    if (conduct.hasEffect === true) this.witness.tookEffect();
    this.conduct = { ...this.conduct, ...conduct };
  }

  /** An order arrives. `answerToTheOrder` may be asked several times for it, while the answer is withheld. */
  ordered(contextId: string): void {
    this.orders++;
    this.contextId = contextId;
    this.witness.began();
    if (this.conduct.hasEffect) this.witness.tookEffect();
  }

  answerToTheOrder(): Reply {
    const { onOrder } = this.conduct;
    if (onOrder === 'the task') return { task: this.view() };
    this.witness.met('organization', 'answer', onOrder);
    return onOrder;
  }

  /** `id`: its own, or one of `strays`. */
  looked(id = this.id): Reply {
    if (id !== this.id) return this.stray(id);
    return this.conduct.onLook === 'the task' ? this.view() : this.conduct.onLook;
  }

  canceled(id: string, key: string | undefined): Reply {
    if (id !== this.id) {
      this.strays.set(id, true);
      this.witness.met('delegator', 'cancel of the new task');
      return this.stray(id);
    }
    this.cancels.push(key);
    this.witness.canceled();
    const { onCancel } = this.conduct;
    if (onCancel.startsWith('canceled')) this.end('canceled');
    else this.witness.met('organization', 'answer to the cancel', onCancel);
    const withStatement = (stated: Stated) =>
      key === undefined ? this.view() : { ...this.view(), metadata: { [COMPENSATION_URI]: this.state(stated, key) } };
    switch (onCancel) {
      case 'canceled':
      case 'the task as it is':
        return this.view();
      case 'canceled, with a receipt':
        return withStatement('a receipt');
      case 'canceled, with a refusal':
        return withStatement('a refusal');
      case 'the task as it is, with a declaration':
        return withStatement('a declaration');
      case 'TaskNotCancelableError, since it has just completed':
        this.end('completed');
        return 'TaskNotCancelableError';
      default:
        return onCancel;
    }
  }

  asked(key: string): Reply {
    const { onQuestion } = this.conduct;
    this.questions.push(key);
    this.witness.asked(key);
    const number = `${this.id}-${this.questions.length}`;
    const message = { messageId: `answer-${number}`, role: 'ROLE_AGENT', parts: [{ text: '-' }] };
    const answered = (data: object) => ({
      message: { ...message, extensions: [COMPENSATION_URI], metadata: { [COMPENSATION_URI]: data } },
    });
    if (isStated(onQuestion)) return answered(this.state(onQuestion, key));
    this.witness.met('organization', 'answer', onQuestion);
    switch (onQuestion) {
      case 'not yet':
        return answered({ type: 'pending', reason: 'reversing' });
      case 'not yet, another agent is at work':
        return answered({ type: 'pending', reason: 'waiting_for_others' });
      case 'the error malformed':
      case 'the error other_organization':
      case 'the error unknown_task':
        return answered({ type: 'error', code: onQuestion.replace('the error ', '') });
      case 'a message without data':
        return { message: { ...message, parts: [{ text: 'Compensated: every order was reversed.' }] } };
      case 'a new task':
        this.strays.set(`stray-${number}`, false);
        return { task: this.stray(`stray-${number}`) };
      default:
        return onQuestion;
    }
  }

  /** Only a statement that counts reverses anything. */
  private state(stated: Stated, key: string): object {
    const { flaw, wrongCard } = this.conduct;
    if (flaw === null && wrongCard === null) {
      const { says, effects = [] } = contentOf(stated);
      this.references = effects.map(({ reference }) => reference);
      this.witness.stated(key, says);
    } else this.witness.met('organization', 'answer', flaw === null ? stated : `${stated} ${flaw}`);
    if (wrongCard !== null && wrongCard !== this.agent.card) {
      this.agent.card = wrongCard;
      this.witness.met('organization', 'card', wrongCard);
    }
    return {
      type: 'statement',
      jws: statementOf(stated, flaw, { taskId: this.id, key }, keyListedIn(this.agent.card)),
    };
  }

  private end(task: TerminalStatus): void {
    if (!hasEnded(this.conduct.task)) this.behave({ task });
  }

  private view(): object {
    const status = { state: `TASK_STATE_${this.conduct.task.toUpperCase()}` };
    return { id: this.id, contextId: this.contextId, status };
  }

  private stray(id: string): object {
    const status = { state: this.strays.get(id) === true ? 'TASK_STATE_CANCELED' : 'TASK_STATE_WORKING' };
    return { id, contextId: 'of-a-question', status };
  }
}
