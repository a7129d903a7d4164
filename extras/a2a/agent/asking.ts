/** Asks an agent for the compensation of a task, and keeps the answers. */

import { sleep } from '../../../conformance/io/clock.ts';
import { NotApplicable } from '../../../conformance/io/could-not-run.ts';
import { compensationAnswerSchema } from '../../../model/delegation/extension.ts';
import type { A2aClient } from './a2a-client.ts';
import { type Asked, answerWords, isAccident, isPending } from './asked.ts';
import type { Lane } from './lane.ts';
import { type Question, rowOf } from './questions.ts';
import { type AgentTrial, WATCH_MS } from './trial.ts';

const RETRY_MS = 200;
const LONGEST_RETRY_MS = 2_000;
/** So often a question is repeated that gets no answer at all. */
const ACCIDENTS = 3;
const AT_ONCE: Readonly<Partial<Record<Question, readonly Question[]>>> = {
  'many at once': Array(8).fill('many at once'),
  'under several keys at once': ['many at once', 'under the shortest key', 'under the longest key', 'many at once'],
};
/** An agent that takes one connection at a time may never let all requests come to their barrier. */
const BARRIER_MS = 500;

/** Each of `count` requests waits for the others. */
function barrier(count: number): () => Promise<void> {
  let left = count;
  const { promise: allHaveCome, resolve: open } = Promise.withResolvers<void>();
  const opened = Promise.race([allHaveCome, sleep(BARRIER_MS)]);
  return () => {
    if (--left === 0) open();
    return opened;
  };
}

export class Asking {
  /** What the last step asked, in every answer so far. */
  asked: readonly Asked[] = [];
  private readonly trial: AgentTrial;
  private readonly lane: Lane;

  constructor(lane: Lane) {
    this.lane = lane;
    this.trial = lane.trial;
  }

  async ask(question: Question): Promise<void> {
    this.trial.lastRequest = 'a question about compensation';
    const all = AT_ONCE[question] ?? [question];
    for (const each of all) this.lane.asks(each);
    const together = all.length > 1 ? barrier(all.length) : undefined;
    this.asked = await Promise.all(all.map((each) => this.askOnce(each, together)));
  }

  /**
   * Repeats every question whose answer is "not yet", for as long as patience lasts. What is no answer may be an
   * accident, so that is repeated a few times.
   */
  async settle(): Promise<void> {
    const until = this.trial.now() + this.trial.responseTimeoutMs;
    for (let accidents = 0; this.trial.now() < until;) {
      const open = this.asked.filter((each) => isPending(each) || (isAccident(each) && accidents < ACCIDENTS));
      if (open.length === 0) return;
      if (open.some(isAccident)) accidents++;
      const waits = open.map(({ answer }) => (answer?.type === 'pending' ? (answer.retryAfterMs ?? 0) : 0));
      await sleep(Math.min(LONGEST_RETRY_MS, Math.max(RETRY_MS * 2 ** accidents, ...waits)));
      this.asked = await Promise.all(
        this.asked.map((each) => (open.includes(each) ? this.askOnce(each.question) : each)),
      );
    }
  }

  private async askOnce(question: Question, together?: () => Promise<void>): Promise<Asked> {
    const { address } = this.trial.card;
    const row = rowOf(question);
    const subject = { ...this.lane.subject, ...row.subject?.(this.lane.subject) };
    const data = { type: 'compensate', ...subject, ...row.members };
    const client = this.clientFor(question);
    const id = `${this.trial.name}-question-${++this.trial.questions}`;
    const sent = this.lane.tell('delegator', `asks for compensation${row.words}`);
    const reply = await client.question(address, id, subject.taskId, data, question !== 'without the header', together);
    const answer = reply.kind === 'message' ? compensationAnswerSchema.safeParse(reply.data).data : undefined;
    this.lane.tell('agent', `answers: ${answerWords({ reply, answer })}`, 'message', sent);
    /** It was taken for work, which must not go on. */
    if (reply.kind === 'task') await client.cancel(address, reply.task.id, undefined);
    return { question, subject, reply, answer };
  }

  /**
   * An agent may reverse in the cancel, in a question, or in the background. If it reverses nothing, it is killed after
   * its statement. `isLater`: not at the first reversal, but when the next one may be under way.
   */
  async killInTheReversal(isLater: boolean): Promise<void> {
    if (!this.trial.hasProbe) throw new NotApplicable('only a probe sees the moment of a reversal: give --probe');
    let isOver = false;
    const asking = async () => {
      this.lane.tell('delegator', 'cancels the task');
      await this.trial.client.cancel(this.trial.card.address, this.lane.taskId, this.lane.revocation('right'));
      while (!isOver && isPending(await this.askOnce('as it should be'))) await sleep(RETRY_MS);
      isOver = true;
    };
    const watching = async () => {
      const until = this.trial.now() + this.trial.responseTimeoutMs;
      while (!isOver && this.trial.now() < until && (await this.lane.effects()).every(({ standing }) => standing))
        await sleep(WATCH_MS);
      if (isLater) await sleep(this.trial.longestCallMs / 4);
      isOver = true;
      await this.trial.kill();
    };
    await Promise.all([asking(), watching()]);
  }

  /** Whether the agent shows the task to its caller, and not to the one who asks so. If not, that one may cancel it too. */
  async isHiddenFrom(question: Question): Promise<boolean> {
    const { trial, lane } = this;
    if (Object.keys(trial.service.headers).length === 0 || (await lane.look()) === undefined) return false;
    return (await this.clientFor(question).look(trial.card.address, lane.taskId)).kind !== 'task';
  }

  private clientFor(question: Question): A2aClient {
    const { trial } = this;
    const headers = rowOf(question).headers?.(trial.service.headers);
    return headers === undefined ? trial.client : trial.clientWith(headers);
  }
}
