/**
 * Injects the faults of a schedule into the messages that the program sends, whatever their protocol. Each relay hands its messages to `pass`, which
 * 1. may pause the message for a rival, or while time passes,
 * 2. asks the protocol which faults are possible (`admit`),
 * 3. offers those to the schedule, which makes the message a fault point, and records the event,
 * 4. carries the fault out, by the steps of the protocol's `Transport`.
 *
 * A fault is described by a `CallFault`: when the message takes `effect`, which `reply` the caller gets, and whether the fault `kills` or `lasts`.
 * `executeFault` calls the steps for that in order. A *place* is a kind of message, such as `charge.do`. An *outage* is a fault that also hits the retries at
 * one place for one order.
 */

import { faultsNotExcluded, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { BLANK_CALL, type CallEvent, type Phase } from '../../../conformance/harness/events/events.ts';
import { executeFault } from '../../../conformance/harness/search/executor.ts';
import {
  type CallFault,
  MESSAGE_FAULTS,
  type MessageFault,
  NO_FAULT,
} from '../../../conformance/harness/search/faults.ts';
import { preciseTime } from '../../../conformance/io/clock.ts';
import type { Scheduler } from '../clock/scheduler.ts';
import type { DelayKind, TimePassesInjector } from '../clock/time.ts';
import type { OutageLimits } from '../file/outages.ts';
import type { Instance } from '../sandbox/instance.ts';
import type { InterceptedMessage, PendingMessage, Transport } from './message.ts';

/** `FaultPath` needs these parts of the current run. `time` injects the fault `time-passes`, and is undefined without a virtual clock. */
interface FaultPathContext {
  readonly spec: Spec;
  readonly signal: AbortSignal;
  readonly scheduler: Scheduler;
  readonly time: TimePassesInjector | undefined;
  /** Is set during background work and the file's `recover` command, for which no request waits. */
  readonly phase: Phase | undefined;
  readonly faults: {
    /** True while the harness reads the program's records. */
    readonly isQuerying: boolean;
    /** Is told of each message just before `offer`. */
    noticeCaller(arrival: PendingMessage): void;
    /** Notes that these faults are possible here, and returns the one that the schedule has at this point. */
    offer(place: string, faults: readonly MessageFault[]): MessageFault | undefined;
    /** Returns the id of the latest fault point at this place. */
    latestId(place: string): string | undefined;
  };
  /** Pauses the message while a rival runs, if the schedule has one here. */
  meet(arrival: PendingMessage): Promise<void>;
  record(event: CallEvent): void;
  /** Tells the run that a fault lasts for this long from now, so that the wait is not taken for a hang. */
  disturbed(ms: number): void;
  killCaller(caller: Instance): Promise<void>;
  outageLimitsOf(fault: MessageFault): OutageLimits;
  /** Returns the time on the program's clock, in ms since 1970. */
  now(): number;
}

interface Outage {
  readonly fault: MessageFault;
  readonly until: number;
  readonly mostTries: number;
  /** True for an outage of background work. A response of the server does not end it, since the worker's retries have nothing to do with a request. */
  readonly isOfWorker: boolean;
  tries: number;
}

/** A delayed kill waits this long, which is enough for what a program writes in the background, such as a checkpoint. */
const KILL_LATER_MS = 400;

const isSlow = ({ delay, kills }: CallFault): boolean => delay !== undefined && kills !== true;

export class FaultPath {
  /** The places at which the program retried until their outage had reached one of its limits. */
  readonly placesRetriedToOutageLimit = new Set<string>();
  private readonly run: FaultPathContext;
  private readonly outages = new Map<string, Outage>();
  /** For each message that is still on its way, the function that lets it arrive. */
  private readonly late = new Set<() => Promise<void>>();

  constructor(run: FaultPathContext) {
    this.run = run;
  }

  /** The event of a message that is being sent now. */
  eventOf({ caller, callee, label }: Pick<InterceptedMessage, 'caller' | 'callee' | 'label'>): CallEvent {
    const { name: from, incarnation } = caller;
    const { phase, faults } = this.run;
    /** Any service may do the work that follows a response. */
    const isOfWorker = caller.isWorker || (phase === 'background' && !faults.isQuerying);
    return {
      ...BLANK_CALL,
      from,
      to: callee,
      label,
      isOfWorker,
      incarnation,
      phase,
      sentAt: preciseTime(),
    };
  }

  /** Resolves with the message's event once the caller has its response or its error, or with undefined if the message was dropped. */
  async pass(message: InterceptedMessage): Promise<CallEvent | undefined> {
    const { run } = this;
    const { place, label, waits, effect, isGone } = message;
    const sent = this.eventOf(message);
    const jumpMsBefore = run.time?.jumpMs;
    if (message.mayBeHeld) await run.meet(message);
    const wait = waits && run.time?.offerDelay(place, waits, effect);
    if (wait === 'a slow request' || wait === 'a slow delivery') await run.time?.hold(label, isGone);
    /** A call whose caller has given up while time passed would come `late`, which the file may rule out. */
    const isLate = message.isCall === true && run.time?.jumpMs !== jumpMsBefore && isGone();
    if (isLate && faultsNotExcluded(['late'], run.spec, effect).length === 0) return undefined;

    const admitted = message.admit(wait);
    if (admitted === undefined) return undefined;
    const { facts, isSpared = false } = admitted;
    const faults = faultsNotExcluded(admitted.faults, run.spec, effect);
    const fault = isSpared ? null : this.faultFor(message, { ...sent, ...facts }, faults);
    const exposure = { point: isSpared ? undefined : run.faults.latestId(place), isExcluded: faults.length === 0 };
    const event: CallEvent = { ...sent, ...facts, place, fault, exposure, ...(fault && { outcome: 'unknown' }) };
    if (facts !== undefined) run.record(event);
    await this.inject(
      fault === null ? NO_FAULT : MESSAGE_FAULTS[fault],
      wait,
      message,
      event,
      await admitted.open(event),
    );
    return event;
  }

  beginOutage(place: string, order: string, fault: MessageFault, isOfWorker = false): void {
    const { ms, tries: mostTries } = this.run.outageLimitsOf(fault);
    this.outages.set(`${place} ${order}`, { fault, until: this.run.now() + ms, mostTries, isOfWorker, tries: 1 });
  }

  endOutages(alsoOfWorker: boolean): void {
    for (const [place, { isOfWorker }] of this.outages) if (alsoOfWorker || !isOfWorker) this.outages.delete(place);
  }

  async deliverLate(): Promise<void> {
    await Promise.all([...this.late].map((arrive) => arrive()));
  }

  /** Returns the fault of this try: that of an outage which still lasts for this place and order, or else that of the schedule. */
  private faultFor(
    message: InterceptedMessage,
    { subject: order, isOfWorker }: CallEvent,
    faults: readonly MessageFault[],
  ): MessageFault | null {
    const { run } = this;
    const { place } = message;
    const outage = this.outages.get(`${place} ${order}`);
    const lasts = outage !== undefined && ++outage.tries <= outage.mostTries && run.now() < outage.until;
    if (outage !== undefined && !lasts) this.placesRetriedToOutageLimit.add(place);
    run.faults.noticeCaller(message);
    const due = run.faults.offer(place, lasts ? [] : faults);
    if (due !== undefined && MESSAGE_FAULTS[due].lasts === true) this.beginOutage(place, order, due, isOfWorker);
    const fault = (lasts ? outage.fault : due) ?? null;
    if (fault !== null) run.disturbed(isSlow(MESSAGE_FAULTS[fault]) ? run.spec.limits.slowMs : 0);
    return fault;
  }

  private inject(
    faultSteps: CallFault,
    wait: DelayKind | undefined,
    { caller, label, isGone }: InterceptedMessage,
    event: CallEvent,
    transport: Transport,
  ): Promise<void> {
    const { run } = this;
    /** The value `'true'` means that the caller gets the real reply. */
    const isLost = faultSteps.reply !== 'true' || wait === 'downtime';
    const arrivingReply = wait === 'a slow reply' ? 'held' : 'prompt';
    const carryOut = async () => {
      await transport.carryOut(faultSteps.effect, isLost ? 'lost' : arrivingReply);
      if (wait === 'a slow reply') await run.time?.hold(`the reply to ${label}`, isGone);
      if (wait === 'downtime') await run.time?.killAndKeepDown(() => transport.answer('none'), caller);
    };
    return executeFault(faultSteps, {
      wait: () =>
        run.scheduler.hold(
          isSlow(faultSteps)
            ? { mostMs: run.spec.limits.slowMs, until: transport.closed?.() }
            : { mostMs: KILL_LATER_MS },
        ),
      carryOut: () => (faultSteps.effect === 'late' ? this.postpone(carryOut) : carryOut()),
      /** A kill hits only the process that has sent the message. `incarnation` counts the starts of an instance. */
      kill: () => caller.incarnation === event.incarnation && run.killCaller(caller),
      answer: () => transport.answer(faultSteps.reply),
    });
  }

  private postpone(carryOut: () => Promise<void>): void {
    const { spec, scheduler, signal } = this.run;
    /** Nobody awaits a late message, so its transport must report an error by itself. */
    const arrive = async () => {
      if (this.late.delete(arrive) && !signal.aborted) await carryOut().catch(() => {});
    };
    this.late.add(arrive);
    if (Number.isFinite(spec.limits.lateMs)) void scheduler.after(spec.limits.lateMs).then(arrive);
  }
}
