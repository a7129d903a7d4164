/**
 * Controls how the worker interleaves with the rest of the program. Usually the harness holds the first call of a job until the
 * request that queued it has its response, so that every run goes alike. Each other interleaving is forced, as the fault `rival`:
 * - A write of the request is held, and the worker goes on. It may take the job before the request has committed.
 * - A call of a job is held, and another consumer goes on. It may take the same job.
 * - A call of a job is held, and a copy of the request is sent. It may queue the job again.
 *
 * In a system, a broker's delivery is the first call of a job, and a job may queue the next one. The replicas of a service also race
 * by their timers: a call of one is held until another has run too.
 *
 * A *worker* is a process that does only background work, and a *consumer* is one of its loops that take jobs. A service's *routine* is what it
 * sends while it is idle, such as polls.
 */

import { nearHorizonOf } from '../../../conformance/harness/effects-file/horizon.ts';
import { faultsNotExcluded, hasWorker } from '../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, CLIENT, callsIn } from '../../../conformance/harness/events/events.ts';
import type { FaultName } from '../../../conformance/harness/search/faults.ts';
import { hasReplicas } from '../file/queries.ts';
import { firstJobCallIn } from '../history/jobs.ts';
import { placeWithCompanion } from '../history/points.ts';
import type { PendingMessage } from '../messages/message.ts';
import { CAN_IDENTIFY_CALLING_PROCESS } from '../sandbox/callers.ts';
import { DUPLICATE_REQUEST_NAME } from './concurrent-requests.ts';
import type { RunParts } from './run-parts.ts';
import { blockedTimeoutFor, holdForRival } from './short-waits.ts';
import type { Supervisor } from './supervisor.ts';

interface WorkerRacesContext extends RunParts {
  readonly supervisor: Supervisor;
}

/** Who goes on while a call is held, as the ids of fault points have it. */
const THE_WORKER = 'the worker';
const ANOTHER_CONSUMER = 'another consumer';
const ANOTHER_REPLICA = 'another replica';

export class WorkerRaces {
  /** A job was held for a request or a script that did not end without it. */
  hasHeldJobInVain = false;
  /** Set by a driver without concurrent requests of its own, while the client's last request may be sent again. */
  sendDuplicateRequest: (() => Promise<unknown>) | undefined;
  private readonly context: WorkerRacesContext;
  private readonly openRequests = new Set<Promise<unknown>>();
  /** For each call that `awaitResponses` holds, the function that lets it go on. */
  private readonly heldJobs = new Set<() => void>();
  /** The name of the latest request, under which the run without faults has noted its duration. */
  private latestRequest: string | undefined;
  /** Set while the worker is paused. */
  private resume: (() => void) | undefined;
  /** A consumer with a port cannot be paused, so its deliveries wait for this. */
  private resumed: Promise<void> | undefined;
  /** A run has at most one forced race. */
  private state: 'before race' | 'in race' | 'after race' = 'before race';

  constructor(context: WorkerRacesContext) {
    this.context = context;
  }

  /** Is called with each request, webhook and start of a script. Jobs wait for its end, and a paused worker goes on if the request seems to wait for it. */
  trackOpenRequest<T>(request: Promise<T>, name?: string): Promise<T> {
    const { context } = this;
    if (!hasWorker(context.spec)) return request;
    const noteEnd = () => {
      this.openRequests.delete(ended);
      if (context.defersBackgroundWork) this.pauseWorker();
    };
    const ended: Promise<void> = request.then(noteEnd, noteEnd);
    this.openRequests.add(ended);
    this.latestRequest = name;
    const resumeIfStuck = () => this.openRequests.has(ended) && this.resumeWorker();
    if (this.resume !== undefined)
      void context.scheduler.advance({ mostMs: blockedTimeoutFor(name, context), until: ended }).then(resumeIfStuck);
    return request;
  }

  /**
   * Holds a call of a job until the open requests have their responses. The call goes on earlier at `releaseHeldJobs`, or if there
   * has been no progress for `limits.rivalMs`, since a request may be waiting for this very job.
   */
  async awaitResponses(): Promise<void> {
    const { context, openRequests } = this;
    await this.resumed;
    const hasTimePassed = context.time?.jumpMs !== undefined;
    const isFree = context.polls.isLearningRoutine || this.state === 'in race' || hasTimePassed;
    if (openRequests.size === 0 || isFree || this.isHoldingPointless) return;
    const awaited = [...openRequests];
    let isReleased = false;
    const released = new Promise<void>((resolve) => this.heldJobs.add(resolve)).then(() => {
      isReleased = true;
    });
    const { rivalMs, runMs } = context.spec.limits;
    const until = Promise.race([Promise.all(awaited), released]);
    await context.scheduler.advance({
      endsAfterQuietMs: rivalMs,
      mostMs: Math.max(rivalMs, runMs),
      until,
      mayEndWhileBusy: true,
    });
    if (isReleased) return;
    this.hasHeldJobInVain ||= awaited.some((request) => openRequests.has(request));
    /** The job's further calls do not wait for these requests again. */
    for (const request of awaited) openRequests.delete(request);
    await this.resumed;
  }

  /** Lets the jobs go on that are held for a response. */
  releaseHeldJobs(): void {
    for (const release of this.heldJobs) release();
    this.heldJobs.clear();
  }

  /** Suspends the worker's processes, as a busy machine may. They go on at `resumeWorker`, or if a request waits for them. */
  pauseWorker(): void {
    if (this.resume !== undefined) return;
    const goOn = this.context.supervisor.pause(this.context.deployment.workers);
    this.resumed = new Promise((resolve) => {
      this.resume = () => resolve(goOn());
    });
  }

  resumeWorker(): void {
    this.resume?.();
    this.resume = undefined;
    this.resumed = undefined;
  }

  /**
   * The run without faults has shown that the script or the request waits for its job, so a hold only costs time.
   */
  private get isHoldingPointless(): boolean {
    return this.context.root?.waitsForJob === true;
  }

  /**
   * Offers a fault point for each race that is possible at this call. If the schedule has one, the call is held until the
   * promise resolves.
   */
  holdIfDue(arrival: PendingMessage): Promise<void> | undefined {
    const { spec, faults, time, action } = this.context;
    if (!(hasWorker(spec) || hasReplicas(spec)) || !CAN_IDENTIFY_CALLING_PROCESS || this.state !== 'before race')
      return undefined;
    if (faults.isRetry('worker', arrival.place)) return undefined;
    const rival = faultsNotExcluded(['rival'], spec, action);
    const offer = (companion: string, names: readonly FaultName[]) =>
      names.length === 0 ? undefined : faults.offer(placeWithCompanion(arrival.place, companion), names);

    if (this.mayHaveQueuedJob(arrival) && offer(THE_WORKER, rival)) return this.letWorkerOvertake(arrival);
    if (this.mayMeetReplica(arrival)) return offer(ANOTHER_REPLICA, rival) && this.raceWithReplica(arrival);
    /** Without a timer of its own, a second consumer gets a job only from a second request. */
    const mayTakeSameJob = this.context.polls.hasRoutine(arrival.caller.service.name);
    if (!arrival.caller.isWorker || !mayTakeSameJob) return undefined;
    /**
     * A delay lets the job's lease expire. For the consumers of one instance, `time-passes` at the call does that already, so
     * it is offered here only for a second instance.
     */
    const mayBeDelayed = hasReplicas(spec) && rival.length > 0 && arrival.holdsLock !== true;
    const delay = mayBeDelayed && time !== undefined ? time.faults(action) : [];
    const due = offer(ANOTHER_CONSUMER, [...rival, ...delay]);
    if (due !== undefined) return this.raceWithConsumer(arrival, due === 'time-passes');
    const { sendDuplicateRequest: sendCopy } = this;
    return sendCopy !== undefined && offer(DUPLICATE_REQUEST_NAME, rival)
      ? this.raceWithCopy(arrival, sendCopy)
      : undefined;
  }

  private mayHaveQueuedJob({ caller, isWrite }: PendingMessage): boolean {
    if (!isWrite || !hasWorker(this.context.spec)) return false;
    const isPublication = ({ from, sort, isRoutine }: CallEvent) =>
      from === caller.name && sort === 'publish' && !isRoutine;
    const hasPublished = callsIn(this.context.events).some(isPublication);
    return hasPublished || (!caller.isWorker && this.openRequests.size > 0);
  }

  /** The call may come from a timer, and another replica has the same one. */
  private mayMeetReplica({ caller: { service, hasOpenCall }, isDelivery }: PendingMessage): boolean {
    const { polls } = this.context;
    return service.replicas > 1 && !hasOpenCall && !isDelivery && polls.hasRoutine(service.name);
  }

  /** Holds the call until another replica has sent the poll by which the caller has found its work, and has done its own. */
  private raceWithReplica({ caller, label }: PendingMessage): Promise<void> {
    const { log, events, scheduler, spec, deployment } = this.context;
    log.noteInjection('rival', `it lets the other replicas of ${caller.service.name} go on while it holds ${label}`);
    const others = deployment.replicasOf(caller.service.name).flatMap((each) => (each === caller ? [] : each.name));
    const latestPoll = callsIn(events).findLast(({ from, isRoutine }) => from === caller.name && isRoutine);
    const firstEvent = events.length;
    const isSamePoll = ({ from, place }: CallEvent) => others.includes(from) && place === (latestPoll?.place ?? place);
    const hasOtherPolled = () => callsIn(events.slice(firstEvent)).some(isSamePoll);
    const { settleMs, repairMs, runMs } = spec.limits;
    return this.runAsForcedRace(async () => {
      await scheduler.hold({ mostMs: scheduler.isVirtual ? nearHorizonOf(spec) : repairMs, isOver: hasOtherPolled });
      await scheduler.hold({ endsAfterQuietMs: settleMs, mostMs: runMs });
    });
  }

  /** While a call of a job is held, every other consumer works on what the queue gives it. */
  letOtherConsumersGoOn(): Promise<void> {
    return this.runAsForcedRace(() => this.letWorkerGoOn());
  }

  /** Marks the work as the run's race, during which `awaitResponses` holds no job. Such calls may be nested. */
  async runAsForcedRace(work: () => Promise<void>): Promise<void> {
    const outer = this.state;
    this.state = 'in race';
    await work().finally(() => {
      this.state = outer === 'in race' ? outer : 'after race';
    });
  }

  private letWorkerOvertake({ label }: PendingMessage): Promise<void> {
    this.context.log.noteInjection('rival', `it lets the worker go on while it holds ${label}`);
    return this.runAsForcedRace(async () => {
      /** A quick worker has begun its job before this write came, and is held for the response. */
      this.releaseHeldJobs();
      await this.letWorkerGoOn(this.context.root?.requestMs?.[this.latestRequest ?? '']);
    });
  }

  private raceWithConsumer({ label, isGone }: PendingMessage, isAfterDelay: boolean): Promise<void> {
    const { log, time } = this.context;
    return this.runAsForcedRace(async () => {
      if (isAfterDelay) {
        await time?.hold(label, isGone);
      } else log.noteInjection('rival', `it lets other consumers go on while it holds ${label}`);
      await this.letOtherConsumersGoOn();
    });
  }

  private raceWithCopy({ label }: PendingMessage, sendCopy: () => Promise<unknown>): Promise<void> {
    const { log } = this.context;
    log.noteInjection('rival', `it sends ${DUPLICATE_REQUEST_NAME} while it holds ${label}`);
    return this.runAsForcedRace(async () => {
      const isOver = await holdForRival(this.context, sendCopy(), this.latestRequest);
      if (isOver) await this.letOtherConsumersGoOn();
      else log.note(CLIENT, `lets ${label} go on, since the second request waits`);
    });
  }

  /**
   * While a call is held, the worker gets the time in which it took a job in the run without faults. Only if it begins one does it
   * get the time of that job too, since a longer hold could let a lease expire. `requestMs`: the rest of the request that is held.
   */
  private async letWorkerGoOn(requestMs = 0): Promise<void> {
    const { scheduler, events, root, spec } = this.context;
    const { pickupMs = 0, workMs = 0 } = root?.jobTimes ?? {};
    const { settleMs, runMs } = spec.limits;
    const firstEvent = events.length;
    const hasBegunJob = () => firstJobCallIn(events, firstEvent) !== undefined;
    await scheduler.hold({ mostMs: requestMs + pickupMs, isOver: hasBegunJob });
    await scheduler.hold({ endsAfterQuietMs: settleMs, mostMs: runMs });
    if (hasBegunJob() && workMs > settleMs) await scheduler.hold({ mostMs: workMs });
  }
}
