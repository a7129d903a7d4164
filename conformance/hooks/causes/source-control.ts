/**
 * Finds the lines of the user's code for the steps of a failure. Tracing is slow, so it begins only now: the hooks and their service start anew as
 * traced processes (`../../harness/source-lines/`), and a last control run repeats the failed attempt, or else the failed calls.
 *
 * The failed run may have no statements, since its service had the direct URL of its database, which leads past the relay, or since its books are in
 * SQLite. If the repeat has statements and the same violation, the report shows the repeat.
 */
import { relative } from 'node:path';
import type { SourceLine } from '../../../properties/results/timeline.ts';
import { linesAround, SourceFiles } from '../../harness/source-lines/source-files.ts';
import { shortNameOfShape } from '../../harness/stores/statements.ts';
import { within } from '../../io/clock.ts';
import { isWithoutInterruption } from '../record/circumstances.ts';
import type { HookCounterexample, HookFailure } from '../record/counterexample.ts';
import type { CallRecord } from '../record/facts.ts';
import { isStatement, type ReportStep } from '../record/report-step.ts';
import { eventsShowing } from '../record/shown-events.ts';
import { markedLineOf, type TracedLine, type TracedRepeat, tracedSourcesOf } from '../record/sources.ts';
import { plainStepListOf, type StepList, stepListOf } from '../record/step-list.ts';
import { orderOfEvent, type Trace, type TraceEvent, traceOf, traceSince } from '../record/trace.ts';
import { mayPauseInService } from '../trial/first-run-setup.ts';
import type { HooksTrial, ShownFailure } from '../trial/trial.ts';
import { callsToRepeat, Twins } from './twins.ts';

/** The report does without lines if the repeat takes longer. */
const LONGEST_REPEAT_MS = 90_000;
/** A failure among more calls, as with many orders, is repeated only for the orders of its last calls. */
const MOST_CALLS = 24;
/** After a jump of the clocks, the jobs that it has woken get this much time. */
const AFTER_JUMP_MS = 5_000;

type Note = Extract<TraceEvent, { type: 'note' }>;

/** True if the test may start the service anew behind the relays to its stores. */
const mayTraceService = ({ setup, findings }: HooksTrial): boolean =>
  mayPauseInService(setup) &&
  setup.backends.vendorService?.kills !== false &&
  findings.whyServiceIsDirect === null &&
  findings.whyServiceIsNotKilled === null;

/** A simulated power cut (`options.power`) would make the restart a fault of its own, and a sandbox on another machine should get few orders. */
function isWorthRepeating({ driver, canKill, options, findings }: HooksTrial): boolean {
  const { fixture } = driver;
  const mayHaveSteps = fixture.stores.length > 0 || driver.hasSentRequests || fixture.hasFiles;
  const mayRepeat = canKill && options.power === undefined && fixture.problem === undefined;
  return mayHaveSteps && mayRepeat && options.isUnreported !== true && !findings.callsOtherMachine;
}

/**
 * A *note* is a step of the trace that the case itself has taken. This repeats a note if it is a kill (the kind `crash`) or a jump of the clocks (it has
 * `skippedMs`).
 */
async function repeatNote(trial: HooksTrial, note: Note, { violation }: HookFailure): Promise<void> {
  const { driver, jobs, money } = trial;
  if (note.kind === 'crash') {
    await (note.isOfService === true && trial.mayKillService ? driver.killService() : driver.kill());
    return driver.prepare();
  }
  const { clock } = driver.fixture;
  if (note.skippedMs === undefined || clock === undefined) return;
  await money.compareAll();
  driver.note('timer', note.text);
  await clock.jump(note.skippedMs);
  await jobs.skipTime(AFTER_JUMP_MS);
  driver.fixture.collectStatements();
  const { hook, code, moment } = violation;
  if (code === 'hooks/hold-ends-early') await money.compareAll({ hook, code }, moment);
}

/** Makes the calls of the failure one after the other, with its kills and its waits between them. */
async function repeatCalls(trial: HooksTrial, failure: HookFailure): Promise<void> {
  const twins = new Twins(trial, { keepsNames: true });
  const all = callsToRepeat(failure);
  const orders = new Set([failure.order, ...all.slice(-MOST_CALLS / 4).map(({ order }) => order)]);
  const calls = all.length <= MOST_CALLS ? all : all.filter(({ order }) => orders.has(order));
  const notes = failure.trace.events.filter((event) => event.type === 'note');
  const timeOf = (step: CallRecord | Note): number => ('type' in step ? step.at : step.beganAt);
  trial.driver.beginTrace();
  for (const step of [...calls, ...notes].sort((one, other) => timeOf(one) - timeOf(other)))
    await ('type' in step ? repeatNote(trial, step, failure) : twins.repeat([step]));
}

/**
 * Returns the function that repeats the failed attempt, if there is one. The death of one replica needs a route to that replica, which the repeat of an
 * attempt lacks.
 */
const attemptOf = (trial: HooksTrial, { order, circumstances }: HookFailure) =>
  circumstances.killed === 'one replica' ? undefined : order && trial.repeatsOfAttempts.get(order);

interface Repeat {
  /** The violation that the repeat has found, if any. */
  readonly again: HookCounterexample | undefined;
  /** The attempt has met its interruption once more, and all was right afterwards. */
  readonly hasAttemptPassed: boolean;
  /** The trace of one call of a deadlocked crowd (many concurrent calls), which has now run alone. */
  readonly ofLoneCall: Trace | undefined;
}

/**
 * A broken invariant stays broken, so no repeat can break it again. This returns the violation with the trace of the repeat, whose order has the same name or
 * else comes first. The replay of a history has other orders than the failure.
 */
function inTraceOfRepeat(trial: HooksTrial, { violation, order: failed }: HookFailure): HookCounterexample | undefined {
  if (violation.books !== 'always' || trial.openHistory !== undefined || failed === undefined) return undefined;
  const trace = traceOf(trial.driver.history);
  const orders = trace.events.flatMap((event) => orderOfEvent(event) ?? []);
  const order = orders.find(({ name }) => name === failed.name) ?? orders[0];
  if (order === undefined) return undefined;
  const seen = violation.saw.replaceAll(`(${failed.name})`, `(${order.name})`).replace(/\.?$/, '.');
  const saw = `${seen} The steps are those of a repeat, so their values may differ.`;
  return { violation: { ...violation, saw }, order, trace, events: eventsShowing(trace, violation.hook, undefined) };
}

async function repeatTraced(trial: HooksTrial, failure: HookFailure): Promise<Repeat> {
  const { driver } = trial;
  const { fixture, history } = driver;
  const ordersBefore = history.orders.length;
  /** The service gets relays to its stores only now, so the repeat can show statements even if no process is traced. */
  const relaysAnew = mayTraceService(trial) && fixture.storesOfService.length === 0;
  let hasAttemptEnded = false;
  let ofInvariant: HookCounterexample | undefined;
  let ofLoneCall: Trace | undefined;
  const { counterexamples } = await trial.controlRun(async () => {
    const log = await fixture.traceSourceLines({ alsoOfService: mayTraceService(trial) });
    if (failure.circumstances.needs !== undefined) await fixture.serviceControl.startAllReplicas();
    await trial.calls.untilDefinite('lookUp', driver.helperOrder());
    if (!log.hasTracedProcess && !relaysAnew) return;
    await trial.freeFunds?.measureAnew();
    const wasInterrupted = await (attemptOf(trial, failure)?.() ?? repeatCalls(trial, failure));
    await trial.money.compareAll();
    hasAttemptEnded = wasInterrupted === true;
    fixture.collectStatements();
    ofInvariant = inTraceOfRepeat(trial, failure);
    if (failure.circumstances.after === 'crowd') ofLoneCall = traceOf(history);
  });
  /** The next cases may need the funds of these holds. */
  for (const order of history.orders.slice(ordersBefore).filter(({ phase }) => phase === 'held'))
    await driver.call('release', order).catch(() => {});
  const [again = ofInvariant] = counterexamples;
  return { again, hasAttemptPassed: hasAttemptEnded && again === undefined, ofLoneCall };
}

/** True if the repeat has had the interruption of the failure, so that the circumstances of the failure are its own. */
function hasRepeatedAll(trial: HooksTrial, failure: HookFailure): boolean {
  const { circumstances } = failure;
  const isWaitOrRestart = circumstances.after === 'wait' || circumstances.after === 'restart';
  return attemptOf(trial, failure) !== undefined || isWithoutInterruption(circumstances) || isWaitOrRestart;
}

/** A failure that does not come again may have met its interruption by chance, as when an account was wrong since its opening. */
const withoutCause = (failure: HookFailure): HookFailure => ({
  ...failure,
  hasPassedAlone: true,
  circumstances: { ...failure.circumstances, control: 'none' },
});

const withRelativePath = (line: SourceLine): SourceLine => ({ ...line, file: relative('', line.file) });

/** Names the job or the top-up if that has made the marked write, so that the headline blames no hook for it. */
function withWriter(failure: HookFailure, { steps, marked = -1 }: StepList): HookFailure {
  const step = steps[marked];
  if (step === undefined || !isStatement(step) || !step.isLasting) return failure;
  const isOfJob = step.owned.called === undefined && !step.owned.isDuringCall && step.owned.namedBy !== undefined;
  const writer = step.isOfTopUp ? 'top-up' : isOfJob && 'job';
  return writer === false ? failure : { ...failure, circumstances: { ...failure.circumstances, writer } };
}

/** Returns the line of code of each step. A statement without a traced line may name its line in a comment, or may stand once in the code. */
function sourcesOf(stepList: StepList, trace: Trace, repeat: TracedRepeat): ReadonlyMap<ReportStep, TracedLine> {
  const traced = tracedSourcesOf(stepList, trace, repeat);
  const files = new SourceFiles(process.cwd());
  const written = new Map<string, SourceLine | undefined>();
  function writtenLineOf(step: ReportStep): SourceLine | undefined {
    const text = isStatement(step) ? step.owned.contents.text : undefined;
    return text === undefined ? undefined : written.getOrInsertComputed(text, () => files.placeOf(text));
  }
  return new Map(
    stepList.steps.flatMap((step, index) => {
      const line: TracedLine | undefined =
        traced.get(step) ?? (stepList.shown.includes(index) ? writtenLineOf(step) : undefined);
      const caller = line?.caller && { caller: withRelativePath(line.caller) };
      return line === undefined ? [] : [[step, { ...withRelativePath(line), ...caller }] as const];
    }),
  );
}

/**
 * A statement that waits for a connection of its pool reaches no relay. So this looks in the trace of a lone call for a statement that needs a second
 * connection, and returns the failure with a sentence on that statement, and its line.
 */
function withSecondConnection(failure: HookFailure, ofLoneCall: Trace, repeat: TracedRepeat) {
  const { steps, ...rest } = plainStepListOf(ofLoneCall);
  const { violation } = failure;
  const step = steps
    .filter(isStatement)
    .find(({ isBesideTransaction, owned }) => isBesideTransaction && owned.called?.hook === violation.hook);
  if (step === undefined) return undefined;
  const saw = `${violation.saw} Alone, such a call sends "${shortNameOfShape(step.owned.statement.shape)}" on a second connection while its transaction is open.`;
  const line = sourcesOf({ ...rest, steps: [step], shown: [0] }, ofLoneCall, repeat).get(step);
  return { failure: { ...failure, violation: { ...violation, saw } }, line };
}

/** Returns the innermost line of the stack if the hook has thrown. */
function lineOfException({ violation: { thrown } }: HookFailure): SourceLine | undefined {
  const [, file, line, column] = /^(.+):(\d+):(\d+)$/.exec(thrown?.stack[0] ?? '') ?? [];
  return file === undefined ? undefined : { file, line: Number(line), column: Number(column) };
}

/**
 * Call this last, once the failure has its cause. It changes only what the report shows. A *step list* has the calls and statements of the failure in one
 * order.
 */
export async function withSourceLines(trial: HooksTrial, found: HookFailure): Promise<ShownFailure> {
  const { history, fixture } = trial.driver;
  const factsBefore = history.facts.length;
  const repeat = isWorthRepeating(trial) ? await within(repeatTraced(trial, found), LONGEST_REPEAT_MS) : undefined;
  const again = repeat?.again;
  fixture.stopTracing();
  const hasFailedToo = again?.violation.hook === found.violation.hook && again.violation.code === found.violation.code;
  const hasStatements = (each: HookCounterexample): boolean => stepListOf(each).steps.some(isStatement);
  const showsMore = hasFailedToo && hasRepeatedAll(trial, found) && !hasStatements(found) && hasStatements(again);
  const shown = showsMore ? { ...found, ...again, violation: { ...found.violation, saw: again.violation.saw } } : found;
  const failure = repeat?.hasAttemptPassed === true ? withoutCause(shown) : shown;
  const stepList = stepListOf(failure);
  const traced = { ...traceSince(history, factsBefore), hasFailedToo };
  const sources = sourcesOf(stepList, failure.trace, traced);
  const ofDeadlock = repeat?.ofLoneCall && withSecondConnection(failure, repeat.ofLoneCall, traced);
  const line = ofDeadlock?.line ?? lineOfException(failure) ?? markedLineOf(stepList, sources);
  const around = line && linesAround(line);
  return {
    failure: ofDeadlock?.failure ?? withWriter(failure, stepList),
    stepList,
    sources,
    codeFrame: around && { ...line, ...around },
  };
}
