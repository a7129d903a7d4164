/**
 * Gives the steps of a failure their lines of code. The failed run has recorded no stacks, so the lines come from its repeat: a step gets the line of the steps
 * that are like it there, provided that all of those have the same line.
 *
 * Two statements are alike if the same hook has sent the same text, apart from its values, after the same statement. If the repeat has
 * failed too, it has taken the same branches, and the statement before does not matter.
 */
import type { SourceLine } from '../../../properties/results/timeline.ts';
import { placeOf } from '../../../properties/results/timeline-steps.ts';
import { hookNameOfCall } from './calls.ts';
import { NamesOfOrders } from './names.ts';
import { withOrdersAndCalls } from './owners.ts';
import { isStatement, type ReportStep } from './report-step.ts';
import { hasFailed, type StatementRecord } from './statements.ts';
import type { StepList } from './step-list.ts';
import type { Trace, TraceEvent } from './trace.ts';

/** A statement or a request, as far as it tells which code has sent it. */
interface Sent {
  /** It is undefined if no call is known to have sent it. */
  readonly hook: string | undefined;
  readonly shape: string;
  /** It is undefined for a step that stands for several equal requests. */
  readonly shapeBefore: string | undefined;
  readonly frames: readonly SourceLine[] | undefined;
}

export interface TracedRepeat extends Pick<Trace, 'events' | 'statements' | 'calls' | 'orders'> {
  readonly hasFailedToo: boolean;
}

/** `caller` is the line that has called the function, if other lines call it too, or if no hook has. It then tells which job has run. */
export type TracedLine = SourceLine & { readonly caller?: SourceLine };

/** A line that sends this many different statements for this many callers is a helper, such as `query(sql)`. Its callers say more. */
const USES_OF_HELPER = 3;

/**
 * Describes each statement and request of a trace. A *shape* is the text without its values, such as `POST /charges/?`. `frames` is the stack of the user's
 * code. A transaction `isSingle` if it has no BEGIN, and a statement of the kind `other` is a setting or a savepoint.
 */
function sentIn(trace: Omit<TracedRepeat, 'hasFailedToo'>): ReadonlyMap<StatementRecord | TraceEvent, Sent> {
  const sent = new Map<StatementRecord | TraceEvent, Sent>();
  const lastShapes = new Map<object, string>();
  for (const { statement, called } of withOrdersAndCalls(
    trace.statements,
    trace.calls,
    new NamesOfOrders(trace.orders),
  )) {
    const { shape, frames, transaction, kind } = statement;
    const series = transaction.isSingle ? (called ?? transaction) : transaction;
    sent.set(statement, {
      hook: called && hookNameOfCall(called),
      shape,
      frames,
      shapeBefore: lastShapes.get(series) ?? '',
    });
    if (kind !== 'other') lastShapes.set(series, shape);
  }
  const lastRoutes = new Map<object, string>();
  for (const event of trace.events) {
    if (event.type !== 'request' || event.route === undefined) continue;
    const { called, frames } = event;
    const shape = event.route.replace(/[\w.-]*\d[\w.-]*/g, '?');
    const shapeBefore = event.times > 1 ? undefined : (lastRoutes.get(called) ?? '');
    sent.set(event, { hook: hookNameOfCall(called), shape, shapeBefore, frames: event.times > 1 ? undefined : frames });
    lastRoutes.set(called, shape);
  }
  return sent;
}

const countOf = (texts: readonly string[]): number => new Set(texts).size;

/** Returns the function that chooses the innermost frame outside of helpers. */
function lineChooser(samples: readonly Sent[]): (frames: readonly SourceLine[]) => SourceLine | undefined {
  const uses = samples.flatMap(({ shape, frames = [] }) =>
    frames.flatMap((frame, index) => {
      const caller = frames[index + 1];
      return caller === undefined ? [] : { place: placeOf(frame), shape, caller: placeOf(caller) };
    }),
  );
  const helpers = [...Map.groupBy(uses, ({ place }) => place)].flatMap(([place, own]) => {
    const variety = Math.min(countOf(own.map(({ shape }) => shape)), countOf(own.map(({ caller }) => caller)));
    return variety >= USES_OF_HELPER ? place : [];
  });
  return (frames) => frames.find((frame) => !helpers.includes(placeOf(frame))) ?? frames.at(-1);
}

/** Returns the line that all these stacks agree on. Stacks that differ only in their callers agree on the line of their helper. */
function commonLine(stacks: readonly (readonly SourceLine[])[], choose: ReturnType<typeof lineChooser>) {
  for (const lines of [stacks.map(choose), stacks.map(([innermost]) => innermost)])
    if (countOf(lines.map((line) => (line ? placeOf(line) : ''))) === 1) return lines[0];
  return undefined;
}

/** Returns the lines from which these stacks have come to this line. */
function callersOf(line: SourceLine, stacks: readonly (readonly SourceLine[])[]): readonly SourceLine[] {
  const callers = stacks.flatMap((frames) => {
    const index = frames.findIndex((frame) => placeOf(frame) === placeOf(line));
    return (index < 0 ? undefined : frames[index + 1]) ?? [];
  });
  return [...new Map(callers.map((caller) => [placeOf(caller), caller])).values()];
}

/** Returns the line of code for each step of the failed `trace` that has one. `repeat` is the traced run. */
export function tracedSourcesOf(
  stepList: StepList,
  trace: Trace,
  repeat: TracedRepeat,
): ReadonlyMap<ReportStep, TracedLine> {
  const samples = [...sentIn(repeat).values()].filter(({ frames }) => frames !== undefined);
  const [byShape, choose] = [Map.groupBy(samples, ({ shape }) => shape), lineChooser(samples)];
  const stacksOf = (some: readonly Sent[]) => some.map((sample) => sample.frames ?? []);
  /** Returns the stacks that the step may have had. */
  function stacksLike({ hook, shape, shapeBefore, frames }: Sent): readonly (readonly SourceLine[])[] {
    if (frames !== undefined) return [frames];
    const ofShape = byShape.get(shape) ?? [];
    const ofSender = ofShape.filter((sample) => sample.hook === hook);
    const ofHook = hook === undefined && ofSender.length === 0 ? ofShape : ofSender;
    const alike = ofHook.filter((sample) => shapeBefore === undefined || sample.shapeBefore === shapeBefore);
    return stacksOf(alike.length === 0 && repeat.hasFailedToo ? ofHook : alike);
  }
  function lineOf(own: Sent): TracedLine | undefined {
    const stacks = stacksLike(own);
    const line = commonLine(stacks, choose);
    if (line === undefined) return undefined;
    const [caller, ...others] = callersOf(line, stacks);
    const isShared = callersOf(line, stacksOf(byShape.get(own.shape) ?? [])).length > 1;
    const saysMore = isShared || own.hook === undefined;
    return saysMore && caller !== undefined && others.length === 0 ? { ...line, caller } : line;
  }
  const sent = sentIn(trace);
  return new Map(
    stepList.steps.flatMap((step) => {
      const own = sent.get(isStatement(step) ? step.owned.statement : step);
      const line = own && lineOf(own);
      return line === undefined ? [] : [[step, line] as const];
    }),
  );
}

/**
 * Returns the line that a report quotes: that of the *marked* step, which the report highlights as the violation. A response has no line, so it gets the first
 * of these that exists: the failed statement of its call, the last statement of its call, the statement that has met a fault before, and the call's faulty or
 * last request. A ROLLBACK only cleans up, and does not count.
 */
export function markedLineOf(
  { steps, marked }: StepList,
  sources: ReadonlyMap<ReportStep, TracedLine>,
): TracedLine | undefined {
  const step = steps[marked ?? -1];
  if (step?.type !== 'response') return step && sources.get(step);
  const before = steps.slice(0, marked);
  const statements = before.filter(isStatement).filter(({ owned }) => owned.statement.kind !== 'rollback');
  const ofCall = statements.filter(({ owned }) => owned.called === step.called);
  const requests = before.filter((each) => each.type === 'request').filter(({ called }) => called === step.called);
  const quotedStep =
    ofCall.findLast(({ owned: { statement } }) => statement.fault !== undefined || hasFailed(statement)) ??
    ofCall.at(-1) ??
    statements.findLast(({ owned }) => owned.statement.fault !== undefined) ??
    requests.findLast(({ hasFault }) => hasFault) ??
    requests.at(-1);
  return quotedStep && sources.get(quotedStep);
}
