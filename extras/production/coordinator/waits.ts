/**
 * Retries each call of the coordinator until it succeeds, with backoff, and lists the open ones for an operator. If a composite still waits for a call a
 * minute after its votes were in, an alert is raised. A `Join` is the coordinator's record of one composite, and its `since` is when the votes were in.
 */
import { ERROR_CODES } from '../../../conformance/kit/contract/errors.ts';
import { backoffMs, type CallFailureCounts, CallThrottle, FIRST_PAUSE_MS } from './pacing.ts';
import type { Child, Join, Ports } from './ports.ts';

const ALERT_AFTER_MS = 60_000;
/** A call for a composite that is overdue already, as after a restart, still gets this long before its alert. */
const RESPITE_MS = 5_000;

/** The code of the alert for each kind of wait. Votes have none, since they end at the deadline. */
const ALERTS = {
  vote: undefined,
  decision: 'UNDECIDED',
  post: 'UNPOSTED',
  release: 'UNRELEASED',
  reversal: 'UNREVERSED',
} as const;

export interface Wait {
  readonly join: Join;
  readonly what: keyof typeof ALERTS;
  /** A wait for the decision has no child. */
  readonly child?: Child;
}

/** The deadline of a composite ends its waits for the votes and for the PED. */
export interface Deadline {
  hasPassed: boolean;
  /** The PED has not answered its latest call. It is then not asked after the deadline, since it may hang and keep a slot. */
  isPedSilent?: boolean;
  readonly passing: Promise<'DEADLINE'>;
}

type Alerting = (join: Join, reasonCode: string, message: string, children?: readonly Child[]) => void;

export class Waits {
  private readonly ports: Ports;
  private readonly alert: Alerting;
  private readonly open = new Map<Join, Set<Wait>>();
  private readonly pacing: CallThrottle;

  constructor(ports: Ports, alert: Alerting) {
    this.ports = ports;
    this.alert = alert;
    this.pacing = new CallThrottle(ports.clock);
  }

  of(join: Join): readonly Wait[] {
    return [...(this.open.get(join) ?? [])];
  }

  async repeat<T>(wait: Wait, work: () => Promise<T>): Promise<T> {
    const { join, what, child } = wait;
    const [reasonCode, timer] = [ALERTS[what], new AbortController()];
    let lastError = 'no answer';
    const alertOnce = (): void => {
      if (reasonCode === undefined || timer.signal.aborted) return;
      timer.abort();
      const subject = child === undefined ? `the ${what}` : `the ${what} of the child ${child.childId}`;
      this.alert(join, reasonCode, `${subject} is still open: ${lastError}`, child && [child]);
    };
    if (reasonCode !== undefined) void this.pause(this.msUntilAlert(join), timer.signal).then(alertOnce);
    const waits = this.open.get(join) ?? new Set<Wait>();
    this.open.set(join, waits.add(wait));
    const attempts: CallFailureCounts = { isVote: what === 'vote', failures: 0, timeouts: 0 };
    try {
      for (;;) {
        if (attempts.failures > 0) await this.pause(this.pauseAfter(attempts.failures, wait));
        try {
          return await this.pacing.attempt(child?.sinkId, attempts, work);
        } catch (error) {
          lastError = String(Object(error).message ?? error);
          this.ports.warn?.(error, {
            compositeId: join.composite.compositeId,
            ...(child && { childId: child.childId }),
          });
          /** A missing method will not appear by waiting, so the alert goes out at once. */
          if (Object(error).code === ERROR_CODES.methodNotFound) alertOnce();
        }
      }
    } finally {
      timer.abort();
      waits.delete(wait);
      if (waits.size === 0) this.open.delete(join);
    }
  }

  /** No pause reaches far past the deadline, since that may end the wait. */
  private pauseAfter(failures: number, { join: { composite }, what, child }: Wait): number {
    const backoff = backoffMs(`${composite.compositeId} ${what} ${child?.childId}`, failures);
    const untilDeadline = composite.deadlineAt - this.ports.clock.now();
    return untilDeadline > 0 ? Math.min(backoff, untilDeadline + FIRST_PAUSE_MS) : backoff;
  }

  /** Returns the ms until the alert. Neither a restart nor a clock that is set back puts it off. */
  private msUntilAlert({ since }: Join): number {
    const { clock, alertAfterMs = ALERT_AFTER_MS } = this.ports;
    const waited = since === undefined ? 0 : clock.now() - since;
    return Math.min(alertAfterMs, Math.max(alertAfterMs - waited, RESPITE_MS));
  }

  pause(ms: number, signal?: AbortSignal): Promise<void> {
    const { clock } = this.ports;
    return clock.pause?.(ms, signal) ?? (signal ? this.pauseInSteps(ms, signal) : clock.until(clock.now() + ms));
  }

  /** `until` cannot be cancelled, and keeps its process alive. So no step is much longer than the time before it. */
  private async pauseInSteps(ms: number, signal: AbortSignal): Promise<void> {
    const { clock } = this.ports;
    const began = clock.now();
    for (let waited = 0; waited < ms && !signal.aborted;) {
      waited = Math.min(ms, 2 * waited + FIRST_PAUSE_MS);
      await clock.until(began + waited);
    }
  }
}
