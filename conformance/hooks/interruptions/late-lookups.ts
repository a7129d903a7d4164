/**
 * Looks paid orders up once more, some seconds after their fault. A process whose cache has failed may do without the cache until it has connected again. Its
 * lookups are right meanwhile, and only later ones meet the entry that `post` has failed to remove.
 */
import { preciseTime, sleep } from '../../io/clock.ts';
import type { PointKind } from '../pause-points/pause-points.ts';
import type { CompletedCall, Order } from '../record/facts.ts';
import { MAX_LAG_MS } from '../record/retries.ts';
import type { HooksTrial } from '../trial/trial.ts';
import type { Attempt } from './interrupt.ts';

interface LateLookup {
  readonly order: Order;
  readonly attemptName: string;
  readonly dueAt: number;
}

/** The lookups that some attempts still need. They share one wait. */
export class LateLookups {
  private readonly trial: HooksTrial;
  private readonly planned: LateLookup[] = [];

  constructor(trial: HooksTrial) {
    this.trial = trial;
  }

  /** Call this once an attempt is concluded. */
  planAfter({ called, row }: Attempt, attemptName: string, kind: PointKind): void {
    const { order } = called;
    if (row?.fault === undefined || order.phase !== 'posted' || !this.mayHaveMetCache(called, kind)) return;
    this.planned.push({ order, attemptName, dueAt: preciseTime() + MAX_LAG_MS });
  }

  /** A lookup that fails counts as a failure of its attempt, which a rerun then repeats. */
  async makeAll(): Promise<void> {
    const { trial } = this;
    const { openAttempt } = trial;
    for (const { order, attemptName, dueAt } of this.planned.splice(0)) {
      await sleep(Math.max(0, dueAt - preciseTime()));
      trial.openAttempt = attemptName;
      await trial.calls.untilDefinite('lookUp', order);
    }
    trial.openAttempt = openAttempt;
  }

  /**
   * A store without SQL beside another store may be a cache. In the stage `alone`, an attempt that has failed on two replicas is repeated on one. Any store
   * may then be a cache, whose stale entry the other replica has shown at once.
   */
  private mayHaveMetCache({ hook }: CompletedCall, kind: PointKind): boolean {
    const { runSetup, driver } = this.trial;
    if (runSetup.replicaStage === 'alone') return true;
    return hook === 'post' && kind === 'store write' && driver.fixture.stores.length > 1;
  }
}
