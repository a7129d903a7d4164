/** The faults at a program's calls in one run: how long each lasts, and whom it kills. It knows no protocol. */
import { execute } from '../../harness/search/executor.ts';
import { CALL_FAULTS, type CallFault, type CallFaultName, NO_FAULT } from '../../harness/search/faults.ts';
import type { Scheduler } from '../clock/scheduler.ts';
import type { OutageLimits } from '../file/outages.ts';
import type { Spec } from '../file/spec.ts';
import type { CallEvent, WorkerName } from '../history/events.ts';

/** What a protocol does with one call. */
export interface Connection {
  /** Lets the request take effect, or declines it, and keeps the true answer. */
  carryOut(how: CallFault['effect']): Promise<void>;
  answer(what: CallFault['reply']): void;
  /** Resolves when the caller hangs up. */
  closed(): Promise<void>;
}

/** What the executor needs of the run. */
export interface Conditions {
  readonly spec: Pick<Spec, 'limits'>;
  /** Aborted when the run is over. */
  readonly signal: AbortSignal;
  /** Counts the starts of the program. */
  readonly incarnation: number;
  faultAt(call: string, faults: readonly CallFaultName[]): CallFaultName | undefined;
  /** A fault is at work for so long from now. */
  disturbed(ms: number): void;
  /** Kills that worker, or else the process that serves. */
  killCaller(worker: WorkerName | undefined): Promise<void>;
  outageLimitsOf(fault: CallFaultName): OutageLimits;
  /** On the program's clock, in ms since 1970. */
  now(): number;
  readonly scheduler: Pick<Scheduler, 'hold' | 'after'>;
}

type FaultedCall = Pick<CallEvent, 'incarnation' | 'worker'> & { readonly fault: CallFaultName | null };

interface Outage {
  readonly fault: CallFaultName;
  readonly until: number;
  readonly mostTries: number;
  /** No response of the server ends it, since the worker's retries have nothing to do with a request. */
  readonly isOfWorker: boolean;
  tries: number;
}

/** Long enough for what a program writes in the background, such as a checkpoint. */
const KILL_LATER_MS = 400;

const rowOf = (fault: CallFaultName | null): CallFault => (fault === null ? NO_FAULT : CALL_FAULTS[fault]);
const isSlow = ({ delay, kills }: CallFault): boolean => delay !== undefined && kills !== true;

export class Executor {
  /** The calls that the program retried until their outage had reached one of its limits. */
  readonly outlasted = new Set<string>();
  private readonly run: Conditions;
  private readonly track: (work: Promise<void>) => void;
  private readonly outages = new Map<string, Outage>();
  private readonly late = new Set<Connection>();

  /** `track` is given the work that no call is waiting for. */
  constructor(run: Conditions, track: (work: Promise<void>) => void) {
    this.run = run;
    this.track = track;
  }

  /** The fault of this try: that of the schedule, or one that still lasts for this call and order. */
  faultFor(call: string, order: string, faults: readonly CallFaultName[], isOfWorker = false): CallFaultName | null {
    const { limits } = this.run.spec;
    const place = `${call} ${order}`;
    const outage = this.outages.get(place);
    const lasts = outage !== undefined && ++outage.tries <= outage.mostTries && this.run.now() < outage.until;
    if (outage !== undefined && !lasts) this.outlasted.add(call);
    const due = this.run.faultAt(call, lasts ? [] : faults);
    if (due !== undefined && rowOf(due).lasts === true) this.beginOutage(call, order, due, isOfWorker);
    const fault = (lasts ? outage.fault : due) ?? null;
    if (fault !== null) this.run.disturbed(isSlow(rowOf(fault)) ? limits.slowMs : 0);
    return fault;
  }

  /** A kill hits only the start of the program that made the call. */
  execute(call: FaultedCall, connection: Connection): Promise<void> {
    const { run } = this;
    const { fault, incarnation, worker } = call;
    return execute(rowOf(fault), {
      wait: (row) =>
        run.scheduler.hold(
          isSlow(row) ? { mostMs: run.spec.limits.slowMs, until: connection.closed() } : { mostMs: KILL_LATER_MS },
        ),
      carryOut: ({ effect }) => (effect === 'late' ? this.postpone(connection) : connection.carryOut(effect)),
      kill: () => run.incarnation === incarnation && run.killCaller(worker),
      answer: ({ reply }) => connection.answer(reply),
    });
  }

  beginOutage(call: string, order: string, fault: CallFaultName, isOfWorker = false): void {
    const { ms, tries: mostTries } = this.run.outageLimitsOf(fault);
    this.outages.set(`${call} ${order}`, { fault, until: this.run.now() + ms, mostTries, isOfWorker, tries: 1 });
  }

  endOutages(alsoOfWorker: boolean): void {
    for (const [place, { isOfWorker }] of this.outages) if (alsoOfWorker || !isOfWorker) this.outages.delete(place);
  }

  deliverLate(): void {
    for (const connection of this.late) this.deliver(connection);
  }

  private postpone(connection: Connection): void {
    const { run } = this;
    const { lateMs } = run.spec.limits;
    this.late.add(connection);
    if (Number.isFinite(lateMs))
      void run.scheduler.after(lateMs).then(() => run.signal.aborted || this.deliver(connection));
  }

  private deliver(connection: Connection): void {
    if (this.late.delete(connection)) this.track(connection.carryOut('late'));
  }
}
