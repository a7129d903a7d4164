/**
 * A *run* is one execution of the program under one schedule of faults. Its context has what every run needs, whatever its driver:
 * a new order, the providers, the stores, the scheduler, the log, the fault points, the watchdog and the supervisor. Each of these has a
 * file of its own. This class creates them and connects them to each other.
 *
 * The search makes a context, calls `run` with a driver, takes the `history`, and calls `end`. Meanwhile the providers and stores hand each message of the
 * program to `path`, which injects its fault.
 */
import { horizonOf } from '../../../conformance/harness/effects-file/horizon.ts';
import type { ClockStepSize } from '../../../conformance/harness/effects-file/lengths.ts';
import { NameLookupLog, nearestNameSuffix } from '../../../conformance/harness/effects-file/lookups.ts';
import type { Action, Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type Event, isFault, type Phase } from '../../../conformance/harness/events/events.ts';
import { queryFor } from '../../../conformance/harness/events/records.ts';
import type { MockCall } from '../../../conformance/harness/mocks/request.ts';
import { refuseDaemonOfSetup } from '../../../conformance/harness/power/run.ts';
import type { FaultName, FaultSchedule } from '../../../conformance/harness/search/faults.ts';
import { wallTime } from '../../../conformance/io/clock.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import type { PlaceholderLookup } from '../../../conformance/io/values.ts';
import { Scheduler } from '../clock/scheduler.ts';
import { TimePassesInjector } from '../clock/time.ts';
import { realTimeSource, virtualTimeSource } from '../clock/time-source.ts';
import { longOutageOf, type OutageLimits, usualOutageOf } from '../file/outages.ts';
import { orderCountIn } from '../history/calls.ts';
import type { ClientWaits } from '../history/gaps.ts';
import type { RunHistory } from '../history/history.ts';
import type { NotSeenLine } from '../history/unseen.ts';
import { FaultPath } from '../messages/fault-path.ts';
import type { PendingMessage } from '../messages/message.ts';
import { Provider } from '../provider/provider.ts';
import { CAN_IDENTIFY_CALLING_PROCESS } from '../sandbox/callers.ts';
import type { Instance } from '../sandbox/instance.ts';
import type { Program } from '../sandbox/program.ts';
import type { Site } from '../sandbox/site.ts';
import { CommandOutputs } from './command-outputs.ts';
import type { Deployment } from './deployment.ts';
import { type ClientHistory, type Driver, EMPTY_RECORDING, type Recording } from './driver.ts';
import { EventLog } from './event-log.ts';
import { FaultPoints } from './fault-points.ts';
import { FolderWatch } from './folder-watch.ts';
import { newNonce } from './nonce.ts';
import { placeholderValueIn, withKeptNames, withoutRunSpecificValues } from './placeholders.ts';
import { Polls } from './polls.ts';
import { PortMessages } from './port-messages.ts';
import type { Baseline, ClientVariant, OutgoingCallWatcher, RunOptions } from './run-options.ts';
import { Supervisor } from './supervisor.ts';
import { makeSyncsFaultPoints } from './sync-points.ts';
import { Tracer } from './tracer.ts';
import { Halted, Watchdog } from './watchdog.ts';
import { WorkerRaces } from './worker-races.ts';

function unknownHostText(name: string, caller: string, { services, ownServices, installed }: Spec): string {
  const hosts = services.flatMap(({ host }) => host ?? []);
  const tried = `${caller} tried to reach ${name}`;
  const names = [...ownServices, ...installed].map((each) => each.name);
  if (services.some((mock) => mock.name === name)) return `${tried}, which is a mock: give it "host": "${name}"`;
  if (names.includes(name))
    return `${tried}, which has no port, or no host of its own: give it "port", and lead the others there by {${name}.url}`;
  return `${tried}, which is no service${nearestNameSuffix(name, [...names, ...hosts])}: add it under "services", as your own, or as a mock with this "host"`;
}

export class RunContext {
  readonly options: RunOptions;
  // These come from the options, with their defaults.
  readonly spec: Spec;
  readonly here: string;
  readonly deployment: Deployment;
  readonly schedule: FaultSchedule;
  readonly root: Baseline | undefined;
  readonly action: Action | undefined;
  readonly gaps: ClientWaits;
  readonly isClientLate: boolean;
  /** The alternative choices of the client with which this run would have taken another course. The search runs each of them later. */
  readonly untriedVariants = new Set<ClientVariant>();
  readonly grain: ClockStepSize;

  readonly nonce = newNonce();
  readonly order = `order-${this.nonce}`;
  readonly log = new EventLog(() => this.now());
  readonly faults: FaultPoints;
  readonly watchdog: Watchdog;
  readonly scheduler: Scheduler;
  readonly supervisor: Supervisor = new Supervisor(this);
  readonly path: FaultPath = new FaultPath(this);
  readonly races: WorkerRaces = new WorkerRaces(this);
  readonly outputs: CommandOutputs = new CommandOutputs(this);
  readonly polls: Polls;
  readonly lookups: NameLookupLog;
  readonly provider: Provider;
  /** Injects the fault `time-passes`. It is undefined in real time, and if the file has no `clock`. */
  readonly time: TimePassesInjector | undefined;
  /** Finds out when a record became wrong. It exists only in the replay of a failure. */
  readonly tracer: Tracer | undefined;
  /** How long each kind of request has taken, and the invariants that are false until the worker's first poll. Later runs get both in their `Baseline`. */
  readonly requestMs = new Map<string, number>();
  readonly invariantsAwaitingPoll = new Set<string>();
  /** The actions and resources on which the client has given up after a fault, although it could safely ask again. */
  readonly unansweredRequests = new Set<string>();
  /** The lines for "Not seen": what this run has found and could not test. */
  readonly unseen: NotSeenLine[] = [];
  /** The values that the steps of `given` have kept, each with its name. */
  readonly valuesSavedBySetup: (readonly [name: string, value: unknown])[] = [];
  /** True if the client was to wait for more changes of the program (`gaps`) than came. */
  isGapTooLong = false;
  /** A slow timer has caused the `problem` of the watchdog. */
  isProblemLate = false;
  private readonly folder: FolderWatch;
  private hasOvertaken = false;
  private driver: Driver | undefined;

  /** The values of the placeholders. */
  readonly values: PlaceholderLookup = (name) => placeholderValueIn(this, name);
  /** Takes the names, ports and folders that are new in every run out of a text. */
  readonly scrubbed = (text: string): string => withoutRunSpecificValues(this, text);
  /** Does what `scrubbed` does, and replaces each kept value by its name. The names of fault points use it. */
  readonly withNames = (text: string): string => this.scrubbed(withKeptNames(text, this.valuesSavedBySetup));
  /** What the program's clock shows, in ms since 1970. */
  readonly now = (): number => wallTime() + this.deployment.offset;

  constructor(options: RunOptions) {
    const { spec, deployment, schedule, root } = options;
    this.options = options;
    this.spec = spec;
    this.here = options.here;
    this.deployment = deployment;
    this.schedule = schedule;
    this.root = root;
    this.action = options.action;
    this.gaps = options.gaps ?? root?.gaps ?? {};
    this.isClientLate = options.isClientLate === true || options.retriesAfterLongPauses === true;
    this.grain = options.grain ?? 'coarse';
    this.faults = new FaultPoints(schedule, {
      isSpared: (place) => this.time?.exemptsFromFaults(place) === true,
      isLate: () => this.scheduler.isOnlySlowTimerActive,
    });
    this.watchdog = new Watchdog(spec.limits.runMs, this.log, this.faults);
    const { followers } = deployment;
    const pace =
      followers && deployment.fence
        ? virtualTimeSource(followers, deployment.fence)
        : realTimeSource(() => deployment.isComputing, this.pause);
    this.scheduler = new Scheduler(this, pace);
    this.polls = new Polls(options.pollingTransactions ?? root?.pollingTransactions ?? [], deployment.routineCalls, {
      now: this.now,
      offset: () => (this.scheduler.isVirtual ? deployment.offset : undefined),
      isIdle: () => this.phase === 'background' && !this.faults.isQuerying,
      isLate: () => this.scheduler.isOnlySlowTimerActive,
      orderCount: () => orderCountIn(this.events),
    });
    this.folder = new FolderWatch(deployment.dir, this.nonce);
    this.lookups = new NameLookupLog(spec);
    this.provider = new Provider(this);
    this.time =
      followers !== undefined && spec.clock !== undefined ? new TimePassesInjector(this, spec.clock) : undefined;
    const traced = queryFor(options.traced ?? null, spec);
    this.tracer = traced && new Tracer(this, traced, () => this.driver?.readRecordForTracer?.(traced));
    this.takeOverSite(options.watcher);
  }

  /** This is the first run of a search, which has no faults. Every later one is given its result as `root`. */
  get isFaultless(): boolean {
    return this.root === undefined;
  }

  /**
   * True while the client's next action is to come before the background work: from the fault until that action has its response. Meanwhile the client
   * waits for no background work, and no job begins.
   */
  get defersBackgroundWork(): boolean {
    return this.options.isFollowUpEarly === true && this.faults.injectedCount > 0 && !this.hasOvertaken;
  }

  resumeBackgroundWork(): void {
    this.hasOvertaken ||= this.defersBackgroundWork;
    this.races.resumeWorker();
  }

  get site(): Site {
    return this.deployment.site;
  }

  /** The latest start of the instance that the client drives. */
  get target(): Program | undefined {
    return this.deployment.front.program;
  }

  /** Opens the stores, starts the services, and lets the driver run. If that cannot be done, the watchdog has the reason. */
  async run(driver: Driver): Promise<Recording> {
    const { spec, deployment } = this;
    this.driver = driver;
    try {
      const isNew = deployment.instances.every(({ program }) => program === undefined);
      deployment.openRelaysBetweenServices(this);
      for (const store of deployment.stores) await this.until(store.open(this));
      await this.supervisor.startSandboxes();
      if (spec.setup !== undefined && isNew) {
        await this.helper('setup', spec.setup);
        await refuseDaemonOfSetup(deployment.dir);
      }
      deployment.machine?.syncAllFiles();
      makeSyncsFaultPoints(this);
      await this.supervisor.startServices();
      return await driver.run();
    } catch (error) {
      if (error instanceof CouldNotRun) this.refuse(error);
      else if (!(error instanceof Halted) && !this.signal.aborted) throw error;
      return EMPTY_RECORDING;
    }
  }

  /** Whether this run takes the variant. If not, the search learns that the variant needs a run. */
  choosesVariant(variant: ClientVariant): boolean {
    if (variant !== this.options.variant) this.untriedVariants.add(variant);
    return variant === this.options.variant;
  }

  /** The history up to now. */
  history({ orders, operations, snapshots, clientFault }: ClientHistory, hasPreparedTransaction = false): RunHistory {
    return {
      events: [...this.log.events],
      orders,
      operations,
      snapshots,
      asides: this.log.asides,
      isFaultless: this.isFaultless,
      clientFault,
      hasClockJumped: this.time?.jumpMs !== undefined || this.isClientLate,
      ...(this.options.isOutageLong && { hasLongOutage: true }),
      ...(!this.scheduler.isVirtual && { isInRealTime: true }),
      ...(this.scheduler.sleepLoops.lostCases && { lostCases: this.scheduler.sleepLoops.lostCases }),
      hasRecovered: this.phase === 'recover',
      hasPreparedTransaction,
      folder: this.faults.injectedCount > 0 ? this.folder.changes() : undefined,
      limit: this.watchdog.limit,
    };
  }

  end(): void {
    this.races.resumeWorker();
    this.watchdog.stopTimeLimit();
    this.watchdog.halt();
    this.log.phase = undefined;
    this.deployment.detachFromRun(this.nonce);
  }

  subjectOf(call: MockCall, caller?: Instance): string | undefined {
    return this.driver?.subjectOf(call, caller);
  }

  /**
   * Awaited before a call of the program is carried out. The call may be held here for three things, in this order: a reading
   * of the tracer; the end of open requests, if it is a delivery or the worker has made it; and a race.
   */
  async meet(arrival: PendingMessage): Promise<void> {
    const { scheduler, tracer, races } = this;
    const holdForRace = () =>
      scheduler.withClockHeld(() => {
        this.faults.noticeCaller(arrival);
        return this.driver?.pauseForRivalIfDue?.(arrival) ?? races.holdIfDue(arrival);
      });
    if (arrival.holdsLock) return holdForRace();
    const beginsJob = arrival.caller.isWorker || arrival.isDelivery === true;
    const hold = beginsJob ? () => races.awaitResponses().then(holdForRace) : holdForRace;
    await (tracer?.pauseCallForReading(hold) ?? hold());
  }

  /** All instances are killed if the machine cannot tell who has made a call. The kills of a script are for its worker too. */
  killCaller(caller = this.deployment.front): Promise<void> {
    const victims = caller.service.kind === 'script' ? [caller, ...this.deployment.workers] : [caller];
    return this.scheduler.withClockHeld(() => this.supervisor.kill(CAN_IDENTIFY_CALLING_PROCESS ? victims : undefined));
  }

  outageLimitsOf(fault: FaultName): OutageLimits {
    return this.options.isOutageLong
      ? longOutageOf(this.spec, fault, this.scheduler.isVirtual)
      : usualOutageOf(this.spec);
  }

  /** Waits for work of the program, whose sleeps are skipped meanwhile. With a `name`, it is a request, whose duration is noted. */
  async awaiting<T>(work: Promise<T>, name?: string): Promise<T> {
    const beganAt = this.now();
    const result = await this.scheduler.awaitSkippingSleeps(work, horizonOf(this.spec));
    if (name !== undefined) this.requestMs.set(name, Math.max(this.requestMs.get(name) ?? 0, this.now() - beganAt));
    return result;
  }

  /** Providers let holds and keys expire only if the file has `clock`. */
  get expiring(): Provider | undefined {
    return this.time === undefined ? undefined : this.provider;
  }

  /** Called when a job may be waiting: after a response, and at a fault. */
  private watchFolder(): void {
    if (this.schedule.length > 0 && this.isTrying) this.folder.begin();
  }

  /** From now on, what the program sends to the ports of the site belongs to this run. */
  private takeOverSite(watcher: OutgoingCallWatcher | undefined): void {
    const { deployment, spec } = this;
    this.site.currentHandler = {
      request: (service, raw, response) => {
        watcher?.request(service, raw, this.order);
        deployment.notice(raw);
        if (raw.method !== 'GET') deployment.machine?.noteOutgoingMessage(`${service} was called`);
        deployment.credentials.addCall(raw, spec.services.find(({ name }) => name === service)?.key);
        this.provider.receive(service, raw, response);
      },
      unknownHost: (name, instance) => {
        watcher?.unknownHost(name);
        this.refuse(new CouldNotRun('adapter', unknownHostText(name, instance ?? 'the program', spec)));
      },
      refused: (why, fault = 'target') => this.refuse(new CouldNotRun(fault, why)),
      exchanges: new PortMessages(this),
    };
  }

  // The providers, the stores and the clock each declare what they need of a run, as an interface such as `StoreContext`.
  // The rest of this class implements those interfaces, by delegating to the log, the fault points, the watchdog and the supervisor.

  readonly record: EventLog['record'] = (event) => {
    if (isFault(event)) this.watchFolder();
    this.log.record(event);
  };
  readonly inBackground: EventLog['inBackground'] = (work) => {
    this.watchFolder();
    return this.log.inBackground(work);
  };
  readonly faultAt: FaultPoints['offer'] = (place, faults) => this.faults.offer(place, faults);
  readonly until: Watchdog['until'] = (work) => this.watchdog.until(work);
  readonly pause: Watchdog['pause'] = (ms) => this.watchdog.pause(ms);
  readonly disturbed: Watchdog['disturbed'] = (ms) => this.watchdog.disturbed(ms);
  readonly refuse: Watchdog['refuse'] = (problem) => {
    if (this.watchdog.problem === undefined) this.isProblemLate = this.scheduler.isOnlySlowTimerActive;
    this.watchdog.refuse(problem);
  };
  readonly halt: Watchdog['halt'] = (problem) => this.watchdog.halt(problem);
  readonly flooded = (): void => this.watchdog.haltAtLimit({ kind: 'calls' });
  readonly start: Supervisor['launch'] = (...args) => this.supervisor.launch(...args);
  readonly helper: Supervisor['runHelper'] = (...args) => this.supervisor.runHelper(...args);

  get events(): readonly Event[] {
    return this.log.events;
  }

  get phase(): Phase | undefined {
    return this.log.phase;
  }

  get isRecordingStatements(): boolean {
    return this.log.isRecordingStatements;
  }

  get isTrying(): boolean {
    return this.faults.isTrying;
  }

  get signal(): AbortSignal {
    return this.watchdog.signal;
  }
}
