/**
 * Every call that the coordinator repeats until it succeeds. One rule holds for all of them: if a composite still waits
 * for it a minute after its votes were in, an operator is told.
 */
import { ERROR_CODES } from '../contract/errors.ts';
import type { Child, Join, Ports } from './ports.ts';

const RETRY_MS = 1_000;
const ALERT_AFTER_MS = 60_000;
/** A call about a composite that is overdue already gets so long, as after a restart. */
const RESPITE_MS = 5_000;
/** Between two repeats at one party, so that it gets at most 100 a second however many composites wait for it. */
const SPACING_MS = 10;

/** By what is waited for: the code of its alert. Votes have none, since they end at the deadline. */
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
  /** Absent for the decision. */
  readonly child?: Child;
}

type Alerting = (join: Join, reasonCode: string, message: string, children?: readonly Child[]) => void;

export class Waits {
  private readonly ports: Ports;
  private readonly alert: Alerting;
  private readonly open = new Map<Join, Set<Wait>>();
  /** By sink, or by none for log and PED: the end of the last pause between two repeats. */
  private readonly spacing = new Map<string | undefined, Promise<void>>();

  constructor(ports: Ports, alert: Alerting) {
    this.ports = ports;
    this.alert = alert;
  }

  of(join: Join): readonly Wait[] {
    return [...(this.open.get(join) ?? [])];
  }

  async repeat<T>(wait: Wait, work: () => Promise<T>): Promise<T> {
    const { join, what, child } = wait;
    const [reasonCode, timer] = [ALERTS[what], new AbortController()];
    let lastError = 'no answer';
    const tellOnce = (): void => {
      if (reasonCode === undefined || timer.signal.aborted) return;
      timer.abort();
      const subject = child === undefined ? `the ${what}` : `the ${what} of the child ${child.childId}`;
      this.alert(join, reasonCode, `${subject} is still open: ${lastError}`, child && [child]);
    };
    if (reasonCode !== undefined) void this.pause(this.patienceFor(join), timer.signal).then(tellOnce);
    const waits = this.open.get(join) ?? new Set<Wait>();
    this.open.set(join, waits.add(wait));
    try {
      for (; ; await this.pauseBeforeRepeat(child)) {
        try {
          return await work();
        } catch (error) {
          lastError = String(Object(error).message ?? error);
          this.ports.warn?.(error, {
            compositeId: join.composite.compositeId,
            ...(child && { childId: child.childId }),
          });
          /** No waiting mends that. */
          if (Object(error).code === ERROR_CODES.methodNotFound) tellOnce();
        }
      }
    } finally {
      timer.abort();
      waits.delete(wait);
      if (waits.size === 0) this.open.delete(join);
    }
  }

  /** Neither a restart nor a clock that is set back puts the alert off. */
  private patienceFor({ since }: Join): number {
    const { clock, alertAfterMs = ALERT_AFTER_MS } = this.ports;
    const waited = since === undefined ? 0 : clock.now() - since;
    return Math.min(alertAfterMs, Math.max(alertAfterMs - waited, RESPITE_MS));
  }

  async pauseBeforeRepeat(child: Child | undefined): Promise<void> {
    await this.pause(RETRY_MS);
    /** A clock that has only `until` may move in steps, each of which would let just one repeat through. */
    if (this.ports.clock.pause === undefined) return;
    const turn = this.spacing.get(child?.sinkId) ?? Promise.resolve();
    this.spacing.set(
      child?.sinkId,
      turn.then(() => this.pause(SPACING_MS)),
    );
    await turn;
  }

  private pause(ms: number, signal?: AbortSignal): Promise<void> {
    const { clock } = this.ports;
    return clock.pause?.(ms, signal) ?? (signal ? this.pauseInSteps(ms, signal) : clock.until(clock.now() + ms));
  }

  /** `until` cannot be cancelled, and keeps its process alive. So no step is much longer than the time before it. */
  private async pauseInSteps(ms: number, signal: AbortSignal): Promise<void> {
    const { clock } = this.ports;
    const began = clock.now();
    for (let waited = 0; waited < ms && !signal.aborted; ) {
      waited = Math.min(ms, 2 * waited + RETRY_MS);
      await clock.until(began + waited);
    }
  }
}
