/**
 * Runs the bystanders of a scenario, which are composites that no monitor watches. run-schedule.ts uses them in one of two ways. As a `crowd`, they end before
 * the schedule (`runAllToEnd`), and must still be known after it (`checkStillKnown`). As `hanging` ones, their commits are kept open throughout
 * (`startHanging`, `withholdResponse`, `endWithheldCalls`).
 */

import { valueInLogResponse } from '../../../../conformance/kit/contract/decision-log.ts';
import { ERROR_CODES } from '../../../../conformance/kit/contract/errors.ts';
import { reason } from '../../../../properties/results/reasons/index.ts';
import { errorResponse, type RpcAnswer, type RpcFields } from './calls.ts';
import type { Member } from './member.ts';
import { TIMES } from './scenario.ts';
import { stage } from './staging.ts';
import type { SystemTrial } from './trial.ts';
import { WatchedComposite } from './watched-composite.ts';

/** This many composites of a crowd are open at once. */
const BATCH = 10;
const POLL_MS = 50;
/** The numbers of bystanders begin beyond those that a scenario can have. */
const FIRST = 101;

export class Bystanders {
  private readonly trial: SystemTrial;
  private readonly all: readonly WatchedComposite[];
  /** The composites whose commit has been sent, each with the sinks that have received it. */
  private readonly hanging = new Map<WatchedComposite, Set<Member>>();
  private readonly waiting: ((answer: RpcAnswer) => void)[] = [];

  constructor(trial: SystemTrial, count: number) {
    const ttlMs = trial.grantedTtl(TIMES.unhurriedMs);
    this.trial = trial;
    this.all = Array.from(
      { length: count },
      (_, index) => new WatchedComposite(trial, { n: FIRST + index }, ttlMs, false),
    );
  }

  /** Runs all bystanders to their end, in batches. */
  async runAllToEnd(): Promise<void> {
    for (let count = 0; count < this.all.length && !this.trial.hasViolation; count += BATCH) {
      const batch = this.all.slice(count, count + BATCH);
      await this.submit(batch);
      if ((await this.pollUntilTrue(batch, (each) => this.hasOutcome(each))).length > 0)
        this.trial.fail(
          'SYSTEM-PROGRESS',
          `after ${count} composites, others do not end`,
          reason('system/stops-after-crowd', { count }),
          true,
        );
    }
  }

  /** Coordinator and log must still know how each of them has ended. */
  async checkStillKnown(): Promise<void> {
    const { trial, all } = this;
    const { deployment } = trial;
    const decided = (each: WatchedComposite) => (each.claimed?.state === 'ABORTED' ? 'ABORT' : 'COMMIT');
    const isLogged = async (each: WatchedComposite) => {
      const answer = await deployment.send(deployment.member('log'), 'log.read', each.register);
      return answer.kind === 'result' && valueInLogResponse(answer.result) === decided(each);
    };
    const isReported = async (each: WatchedComposite) => (await this.receiptOf(each)).state === each.claimed?.state;
    for (const [party, clause, isKept] of [
      ['log', 'CEF-THM-A1', isLogged],
      ['coordinator', 'CEF-COO-22', isReported],
    ] as const) {
      const lost = (await this.pollUntilTrue(all, isKept)).length;
      const saw = `after the restart, ${party} does not tell the end of ${lost} of ${all.length} earlier composites`;
      if (lost > 0) trial.fail(clause, saw, reason('system/restart-after-crowd', { party, count: all.length }), true);
    }
  }

  /** Resolves once each of them hangs, or the system has had its time to get there. */
  async startHanging(): Promise<void> {
    await this.submit(this.all);
    await this.pollUntilTrue(this.all, async (each) => this.hanging.has(each), 2 * this.trial.ttlMs);
  }

  /** Withholds the response to a bystander's commit, and to whatever the sink then asks the log about it. It returns undefined for any other call. */
  withholdResponse(from: Member, to: Member, method: string, params: RpcFields): Promise<RpcAnswer> | undefined {
    const composite = this.all.find(({ register }) => register.compositeId === params.compositeId);
    if (composite === undefined) return undefined;
    const committedSinks = this.hanging.get(composite) ?? new Set();
    if (method !== 'sink.commit' && !committedSinks.has(from)) return undefined;
    if (method === 'sink.commit' && !committedSinks.has(to)) {
      this.hanging.set(composite, committedSinks.add(to));
      void this.trial.deployment.send(to, method, params);
    }
    return new Promise((answer) => this.waiting.push(answer));
  }

  endWithheldCalls(): void {
    for (const answer of this.waiting.splice(0)) answer(errorResponse(ERROR_CODES.noReply, 'no reply'));
  }

  private async submit(batch: readonly WatchedComposite[]): Promise<void> {
    const { deployment } = this.trial;
    await stage(deployment, batch);
    for (const each of batch)
      await deployment.callOrThrow(deployment.member('coordinator'), 'coordinator.effectuate', each.given);
  }

  private async receiptOf({ register }: WatchedComposite): Promise<RpcFields> {
    const { deployment } = this.trial;
    const answer = await deployment.send(deployment.member('coordinator'), 'coordinator.receipt', register);
    return answer.kind === 'result' ? answer.result : {};
  }

  private async hasOutcome(composite: WatchedComposite): Promise<boolean> {
    composite.noteClaimedOutcome(await this.receiptOf(composite));
    return composite.claimed !== undefined;
  }

  /** Polls `holds` for each composite, and returns those for which it is still false once `ms` have passed without progress. */
  private async pollUntilTrue(
    composites: readonly WatchedComposite[],
    holds: (composite: WatchedComposite) => Promise<boolean>,
    ms = this.trial.closeMs + 2 * this.trial.ttlMs,
  ): Promise<readonly WatchedComposite[]> {
    const { trial } = this;
    const left = new Set(composites);
    for (let since = trial.now(); left.size > 0 && trial.now() < since + ms && !trial.isOver;) {
      await trial.pause(POLL_MS);
      for (const each of left) if ((await holds(each)) && left.delete(each)) since = trial.now();
    }
    return [...left];
  }
}
