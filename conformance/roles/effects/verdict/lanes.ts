/**
 * Who made each call: a request, a webhook, the command that repairs, or a job in the background. A call does not say so, and
 * is given to a request only if no other can have made it. The rest stays with the program.
 */
import { type CallEvent, CLIENT, callsIn, type Event, HUNG_UP, isDelivery, NO_REPLY, PROGRAM } from './events.ts';

export const BACKGROUND = 'background';
export const GIVEN = 'given';

export interface Span {
  readonly from: number;
  readonly to: number;
}

/** While the harness takes a step of `given`, or runs the command that repairs, or one that reads a record. */
export interface Aside extends Span {
  readonly kind: typeof GIVEN | 'recover' | 'query';
}

export const isDuring = (kind: Aside['kind'], asides: readonly Aside[], call: CallEvent): boolean =>
  asides.some((each) => each.kind === kind && each.from < sentAt(call) && sentAt(call) < each.to);

export interface Lane {
  readonly name: string;
  /** The request or webhook that it handles. */
  readonly request?: CallEvent;
  readonly calls: CallEvent[];
}

export const timeOf = ({ at }: Event): number => at ?? Number.MAX_VALUE;
export const sentAt = (call: CallEvent): number => call.sentAt ?? timeOf(call);
export const endOf = (call: CallEvent): number => call.endedAt ?? timeOf(call);
export const isCrash = (event: Event): boolean => event.type === 'note' && event.kind === 'crash';
export const isTimePassing = (event: Event): boolean => event.type === 'note' && event.passedMs !== undefined;
export const jobIn = (event: Event | undefined): string | undefined => (event?.type === 'note' ? event.job : undefined);

/** The same for a call in every run. */
export const kindOfCall = ({ effect, verb, label }: CallEvent): string =>
  effect === null ? label : `${effect}.${verb}`;

/** A handler that has not answered may go on until its process ends, also if its client has left. */
export const closeOf = (request: CallEvent, events: readonly Event[]): number =>
  request.reply === NO_REPLY
    ? (events.find((event) => isCrash(event) && timeOf(event) > timeOf(request))?.at ?? Number.MAX_VALUE)
    : endOf(request);

export const openRequests = (events: readonly Event[], at: number): readonly CallEvent[] =>
  callsIn(events).filter((call) => call.to === PROGRAM && timeOf(call) < at && at < closeOf(call, events));

/** The lane's last call was the same, and did not get through. */
const mayRetry = ({ calls }: Lane, call: CallEvent): boolean =>
  calls
    .slice(-1)
    .some(
      (last) =>
        (last.heard === 'unknown' || last.heard === 'busy') &&
        endOf(last) < sentAt(call) &&
        (['to', 'label', 'subject', 'life'] as const).every((part) => last[part] === call[part]),
    );

const titleOf = (request: CallEvent): string =>
  isDelivery(request) ? 'webhook' : ((request.verb === 'do' ? request.effect : request.verb) ?? 'request');

/** `jobs`: the kinds of calls that the run without faults makes while no request is open. */
export function lanesOf(
  events: readonly Event[],
  jobs: readonly string[] = [],
  asides: readonly Aside[] = [],
): ReadonlyMap<CallEvent, Lane> {
  const all = callsIn(events);
  const requests = all.filter(({ to }) => to === PROGRAM);
  const plain = (name: string): Lane => ({ name, calls: [] });
  const [program, background, recover, given] = [plain(PROGRAM), plain(BACKGROUND), plain('recover'), plain(GIVEN)];
  const taken = new Set([CLIENT, BACKGROUND, GIVEN, recover.name, ...all.flatMap(({ from, to }) => [from, to])]);
  const handlers = requests.map((request) => {
    const title = titleOf(request);
    const alike = requests.filter((other) => titleOf(other) === title);
    const name = alike.length > 1 || taken.has(title) ? `${title}#${alike.indexOf(request) + 1}` : title;
    return { ...plain(name), request, close: closeOf(request, events) };
  });
  const lanes = new Map<CallEvent, Lane>(handlers.map((lane) => [lane.request, lane]));
  const openAt = (call: CallEvent): readonly Lane[] => [
    ...handlers.filter(({ request, close }) => timeOf(request) < sentAt(call) && sentAt(call) < close),
    ...(isDuring(GIVEN, asides, call) ? [given] : []),
  ];
  const made = all.filter(({ from }) => from === PROGRAM).toSorted((a, b) => sentAt(a) - sentAt(b));
  const idle = made.filter((call) => call.phase !== 'recover' && requests.length > 0 && openAt(call).length === 0);
  const ofJobs = new Set([...jobs, ...idle.map(kindOfCall)]);
  const transactions = new Map<number | undefined, Lane | undefined>();
  const notes = events.filter((event) => event.type === 'note' && event.party !== CLIENT);
  const scheduled = new Map(notes.flatMap((note) => jobIn(note) ?? []).map((name) => [name, plain(`job ${name}`)]));
  const laneOf = (call: CallEvent): Lane => {
    const awaited = ({ calls }: Lane) =>
      calls.slice(-1).find((last) => endOf(last) > sentAt(call) && last.reply !== HUNG_UP);
    const isFree = (lane: Lane) => awaited(lane) === undefined;
    const note = notes.findLast((each) => timeOf(each) < sentAt(call));
    const job = scheduled.get(jobIn(note) ?? '');
    const mayBeJob = ofJobs.has(kindOfCall(call)) && isFree(background);
    const open: readonly Lane[] = requests.length === 0 && call.phase === undefined ? [program] : openAt(call);
    if (open.length === 0 && call.phase === 'recover') return mayBeJob ? program : recover;
    /** While time passes for a call that is held, only timers and jobs act. */
    const isHeld = (lane: Lane) =>
      notes.some(
        (each) => isTimePassing(each) && sentAt(awaited(lane) ?? call) < timeOf(each) && timeOf(each) < sentAt(call),
      );
    if (open.every(isHeld)) return job ?? background;
    const [only, ...others] = open.length === 1 ? open : open.filter(isFree);
    const mayBeScheduled =
      job !== undefined &&
      note !== undefined &&
      only?.request !== undefined &&
      timeOf(only.request) < timeOf(note) &&
      !only.calls.some((each) => endOf(each) > timeOf(note) && each.reply !== HUNG_UP);
    return only !== undefined && others.length === 0 && !mayBeJob && !mayBeScheduled ? only : program;
  };
  /** A job may sleep before it tries again, while others begin. */
  const unlessRetried = (call: CallEvent, lane: Lane): Lane =>
    lane !== recover && [...scheduled.values()].some((job) => job !== lane && mayRetry(job, call)) ? program : lane;
  for (const call of made) {
    const { connection, isInTransaction, kind } = call.access ?? {};
    const lane = (isInTransaction ? transactions.get(connection) : undefined) ?? unlessRetried(call, laneOf(call));
    const isOver = kind === 'commit' || kind === 'upkeep' || !isInTransaction;
    transactions.set(connection, isOver || lane === program ? undefined : lane);
    lane.calls.push(call);
    lanes.set(call, lane);
  }
  return lanes;
}
