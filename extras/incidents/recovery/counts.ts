/**
 * `SagaCounts` adds up the summary of `finality saga` over all sagas of a journal (SAGA-70): their states and ages, the money that they
 * have left behind, and the most frequent reasons for failures. `recovery.ts` adds one saga at a time, so that settled sagas need not be
 * kept.
 *
 * A step's `forward` and `inverse` list the calls of the step and of its inverse. In the result, `residual` is the money that is left
 * behind, and its `standing` is the amount that is still applied.
 */
import type { Recovery, RecoverySaga } from '../../../properties/results/recovery.ts';
import { SumsByCurrency } from './money.ts';

type Counts = Recovery['counts'];

const HOUR = 3_600_000;
/** At most so many different reasons are counted, and the result lists the `MOST_CAUSES` most frequent ones. */
const MOST_REASONS = 1_000;
const MOST_CAUSES = 5;

export class SagaCounts {
  private readonly counts = {
    sagas: 0,
    running: 0,
    needsPerson: 0,
    settled: { success: 0, compensated: 0, partially_resolved: 0 },
    openFor: { minutes: 0, hours: 0, days: 0, oldest: null as string | null, oldestMs: 0 },
    unresolved: 0,
    inverses: { steps: 0, reversed: 0, accepted: 0, failed: 0, open: 0 },
    decidedByPerson: 0,
  };
  /** These sum the amounts that an owner has accepted, that failed sagas have not reversed yet, and whose fate is unknown. */
  private readonly accepted = new SumsByCurrency();
  private readonly stillApplied = new SumsByCurrency();
  private readonly unknown = new SumsByCurrency();
  private readonly reasons = new Map<string, Counts['causes'][number]>();
  private readonly now: number;

  constructor(now: number) {
    this.now = now;
  }

  add(view: RecoverySaga, wasEscalated: boolean): void {
    const { counts } = this;
    counts.sagas += 1;
    if (view.state === 'settled') {
      if (view.closedAs !== null && view.closedAs !== 'escalated') counts.settled[view.closedAs] += 1;
    } else {
      counts[view.state === 'running' ? 'running' : 'needsPerson'] += 1;
      this.addAge(view);
    }
    if (wasEscalated || view.steps.some(({ acceptance }) => acceptance !== undefined)) counts.decidedByPerson += 1;
    for (const step of view.steps) this.addStep(step, view);
  }

  result(): Counts {
    const currencies = new Set([this.accepted, this.stillApplied, this.unknown].flatMap((sums) => sums.currencies()));
    return {
      ...this.counts,
      residual: [...currencies].sort().map((currency) => ({
        currency,
        accepted: this.accepted.of(currency),
        standing: this.stillApplied.of(currency),
        unknown: this.unknown.of(currency),
      })),
      causes: [...this.reasons.values()].sort((a, b) => b.times - a.times).slice(0, MOST_CAUSES),
    };
  }

  private addAge({ saga, startedAt }: RecoverySaga): void {
    const { openFor } = this.counts;
    const age = Math.max(0, this.now - startedAt);
    openFor[age < HOUR ? 'minutes' : age < 24 * HOUR ? 'hours' : 'days'] += 1;
    if (openFor.oldest !== null && age <= openFor.oldestMs) return;
    openFor.oldest = saga;
    openFor.oldestMs = age;
  }

  private addStep(step: RecoverySaga['steps'][number], { closedAs, state, steps }: RecoverySaga): void {
    const { counts } = this;
    /** `step.left` is the percentage of the step's effect that remains at most. */
    const { effect, amount, inverse } = step;
    if (step.isUnresolved) counts.unresolved += 1;
    if (inverse.length > 0) {
      counts.inverses.steps += 1;
      const isFailed = inverse.at(-1)?.outcome === 'not done';
      counts.inverses[effect === 'reversed' || effect === 'accepted' ? effect : isFailed ? 'failed' : 'open'] += 1;
    }
    const isCompensating = closedAs !== 'success' && steps.some((each) => each.inverse.length > 0 || isRefused(each));
    if (effect === 'accepted') this.accepted.add(amount, step.left);
    else if (effect === 'unknown' || effect === 'reversal unknown' || effect === 'reversal unconfirmed')
      this.unknown.add(amount, step.left);
    else if (state !== 'settled' && isCompensating && (effect === 'stands' || effect === 'partly reversed'))
      this.stillApplied.add(amount, step.left);
    for (const { reason, outcome } of [...step.forward, ...inverse])
      if (outcome === 'not done' && reason !== undefined) this.addReason(step.step, reason);
  }

  private addReason(step: string, reason: string): void {
    const name = JSON.stringify([step, reason]);
    const known = this.reasons.get(name);
    if (known !== undefined) this.reasons.set(name, { ...known, times: known.times + 1 });
    else if (this.reasons.size < MOST_REASONS) this.reasons.set(name, { step, reason, times: 1 });
  }
}

const isRefused = ({ forward }: RecoverySaga['steps'][number]): boolean => forward.at(-1)?.outcome === 'not done';
