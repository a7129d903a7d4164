/** Composites that no monitor watches: a crowd that has ended before the schedule, or ones that hang throughout it. */

import { valueIn } from '../../../../conformance/kit/contract/decision-log.ts';
import { ERROR_CODES } from '../../../../conformance/kit/contract/errors.ts';
import { reason } from '../../../../properties/results/reasons/index.ts';
import { type Answer, failure, type Members } from './calls.ts';
import type { Member } from './member.ts';
import { TIMES } from './scenario.ts';
import { stage } from './staging.ts';
import type { SystemTrial } from './trial.ts';
import { WatchedComposite } from './watched-composite.ts';

/** So many are open at once. */
const BATCH = 10;
const LOOK_MS = 50;
/** Beyond the numbers of a scenario. */
const FIRST = 101;

export class Bystanders {
  private readonly trial: SystemTrial;
  private readonly all: readonly WatchedComposite[];
  /** Those whose commit has been sent, each with the sinks that have it. */
  private readonly hanging = new Map<WatchedComposite, Set<Member>>();
  private readonly waiting: ((answer: Answer) => void)[] = [];

  constructor(trial: SystemTrial, count: number) {
    const ttlMs = trial.grantedTtl(TIMES.unhurriedMs);
    this.trial = trial;
    this.all = Array.from(
      { length: count },
      (_, index) => new WatchedComposite(trial, { n: FIRST + index }, ttlMs, false),
    );
  }

  /** Lets them all come to their end. */
  async pass(): Promise<void> {
    for (let count = 0; count < this.all.length && !this.trial.isBroken; count += BATCH) {
      const batch = this.all.slice(count, count + BATCH);
      await this.give(batch);
      if ((await this.without(batch, (each) => this.hasOutcome(each))).length > 0)
        this.trial.fail(
          'SYSTEM-PROGRESS',
          `after ${count} composites, others do not end`,
          reason('system/stops-after-crowd', { count }),
          true,
        );
    }
  }

  /** Coordinator and log must still know how each of them has ended. */
  async checkKept(): Promise<void> {
    const { trial, all } = this;
    const { deployment } = trial;
    const decided = (each: WatchedComposite) => (each.claimed?.state === 'ABORTED' ? 'ABORT' : 'COMMIT');
    const isLogged = async (each: WatchedComposite) => {
      const answer = await deployment.send(deployment.member('log'), 'log.read', each.register);
      return answer.kind === 'result' && valueIn(answer.result) === decided(each);
    };
    const isReported = async (each: WatchedComposite) => (await this.receiptOf(each)).state === each.claimed?.state;
    for (const [party, clause, isKept] of [
      ['log', 'CEF-THM-A1', isLogged],
      ['coordinator', 'CEF-COO-22', isReported],
    ] as const) {
      const lost = (await this.without(all, isKept)).length;
      const saw = `after the restart, ${party} does not tell the end of ${lost} of ${all.length} earlier composites`;
      if (lost > 0) trial.fail(clause, saw, reason('system/restart-after-crowd', { party, count: all.length }), true);
    }
  }

  /** Resolves once each of them hangs, or the system has had its time to get there. */
  async hang(): Promise<void> {
    await this.give(this.all);
    await this.without(this.all, async (each) => this.hanging.has(each), 2 * this.trial.ttlMs);
  }

  /** Keeps a commit open, and what the sink then asks the log. Undefined for any other call. */
  held(from: Member, to: Member, method: string, params: Members): Promise<Answer> | undefined {
    const composite = this.all.find(({ register }) => register.compositeId === params.compositeId);
    if (composite === undefined) return undefined;
    const told = this.hanging.get(composite) ?? new Set();
    if (method !== 'sink.commit' && !told.has(from)) return undefined;
    if (method === 'sink.commit' && !told.has(to)) {
      this.hanging.set(composite, told.add(to));
      void this.trial.deployment.send(to, method, params);
    }
    return new Promise((answer) => this.waiting.push(answer));
  }

  letGo(): void {
    for (const answer of this.waiting.splice(0)) answer(failure(ERROR_CODES.noReply, 'no reply'));
  }

  private async give(batch: readonly WatchedComposite[]): Promise<void> {
    const { deployment } = this.trial;
    await stage(deployment, batch);
    for (const each of batch)
      await deployment.ask(deployment.member('coordinator'), 'coordinator.effectuate', each.given);
  }

  private async receiptOf({ register }: WatchedComposite): Promise<Members> {
    const { deployment } = this.trial;
    const answer = await deployment.send(deployment.member('coordinator'), 'coordinator.receipt', register);
    return answer.kind === 'result' ? answer.result : {};
  }

  private async hasOutcome(composite: WatchedComposite): Promise<boolean> {
    composite.receipt(await this.receiptOf(composite));
    return composite.claimed !== undefined;
  }

  /** Those of which `holds` has not become true, once none has followed for `ms`. */
  private async without(
    composites: readonly WatchedComposite[],
    holds: (composite: WatchedComposite) => Promise<boolean>,
    ms = this.trial.closeMs + 2 * this.trial.ttlMs,
  ): Promise<readonly WatchedComposite[]> {
    const { trial } = this;
    const left = new Set(composites);
    for (let since = trial.now(); left.size > 0 && trial.now() < since + ms && !trial.isOver;) {
      await trial.pause(LOOK_MS);
      for (const each of left) if ((await holds(each)) && left.delete(each)) since = trial.now();
    }
    return [...left];
  }
}
