/**
 * Controls how the worker interleaves with the rest of the program. Usually the harness holds the first call of a job until the
 * request that queued it has its response, so that every run goes alike. Each other interleaving is forced, as the fault `rival`:
 * - A write of the request is held, and the worker goes on. It may take the job before the request has committed.
 * - A call of a job is held, and another consumer goes on. It may take the same job.
 * - A call of a job is held, and a copy of the request is sent. It may queue the job again.
 */

import type { FaultName } from '../../harness/search/faults.ts';
import { breathe, preciseTime } from '../../io/clock.ts';
import { allowed, formOf } from '../file/spec.ts';
import { type CallEvent, CLIENT, callsIn } from '../history/events.ts';
import { firstJobCallIn, isJobCall } from '../history/jobs.ts';
import { statementAt, withCompanion } from '../history/points.ts';
import { type Arrival, CAN_TELL_CALLERS } from '../sandbox/callers.ts';
import { COPY } from './concurrent-requests.ts';
import type { QueuedWork } from './queued-work.ts';
import type { RunParts } from './run-parts.ts';
import type { Workers } from './workers.ts';

interface Host extends RunParts {
  readonly workers: Workers;
  readonly queue: QueuedWork;
}

/** Who goes on while a call is held, as the ids of fault points have it. */
const THE_WORKER = 'the worker';
const ANOTHER_CONSUMER = 'another consumer';

const LOOK_MS = 20;

export class WorkerRaces {
  /** Two consumers were at work on jobs at the same time. */
  hasSeenTwoConsumers = false;
  /** A race has ended before the second instance had sent a statement. */
  hasMissedSecondWorker = false;
  /** A job was held for a request or a script that did not end without it. */
  hasHeldJobInVain = false;
  /** Set by a driver without concurrent requests of its own, while the client's last request may be sent again. */
  sendCopy: (() => Promise<unknown>) | undefined;
  private readonly context: Host;
  private readonly openRequests = new Set<Promise<unknown>>();
  /** The calls that `awaitResponses` holds, each with the function that lets it go on. */
  private readonly heldJobs = new Map<Arrival, () => void>();
  private readonly offeredPlaces = new Set<string>();
  /** A run has at most one forced race. */
  private state: 'before race' | 'in race' | 'after race' = 'before race';

  constructor(context: Host) {
    this.context = context;
  }

  /** Told of each request, webhook and start of a script. Jobs wait for its end. */
  track<T>(request: Promise<T>): Promise<T> {
    if (this.context.spec.worker === undefined) return request;
    const ended = request.catch(() => {}).finally(() => this.openRequests.delete(ended));
    this.openRequests.add(ended);
    return request;
  }

  /**
   * Holds a call of a job until the open requests have their responses. The call goes on earlier if a request seems to wait for
   * this very job, or at `releaseHeldJobs`.
   */
  async awaitResponses(arrival: Arrival): Promise<void> {
    const { context, openRequests } = this;
    if (context.polls.isLearningRoutine) return;
    context.queue.noteArrival(arrival);
    const hasTimePassed = context.time?.jumpMs !== undefined;
    if (openRequests.size === 0 || this.state === 'in race' || this.isHoldingPointless || hasTimePassed) return;
    const awaited = [...openRequests];
    let isReleased = false;
    const released = new Promise<void>((resolve) => this.heldJobs.set(arrival, resolve)).then(() => {
      isReleased = true;
    });
    const wait = this.unlessStuck(Promise.race([Promise.all(awaited), released]));
    const haveEnded = await wait.finally(() => this.heldJobs.delete(arrival));
    if (isReleased) return;
    if (!haveEnded) this.hasHeldJobInVain = true;
    /** The job's further calls do not wait for these requests again. */
    for (const request of awaited) openRequests.delete(request);
  }

  /**
   * Lets the jobs go on that are held for a response. If there are any, the promise must be awaited before the clock counts the
   * calls that stay held.
   */
  releaseHeldJobs(): Promise<void> | undefined {
    if (this.heldJobs.size === 0) return undefined;
    for (const release of this.heldJobs.values()) release();
    return breathe();
  }

  /**
   * A clock stands still for a call that comes during a wait. If that call is a job which is held for a response, the request
   * could not get on, and the job would be let go. So during this work, time passes although jobs are held.
   */
  keepingJobsHeld<T>(work: () => Promise<T>): Promise<T> {
    /** The clock counts a call to a provider twice: as held, and as open. */
    const weightOf = ({ place }: Arrival) => (statementAt(place) === undefined ? 2 : 1);
    const count = () => [...this.heldJobs.keys()].reduce((sum, arrival) => sum + weightOf(arrival), 0);
    return this.context.time?.keeper.ignoring(count, work) ?? work();
  }

  /**
   * The run without faults has shown that the script waits for its job, so a hold only costs time. With a store it is still needed,
   * since the job could overtake the script's statements.
   */
  private get isHoldingPointless(): boolean {
    const { spec, deployment, root } = this.context;
    return formOf(spec) === 'script' && deployment.stores.length === 0 && root?.waitsForJob === true;
  }

  /**
   * Offers a fault point for each race that is possible at this call. If the schedule has one, the call is held until the
   * promise resolves.
   */
  holdIfDue(arrival: Arrival): Promise<void> | undefined {
    const { spec, faults, time, action } = this.context;
    if (spec.worker === undefined || !CAN_TELL_CALLERS || this.state !== 'before race') return undefined;
    /** A call that comes again after a fault is a retry. It gets no points, since its first try has had the same rivals. */
    if (faults.injectedCount > 0 && this.offeredPlaces.has(arrival.place)) return undefined;
    this.offeredPlaces.add(arrival.place);
    const rival = allowed(['rival'], spec, action);
    const offer = (companion: string, names: readonly FaultName[]) =>
      names.length === 0 ? undefined : faults.offer(withCompanion(arrival.place, companion), names);

    if (arrival.worker === undefined) {
      const mayHaveQueuedJob = arrival.isWrite && this.openRequests.size > 0;
      return mayHaveQueuedJob && offer(THE_WORKER, rival) ? this.letWorkerOvertake(arrival) : undefined;
    }
    /**
     * A delay lets the job's lease expire. For the consumers of one instance, `time-passes` at the call does that already, so
     * it is offered here only for a second instance.
     */
    const delay = (spec.workers ?? 1) > 1 && rival.length > 0 ? (time?.faults(action) ?? []) : [];
    const due = offer(ANOTHER_CONSUMER, [...rival, ...delay]);
    if (due !== undefined) return this.raceWithConsumer(arrival, due === 'time-passes');
    const { sendCopy } = this;
    return sendCopy !== undefined && offer(COPY, rival) ? this.raceWithCopy(arrival, sendCopy) : undefined;
  }

  /** While a call of a job is held, every other consumer works on what the queue gives it. */
  letOtherConsumersGoOn(): Promise<void> {
    const { workers, queue, events } = this.context;
    return this.racing(async () => {
      const firstEvent = events.length;
      workers.startSecond();
      await queue.letWorkerGoOn();
      this.hasMissedSecondWorker ||= queue.isSecondWorkerStarting;
      /**
       * A heartbeat is no second consumer. So only a call to a provider counts, or the statement with which the run's first job
       * began.
       */
      const firstLabelOfJob = firstJobCallIn(events)?.label;
      const isOfOtherJob = (call: CallEvent) =>
        isJobCall(call) && (!call.isStatement || call.label === firstLabelOfJob);
      const hasBegunOtherJob = firstJobCallIn(events, firstEvent) !== undefined;
      this.hasSeenTwoConsumers ||= hasBegunOtherJob && callsIn(events.slice(firstEvent)).some(isOfOtherJob);
    });
  }

  /** Suspends the worker's processes during the work. They are resumed earlier if the work seems to wait for them. */
  async withWorkerPaused<T>(work: () => Promise<T>): Promise<T> {
    const resume = this.context.workers.pause();
    const result = work();
    await this.unlessStuck(result.catch(() => {})).finally(resume);
    return result;
  }

  /** Marks the work as the run's race, during which `awaitResponses` holds no job. Such calls may be nested. */
  async racing(work: () => Promise<void>): Promise<void> {
    const outer = this.state;
    this.state = 'in race';
    await work().finally(() => {
      this.state = outer === 'in race' ? outer : 'after race';
    });
  }

  private letWorkerOvertake({ label }: Arrival): Promise<void> {
    this.context.log.noteInjection('rival', `it lets the worker go on while it holds ${label}`);
    return this.racing(async () => {
      /** A quick worker has begun its job before this write came, and is held for the response. */
      await this.releaseHeldJobs();
      await this.context.queue.letWorkerGoOn();
    });
  }

  private raceWithConsumer({ label, isGone }: Arrival, isAfterDelay: boolean): Promise<void> {
    const { log, time, workers } = this.context;
    return this.racing(async () => {
      if (isAfterDelay) {
        workers.startSecond();
        await time?.hold(label, isGone);
      } else log.noteInjection('rival', `it lets other consumers go on while it holds ${label}`);
      await this.letOtherConsumersGoOn();
    });
  }

  private raceWithCopy({ label }: Arrival, sendCopy: () => Promise<unknown>): Promise<void> {
    const { log } = this.context;
    log.noteInjection('rival', `it sends ${COPY} while it holds ${label}`);
    return this.racing(async () => {
      const isOver = await this.unlessStuck(sendCopy().catch(() => {}));
      if (isOver) await this.letOtherConsumersGoOn();
      else log.note(CLIENT, `lets ${label} go on, since the second request waits`);
    });
  }

  /**
   * Waits for the work while the worker is held, and returns whether it has ended. It seems to wait for the worker if, for
   * `limits.rivalMs`, no other process has computed or made a new kind of call. The wait also ends after half of `limits.runMs`.
   */
  private async unlessStuck(work: Promise<unknown>): Promise<boolean> {
    const { spec, deployment, events, signal, pause } = this.context;
    const callsOfOthers = () => callsIn(events).filter(({ worker }) => worker === undefined);
    const kindsOfCalls = () => new Set(callsOfOthers().map(({ label }) => label)).size;
    let isOver = false;
    const over = work.then(() => {
      isOver = true;
    });
    const giveUpAt = preciseTime() + spec.limits.runMs / 2;
    let knownKinds = kindsOfCalls();
    let idleMs = 0;
    while (!isOver && !signal.aborted && idleMs < spec.limits.rivalMs && preciseTime() < giveUpAt) {
      await Promise.race([over, pause(LOOK_MS)]);
      if (isOver) break;
      if (kindsOfCalls() !== knownKinds) {
        knownKinds = kindsOfCalls();
        idleMs = 0;
      } else if (!deployment.isComputingBesideWorker) idleMs += LOOK_MS;
    }
    return isOver;
  }
}
