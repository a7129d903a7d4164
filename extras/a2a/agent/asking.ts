/**
 * Asks the agent to compensate the newest task of a `TaskSequence`, and keeps the answers, which expectation-checker.ts then checks. questions.ts defines the
 * variants of the question, such as one under another idempotency key.
 */

import { sleep } from '../../../conformance/io/clock.ts';
import { NotApplicable } from '../../../conformance/io/could-not-run.ts';
import { compensationAnswerSchema } from '../../../model/delegation/extension.ts';
import type { A2aClient } from './a2a-client.ts';
import { type AnsweredQuestion, describeAnswer, isPending, isTransientFailure } from './answered-question.ts';
import type { SeenEffect } from './effects-probe.ts';
import { pauseMsOf, postponeMoment, probeShows } from './moments.ts';
import { type Question, questionRowOf } from './questions.ts';
import type { TaskSequence } from './task-sequence.ts';
import { type AgentTrial, FAST_PROBE_POLL_MS } from './trial.ts';

const RETRY_MS = 200;
const LONGEST_RETRY_MS = 2_000;
/** A question is retried this many times after transient failures. */
const TRANSIENT_RETRIES = 3;
/** These questions stand for several requests, which are sent concurrently. */
const CONCURRENT_QUESTIONS: Readonly<Partial<Record<Question, readonly Question[]>>> = {
  'many at once': Array(8).fill('many at once'),
  'under several keys at once': ['many at once', 'under the shortest key', 'under the longest key', 'many at once'],
};
/** An agent that takes one connection at a time may never let all requests come to their barrier. */
const BARRIER_MS = 500;

const hasReversal = (effects: readonly SeenEffect[]): boolean => effects.some(({ standing }) => !standing);

/** Returns a function that resolves once `count` callers have called it, or after `BARRIER_MS`. */
function barrier(count: number): () => Promise<void> {
  let left = count;
  const { promise: allHaveCome, resolve: open } = Promise.withResolvers<void>();
  const opened = Promise.race([allHaveCome, sleep(BARRIER_MS)]);
  return () => {
    if (--left === 0) open();
    return opened;
  };
}

export class CompensationAsker {
  /** The questions of the last `ask`, each with its newest answer. */
  asked: readonly AnsweredQuestion[] = [];
  private readonly trial: AgentTrial;
  private readonly sequence: TaskSequence;

  constructor(sequence: TaskSequence) {
    this.sequence = sequence;
    this.trial = sequence.trial;
  }

  async ask(question: Question): Promise<void> {
    this.trial.lastRequest = 'a question about compensation';
    const all = CONCURRENT_QUESTIONS[question] ?? [question];
    for (const each of all) this.sequence.noteQuestion(each);
    const together = all.length > 1 ? barrier(all.length) : undefined;
    this.asked = await Promise.all(all.map((each) => this.askOnce(each, together)));
  }

  /** Retries every question whose answer is "not yet" until the response timeout, and a transient failure a few times. */
  async retryUntilAnswered(): Promise<void> {
    const until = this.trial.now() + this.trial.responseTimeoutMs;
    for (let failedRounds = 0; this.trial.now() < until;) {
      const open = this.asked.filter(
        (each) => isPending(each) || (isTransientFailure(each) && failedRounds < TRANSIENT_RETRIES),
      );
      if (open.length === 0) return;
      if (open.some(isTransientFailure)) failedRounds++;
      const waits = open.map(({ answer }) => (answer?.type === 'pending' ? (answer.retryAfterMs ?? 0) : 0));
      await sleep(Math.min(LONGEST_RETRY_MS, Math.max(RETRY_MS * 2 ** failedRounds, ...waits)));
      this.asked = await Promise.all(
        this.asked.map((each) => (open.includes(each) ? this.askOnce(each.question) : each)),
      );
    }
  }

  private async askOnce(question: Question, together?: () => Promise<void>): Promise<AnsweredQuestion> {
    const { address } = this.trial.card;
    const row = questionRowOf(question);
    const subject = { ...this.sequence.subject, ...row.subject?.(this.sequence.subject) };
    const data = { type: 'compensate', ...subject, ...row.members };
    const client = this.clientFor(question);
    const id = `${this.trial.name}-question-${++this.trial.questions}`;
    const sent = this.sequence.addToReport('delegator', `asks for compensation${row.words}`);
    const reply = await client.askForCompensation(
      address,
      id,
      subject.taskId,
      data,
      question !== 'without the header',
      together,
    );
    const answer = reply.kind === 'message' ? compensationAnswerSchema.safeParse(reply.data).data : undefined;
    this.sequence.addToReport('agent', `answers: ${describeAnswer({ reply, answer })}`, 'message', sent);
    /** The agent has taken the question for an order, so the harness stops that task. */
    if (reply.kind === 'task') await client.cancel(address, reply.task.id, undefined);
    return { question, subject, reply, answer };
  }

  /**
   * Cancels the task, asks for compensation, and kills the agent once the probe sees an effect reversed. An agent may reverse in the cancel, in a question, or
   * in the background. If it reverses nothing, it is killed after its statement. `isLater` delays the kill until the next reversal may be under way.
   */
  async killInTheReversal(isLater: boolean): Promise<void> {
    if (!this.trial.hasProbe) throw new NotApplicable('only a probe sees the moment of a reversal: give --probe');
    let isOver = false;
    const asking = async () => {
      this.sequence.addToReport('delegator', 'cancels the task');
      await this.trial.client.cancel(
        this.trial.card.address,
        this.sequence.taskId,
        this.sequence.cancelMetadata('right'),
      );
      while (!isOver && isPending(await this.askOnce('as it should be'))) await sleep(RETRY_MS);
      isOver = true;
    };
    const watching = async () => {
      const { trial, sequence } = this;
      const until = trial.now() + trial.responseTimeoutMs;
      sequence.timing.dueAt = trial.now();
      while (!isOver && trial.now() < until && !(await probeShows(sequence, hasReversal)))
        await sleep(FAST_PROBE_POLL_MS);
      if (isLater) await postponeMoment(sequence, pauseMsOf(sequence));
      isOver = true;
      const startedAt = trial.now();
      await trial.kill(async () => sequence.timing.afterKillInReversal(startedAt, await sequence.effects()));
    };
    await Promise.all([asking(), watching()]);
  }

  /** Whether the task is visible with the user's credentials, but not with those of `question`. A caller that can see the task may also cancel it. */
  async isHiddenFrom(question: Question): Promise<boolean> {
    const { trial, sequence } = this;
    if (Object.keys(trial.service.headers).length === 0 || (await sequence.poll()) === undefined) return false;
    return (await this.clientFor(question).getTask(trial.card.address, sequence.taskId)).kind !== 'task';
  }

  private clientFor(question: Question): A2aClient {
    const { trial } = this;
    const headers = questionRowOf(question).headers?.(trial.service.headers);
    return headers === undefined ? trial.client : trial.clientWith(headers);
  }
}
