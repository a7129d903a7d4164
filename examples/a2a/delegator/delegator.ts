/**
 * Hands tasks to agents of other organizations, and keeps the budget of a revoked one until its effects are accounted
 * for. Everything is written down before it is sent, so a crash at any point only means that `settle` asks again.
 */
import { randomBytes, randomUUID } from 'node:crypto';
import { type Task, TaskState, taskStateToJSON } from '@a2a-js/sdk';
import { TaskNotFoundError } from '@a2a-js/sdk/errors';
import {
  COMPENSATION_URI,
  type CompensationAnswer,
  compensationAnswerSchema,
  type ExtensionParams,
} from 'composite-finality/a2a';
import type { JWK } from 'jose';
import { AgentLink, type Subject, TakenForWork } from './agent-link.ts';
import { Evidence } from './evidence.ts';
import { type Delegation, isOpen, type Records } from './records.ts';

/** Card keys by organization, from a contract or a registry. An empty list: the organization is not trusted any more. */
export type Trust = Readonly<Record<string, readonly JWK[]>>;

export interface Order {
  /** Chosen by the caller if it wants to name the delegation. */
  readonly id?: string;
  readonly agent: string;
  readonly organization: string;
  readonly text: string;
  readonly budget: number;
  /** Only if the task cannot have an effect. If in doubt, it can. */
  readonly isReadOnly: boolean;
}

const ENDED: readonly TaskState[] = [
  TaskState.TASK_STATE_COMPLETED,
  TaskState.TASK_STATE_FAILED,
  TaskState.TASK_STATE_CANCELED,
  TaskState.TASK_STATE_REJECTED,
];
const COMPLETED = taskStateToJSON(TaskState.TASK_STATE_COMPLETED);

export class Delegator {
  readonly records: Records;
  readonly evidence = new Evidence();
  readonly #trust: Trust;

  constructor(records: Records, trust: Trust) {
    this.records = records;
    this.#trust = trust;
  }

  /** Returns the id of the delegation, which is also the A2A context of its task. */
  async delegate({ id = randomUUID(), agent, organization, text, budget, isReadOnly }: Order): Promise<string> {
    const link = await this.connect(agent);
    this.records.add({ id, agent, endpoint: link.endpoint, organization, budget, isReadOnly });
    // Without an answer the task may have begun all the same: `settle` looks for it.
    const task = await link.begin(text, id).catch(() => undefined);
    if (task !== undefined) this.hear(id, task);
    return id;
  }

  /** Revokes the task: from here on the budget is free only if the agent accounts for the effects, or a person does. */
  async cancel(id: string): Promise<void> {
    const { isReadOnly } = this.records.get(id);
    if (!isReadOnly) this.records.open(id, newKey());
    this.records.revoke(id);
    await this.settle(id);
  }

  /** For a person, after other evidence: a letter, a call, a refund on the bank statement. */
  writeOff(id: string, who: string, why: string): void {
    if (!this.records.writeOff(id, `Written off by ${who}: ${why}`)) throw new Error(`${id} has no open obligation`);
  }

  /** One round of questions about one delegation. Repeat it for as long as the budget is held. */
  async settle(id: string): Promise<void> {
    try {
      const link = await this.connect(this.records.get(id).agent);
      const given = await this.followTask(id, link);
      const now = this.records.get(id);
      if (isOpen(now) && now.ended !== null) await this.askAbout(now, link, given);
    } catch (error) {
      this.fail(id, error);
    }
  }

  /** An error frees nothing. A person takes over if asking again cannot help. */
  fail(id: string, error: unknown): void {
    const to =
      error instanceof IdentityLost || error instanceof TakenForWork ? 'escalated' : 'compensation_unconfirmed';
    this.records.move(id, to, error instanceof Error ? error.message : String(error));
  }

  connect(agent: string): Promise<AgentLink> {
    return AgentLink.to(agent);
  }

  /** Finds out whether the task has ended, and cancels it if it is revoked. Returns what the cancel has brought back. */
  async followTask(id: string, link: AgentLink): Promise<CompensationAnswer | undefined> {
    if (this.records.get(id).taskId === null) {
      const found = await link.find(id);
      if (found !== undefined) this.hear(id, found);
    }
    const delegation = this.records.get(id);
    return delegation.ended === null ? this.refresh(delegation, link) : undefined;
  }

  async refresh(delegation: Delegation, link: AgentLink): Promise<CompensationAnswer | undefined> {
    const { id, taskId, key, organization, isRevoked } = delegation;
    if (taskId === null) return undefined;
    let given: CompensationAnswer | undefined;
    if (isRevoked) {
      // The answer may be the task or an error, and neither says more than a look at the task does.
      const task = await link.cancel({ organization, taskId, key }).catch(() => undefined);
      if (task?.id === taskId) this.hear(id, task);
      given = compensationAnswerSchema.safeParse(task?.metadata?.[COMPENSATION_URI]).data;
    }
    try {
      const task = await link.look(taskId);
      if (task.id === taskId) this.hear(id, task);
    } catch (error) {
      if (!isRevoked || !(error instanceof TaskNotFoundError)) throw error;
      this.records.hearEnd(id, 'TASK_NOT_FOUND');
    }
    return given;
  }

  hear(id: string, task: Task): void {
    this.records.hearTask(id, task.id);
    const state = task.status?.state;
    if (state === undefined || !ENDED.includes(state)) return;
    const ended = taskStateToJSON(state);
    // The obligation first: after a crash in between, the task is looked at again.
    if (this.owesCompensation(id, ended)) this.records.open(id, newKey());
    this.records.hearEnd(id, ended);
  }

  owesCompensation(id: string, ended: string): boolean {
    return ended !== COMPLETED && !this.records.get(id).isReadOnly;
  }

  async askAbout(delegation: Delegation, link: AgentLink, given?: CompensationAnswer): Promise<void> {
    const { id, agent, organization, taskId, key } = delegation;
    if (taskId === null || key === null) return;
    // Others would take the question for a new task.
    if (!link.hasExtension)
      return this.records.move(id, 'compensation_unconfirmed', 'The agent cannot be asked: find out what it has done');

    await this.keysOf(delegation, link);
    const subject: Subject = { organization, taskId, key };
    const answer = given?.type === 'statement' ? given : await link.askForCompensation(subject);
    if (answer.type !== 'statement')
      return this.records.move(id, 'compensation_unconfirmed', `The agent has answered ${JSON.stringify(answer)}`);

    // A key may have been revoked since.
    const params = await this.keysOf(delegation, await this.connect(agent));
    const { statement, text } = await this.evidence.counted(answer.jws, params, delegation);
    if (statement.type === 'not_compensated') this.records.move(id, 'escalated', 'Not everything was reversed', text);
    else this.records.move(id, 'discharged', statement.type, text);
  }

  async keysOf({ organization, agent, endpoint }: Delegation, { card }: AgentLink): Promise<ExtensionParams> {
    const cardKeys = this.#trust[organization] ?? [];
    if (cardKeys.length === 0) throw new IdentityLost();
    const params = await this.evidence.trustedParams(card, organization, cardKeys);
    if (!card.supportedInterfaces.some(({ url }) => url === endpoint))
      throw new Error('The card is that of another agent');
    if (!this.records.isNewest(agent, params.serial)) throw new Error('The card is an old one');
    if (params.identityLost === true) throw new IdentityLost();
    return params;
  }
}

export class IdentityLost extends Error {
  override readonly message = 'The agent has lost its identity';
}

const newKey = () => randomBytes(24).toString('base64url');
