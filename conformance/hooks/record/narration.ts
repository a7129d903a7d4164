/** A history as the steps of a report, and the few of them that show a violation. */

import type { ScheduleStep } from '../../../properties/results/result.ts';
import type { Timeline, TimelineEvent } from '../../../properties/results/timeline.ts';
import { thrownText } from '../../io/thrown.ts';
import { type Hooks, hookFor } from '../../kit/sink/hooks.ts';
import { keyOf } from '../../kit/sink/provider-key.ts';
import {
  type CallRecord,
  type CompletedCall,
  type History,
  type HistoryEvent,
  isDefinite,
  isProbe,
  nameOf,
  type Order,
} from './history.ts';

const PARTIES: readonly string[] = ['kit', 'reserve', 'post', 'release', 'lookup', 'provider', 'reverse'];
const MAX_SHOWN = 12;

interface Line {
  readonly from: string;
  readonly to: string | null;
  readonly kind: TimelineEvent['kind'];
  /** With `to`, it continues the name of the party. Without, it is a whole sentence. */
  readonly text: string;
}

function responseText({ order, outcome, thrown, response, why = response }: CompletedCall): string {
  if (thrown !== undefined) return `throws for ${order.name}: ${thrownText(thrown)}`;
  return `answers ${outcome} for ${order.name}${why ? ` (${why})` : ''}`;
}

function lineOf(event: HistoryEvent): Line {
  if (event.type === 'note') return { from: 'kit', to: null, kind: event.kind, text: event.text };
  const hook = nameOf(event.called);
  if (event.type === 'request') return { from: hook, to: 'provider', kind: event.kind, text: event.text };
  if (event.type === 'response') return { from: hook, to: 'kit', kind: 'message', text: responseText(event.called) };
  const text = `calls ${hook} for ${event.called.order.name}`;
  if (!isProbe(event.called)) return { from: 'kit', to: hook, kind: 'message', text };
  return { from: 'kit', to: null, kind: 'message', text: `the test ${text}, to see whether a hold is left` };
}

/** Keys differ from run to run, so they are replaced by the names of their orders. */
export function withNames({ orders }: History, text: string): string {
  return text.replace(/[0-9a-f]{32}/g, (key) => orders.find(({ call }) => keyOf(call) === key)?.name ?? key);
}

const linesOf = (history: History): readonly Line[] =>
  history.events.map(lineOf).map((line) => ({ ...line, text: withNames(history, line.text) }));

export const scheduleOf = (history: History): readonly ScheduleStep[] =>
  linesOf(history).map(({ from, to, text }) => ({ text: to === null ? text : `${from} ${text}`, from, to }));

/** `witnesses`: the indexes of the events that complete a violation. */
export function timelineOf(history: History, witnesses: readonly number[], canReverse: boolean): Timeline {
  const parties = PARTIES.filter((name) => name !== 'reverse' || canReverse).map((name) => ({
    name,
    role: name === 'kit' || name === 'provider' ? name : 'hook',
  }));
  const events = linesOf(history).map(({ from, to, kind, text }, seq): TimelineEvent => {
    const other = to === null ? { isOfAll: true as const } : { with: PARTIES.indexOf(to) };
    return { seq, at: seq, party: PARTIES.indexOf(from), kind, text, ...other };
  });
  return { clock: 'steps', parties, properties: [], events, omitted: 0, witnesses, charts: [] };
}

const callOf = (event: HistoryEvent): CallRecord | undefined => (event.type === 'note' ? undefined : event.called);
const orderOf = (event: HistoryEvent): Order | undefined => (event.type === 'note' ? event.order : event.called.order);

/** Whether another call for its key begins or ends while it is open. */
function overlaps(called: CallRecord, events: readonly HistoryEvent[]): boolean {
  const ofKey = events.filter((event) => event.type !== 'request' && callOf(event)?.order === called.order).map(callOf);
  return ofKey.lastIndexOf(called) !== ofKey.indexOf(called) + 1;
}

/** Whether a later try says the same, so that this one adds nothing. */
function isFutileTry(called: CallRecord, { calls }: History): boolean {
  const isSame = ({ hook, order, outcome }: CallRecord): boolean =>
    hook === called.hook && order === called.order && outcome === called.outcome;
  const isIdle = called.hook === 'lookUp' || !isDefinite(called.outcome ?? 'unknown');
  return isIdle && called.sent.every(({ changes }) => changes.length === 0) && calls.findLast(isSame) !== called;
}

/**
 * The indexes of the events that show a violation of `hook`: what happened to the key that failed, and the last call of that hook. The
 * last index completes the violation. `failed` is the call or the order at which it was seen; without it, all keys count.
 */
export function eventsShowing(
  history: History,
  hook: keyof Hooks,
  failed: CallRecord | Order | undefined,
): readonly number[] {
  const [seenIn, order] = failed !== undefined && 'order' in failed ? [failed, failed.order] : [undefined, failed];
  const isOfFailed = (event: HistoryEvent): boolean =>
    failed === undefined || callOf(event) === failed || orderOf(event) === failed;
  const ofHook = history.calls.filter((each) => hookFor(each.hook, each.order.call) === hook);
  const blamed =
    ofHook.find((each) => each === seenIn) ?? ofHook.findLast((each) => each.order === order) ?? ofHook.at(-1);
  /** The books of a key are looked at after whatever has spoilt them: a kill, a wait, or a call for another key. */
  const mayHaveSpoilt = (event: HistoryEvent): boolean =>
    seenIn === undefined && (orderOf(event) === undefined || callOf(event) === blamed);
  const events = history.events.slice(
    0,
    history.events.findLastIndex((each) => isOfFailed(each) || mayHaveSpoilt(each)) + 1,
  );
  const isOfKey = (event: HistoryEvent): boolean => order === undefined || orderOf(event) === order;
  const first = events.findIndex(isOfKey);
  const isCentral = (event: HistoryEvent): boolean => event.type !== 'note' && [blamed, seenIn].includes(event.called);
  const matters = (event: HistoryEvent, index: number): boolean => {
    if (event.type === 'note') return isOfKey(event) || (event.order === undefined && index > first);
    if (!isOfKey(event) || isFutileTry(event.called, history)) return false;
    if (event.type === 'call') return overlaps(event.called, events);
    return event.type === 'response' || event.kind !== 'message';
  };
  const central = events.filter((event, index) => isCentral(event) || index === events.length - 1).slice(-MAX_SHOWN);
  const others = events.filter((event, index) => !central.includes(event) && matters(event, index));
  const shown = new Set([...others, ...central].slice(-MAX_SHOWN));
  return events.flatMap((event, index) => (shown.has(event) ? index : []));
}
