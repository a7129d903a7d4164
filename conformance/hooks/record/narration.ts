/**
 * Turns a step list (the events and statements of a trace, from `step-list.ts`) into the lines of a report. A post whose reply was lost becomes:
 *
 *     kit calls post for key-1
 *     post(key-1)  hooks.ts:31  UPDATE holds SET state = ? WHERE key = 'key-1' → 1 row
 *     post sends POST /charges: it TAKES EFFECT; the reply was lost
 *     post answers refused for key-1
 */

import type { ScheduleStep } from '../../../properties/results/result.ts';
import type { SourceLine, Timeline, TimelineEvent } from '../../../properties/results/timeline.ts';
import { timelineSteps } from '../../../properties/results/timeline-steps.ts';
import { thrownText } from '../../io/thrown.ts';
import { providerKeyOf } from '../../kit/sink/provider-key.ts';
import { hookNameOfCall, isPostOfReleasedKey } from './calls.ts';
import type { CallRecord, CompletedCall } from './facts.ts';
import { callOfStep, isStatement, type ReportStep } from './report-step.ts';
import { ShownValues } from './shown-values.ts';
import type { TracedLine } from './sources.ts';
import type { StatementStep } from './statement-steps.ts';
import { resultTextOf, type StatementStyle, statementTextOf } from './statement-text.ts';
import { hasChangedRows } from './statements.ts';
import type { StepList } from './step-list.ts';
import type { Trace, TraceEvent } from './trace.ts';
import { callText } from './violation.ts';

/** The columns of the diagram in a report. Those of `IF_USED` are drawn only if a step has them. */
const PARTIES: readonly string[] = ['kit', 'reserve', 'post', 'release', 'lookup', 'provider'];
const IF_USED: readonly string[] = ['reverse', 'background', 'store'];

/** One step, as an arrow between two parties. A step that concerns all parties, such as a kill, has no `to`. */
interface Line extends Pick<TimelineEvent, 'kind' | 'sender'> {
  readonly from: string;
  readonly to: string | null;
  /** With `to`, it continues the name of the party or the `sender`. Without, it is a whole sentence. */
  readonly text: string;
}

export interface Narration {
  readonly stepList: StepList;
  readonly orders: Trace['orders'];
  readonly canReverse: boolean;
  readonly isVerbose: boolean;
  /** The line of the user's code for each step that has one. */
  readonly sources?: ReadonlyMap<ReportStep, TracedLine> | undefined;
  readonly codeFrame?: Timeline['codeFrame'];
}

function responseText({ order, outcome, thrown, response, why = response }: CompletedCall): string {
  if (thrown !== undefined) return `throws for ${order.name}: ${thrownText(thrown)}`;
  return `answers ${outcome} for ${order.name}${why ? ` (${why})` : ''}`;
}

function lineOfEvent(event: TraceEvent): Line {
  if (event.type === 'note') return { from: 'kit', to: null, kind: event.kind, text: event.text };
  const hook = hookNameOfCall(event.called);
  if (event.type === 'request') {
    const text = event.times === 1 ? event.text : `${event.text} (${event.times} times)`;
    return { from: hook, to: 'provider', kind: event.kind, text };
  }
  if (event.type === 'response') return { from: hook, to: 'kit', kind: 'message', text: responseText(event.called) };
  const text = `calls ${hook} for ${event.called.order.name}`;
  if (!isPostOfReleasedKey(event.called)) return { from: 'kit', to: hook, kind: 'message', text };
  return { from: 'kit', to: null, kind: 'message', text: `the test ${text}, to see whether a hold is left` };
}

/** Concurrent copies of a call, which are among its `overlaps`, get numbers: `post(key-1)` and `post(key-1)#2`. */
function labelOfCall(called: CallRecord): string {
  const isEarlierCopy = ({ hook, order, beganAt }: CallRecord): boolean =>
    hook === called.hook && order === called.order && beganAt < called.beganAt;
  const copies = called.overlaps.filter(isEarlierCopy).length;
  return `${callText(called)}${copies === 0 ? '' : `#${copies + 1}`}`;
}

/**
 * Returns the label of what has sent a statement: its call, `top-up`, `background`, or a numbered connection. A connection that has no number yet is added to
 * `connections`.
 */
function senderOf({ owned, isOfTopUp }: StatementStep, connections: object[]): string {
  const { called, isDuringCall, statement } = owned;
  if (isOfTopUp) return 'top-up';
  if (called !== undefined) return labelOfCall(called);
  if (!isDuringCall) return 'background';
  const { connection } = statement.transaction;
  return `connection ${connections.indexOf(connection) + 1 || connections.push(connection)}`;
}

/** A write without such a remark has lasted. */
function fateOf({ owned: { statement }, isLasting, isUndone, isBesideTransaction }: StatementStep): string {
  if (isLasting) return isBesideTransaction ? ', COMMITTED outside the open transaction' : '';
  if (!hasChangedRows(statement)) return '';
  return isUndone ? ', undone later' : ', not committed';
}

function lineOfStatement(step: StatementStep, style: StatementStyle, connections: object[]): Line {
  const { owned, begin, commit, isLasting } = step;
  const result = resultTextOf(owned, style);
  const parts = [
    ...(begin === undefined ? [] : [statementTextOf(begin.contents.pieces, style)]),
    `${statementTextOf(owned.contents.pieces, style)}${result && ` → ${result}`}${fateOf(step)}`,
    ...(commit === undefined ? [] : ['COMMIT']),
  ];
  /** A statement `isLasting` if it has changed rows and its transaction has committed. */
  const kindWithoutFault = isLasting ? 'effect' : 'message';
  return {
    from: owned.called === undefined ? 'background' : hookNameOfCall(owned.called),
    to: 'store',
    sender: senderOf(step, connections),
    kind: owned.statement.fault === undefined ? kindWithoutFault : 'fault',
    text: parts.join('; '),
  };
}

/** Keys differ from run to run, so they are replaced by the names of their orders. */
export function withOrderNames({ orders }: Pick<Trace, 'orders'>, text: string): string {
  return text.replace(/[0-9a-f]{32}/g, (key) => orders.find(({ call }) => providerKeyOf(call) === key)?.name ?? key);
}

const withoutCaller = ({ caller: _, ...line }: TracedLine): SourceLine => line;

/** Returns the step list as a `Timeline`, which is the data of a sequence diagram. `codeFrame` has the lines of code around the violation. */
export function timelineOf({ stepList, orders, canReverse, isVerbose, sources, codeFrame }: Narration): Timeline {
  const { steps, names, marked } = stepList;
  const shown = new ShownValues(
    names,
    orders,
    steps.filter(isStatement).map(({ owned }) => owned.contents),
  );
  const connections: object[] = [];
  const lines = steps.map((step) =>
    isStatement(step) ? lineOfStatement(step, { shown, isVerbose }, connections) : lineOfEvent(step),
  );
  const isUsed = (party: string): boolean =>
    (party === 'reverse' && canReverse) || lines.some(({ from, to }) => from === party || to === party);
  const columns = [...PARTIES, ...IF_USED.filter(isUsed)];
  const calls = [...new Set(steps.flatMap((step) => callOfStep(step) ?? []))];
  const events = lines.map(({ from, to, text, ...rest }, seq): TimelineEvent => {
    const step = steps[seq] as ReportStep;
    const [called, line] = [callOfStep(step), sources?.get(step)];
    const source = line && withoutCaller(line);
    return {
      ...rest,
      seq,
      at: seq,
      party: columns.indexOf(from),
      text: withOrderNames({ orders }, text),
      ...(to === null ? { isOfAll: true } : { with: columns.indexOf(to) }),
      ...(called && { call: calls.indexOf(called) }),
      ...(source && { source }),
    };
  });
  const parties = columns.map((name) => ({ name, role: ['kit', 'provider', 'store'].includes(name) ? name : 'hook' }));
  /** The marked step is the one that the report highlights as the violation. */
  const witnesses = marked === undefined ? [] : [marked];
  return {
    clock: 'steps',
    parties,
    properties: [],
    events,
    omitted: 0,
    witnesses,
    charts: [],
    calls: calls.map(labelOfCall),
    ...(codeFrame && { codeFrame }),
  };
}

/** Returns the steps as lines of text. */
export const scheduleOf = (timeline: Timeline): readonly ScheduleStep[] =>
  timelineSteps(timeline).map(({ text, from, to }) => ({ text, from, to }));
