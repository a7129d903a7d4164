/** Explains the violations of one run: gives each a cause and a fix, and makes the rows of the trace. It cannot change the verdict. */
import type { Violation } from '../check/check.ts';
import type { Spec } from '../file/spec.ts';
import { type CallEvent, CLIENT, callsIn, type Event, PROGRAM } from '../history/events.ts';
import type { History } from '../history/history.ts';
import { deliveriesIn } from '../history/jobs.ts';
import { lanesOf } from '../history/lanes.ts';
import { diagnose } from './diagnosis.ts';
import { undoes } from './evidence.ts';
import { FailureContext } from './failure-context.ts';
import type { Finding } from './finding.ts';
import { type LastChange, lastChangeFor, type Replay } from './last-change.ts';
import { jobStepsOf, whyJobIsUndone } from './lost-jobs.ts';
import { markOf, type Row } from './rows.ts';
import { programNote, shownEvents } from './shown-events.ts';
import { traceOf } from './trace.ts';
import { whySeen } from './why-seen.ts';

/** Of the reads and writes of what is harmed, the first screen of a report has the last so many. */
const MAX_ACCESSES = 8;

/** What is known about a run beside its history. */
export interface Circumstances {
  /** What the run without faults has shown about work outside requests. */
  readonly root: { readonly jobs: readonly string[]; readonly hasBackground: boolean } | undefined;
  /** What a server has printed, if that is worth showing. */
  readonly stderr: string | undefined;
  readonly replay: Replay | undefined;
  /** Removes secrets, and what is new in every run. */
  scrubbed(text: string): string;
}

export interface Explained {
  readonly findings: readonly (Finding & LastChange)[];
  readonly trace: readonly Row[];
}

export function explain(
  spec: Spec,
  history: History,
  violations: readonly Violation[],
  circumstances: Circumstances,
): Explained {
  if (violations.length === 0) return { findings: [], trace: [] };
  const { root, stderr, replay, scrubbed } = circumstances;
  const printed = stderr === undefined ? [] : [programNote(`has on stderr: ${stderr}`)];
  const deliveries = deliveriesIn(history.events);
  const jobSteps = jobStepsOf(deliveries);
  /** Of the worker's routine, only the statement that takes a job tells something. */
  const isTelling = (event: Event) => event.type !== 'call' || event.isRoutine !== true || jobSteps.has(event);
  const events = [...shownEvents(spec, history, violations).filter(isTelling), ...printed];
  const lanes = lanesOf(events, root?.jobs, history.asides);
  const essential = new Set<Event>(jobSteps.keys());
  const marks: [CallEvent, string][] = [];

  const findings = violations.map((violation) => {
    const finding = diagnose(violation, spec, history);
    const failure = new FailureContext(finding, events, lanes, spec);
    const explanation = whyJobIsUndone(failure, deliveries) ?? whySeen(failure);
    const accesses = failure.calls.filter((call) => failure.touchesHarmed(call) && !failure.isPoll(call));
    for (const event of [...failure.mentioned, ...accesses.slice(-MAX_ACCESSES)]) essential.add(event);
    /** If the violation was over by the end, the last change of its record is the one that ended it. */
    const lastChange =
      violation.seenIn === undefined
        ? lastChangeFor(failure, explanation, history, replay, root?.hasBackground === true)
        : {};
    /** A call that has changed something at a provider is marked by that change. */
    for (const culprit of lastChange.call ? [lastChange.call] : (explanation.culprits ?? []))
      if (culprit.changes.length === 0) marks.push([culprit, markOf(finding.effect ?? '', finding.order)]);
    return { ...finding, ...explanation, ...lastChange };
  });

  const rows = traceOf(events, { lanes, essential, marks, jobSteps, scrubbed });
  return { findings, trace: rows.map((row) => withoutMarksOfBystanders(row, findings, events, scrubbed)) };
}

/** What another customer has rightly got is no part of the violation. Nor is an effect at a provider, if only its book is wrong. */
function withoutMarksOfBystanders(
  row: Row,
  findings: readonly Finding[],
  events: readonly Event[],
  scrubbed: (text: string) => string,
): Row {
  const calls = callsIn(events);
  /** If the books disagree after an undo that did nothing, the effect itself may have been rightly made. */
  const isAboutFailedUndo = ({ rule, effect }: Finding, order: string) => {
    const undos = calls.filter(
      (call) => call.from === PROGRAM && undoes(call) && call.effect === effect && call.subject === order,
    );
    return rule === 'EFFECT-BOOKS' && undos.length > 0 && undos.every(({ changes }) => changes.length === 0);
  };
  const isHarmedAtProvider = (order: string) =>
    findings.some(
      (each) => (each.subject ?? order) === order && each.isAtProvider !== false && !isAboutFailedUndo(each, order),
    );
  const orders = calls.flatMap(({ from, subject }) => (from === CLIENT && subject ? [subject] : []));
  const bystanders = orders.filter((order) => !isHarmedAtProvider(order));
  const isOfBystander = (effect: string) =>
    bystanders.some((order) => row.changed.includes(scrubbed(markOf(effect, order))));
  return { ...row, changed: row.changed.filter((effect) => !isOfBystander(effect)) };
}
