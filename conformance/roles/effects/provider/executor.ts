/** Carries out the faults at a program's calls. It knows no protocol: an `Exchange` does what the row of a fault says. */
import { preciseTime } from '../../../process/clock.ts';
import { CALL_FAULTS, type CallFault, type CallFaultName } from '../../../search/faults.ts';
import type { Spec } from '../file/spec.ts';

/** One call, and the connection that waits for its answer. */
export interface Exchange {
  /** Lets the request take effect, or declines it, and keeps the true answer. */
  carryOut(how: 'now' | 'late' | 'refusal'): Promise<void>;
  /** Sends the true answer, its first half, or the error that has this code. */
  answer(what: 'true' | 'cut' | number): void;
  reset(): void;
  /** Resolves when the caller hangs up. */
  closed(): Promise<void>;
}

/** What the executor needs of the run. */
export interface Conditions {
  readonly spec: Pick<Spec, 'limits'>;
  /** Aborted when the run is over. */
  readonly signal: AbortSignal;
  /** Counts the starts of the program. */
  readonly life: number;
  faultAt(call: string, faults: readonly CallFaultName[]): CallFaultName | undefined;
  /** A fault is at work for so long from now. */
  disturbed(ms: number): void;
  kill(): Promise<void>;
  /** Resolves after the time, or when the run is over. */
  pause(ms: number): Promise<void>;
}

interface Outage {
  readonly fault: CallFaultName;
  readonly until: number;
  tries: number;
}

/** Long enough for what a program writes in the background, such as a checkpoint. */
const KILL_LATER_MS = 400;
const NO_FAULT: CallFault = { effect: 'now', reply: 'true', text: '' };

const rowOf = (fault: CallFaultName | null): CallFault => (fault === null ? NO_FAULT : CALL_FAULTS[fault]);

export class Executor {
  private readonly run: Conditions;
  private readonly track: (work: Promise<void>) => void;
  private readonly outages = new Map<string, Outage>();
  private readonly late = new Set<Exchange>();

  /** `track` is given the work that no call is waiting for. */
  constructor(run: Conditions, track: (work: Promise<void>) => void) {
    this.run = run;
    this.track = track;
  }

  /** The fault of this try: that of the schedule, or one that still lasts for this call and order. */
  faultFor(call: string, order: string, faults: readonly CallFaultName[]): CallFaultName | null {
    const { limits } = this.run.spec;
    const place = `${call} ${order}`;
    const outage = this.outages.get(place);
    const lasts = outage !== undefined && ++outage.tries <= limits.outageTries && preciseTime() < outage.until;
    const due = this.run.faultAt(call, lasts ? [] : faults);
    if (due !== undefined && rowOf(due).lasts === true)
      this.outages.set(place, { fault: due, until: preciseTime() + limits.outageMs, tries: 1 });
    const fault = (lasts ? outage.fault : due) ?? null;
    if (fault !== null) this.run.disturbed(rowOf(fault).reply === 'slow' ? limits.slowMs : 0);
    return fault;
  }

  /** A kill hits only the start of the program that made the call, whose number is `life`. */
  async execute(fault: CallFaultName | null, life: number, exchange: Exchange): Promise<void> {
    const { run } = this;
    const { effect, reply } = rowOf(fault);
    if (effect === 'late') this.postpone(exchange);
    else if (effect !== 'never') await exchange.carryOut(effect);
    if (reply === 'kill later') await run.pause(KILL_LATER_MS);
    if (reply === 'slow') await Promise.race([run.pause(run.spec.limits.slowMs), exchange.closed()]);
    if ((reply === 'kill' || reply === 'kill later') && run.life === life) await run.kill();
    if (reply === 'reset' || reply === 'kill' || reply === 'kill later') exchange.reset();
    else exchange.answer(reply === 'slow' ? 'true' : reply);
  }

  endOutages(): void {
    this.outages.clear();
  }

  deliverLate(): void {
    for (const exchange of this.late) this.deliver(exchange);
  }

  private postpone(exchange: Exchange): void {
    const { run } = this;
    const { lateMs } = run.spec.limits;
    this.late.add(exchange);
    if (Number.isFinite(lateMs)) void run.pause(lateMs).then(() => run.signal.aborted || this.deliver(exchange));
  }

  private deliver(exchange: Exchange): void {
    if (this.late.delete(exchange)) this.track(exchange.carryOut('late'));
  }
}
