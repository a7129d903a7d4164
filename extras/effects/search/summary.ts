/**
 * Turns a run that has just ended into the `RunSummary` that the search keeps (`run.ts` describes its fields). `job.ts` calls it. The history is checked, the
 * violations are explained, and what later runs need to know about the program is noted, such as its fault points and its polls. A *poll* is a read or a
 * statement that the program repeats even while it is idle, and gets no faults. A call with `isRoutine` is such a poll in a system of services. A call's
 * `exposure.point` is the id of its fault point.
 */

import { createHash } from 'node:crypto';
import { horizonOf } from '../../../conformance/harness/effects-file/horizon.ts';
import { type CallEvent, callsIn, changesIn } from '../../../conformance/harness/events/events.ts';
import { verdictBehindFence } from '../../../conformance/harness/fence/verdicts.ts';
import type { InjectionPoint } from '../../../conformance/harness/search/injector.ts';
import { excerpt } from '../../../model/excerpt.ts';
import { distinctRemarks, type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { changeText } from '../advice/failure-context.ts';
import { withClockStepsJoined, withoutQueries } from '../advice/shown-events.ts';
import { check, type Violation } from '../check/check.ts';
import { REMEDY_FOR_FENCE } from '../clock/time-source.ts';
import type { Recording } from '../drivers/driver.ts';
import { isRedundantPointBySize } from '../drivers/port-messages.ts';
import { responseSignaturesIn } from '../drivers/response-shapes.ts';
import type { RunContext } from '../drivers/run-context.ts';
import { isLastingWrite, lastingWriteOf, nameOfWrite } from '../history/edges.ts';
import { hasSucceeded, inOrderOfBeginning, type RunHistory } from '../history/history.ts';
import { jobTimesIn } from '../history/job-times.ts';
import { BACKGROUND_ORIGIN, originsOf, stableNameOfCall } from '../history/origins.ts';
import { edgeAt, parsePoint, portExchangeAt, statementAt } from '../history/points.ts';
import { endOfTransaction, hasChangedRows, hasWritten } from '../history/statements.ts';
import { isClockStep } from '../history/time.ts';
import { inOrderOfReport, type NotSeenLine, notSeenLine } from '../history/unseen.ts';
import { callsThatMadeEffect, checkedEffectsOf } from '../history/writers.ts';
import { writersIn } from './coverage.ts';
import { withoutNeedlessFaults } from './edge-points.ts';
import {
  caseIdOfViolation,
  explanationOf,
  firstOfEachCase,
  JUDGED_HISTORIES,
  type JudgedHistory,
  judgementOf,
  type RunCircumstances,
} from './judgement.ts';
import { problemOf, reportUnnamedItems, unknownReadText } from './problems.ts';
import type { RunSummary } from './run.ts';

/** Removes from a text the secrets, and the ids and paths that are new in every run. */
type Scrub = (text: string) => string;

function scrubberOf(context: RunContext): Scrub {
  const hideSecrets = context.deployment.credentials.secretHider(context.nonce);
  return (text) => context.scrubbed(hideSecrets(text));
}

/** Returns the trace of a run that has passed. Only a violation has a trace, so this makes a violation up. */
export function traceOfPass(context: RunContext, history: RunHistory): RunSummary['story'] {
  const madeUp: readonly Violation[] = [{ rule: 'EFFECT-WORKS', name: null, text: '' }];
  return explanationOf(context.spec, history, madeUp, circumstancesOf(context, madeUp)).story;
}

/** Returns the error that a service has printed, or else the last response with a status of 500 or more. */
export function lastErrorIn(context: RunContext): string | undefined {
  const scrubbed = scrubberOf(context);
  const failed = callsIn(context.events).findLast(({ status = 0, text }) => status >= 500 && text);
  const error =
    stderrOf(context, []) ??
    (failed && `${excerpt(scrubbed(failed.text ?? '').replace(/\s+/g, ' '))} (${failed.receiver ?? failed.to})`);
  return error && scrubbed(error);
}

export function summaryOf(context: RunContext, recording: Recording, history: RunHistory): RunSummary {
  const { spec, time, scheduler, isFaultless } = context;
  const { databases } = context.deployment;
  const scrubbed = scrubberOf(context);

  const verdict = check(spec, history);
  const problem = problemOf(context, history, verdict.violations);
  /** A violation is not held against a program whose run cannot be judged. */
  const violations = problem === undefined ? firstOfEachCase(verdict.violations) : [];
  reportUnnamedItems(context, history, violations);
  const circumstances = circumstancesOf(context, violations);
  const judgement = judgementOf(spec, history, { ...verdict, violations }, circumstances);
  if (problem === undefined) JUDGED_HISTORIES.publish({ history, circumstances, judgement } satisfies JudgedHistory);
  const warnings = violations.length > 0 ? [] : warningsOf(context, recording, verdict.warnings);
  const { found, missed } = context.lookups.all;
  const unknownTimerReads = [...context.provider.unknownReads].flatMap(([read, isOfTimer]) => (isOfTimer ? read : []));

  return {
    points: pointsOf(context),
    struck: context.faults.injector.injectedAt,
    ending: recording.ending,
    history: digestOfTries(history, recording.ending),
    ...judgement,
    writers: writersIn(spec, history, context.faults.firstTriedAt, context.polls.isPoll),
    unjudged: problem === undefined ? null : scrubbed(problem.message),
    blame: problem?.fault ?? null,
    warnings: distinctRemarks([...databases.flatMap((each) => each.warnings), ...warnings]).map((each) => ({
      ...each,
      text: scrubbed(each.text),
    })),
    unseen: unseenIn(context, scrubbed),
    idle: idleCallsOf(context).map(scrubbed),
    names: { found, missed: missed.map((miss) => ({ ...miss, text: scrubbed(miss.text) })) },
    ...writesOf(context, history, scrubbed),
    hasBackground: callsIn(history.events).some(({ phase }) => phase === 'background'),
    pollingTransactions: [...context.polls.pollingTransactions],
    answers: isFaultless ? responseSignaturesIn(history.events) : [],
    jobs: isFaultless ? backgroundKindsIn(history).map(scrubbed) : [],
    tables: context.schedule.length === 0 ? Object.fromEntries(databases.flatMap(({ tables }) => [...tables])) : {},
    orders: recording.ordersByEffect ?? {},
    ...(isFaultless && { requestMs: Object.fromEntries(context.requestMs), gaps: context.gaps }),
    ...(context.schedule.length === 0 && requestsOf(history)),
    ...(isFaultless && { unknownTimerReads, idleSleepsMs: scheduler.sleepLoops.skippedLengthsMs }),
    ...behindFenceIn(context, violations, scrubbed),
    coveredMs: scheduler.sleepLoops.coveredMs,
    ...(problem !== undefined &&
      (context.isProblemLate || (isFaultless && unknownTimerReads.length > 0)) && { isProblemLate: true }),
    ...(scheduler.isVirtual && context.unansweredRequests.size > 0 && { mayAskLater: true }),
    ...(context.untriedVariants.size > 0 && { variants: [...context.untriedVariants] }),
    ...(recording.sequels && { sequels: [...recording.sequels] }),
    ...(recording.earlySequels && { earlySequels: [...recording.earlySequels] }),
    ...(context.isGapTooLong && { isGapTooLong: true }),
    horizonMs: scheduler.isVirtual ? horizonOf(spec) : spec.limits.repairMs,
    ...workerFactsOf(context, history),
    workerStatements: pointsOfTimers(context, history),
    ...(context.path.placesRetriedToOutageLimit.size > 0 && { hasOutlastedOutage: true }),
    ...(scheduler.isVirtual && { time: { jumpMs: time?.jumpMs, turnMs: time?.turnMs } }),
  };
}

/** Returns a warning if the run has failed after the fence, which guards the user's files under the virtual clock, had interfered. */
function behindFenceIn(
  { deployment: { fence } }: RunContext,
  [first]: readonly Violation[],
  scrubbed: Scrub,
): Pick<RunSummary, 'behindFence'> {
  if (first === undefined || fence === undefined) return {};
  const violation = `${caseIdOfViolation(first)}: ${first.text}`;
  const verdict = verdictBehindFence(fence.interference, { violation }, REMEDY_FOR_FENCE);
  return verdict.is === 'doubtful' ? { behindFence: { ...verdict.warning, text: scrubbed(verdict.warning.text) } } : {};
}

function unseenIn(context: RunContext, scrubbed: Scrub): NotSeenLine[] {
  const unanswered = context.scheduler.isVirtual ? [] : [...context.unansweredRequests];
  const lines = inOrderOfReport([
    ...unanswered.map((request) => notSeenLine('unanswered', { request })),
    ...context.unseen,
  ]);
  return lines.map(({ code, facts }) => ({
    code,
    facts: Object.fromEntries(Object.entries(facts).map(([name, fact]) => [name, scrubbed(fact)])),
  }));
}

/** Returns which requests the client has sent, and which were accepted. `gap-search.ts` needs that. */
function requestsOf({
  operations,
}: RunHistory): Pick<RunSummary, 'sentActions' | 'acceptedActions' | 'firstRefused' | 'isRefusedAtOnce'> {
  const sent = inOrderOfBeginning(operations);
  const accepted = sent.filter((operation) => hasSucceeded(operation) || operation.isPending === true);
  const refused = sent.find((operation) => !accepted.includes(operation));
  const isRefusedAtOnce = refused !== undefined && refused === sent[0];
  return {
    sentActions: sent.map(({ name }) => name),
    acceptedActions: accepted.map(({ name }) => name),
    firstRefused: refused?.name,
    ...(isRefusedAtOnce && { isRefusedAtOnce }),
  };
}

/** Returns the fault points of the run. A point has no faults if its call is a poll. */
function pointsOf(context: RunContext): RunSummary['points'] {
  const { points } = context.faults.injector;
  const needed = withoutNeedlessFaults(points, context);
  return needed.map((point) => {
    const isSpared = isAtPoll(point, context) || isRedundantPointBySize(point, points);
    return { ...point, faults: isSpared ? [] : [...point.faults] };
  });
}

/** Whether the point is in a later round of a polling loop. The first round keeps its faults. The routine calls of a system are no points at all. */
const isAtPoll = ({ id, call }: InjectionPoint, { polls }: RunContext): boolean =>
  id !== `${call}#1` && polls.isRepeated(parsePoint(id).place);

/**
 * The points of a system at which a slow timer has read, or has ended a transaction that changed nothing. A worker's timer may also
 * have written something, as a job queue does when it tidies its records, if that write neither makes nor precedes an effect that the checker counts.
 */
function pointsOfTimers(context: RunContext, history: RunHistory): string[] {
  const { faults, events } = context;
  const calls = callsIn(events);
  const writes = calls.filter((call) => hasWritten(call, events));
  const commits = writes.flatMap((write) => (write.access?.isInTransaction && endOfTransaction(write, events)) || []);
  const work = calls.filter((call) =>
    call.isStatement ? writes.includes(call) || commits.includes(call) : call.sort !== 'read',
  );
  const writers = writersOfCountedEffects(context, history);
  const callsUpToLastEffect = calls.slice(0, calls.findLastIndex((call) => writers.includes(call)) + 1);
  const upkeep = workerPointsWithoutEffect(context, history).filter((id) => !isAtOneOf(callsUpToLastEffect, id));
  return [...faults.slowTimerPointIds].filter((id) => !isAtOneOf(work, id) || upkeep.includes(id));
}

function isAtOneOf(calls: readonly CallEvent[], pointId: string): boolean {
  const { place, companion } = parsePoint(pointId);
  return calls.some((call) => (companion === undefined ? call.exposure?.point === pointId : call.place === place));
}

const writersOfCountedEffects = ({ spec, polls }: RunContext, { events }: RunHistory): readonly CallEvent[] =>
  checkedEffectsOf(spec).flatMap((effect) => callsThatMadeEffect(effect, events, polls.isPoll));

/** The points at those statements of a worker that make no effect that the checker counts. */
function workerPointsWithoutEffect(context: RunContext, history: RunHistory): string[] {
  const writers = writersOfCountedEffects(context, history);
  return [...context.faults.workerPointIds].filter((id) => {
    const statement = statementAt(parsePoint(id).place);
    return statement !== undefined && !writers.some(({ label }) => label === statement.label);
  });
}

function workerFactsOf(context: RunContext, history: RunHistory): Partial<RunSummary> {
  const { spec, faults, polls, races, isFaultless } = context;
  const { events } = history;
  const pointsOfJobCalls = callsIn(events).flatMap((call) => (call.isOfWorker && call.exposure?.point) || []);
  const pointsInJobs = new Set([...faults.workerPointIds, ...pointsOfJobCalls]);
  return {
    waitsForJob: races.hasHeldJobInVain,
    hasPointInJob: faults.injector.points.some((point) => pointsInJobs.has(point.id) && !isAtPoll(point, context)),
    ...(isFaultless && {
      jobTimes: jobTimesIn(events, spec, polls.isPoll),
      invariantsAwaitingPoll: [...context.invariantsAwaitingPoll],
    }),
  };
}

/** The statements and reads that got no faults because the idle program repeats them. */
function idleCallsOf(context: RunContext): string[] {
  const { spec, faults, events, polls } = context;
  const pollsOfServer = faults.injector.points
    .map(({ id }) => parsePoint(id).place)
    .filter((place) => polls.isPolled(place) && portExchangeAt(place) === undefined)
    .map((place) => statementAt(place)?.label ?? place);
  /**
   * Of the worker's routine, only the statements that take a job or make an effect are named. Whether the others come depends on the
   * speed of the machine, and would make the report differ from run to run.
   */
  const takes = callsIn(events).filter(hasChangedRows);
  const takingJobs = takes.flatMap((take) => (take.isRoutine ? take.label : []));
  const writers = checkedEffectsOf(spec).flatMap((effect) => callsThatMadeEffect(effect, events, polls.isPoll));
  const makingEffects = writers.flatMap(({ isRoutine, label }) => (isRoutine ? label : []));
  return [...new Set([...pollsOfServer, ...takingJobs, ...makingEffects])];
}

function warningsOf(context: RunContext, recording: Recording, ofChecker: readonly Remark[]): readonly Remark[] {
  const { provider, deployment } = context;
  const outage = context.outageLimitsOf(context.schedule[0]?.fault ?? 'down');
  const limits = `limits.outageTries (${outage.tries}) or limits.outageMs (${outage.ms})`;
  return [
    ...deployment.takeExitWarnings(),
    ...provider.pages.warnings,
    ...ofChecker,
    ...(recording.warnings ?? []),
    ...[...provider.effectsWithExpiredHold].map((effect) =>
      remark('hold-expired', `a hold of ${effect} ended only because it expired at its provider`, {
        subject: effect,
        rules: ['SAGA-LEAK'],
      }),
    ),
    ...[...context.path.placesRetriedToOutageLimit].map((call) =>
      remark(
        'path-not-reached',
        `the program retried ${call} until the outage ended at ${limits}, so it never gave up, and that path is untested`,
      ),
    ),
    ...[...provider.unknownReads.keys()].slice(0, 1).map((read) => remark('effects-file', unknownReadText(read))),
    ...[...context.invariantsAwaitingPoll].map((name) =>
      remark(
        'invariant-awaits-poll',
        `the invariant ${name} stayed false until the worker's next poll, for longer than the repair time: give it "eventually": true, or raise limits.repairMs`,
        { subject: name, rules: ['EFFECT-INVARIANT'] },
      ),
    ),
  ];
}

/** The digest is equal for two runs with the same tries and effects, whatever their faults. Only one of them gets a second fault. */
function digestOfTries({ events }: RunHistory, ending: string): string {
  const tries = withClockStepsJoined(events)
    .filter((event) => !isClockStep(event))
    .map((event) => [
      event.type === 'call' ? [event.from, event.effect, event.verb, event.outcome === 'refused'] : event.type,
      changesIn(event).map(({ to }) => to),
    ]);
  const hasLateCall = callsIn(events).some(({ fault }) => fault === 'late');
  return createHash('sha256')
    .update(JSON.stringify([tries, ending, hasLateCall]))
    .digest('hex')
    .slice(0, 16);
}

function circumstancesOf(context: RunContext, violations: readonly Violation[]): RunCircumstances {
  const { root, tracer, action, faults } = context;
  return {
    root,
    stderr: stderrOf(context, violations),
    replay:
      tracer?.hasDisturbedProgram === false ? { record: tracer.record.name, sightings: tracer.sightings } : undefined,
    usualWrites: root?.lastingWrites?.[action?.name ?? ''],
    edge: edgeAt(parsePoint(faults.injector.injected.at(-1)?.at ?? '').place),
    scrubbed: scrubberOf(context),
  };
}

/** Servers log much, so the end of stderr is shown only if it names an error, or if nothing else says what went wrong. */
function stderrOf(
  { spec, target, watchdog, deployment }: RunContext,
  violations: readonly Violation[],
): string | undefined {
  const failing = deployment.instances.find(({ program }) => program?.error);
  if (failing !== undefined) return `${failing.program?.error} (${failing.name})`;
  if (spec.server === undefined || target === undefined) return undefined;
  const isUnexplained = watchdog.limit !== undefined || violations.some(({ rule }) => rule === 'EFFECT-WORKS');
  return target.error ?? (isUnexplained && target.process.output.stderr.trim() !== '' ? target.lastOutput : undefined);
}

/** What the run has changed, so that a failing schedule can be compared with the most similar one that passes. */
function writesOf(
  { action, polls }: RunContext,
  { events }: RunHistory,
  scrubbed: Scrub,
): Pick<RunSummary, 'deeds' | 'polled' | 'lastingWrites'> {
  const writes = callsIn(events).filter((call) => isLastingWrite(call, events));
  const isRepeated = (call: CallEvent) => polls.isPoll(call) || polls.isRepeated(call.place ?? '');
  const wrote = (call: CallEvent) => scrubbed(`${nameOfWrite(call)} took effect`);
  const changes = [
    ...events.flatMap(changesIn).map(changeText),
    ...writes.filter((call) => !isRepeated(call)).map(wrote),
  ];
  const name = action?.name ?? '';
  const lasting = writes.filter((call) => !isRepeated(call)).map(lastingWriteOf);
  return {
    deeds: { [name]: changes },
    polled: [...new Set(writes.filter(isRepeated).map(wrote))],
    lastingWrites: { [name]: lasting },
  };
}

/** The kinds of calls that the program has made while no request was open. Later runs need them to tell who made a call. */
function backgroundKindsIn(history: RunHistory): readonly string[] {
  const origins = originsOf(withoutQueries(history.events, history), [], history.asides);
  return [
    ...new Set([...origins].flatMap(([call, { name }]) => (name === BACKGROUND_ORIGIN ? stableNameOfCall(call) : []))),
  ];
}
