/** Checks the history of a run, explains what it has violated, and sums it up as the `Run` that the search keeps. */
import { createHash } from 'node:crypto';
import type { Point } from '../../../search/tree.ts';
import { explain } from '../advice/explanation.ts';
import { changeText } from '../advice/failure-context.ts';
import { withClockStepsJoined, withoutQueries } from '../advice/shown-events.ts';
import { check, type Violation } from '../check/check.ts';
import { caseId, RULES } from '../check/rules/index.ts';
import type { Recording } from '../drivers/driver.ts';
import { usualAnswersIn } from '../drivers/response-meanings.ts';
import type { RunContext } from '../drivers/run-context.ts';
import { type CallEvent, callsIn, changesIn } from '../history/events.ts';
import type { History } from '../history/history.ts';
import { deliveriesIn } from '../history/jobs.ts';
import { BACKGROUND, kindOfCall, lanesOf } from '../history/lanes.ts';
import { parsePoint, statementAt } from '../history/points.ts';
import { hasWritten } from '../history/statements.ts';
import { isClockStep } from '../history/time.ts';
import { countedEffectsOf, writersOf } from '../history/writers.ts';
import { writersIn } from './coverage.ts';
import { problemOf, reportUnnamedItems, unknownReadText } from './problems.ts';
import type { Run } from './run.ts';

type Scrub = (text: string) => string;

const idOf = ({ rule, name }: Violation): string => caseId(rule, name);

export function summaryOf(context: RunContext, recording: Recording, history: History): Run {
  const { spec, time, isFaultless } = context;
  const hideSecrets = context.deployment.credentials.hiding(context.nonce);
  const scrubbed: Scrub = (text) => context.scrubbed(hideSecrets(text));

  const verdict = check(spec, history);
  const problem = problemOf(context, history, verdict.violations);
  /** A violation is not held against a program whose run cannot be judged. */
  const violations = problem === undefined ? firstOfEachCase(verdict.violations) : [];
  const broken = violations.map(idOf);
  const consequences = violations.length === 0 ? [] : verdict.consequences.map(idOf);
  reportUnnamedItems(context, history, violations);
  const warnings = violations.length > 0 ? [] : warningsOf(context, recording, verdict.warnings);
  const { found, missed } = context.lookups.all;

  return {
    points: pointsOf(context, recording),
    struck: context.faults.injector.struck,
    ending: recording.ending,
    history: digestOfTries(history, recording.ending),
    broken,
    alsoBroken: [...new Set(consequences)].filter((id) => !broken.includes(id)),
    exercised: [...verdict.exercised],
    writers: writersIn(spec, history, context.faults.firstTriedAt, context.polls.isPoll),
    ...explanationOf(context, history, violations, scrubbed),
    hasHung:
      history.limit?.kind === 'time' && broken.length > 0 && violations.every(({ rule }) => rule === 'EFFECT-ENDS'),
    unjudged: problem === undefined ? null : scrubbed(problem.message),
    blame: problem?.fault ?? null,
    warnings: [...new Set([...(context.database?.warnings ?? []), ...warnings])].map(scrubbed),
    idle: idleCallsOf(context).map(scrubbed),
    names: { found, missed: missed.map((miss) => ({ ...miss, text: scrubbed(miss.text) })) },
    ...writesOf(context, history, scrubbed),
    hasBackground: callsIn(history.events).some(({ phase }) => phase === 'background'),
    pollingTransactions: [...context.polls.pollingTransactions],
    answers: isFaultless ? usualAnswersIn(history.events) : [],
    jobs: isFaultless ? backgroundKindsIn(history).map(scrubbed) : [],
    tables: context.schedule.length === 0 ? Object.fromEntries(context.database?.tables ?? []) : {},
    orders: recording.ordersByEffect ?? {},
    ...(isFaultless && { commandMs: context.commandMs, earlyActions: [...context.earlyActions] }),
    ...(spec.worker !== undefined && workerFactsOf(context, history)),
    ...(context.provider.outlastedOutages.size > 0 && { hasOutlastedOutage: true }),
    ...(time && { time: { jumpMs: time.jumpMs, turnMs: time.turnMs, hasSkipped: time.keeper.hasSkipped } }),
  };
}

function firstOfEachCase(violations: readonly Violation[]): readonly Violation[] {
  return violations
    .filter((violation) => violations.find((each) => idOf(each) === idOf(violation)) === violation)
    .toSorted((a, b) => RULES.indexOf(a.rule) - RULES.indexOf(b.rule));
}

/** A point keeps no faults if its call is a poll, or if the driver has taken it for upkeep. */
function pointsOf(context: RunContext, { spared: [from, to] = [0, 0] }: Recording): Run['points'] {
  return context.faults.injector.points.map((point, index) => {
    const isSpared = (index >= from && index < to) || isAtPoll(point, context);
    return { ...point, faults: isSpared ? [] : [...point.faults] };
  });
}

/** A statement that the worker repeats, and that is not its routine, may be a loop inside a job. So its first round is no poll. */
function isAtPoll({ id, call }: Point, { faults, polls }: RunContext): boolean {
  const { place } = parsePoint(id);
  if (!faults.ofWorker.has(id) || statementAt(place) === undefined) return polls.isPolled(place);
  const firstRound = faults.injector.points.find((each) => each.call === call && faults.ofWorker.has(each.id));
  return polls.isRoutine(place) || (polls.isPolled(place) && firstRound?.id !== id);
}

function workerFactsOf({ spec, faults, polls, queue, races }: RunContext, { events }: History): Partial<Run> {
  const writers = countedEffectsOf(spec).flatMap((effect) => writersOf(effect, events, polls.isPoll));
  const makesNoEffect = (label: string | undefined) =>
    label !== undefined && !writers.some((call) => call.label === label);
  return {
    pollMs: queue.pollMs,
    hasTwoConsumers: races.hasSeenTwoConsumers,
    workerStatements: [...faults.ofWorker].filter((id) => makesNoEffect(statementAt(parsePoint(id).place)?.label)),
  };
}

/** The statements and reads that got no faults because the idle program repeats them. */
function idleCallsOf(context: RunContext): string[] {
  const { faults } = context;
  const polled = faults.injector.points.filter((point) => !faults.ofWorker.has(point.id) && isAtPoll(point, context));
  const places = polled.map(({ id }) => parsePoint(id).place);
  /** How often the worker's other routine comes depends on the machine, and would make the report differ from run to run. */
  const takes = deliveriesIn(context.events).flatMap(({ taken }) => (taken?.isRoutine ? taken.label : []));
  const writers = countedEffectsOf(context.spec).flatMap((effect) =>
    writersOf(effect, context.events, context.polls.isPoll),
  );
  const routineWriters = writers.flatMap(({ isRoutine, label }) => (isRoutine ? label : []));
  return [...new Set([...places.map((place) => statementAt(place)?.label ?? place), ...takes, ...routineWriters])];
}

function warningsOf(context: RunContext, recording: Recording, ofChecker: readonly string[]): readonly string[] {
  const { provider, deployment } = context;
  const outage = context.outageLimitsOf(context.schedule[0]?.fault ?? 'down');
  const limits = `limits.outageTries (${outage.tries}) or limits.outageMs (${outage.ms})`;
  return [
    ...deployment.takeDeaths(),
    ...provider.pages.warnings,
    ...ofChecker,
    ...(recording.warnings ?? []),
    ...(hasSparedWrites(context, recording)
      ? ['writes after the last answer got no faults: they get them only beside a "worker" or a change at a provider']
      : []),
    ...[...provider.lapsed].map((effect) => `a hold of ${effect} ended only because it expired at its provider`),
    ...[...provider.outlastedOutages].map(
      (call) =>
        `the program retried ${call} until the outage ended at ${limits}, so it never gave up, and that path is untested`,
    ),
    ...[unknownReadText(context) ?? []].flat(),
  ];
}

function hasSparedWrites({ isFaultless, faults, polls }: RunContext, { spared = [0, 0] }: Recording): boolean {
  const spare = isFaultless ? faults.injector.points.slice(...spared) : [];
  return spare.some((point) => {
    const { place } = parsePoint(point.id);
    return statementAt(place) !== undefined && point.faults.includes('reply-lost') && !polls.isPolled(place);
  });
}

/** Equal for two runs with the same tries and effects, whatever their faults. Pruning extends only one of them. */
function digestOfTries({ events }: History, ending: string): string {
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

function explanationOf(
  context: RunContext,
  history: History,
  violations: readonly Violation[],
  scrubbed: Scrub,
): Pick<Run, 'harms' | 'story'> {
  const { spec, root, tracer } = context;
  const replay = tracer?.isSpoilt === false ? { record: tracer.record.name, sightings: tracer.sightings } : undefined;
  const stderr = stderrOf(context, violations);
  const { findings, trace } = explain(spec, history, violations, { root, stderr, replay, scrubbed });
  const harms = findings.map(({ rule, effect, order, harm, cause, fix, reason, isTraceable, seen }) => {
    const facts = Object.entries(reason.facts).map(([name, fact]) => [name, scrubbed(String(fact))]);
    return {
      rule,
      effect,
      order,
      harm: scrubbed(harm),
      cause: scrubbed(cause),
      fix,
      reason: { code: reason.code, facts: Object.fromEntries(facts) },
      ...(isTraceable && { isTraceable }),
      ...(seen && { lastChange: scrubbed(seen) }),
    };
  });
  return { harms, story: [...trace] };
}

/** Servers log much, so their last words are shown only if they name an error, or if nothing else says what went wrong. */
function stderrOf({ spec, target, watchdog }: RunContext, violations: readonly Violation[]): string | undefined {
  if (spec.server === undefined || target === undefined) return undefined;
  const isUnexplained = watchdog.limit !== undefined || violations.some(({ rule }) => rule === 'EFFECT-WORKS');
  return target.error ?? (isUnexplained && target.process.output.stderr.trim() !== '' ? target.said : undefined);
}

/** What the run has changed, so that a failing schedule can be compared with the nearest one that passes. */
function writesOf({ action, polls }: RunContext, { events }: History, scrubbed: Scrub): Pick<Run, 'deeds' | 'polled'> {
  const writes = callsIn(events).filter((call) => hasWritten(call, events));
  const wrote = ({ label }: CallEvent) => scrubbed(`"${label}" wrote`);
  const changes = [
    ...events.flatMap(changesIn).map(changeText),
    ...writes.filter((call) => !polls.isPoll(call)).map(wrote),
  ];
  return { deeds: { [action?.name ?? '']: changes }, polled: [...new Set(writes.filter(polls.isPoll).map(wrote))] };
}

function backgroundKindsIn(history: History): readonly string[] {
  const lanes = lanesOf(withoutQueries(history.events, history), [], history.asides);
  return [...new Set([...lanes].flatMap(([call, { name }]) => (name === BACKGROUND ? kindOfCall(call) : [])))];
}
