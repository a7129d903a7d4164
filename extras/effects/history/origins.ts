/**
 * Works out which part of the program made each call: the handler of a request or a webhook, the `recover` command, a step of `given` (the set-up of
 * a test), or a job in the background. That part is the call's *origin*. Reports and the diagnosis of races need it.
 *
 * A call does not say where it comes from, so the times must tell. If `pay` is the only open request when a call is sent, the call gets the origin
 * `pay`. If something else may have made it too, it gets the origin `program`, which means "not known". `sentAt` is when the program sent a call,
 * `timeOf` when the harness let it through, and `endOf` when its response came.
 */
import {
  type CallEvent,
  CLIENT,
  callsIn,
  type Event,
  HUNG_UP,
  isCrash,
  isUnclear,
  NO_REPLY,
  PROGRAM,
} from '../../../conformance/harness/events/events.ts';
import { isCallByProgram, isWebhook } from './calls.ts';
import type { HarnessSpan } from './history.ts';
import { endOf, isClockStep, jobStartedBy, sentAt, timeOf } from './time.ts';

export const BACKGROUND_ORIGIN = 'background';
export const GIVEN = 'given';
export const RECOVER = 'recover';

export interface CallOrigin {
  readonly name: string;
  /** The request or webhook that this origin handles. */
  readonly request?: CallEvent;
  readonly calls: CallEvent[];
  /** True for a consumer of jobs in a worker process. */
  readonly isWorker?: true;
}

/** The origin of one request or webhook, which can make calls until `closesAt`. */
type Handler = CallOrigin & { readonly request: CallEvent; readonly closesAt: number };

export const isOutsideRequests = ({ name, isWorker }: CallOrigin): boolean =>
  isWorker === true || name === BACKGROUND_ORIGIN;

/** Whether the call was sent while the harness ran a step or a command of this kind. */
export const isDuringHarnessSpan = (
  kind: HarnessSpan['kind'],
  asides: readonly HarnessSpan[],
  call: CallEvent,
): boolean => asides.some((each) => each.kind === kind && each.from < sentAt(call) && sentAt(call) < each.to);

/** A name for the call that is the same in every run. */
export const stableNameOfCall = ({ effect, verb, label }: CallEvent): string =>
  effect === null ? label : `${effect}.${verb}`;

/** Returns when the handler of a request was over. One that has not responded may go on until its process ends. */
export function endOfHandler(request: CallEvent, events: readonly Event[]): number {
  if (request.reply !== NO_REPLY) return endOf(request);
  return events.find((event) => isCrash(event) && timeOf(event) > timeOf(request))?.at ?? Number.MAX_VALUE;
}

export const openRequests = (events: readonly Event[], at: number): readonly CallEvent[] =>
  callsIn(events).filter((call) => call.to === PROGRAM && timeOf(call) < at && at < endOfHandler(call, events));

/**
 * Returns the origin of each request and each call. `backgroundKinds` has the calls, by `stableNameOfCall`, that the run without faults made while no
 * request was open. `asides` are the spans in which the harness ran steps or commands of its own.
 */
export function originsOf(
  events: readonly Event[],
  backgroundKinds: readonly string[] = [],
  asides: readonly HarnessSpan[] = [],
): ReadonlyMap<CallEvent, CallOrigin> {
  return new Attribution(events, backgroundKinds, asides).assignAll();
}

/** The origin `program` has the calls of unknown origin. So the later work of a server with that name goes to the origin `background`. */
const isOfConsumer = ({ isOfWorker, from }: CallEvent): boolean => isOfWorker === true && from !== PROGRAM;

const newOrigin = (name: string): CallOrigin => ({ name, calls: [] });

function titleOf(request: CallEvent): string {
  if (isWebhook(request)) return 'webhook';
  return (request.verb === 'do' ? request.effect : request.verb) ?? 'request';
}

/** A handler is named after its request, with a number if that name would not be unique. */
function handlersIn(events: readonly Event[]): readonly Handler[] {
  const calls = callsIn(events);
  const requests = calls.filter(({ to }) => to === PROGRAM);
  const takenNames = new Set([
    CLIENT,
    BACKGROUND_ORIGIN,
    GIVEN,
    RECOVER,
    ...calls.flatMap(({ from, to }) => [from, to]),
  ]);
  return requests.map((request) => {
    const title = titleOf(request);
    const withSameTitle = requests.filter((other) => titleOf(other) === title);
    const needsNumber = withSameTitle.length > 1 || takenNames.has(title);
    const name = needsNumber ? `${title}#${withSameTitle.indexOf(request) + 1}` : title;
    return { ...newOrigin(name), request, closesAt: endOfHandler(request, events) };
  });
}

/** The origin's last call, if it was still waiting for its response when the other call was sent. */
function callAwaitedBy(origin: CallOrigin, call: CallEvent): CallEvent | undefined {
  const last = origin.calls.at(-1);
  return last !== undefined && endOf(last) > sentAt(call) && last.reply !== HUNG_UP ? last : undefined;
}

/** The origin's last call was the same as this one, and had ended without a clear outcome before this one was sent. */
function mayBeRetryOf(origin: CallOrigin, call: CallEvent): boolean {
  const last = origin.calls.at(-1);
  if (last === undefined || !isUnclear(last) || endOf(last) >= sentAt(call)) return false;
  return (['to', 'label', 'subject', 'incarnation'] as const).every((field) => last[field] === call[field]);
}

/** Assigns the calls in the order in which they were sent, since what an origin can have sent depends on its earlier calls. */
class Attribution {
  private readonly program = newOrigin(PROGRAM);
  private readonly background = newOrigin(BACKGROUND_ORIGIN);
  private readonly recover = newOrigin(RECOVER);
  private readonly given = newOrigin(GIVEN);
  private readonly handlers: readonly Handler[];
  /** The origins of the worker, by their names. */
  private readonly consumers = new Map<string, CallOrigin>();
  /** The jobs that the harness runs while time passes, by their names. */
  private readonly scheduledJobs: ReadonlyMap<string, CallOrigin>;
  private readonly asides: readonly HarnessSpan[];
  private readonly notes: readonly Event[];
  /** The program's calls, in the order in which it sent them. */
  private readonly calls: readonly CallEvent[];
  /** The kinds of calls that the program is known to make in the background. */
  private readonly backgroundKinds: ReadonlySet<string>;

  constructor(events: readonly Event[], knownBackgroundKinds: readonly string[], asides: readonly HarnessSpan[]) {
    this.asides = asides;
    this.handlers = handlersIn(events);
    this.notes = events.filter((event) => event.type === 'note' && event.party !== CLIENT);
    const jobNames = this.notes.flatMap((note) => jobStartedBy(note) ?? []);
    this.scheduledJobs = new Map(jobNames.map((name) => [name, newOrigin(`job ${name}`)]));
    this.calls = callsIn(events)
      .filter(isCallByProgram)
      .toSorted((a, b) => sentAt(a) - sentAt(b));
    const isInBackground = (call: CallEvent) =>
      !isOfConsumer(call) && call.phase !== 'recover' && this.handlers.length > 0 && this.openAt(call).length === 0;
    this.backgroundKinds = new Set([
      ...knownBackgroundKinds,
      ...this.calls.filter(isInBackground).map(stableNameOfCall),
    ]);
  }

  assignAll(): ReadonlyMap<CallEvent, CallOrigin> {
    const origins = new Map<CallEvent, CallOrigin>(this.handlers.map((handler) => [handler.request, handler]));
    /** A transaction belongs to one origin from its first statement to its last. The kind `upkeep` is that of statements such as `BEGIN` and `ROLLBACK`. */
    const ownerByConnection = new Map<number | undefined, CallOrigin | undefined>();
    for (const call of this.calls) {
      const { connection, isInTransaction, kind } = call.access ?? {};
      const owner = isInTransaction ? ownerByConnection.get(connection) : undefined;
      const origin = owner ?? this.consumerOf(call) ?? this.unlessRetryOfJob(call, this.originByTime(call));
      const keepsTransaction = isInTransaction && kind !== 'commit' && kind !== 'upkeep' && origin !== this.program;
      ownerByConnection.set(connection, keepsTransaction ? origin : undefined);
      origin.calls.push(call);
      origins.set(call, origin);
    }
    return origins;
  }

  /**
   * The origin of a call of the worker. A worker may run several consumers. If the harness has paused a call of the first one, and
   * this call is over before that one goes on, it must come from another consumer.
   */
  private consumerOf(call: CallEvent): CallOrigin | undefined {
    if (!isOfConsumer(call)) return undefined;
    const isStillPaused = (earlier: CallEvent) => earlier.isRoutine !== true && timeOf(earlier) > endOf(call);
    const isFirstConsumerPaused = this.consumers.get(call.from)?.calls.some(isStillPaused) === true;
    const name = isFirstConsumerPaused ? `${call.from}'s other consumer` : call.from;
    const origin = this.consumers.get(name) ?? { ...newOrigin(name), isWorker: true };
    this.consumers.set(name, origin);
    return origin;
  }

  /** The origins whose request or step was open when the call was sent. */
  private openAt(call: CallEvent): readonly CallOrigin[] {
    const sent = sentAt(call);
    const open = this.handlers.filter(({ request, closesAt }) => timeOf(request) < sent && sent < closesAt);
    return isDuringHarnessSpan(GIVEN, this.asides, call) ? [...open, this.given] : open;
  }

  /** The one origin that can have sent the call at its time, or the origin `program` if there are several. */
  private originByTime(call: CallEvent): CallOrigin {
    const isNotWaiting = (origin: CallOrigin) => callAwaitedBy(origin, call) === undefined;
    const mayBeBackground = this.backgroundKinds.has(stableNameOfCall(call)) && isNotWaiting(this.background);
    const isOfScript = this.handlers.length === 0 && call.phase === undefined;
    const open = isOfScript ? [this.program] : this.openAt(call);
    if (open.length === 0 && call.phase === 'recover') return mayBeBackground ? this.program : this.recover;

    const lastNote = this.notes.findLast((note) => timeOf(note) < sentAt(call));
    const jobJustBegun = this.scheduledJobs.get(jobStartedBy(lastNote) ?? '');
    const canRequestAct = open.some((origin) => !this.isPausedWhileTimePasses(origin, call));
    if (!canRequestAct) return jobJustBegun ?? this.background;

    const [candidate, ...otherCandidates] = open.length === 1 ? open : open.filter(isNotWaiting);
    if (candidate === undefined || otherCandidates.length > 0 || mayBeBackground) return this.program;
    const mayBeOfJob =
      jobJustBegun !== undefined && lastNote !== undefined && hasBeenInactiveSince(timeOf(lastNote), candidate);
    return mayBeOfJob ? this.program : candidate;
  }

  /** The origin is waiting for one of its calls, and the clock has moved since. What is sent then comes from a timer or a job. */
  private isPausedWhileTimePasses(origin: CallOrigin, call: CallEvent): boolean {
    const awaited = callAwaitedBy(origin, call);
    if (awaited === undefined) return false;
    return this.notes.some(
      (note) => isClockStep(note) && sentAt(awaited) < timeOf(note) && timeOf(note) < sentAt(call),
    );
  }

  /** A job may sleep before it retries a call, while other work begins. If the call may be such a retry, its origin is not known. */
  private unlessRetryOfJob(call: CallEvent, origin: CallOrigin): CallOrigin {
    const mayBeRetry = [...this.scheduledJobs.values()].some((job) => job !== origin && mayBeRetryOf(job, call));
    return mayBeRetry && origin !== this.recover ? this.program : origin;
  }
}

/** The origin's request came before that time, and none of its calls has got a response since. */
const hasBeenInactiveSince = (time: number, { request, calls }: CallOrigin): boolean =>
  request !== undefined &&
  timeOf(request) < time &&
  !calls.some((call) => endOf(call) > time && call.reply !== HUNG_UP);
