/**
 * Chooses for `explanation.ts` the events of a failing run that a report shows, and adds notes on what the program's records said in the end. Each form of
 * effects file (script, resource or actions) has a function for that. The harness's own queries and idle time are then left out for all of them. A violation
 * with `seenIn` shows only in that earlier snapshot of the records, and was over by the end.
 *
 * A *note* is an event that is no call, such as a kill or a step of the clock. An event `isIdle` if it is a poll that came while time was passing. `asides`
 * are the spans in which the harness ran steps or queries of its own.
 */

import { SECOND } from '../../../conformance/harness/effects-file/lengths.ts';
import { formOf, isCreating, isRead, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import {
  type CallEvent,
  CLIENT,
  callsIn,
  type Event,
  type NoteEvent,
  PROGRAM,
} from '../../../conformance/harness/events/events.ts';
import { isAboutUntrueResponse, type Violation } from '../check/check.ts';
import { isCallByProgram } from '../history/calls.ts';
import { hasFaultIn, type RecordsSnapshot, type RunHistory, snapshotAt } from '../history/history.ts';
import { isDuringHarnessSpan } from '../history/origins.ts';
import { firstErrorsIn } from '../history/statements.ts';
import { clockStep, endOf, isClockStep, msPassedIn } from '../history/time.ts';

/** A flow that has a violation but got no fault is shown only while fewer events than this have been chosen. */
const FEW_EVENTS = 12;
const MAX_QUOTED_BODY = 140;

export const programNote = (text: string): NoteEvent => ({ type: 'note', kind: 'other', party: PROGRAM, text });

export function shownEvents(spec: Spec, history: RunHistory, violations: readonly Violation[]): readonly Event[] {
  const select = { script: eventsOfScript, resource: eventsOfResources, actions: eventsOfActions }[formOf(spec)];
  return withoutQueries(withClockStepsJoined(select(history, violations)), history);
}

function eventsOfScript(history: RunHistory, violations: readonly Violation[]): readonly Event[] {
  /** If all violations were over by the end, the events stop at the last snapshot that shows one. */
  const earlier = violations.flatMap(({ seenIn }) => seenIn ?? []).toSorted((a, b) => a.eventCount - b.eventCount);
  const seenIn = earlier.length === violations.length ? earlier.at(-1) : undefined;
  if (seenIn !== undefined) return [...history.events.slice(0, seenIn.eventCount), ...notesOnLists(seenIn)];

  /** Calls that came during the final reading, and changed nothing, were made by the `list` commands and not by the script. */
  const end = snapshotAt('end', history);
  const isOfListCommand = (event: Event, index: number) =>
    index >= (end?.eventCount ?? Infinity) && event.type === 'call' && event.changes.length === 0;
  return [...history.events.filter((event, index) => !isOfListCommand(event, index)), ...notesOnLists(end)];
}

const notesOnLists = (snapshot: RecordsSnapshot | undefined): readonly Event[] =>
  snapshot?.records.map(({ text }) => programNote(`has ${text}`)) ?? [];

/**
 * The client takes several resources through their life cycles, one after another. The events of each are a *flow*. Shown are the
 * flows that got a fault or have a violation, and what came after all flows.
 */
function eventsOfResources(history: RunHistory, violations: readonly Violation[]): readonly Event[] {
  const { events, orders } = history;
  if (orders.length === 0) return sinceFlowWithFault(events);
  const shown: Event[] = [];
  const lists: Event[] = [];
  /** Two orders that were sent together have one flow. */
  const flowStarts = new Set(orders.map(({ span }) => span?.from));
  for (const start of flowStarts) {
    const end = orders.find(({ span }) => span?.from === start)?.span?.to;
    const flow = events.slice(start, end);
    const violationsInFlow = violations.filter(({ order }) => order?.span?.from === start);
    const isShown = hasFaultIn(flow) || (violationsInFlow.length > 0 && shown.length < FEW_EVENTS);
    if (!isShown) continue;
    shown.push(...(violationsInFlow.some(isAboutUntrueResponse) ? withLastBodyQuoted(flow) : flow));
    for (const violation of violationsInFlow) {
      const listed = readingFor(violation, history)?.records.find(({ order }) => order === violation.order?.name);
      if (listed !== undefined) lists.push(programNote(`lists ${listed.text}`));
    }
  }
  const afterFlows = events.slice(orders.at(-1)?.span?.to, violations[0]?.seenIn?.eventCount);
  return [...shown, ...afterFlows, ...lists];
}

/** A run that was ended early has no orders. Its events are shown from the first request of the flow that got the fault. */
function sinceFlowWithFault(events: readonly Event[]): readonly Event[] {
  const faultIndex = events.findIndex((event) => hasFaultIn([event]));
  const fault = events[faultIndex];
  const requests = callsIn(events).filter(({ from }) => from === CLIENT);
  /** The note on a fault of the client comes before its request. Any other fault comes during a request. */
  const isInjectedByClient = fault?.type === 'note' && fault.party === CLIENT;
  const requestAtFault = isInjectedByClient
    ? requests.find((request) => events.indexOf(request) > faultIndex)
    : requests.findLast((request) => fault === undefined || events.indexOf(request) < faultIndex);
  const firstOfFlow = requests.find(({ subject, verb }) => subject === requestAtFault?.subject && isCreating(verb));
  if (firstOfFlow === undefined) return events;
  const flowStart = events.indexOf(firstOfFlow);
  return events.slice(fault === undefined ? flowStart : Math.min(flowStart, faultIndex));
}

/** Every response is marked as one to show, since together they tell what each customer was promised. */
function eventsOfActions(history: RunHistory, violations: readonly Violation[]): readonly Event[] {
  const [violation] = violations;
  if (violation === undefined || history.orders.length === 0) return history.events;
  const events = history.events.slice(0, violation.seenIn?.eventCount);
  const quoted = (violations.some(isAboutUntrueResponse) ? withLastBodyQuoted(events) : events).map((event) =>
    event.type === 'call' && event.from === CLIENT ? { ...event, isQuoted: true } : event,
  );
  return [...quoted, ...closingNotes(violation, history)];
}

const readingFor = ({ seenIn }: Violation, history: RunHistory): RecordsSnapshot | undefined =>
  seenIn ?? snapshotAt('end', history);

/** Returns the notes that end the trace. A report marks the last step, so the book of the affected customer comes after the others. */
function closingNotes(violation: Violation, history: RunHistory): readonly NoteEvent[] {
  const { rule, name, text, order } = violation;
  if (violation.seen?.code === 'invariant/sum') return [programNote(`has not kept the sum ${name}`)];
  if (rule === 'EFFECT-INVARIANT') return [programNote(`has broken the invariant ${name}`)];
  if (rule === 'EFFECT-OVERSOLD') return [programNote(`has answered so that ${text}`)];
  const books = readingFor(violation, history)?.records.filter(({ effect }) => effect === name) ?? [];
  const ofOthers = books.filter((book) => book.order !== order?.name);
  const ofAffected = books.filter((book) => book.order === order?.name);
  return [...ofOthers, ...ofAffected].map((book) => ({
    ...programNote(`has in its books ${book.text}`),
    isBookReading: true,
  }));
}

/** Adds the body to the client's last response, since a server may say there what its status does not. */
function withLastBodyQuoted(events: readonly Event[]): readonly Event[] {
  const last = callsIn(events).findLast(({ from }) => from === CLIENT);
  const body = last?.text?.replace(/\s+/g, ' ').trim() ?? '';
  if (last === undefined || ['', '{}', '{ }'].includes(body)) return events;
  /** Half of a secret would not be recognized and hidden, so the cut is at a space, a quote or a bracket. */
  const cut = `${body.slice(0, MAX_QUOTED_BODY).replace(/[^\s"[\]{}<>]*$/, '')}…`;
  const reply = `${last.briefReply} ${body.length <= MAX_QUOTED_BODY ? body : cut}`;
  return events.map((event) => (event === last ? { ...last, isQuoted: true, reply } : event));
}

/** Leaves out the reads that the harness's own commands have made to fetch books, lists and invariants. */
export function withoutQueries(events: readonly Event[], { asides }: RunHistory): readonly Event[] {
  const onlyReads = ({ access, verb, label }: CallEvent) =>
    access?.kind === 'read' || isRead(verb) || (verb === null && label.startsWith('GET '));
  const isOfQuery = (call: CallEvent) =>
    isCallByProgram(call) &&
    !call.isOfWorker &&
    call.fault === null &&
    onlyReads(call) &&
    isDuringHarnessSpan('query', asides, call);
  return events.filter((event) => event.type !== 'call' || !isOfQuery(event));
}

/**
 * Leaves out idle events, except for the first time that a statement fails, and joins successive steps of the clock into one. Steps of less than a second are
 * dropped.
 */
export function withClockStepsJoined(events: readonly Event[]): readonly Event[] {
  const joined: Event[] = [];
  const errors: readonly Event[] = firstErrorsIn(events);
  for (const event of events.filter((each) => !each.isIdle || errors.includes(each))) {
    const previous = joined.at(-1);
    /** An expiry is recorded as a note and then as a change. The note says more. */
    const isChangeOfExpiry = event.type === 'late' && previous?.type === 'note' && previous.isExpiry;
    if (isChangeOfExpiry) continue;
    const continuesStep = previous !== undefined && isClockStep(previous) && isClockStep(event);
    if (continuesStep && !hasResponseBetween(previous, event, joined))
      joined[joined.length - 1] = { ...event, ...clockStep(msPassedIn(previous) + msPassedIn(event)) };
    else joined.push(event);
  }
  /** The time at the end of a run, in which nothing happened, tells nothing. */
  if (msPassedIn(joined.at(-1)) > 0) joined.pop();
  return joined.filter((event) => !isClockStep(event) || msPassedIn(event) >= SECOND);
}

/** A response is no event of its own, so it can fall between two steps of the clock that are neighbours in the list. */
const hasResponseBetween = ({ at: from = 0 }: Event, { at: to = 0 }: Event, events: readonly Event[]): boolean =>
  callsIn(events).some((call) => call.endedAt !== undefined && from < endOf(call) && endOf(call) < to);
