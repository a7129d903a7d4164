/**
 * `explain` is the entry of the advice, and `../search/judgement.ts` calls it for each run. It gives each violation a cause and a fix, and makes the rows of
 * the trace. It cannot change the verdict. For each violation, `diagnose` gives a first reason, a pattern may replace that, and a replay may add when the
 * affected record last changed. Recordings of the tests store the fields of `Circumstances`, so those keep their names.
 *
 * `history.asides` are the spans in which the harness ran steps of its own. A *delivery* is one attempt of a worker at a job. A *lasting write* is one that
 * was not rolled back. A call `isRoutine` if the program also sends it while idle.
 */

import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, CLIENT, callsIn, type Event, PROGRAM } from '../../../conformance/harness/events/events.ts';
import type { Violation } from '../check/check.ts';
import { isCallByProgram } from '../history/calls.ts';
import { hasSeveralServices, type LastingWrite, originsByInstance } from '../history/edges.ts';
import type { RecordsSnapshot, RunHistory } from '../history/history.ts';
import { deliveriesIn } from '../history/jobs.ts';
import { originsOf } from '../history/origins.ts';
import { firstErrorsIn, hasChangedRows } from '../history/statements.ts';
import { isDuringDelay, timeOf } from '../history/time.ts';
import { whyBranchesDiffer } from './branches.ts';
import { CODES_OF_202_WITHOUT_EFFECT, diagnose } from './diagnosis.ts';
import { isAbortOrUndo } from './evidence.ts';
import { FailureContext } from './failure-context.ts';
import type { Finding } from './finding.ts';
import { type LastChange, lastChangeFor, type Replay } from './last-change.ts';
import { jobStepsOf, whyJobIsUndone, withAdviceOnFailedJobs } from './lost-jobs.ts';
import { markOf, type TraceRow } from './rows.ts';
import { programNote, shownEvents } from './shown-events.ts';
import { traceOf } from './trace.ts';
import { hasAlwaysFailingCall, whyFailsAcrossServices } from './why-edges.ts';
import { explainByOrigins } from './why-seen.ts';

/** The first screen of a report shows at most this many of the last reads and writes of the affected record. */
const MAX_ACCESSES = 8;
/** The first screen also shows at most this many different statements that have failed. */
const MAX_ERRORS = 4;

/** What is known about a run beside its history. */
export interface Circumstances {
  /** What the run without faults has shown about work outside requests: the kinds of calls that it made there (`jobs`), and whether it had any such work. */
  readonly root: { readonly jobs: readonly string[]; readonly hasBackground: boolean } | undefined;
  /** In a system, the lasting writes that this action makes without faults. */
  readonly usualWrites?: readonly LastingWrite[] | undefined;
  /** What a server has printed, if that is worth showing. */
  readonly stderr: string | undefined;
  /** What a replay of this failure has read of the affected record at each step. */
  readonly replay: Replay | undefined;
  /** Removes from a text the secrets, and the ids and paths that are new in every run. */
  scrubbed(text: string): string;
}

export interface Explained {
  readonly findings: readonly (Finding & LastChange)[];
  readonly trace: readonly TraceRow[];
}

export function explain(
  spec: Spec,
  history: RunHistory,
  violations: readonly Violation[],
  circumstances: Circumstances,
): Explained {
  if (violations.length === 0) return { findings: [], trace: [] };
  const { root, stderr, replay, scrubbed, usualWrites = [] } = circumstances;
  const isAcrossServices = hasSeveralServices(spec);
  const printed = stderr === undefined ? [] : [programNote(`has on stderr: ${stderr}`)];
  const deliveries = isAcrossServices ? [] : deliveriesIn(history.events);
  const jobSteps = jobStepsOf(deliveries);
  /** A worker's polls and heartbeats are left out, except for the statement by which it takes a job, or writes during a delay. */
  const writesMeanwhile = (call: CallEvent) => hasChangedRows(call) && isDuringDelay(call, history.events);
  const errors = firstErrorsIn(history.events).slice(-MAX_ERRORS);
  const isWorthShowing = (event: Event) =>
    event.type !== 'call' ||
    event.isRoutine !== true ||
    jobSteps.has(event) ||
    errors.includes(event) ||
    writesMeanwhile(event);
  const shown = [...shownEvents(spec, history, violations).filter(isWorthShowing), ...printed];
  const events = isAcrossServices ? shown.map(asNoteOfSystem) : shown;
  const originByCall = isAcrossServices ? originsByInstance(events) : originsOf(events, root?.jobs, history.asides);
  const essential = new Set<Event>([...jobSteps.keys(), ...errors]);
  const marks: [CallEvent, string][] = [];

  const findings = violations.map((violation) => {
    const finding = diagnose(violation, spec, history);
    const failure = new FailureContext(finding, events, originByCall, spec, eventTimeBeforeChange(violation, history));
    const isSum = finding.reason.code === 'invariant/sum';
    const isStuck = CODES_OF_202_WITHOUT_EFFECT.includes(finding.reason.code) && hasAlwaysFailingCall(failure.calls);
    const needsSystemPatterns = isSum || isStuck || (isAcrossServices && finding.reason.code === 'unexplained');
    const pattern =
      whyBranchesDiffer(failure, history) ??
      (needsSystemPatterns
        ? whyFailsAcrossServices(failure, usualWrites, violation, history)
        : (whyJobIsUndone(failure, deliveries) ?? explainByOrigins(failure)));
    const explanation = withAdviceOnFailedJobs(pattern, failure, history);
    for (const event of essentialEventsOf(failure)) essential.add(event);

    /** If the violation was over by the end, the last change of its record is the one that ended it, and explains nothing. */
    const lastsUntilEnd = violation.seenIn === undefined;
    const lastChange =
      lastsUntilEnd && !needsSystemPatterns
        ? lastChangeFor(failure, explanation, history, replay, root?.hasBackground === true)
        : {};

    /** A call that has changed something at a provider needs no mark here, since that change marks it. */
    const culprits = lastChange.call ? [lastChange.call] : (explanation.culprits ?? []);
    for (const culprit of culprits.filter(({ changes }) => changes.length === 0))
      marks.push([culprit, markOf(finding.effect ?? '', finding.order)]);
    return { ...finding, ...explanation, ...lastChange };
  });

  const rows = traceOf(events, {
    origins: originByCall,
    essential,
    marks,
    jobSteps,
    scrubbed,
    namesCallees: isAcrossServices,
  });
  const bystanders = bystandersIn(callsIn(events), findings);
  return { findings, trace: rows.map((row) => withoutMarksOf(bystanders, row, scrubbed)) };
}

/** Finds the last reading of the violation's record that differs from the one which shows the violation. Returns the time of the event before that reading. */
function eventTimeBeforeChange({ name, seenIn }: Violation, { snapshots, events }: RunHistory): number {
  const contentOf = ({ records, invariants }: RecordsSnapshot): readonly unknown[] => [
    ...records.filter(({ effect }) => effect === name).map(({ text }) => text),
    ...invariants.filter((each) => each.name === name).map(({ value }) => value),
  ];
  const shownAt = seenIn === undefined ? snapshots.length - 1 : snapshots.indexOf(seenIn);
  const [shown, ...earlier] = snapshots
    .slice(0, shownAt + 1)
    .filter((each) => contentOf(each).length > 0)
    .toReversed();
  const differing =
    shown && earlier.find((each) => JSON.stringify(contentOf(each)) !== JSON.stringify(contentOf(shown)));
  const eventBefore = differing && events[differing.eventCount - 1];
  return eventBefore === undefined ? -Infinity : timeOf(eventBefore);
}

const asNoteOfSystem = (event: Event): Event =>
  event.type === 'note' && event.party === PROGRAM ? { ...event, party: 'system' } : event;

/** Returns the events that the cause mentions, and the last reads and writes of the affected record. */
function essentialEventsOf(failure: FailureContext): readonly Event[] {
  const accesses = failure.calls.filter(
    (call) => failure.touchesAffectedRecord(call) && !failure.isIdleBackgroundCall(call),
  );
  return [...failure.eventsToShow, ...accesses.slice(-MAX_ACCESSES)];
}

/** Returns the orders whose effects at providers are no part of any violation: those of another customer, and those of which only the book is wrong. */
function bystandersIn(calls: readonly CallEvent[], findings: readonly Finding[]): readonly string[] {
  /** If the books disagree after an undo that did nothing, the effect itself may have been rightly made. */
  const isAboutFailedUndo = ({ rule, effect }: Finding, order: string) => {
    const undos = calls.filter(
      (call) => isCallByProgram(call) && isAbortOrUndo(call) && call.effect === effect && call.subject === order,
    );
    return rule === 'EFFECT-BOOKS' && undos.length > 0 && undos.every(({ changes }) => changes.length === 0);
  };
  const mayBeAboutProvider = (finding: Finding, order: string) => {
    const mayBeAboutOrder = finding.subject === undefined || finding.subject === order;
    return mayBeAboutOrder && finding.isAtProvider !== false && !isAboutFailedUndo(finding, order);
  };
  const orders = calls.flatMap(({ from, subject }) => (from === CLIENT && subject ? [subject] : []));
  return orders.filter((order) => !findings.some((finding) => mayBeAboutProvider(finding, order)));
}

/** A row that changes `charge` for order 2 has the marks "charge" and "charge for order 2". For a bystander, the first is removed. */
function withoutMarksOf(bystanders: readonly string[], row: TraceRow, scrubbed: (text: string) => string): TraceRow {
  const isOfBystander = (effect: string) =>
    bystanders.some((order) => row.changed.includes(scrubbed(markOf(effect, order))));
  return { ...row, changed: row.changed.filter((effect) => !isOfBystander(effect)) };
}
