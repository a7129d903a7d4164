/** Chooses the events of a failing run that a report shows, and adds what the program's records said in the end. */
import { mayResolveLater, type Violation } from '../check/check.ts';
import { SECOND } from '../file/lengths.ts';
import { formOf, isFirst, isRead, type Spec } from '../file/spec.ts';
import { type CallEvent, CLIENT, callsIn, type Event, type NoteEvent, PROGRAM } from '../history/events.ts';
import { type History, hasFaultIn, type Snapshot, snapshotAt } from '../history/history.ts';
import { isDuring } from '../history/lanes.ts';
import { clockStep, endOf, isClockStep, passedIn } from '../history/time.ts';

/** The flows of a resource that no fault has hit are shown only while there are fewer events than this. */
const FEW_EVENTS = 12;
const MAX_QUOTED_BODY = 140;

export const programNote = (text: string): NoteEvent => ({ type: 'note', kind: 'other', party: PROGRAM, text });

export function shownEvents(spec: Spec, history: History, violations: readonly Violation[]): readonly Event[] {
  const select = { script: eventsOfScript, resource: eventsOfResources, actions: eventsOfActions }[formOf(spec)];
  return withoutQueries(withClockStepsJoined(select(history, violations)), history);
}

/** The calls of the `list` commands are not the script's. If the violations were over by the end, the events end where they showed. */
function eventsOfScript(history: History, violations: readonly Violation[]): readonly Event[] {
  const earlier = violations.flatMap(({ seenIn }) => seenIn ?? []).toSorted((a, b) => a.eventCount - b.eventCount);
  const seenIn = earlier.length === violations.length ? earlier.at(-1) : undefined;
  if (seenIn !== undefined) return [...history.events.slice(0, seenIn.eventCount), ...listsIn(seenIn)];
  const end = snapshotAt('end', history);
  const isOfList = (event: Event, index: number) =>
    index >= (end?.eventCount ?? Infinity) && event.type === 'call' && event.changes.length === 0;
  return [...history.events.filter((event, index) => !isOfList(event, index)), ...listsIn(end)];
}

const listsIn = (snapshot: Snapshot | undefined): readonly Event[] =>
  snapshot?.records.map(({ text }) => programNote(`has ${text}`)) ?? [];

/** The flow that a fault has hit, the flows that were harmed, and what came after all flows. */
function eventsOfResources(history: History, violations: readonly Violation[]): readonly Event[] {
  const { events, orders } = history;
  if (orders.length === 0) return sinceFlowWithFault(events);
  const shown: Event[] = [];
  const lists: Event[] = [];
  for (const from of new Set(orders.map(({ span }) => span?.from))) {
    const own = violations.filter(({ order }) => order?.span?.from === from);
    const flow = events.slice(from, orders.find(({ span }) => span?.from === from)?.span?.to);
    if (!hasFaultIn(flow) && (own.length === 0 || shown.length >= FEW_EVENTS)) continue;
    shown.push(...(own.some(mayResolveLater) ? withLastBodyQuoted(flow) : flow));
    for (const violation of own) {
      const listed = readingFor(violation, history)?.records.find(({ order }) => order === violation.order?.name);
      if (listed !== undefined) lists.push(programNote(`lists ${listed.text}`));
    }
  }
  const afterFlows = events.slice(orders.at(-1)?.span?.to, violations[0]?.seenIn?.eventCount);
  return [...shown, ...afterFlows, ...lists];
}

/** A run that was ended early has no orders. Its events begin with the first request of the flow that was at work at the fault. */
function sinceFlowWithFault(events: readonly Event[]): readonly Event[] {
  const fault = events.findIndex((event) => hasFaultIn([event]));
  const requests = callsIn(events).filter(({ from }) => from === CLIENT);
  const isInjectedByClient = events[fault]?.type === 'note' && events[fault].party === CLIENT;
  const current = isInjectedByClient
    ? requests.find((request) => events.indexOf(request) > fault)
    : requests.findLast((request) => fault < 0 || events.indexOf(request) < fault);
  const first = requests.find(({ subject, verb }) => subject === current?.subject && isFirst(verb));
  return first === undefined ? events : events.slice(Math.min(events.indexOf(first), fault < 0 ? Infinity : fault));
}

/** The responses show what each customer was told, so a report leaves none out. */
function eventsOfActions(history: History, violations: readonly Violation[]): readonly Event[] {
  const [violation] = violations;
  if (violation === undefined || history.orders.length === 0) return history.events;
  const events = history.events.slice(0, violation.seenIn?.eventCount);
  const quoted = (violations.some(mayResolveLater) ? withLastBodyQuoted(events) : events).map((event) =>
    event.type === 'call' && event.from === CLIENT ? { ...event, isQuoted: true } : event,
  );
  return [...quoted, ...closingNotes(violation, history)];
}

const readingFor = ({ seenIn }: Violation, history: History): Snapshot | undefined =>
  seenIn ?? snapshotAt('end', history);

/** A report marks its last step, so that must show the violation. Of the books, that of the harmed customer comes last. */
function closingNotes(violation: Violation, history: History): readonly NoteEvent[] {
  const { rule, name, text, order } = violation;
  if (rule === 'EFFECT-INVARIANT') return [programNote(`has broken the invariant ${name}`)];
  if (rule === 'EFFECT-OVERSOLD') return [programNote(`has answered so that ${text}`)];
  const books = readingFor(violation, history)?.records.filter(({ effect }) => effect === name) ?? [];
  return books
    .toSorted((a, b) => Number(a.order === order?.name) - Number(b.order === order?.name))
    .map((book) => ({ ...programNote(`has in its books ${book.text}`), isBookReading: true }));
}

/** The client's last success shows its body, since a server may say there what its status does not. */
function withLastBodyQuoted(events: readonly Event[]): readonly Event[] {
  const last = callsIn(events).findLast(({ from }) => from === CLIENT);
  const body = last?.text?.replace(/\s+/g, ' ').trim() ?? '';
  if (last === undefined || ['', '{}', '{ }'].includes(body)) return events;
  /** Half of a secret would not be recognized and hidden, so the cut is at a space, a quote or a bracket. */
  const cut = `${body.slice(0, MAX_QUOTED_BODY).replace(/[^\s"[\]{}<>]*$/, '')}…`;
  const reply = `${last.briefReply} ${body.length <= MAX_QUOTED_BODY ? body : cut}`;
  return events.map((event) => (event === last ? { ...last, isQuoted: true, reply } : event));
}

/** Without what the commands for books, lists and invariants have read. */
export function withoutQueries(events: readonly Event[], { asides }: History): readonly Event[] {
  const onlyReads = ({ access, verb, label }: CallEvent) =>
    access?.kind === 'read' || isRead(verb) || (verb === null && label.startsWith('GET '));
  const isOfQuery = (call: CallEvent) =>
    call.from === PROGRAM &&
    call.worker === undefined &&
    call.fault === null &&
    onlyReads(call) &&
    isDuring('query', asides, call);
  return events.filter((event) => event.type !== 'call' || !isOfQuery(event));
}

/** Leaves out what was idle, and makes one step of the many steps of the clock between two other events. */
export function withClockStepsJoined(events: readonly Event[]): readonly Event[] {
  const joined: Event[] = [];
  for (const event of events.filter(({ isIdle }) => !isIdle)) {
    const previous = joined.at(-1);
    /** The note of an expiry says more than the change that follows it. */
    if (event.type === 'late' && previous?.type === 'note' && previous.isExpiry) continue;
    const followsStep = previous !== undefined && isClockStep(previous) && isClockStep(event);
    if (followsStep && !hasResponseBetween(previous, event, joined))
      joined[joined.length - 1] = { ...event, ...clockStep(passedIn(previous) + passedIn(event)) };
    else joined.push(event);
  }
  /** The time at the end of a run, in which nothing happened, tells nothing. */
  if (passedIn(joined.at(-1)) > 0) joined.pop();
  return joined.filter((event) => !isClockStep(event) || passedIn(event) >= SECOND);
}

const hasResponseBetween = ({ at: from = 0 }: Event, { at: to = 0 }: Event, events: readonly Event[]): boolean =>
  callsIn(events).some((call) => call.endedAt !== undefined && from < endOf(call) && endOf(call) < to);
