/**
 * Turns the events of a failing run into the rows of its trace, for `explanation.ts`. A call has up to three *moments*: it is sent, it takes effect, and it
 * gets its response. All moments are sorted by time. Those of one call become one row again if nothing came between them, so a call takes several rows only
 * where it overlaps with something else. Last, identical retries are folded, and a long trace is cut. In a row (`rows.ts`), `lane` is the origin of the call,
 * and `isTelling` means that even a short report shows the row.
 *
 * A call has a `sort` if it goes to another service or a broker. A fault's record (`faultNamed`) says whether it `lasts` through the retries, when the call
 * takes `effect`, and which `reply` the caller gets. `lock: 'lapses'` marks a command that met a lock which the harness then let expire.
 */

import { SECOND } from '../../../conformance/harness/effects-file/lengths.ts';
import { isRead } from '../../../conformance/harness/effects-file/spec.ts';
import {
  type CallEvent,
  CLIENT,
  CLOCK,
  callsIn,
  type EffectChange,
  type Event,
  HUNG_UP,
  type LateEvent,
  NO_REPLY,
  type NoteEvent,
  PROGRAM,
} from '../../../conformance/harness/events/events.ts';
import { moneyText } from '../../../conformance/harness/events/money.ts';
import { faultNamed } from '../../../conformance/harness/search/faults.ts';
import { isUnknownProtocolCall, isWebhook } from '../history/calls.ts';
import { shownValues } from '../history/content.ts';
import type { CallOrigin } from '../history/origins.ts';
import { differsOnlyInStateFromAnother, onlyManagesConnection, responseText } from '../history/statements.ts';
import { clockStep, doneAt, endOf, isClockStep, msPassedIn, passingText, timeOf } from '../history/time.ts';
import { faultText } from './failure-context.ts';
import { markOf, type TraceRow } from './rows.ts';

const MAX_ROWS = 60;
/** With more statements than this, only the essential ones are shown, and those within `NEAR` events of a fault. */
const MAX_STATEMENTS = 24;
const NEAR = 2;
const CHANGE_WORDS = { held: 'is held', stands: 'TAKES EFFECT', gone: 'is undone' } as const;
const UUID = /[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/gi;
/** This matches hexadecimal digits, a long word with a digit, or a random fraction. */
const LOOKS_RANDOM = /[\da-f]{8}|(?=[a-z]*\d)[a-z\d]{10}|\d\.\d{6}/i;
const MAX_KEY = 48;
const MAX_SCRIPT_CALLS = 5;

export interface TraceOptions {
  readonly origins: ReadonlyMap<CallEvent, CallOrigin>;
  /** What the cause rests on, and the reads and writes of the affected record. */
  readonly essential: ReadonlySet<Event>;
  /** The calls that caused the violation, each with its mark. */
  readonly marks: readonly (readonly [CallEvent, string])[];
  /** What the statements do that take or acknowledge a job. */
  readonly jobSteps?: ReadonlyMap<CallEvent, string>;
  /** True if there are several services and stores, so that each row must say to which one it goes. */
  readonly namesCallees?: boolean;
  scrubbed(text: string): string;
}

/** A row with its time, while the trace is being made. */
interface Moment extends TraceRow {
  readonly at: number;
  /** True for a request that got an error. Its retries are folded into one row, although each has an origin of its own. */
  readonly isError?: boolean;
}

export function traceOf(all: readonly Event[], options: TraceOptions): readonly TraceRow[] {
  const { scrubbed } = options;
  /** Random keys and UUIDs are replaced by numbers, so that one schedule always gives the same report. */
  const [numberOfKey, numberOfUuid] = [numbering(), numbering()];
  const keyText = (key: string) => {
    const text = scrubbed(key);
    return text.length <= MAX_KEY && !LOOKS_RANDOM.test(text) ? text : `#${numberOfKey(text)}`;
  };
  const stableText = (text: string) => scrubbed(text).replace(UUID, (id) => `uuid-${numberOfUuid(id)}`);

  const events = withOneStepPerDelay(withFewStatements(all, options.essential));
  const moments = events.flatMap((event) => {
    if (event.type === 'call') return momentsOfCall(event, all, options, keyText);
    return event.type === 'note' ? momentOfNote(event) : momentOfLateCall(event);
  });
  const rows = withSplitCallsNumbered(merged(moments)).map((row) => ({
    ...row,
    text: stableText(row.text),
    result: stableText(row.result),
    changed: row.changed.map(scrubbed),
  }));
  return shortened(folded(rows)).map(({ at: _at, isError: _isError, ...row }) => row);
}

/** Returns a function that numbers texts from 1, in the order in which it first sees them. */
function numbering(): (text: string) => number {
  const known: string[] = [];
  return (text) => {
    if (!known.includes(text)) known.push(text);
    return known.indexOf(text) + 1;
  };
}

function withFewStatements(all: readonly Event[], essential: ReadonlySet<Event>): readonly Event[] {
  const events = all.filter((event) => event.type !== 'call' || !onlyManagesConnection(event));
  const isStatement = (event: Event) => event.type === 'call' && event.isStatement === true;
  if (events.filter(isStatement).length <= MAX_STATEMENTS) return events;
  const isInjected = (event: Event) =>
    event.type === 'call' ? event.fault !== null : event.type === 'note' && event.party === CLIENT;
  const isNearFault = (index: number) => events.slice(Math.max(0, index - NEAR), index + NEAR + 1).some(isInjected);
  return events.filter((event, index) => !isStatement(event) || essential.has(event) || isNearFault(index));
}

/**
 * The note of a delay already says how long it lasts. The step of the clock right after it would read as a second wait, so it
 * keeps only the time beyond the delay.
 */
function withOneStepPerDelay(events: readonly Event[]): readonly Event[] {
  return events.flatMap((event, index) => {
    const previous = events[index - 1];
    const delayMs = previous?.type === 'note' ? previous.delayMs : undefined;
    if (delayMs === undefined || !isClockStep(event) || msPassedIn(event) < delayMs) return [event];
    const restMs = msPassedIn(event) - delayMs;
    return restMs < SECOND ? [] : [{ ...event, ...clockStep(restMs) }];
  });
}

const joined = (parts: readonly string[]): string => parts.filter((part) => part !== '').join('; ');

function changeText(change: EffectChange): string {
  const what = change.isPart === true ? 'is undone in part' : CHANGE_WORDS[change.to];
  return `${change.isRest ? 'the rest of ' : ''}${change.effect} ${change.id} ${what}${change.amount === undefined ? '' : ` (${moneyText(change)})`}`;
}

const marksOf = (changes: readonly EffectChange[]): string[] =>
  changes.flatMap(({ effect, subject }) => [effect, markOf(effect, subject)]);

function momentOfNote(note: NoteEvent): Moment {
  const { kind, party, job, delayMs = 0 } = note;
  const text = delayMs < SECOND ? note.text : `${note.text} while ${passingText(delayMs)}`;
  const isTelling = party === CLIENT || party === CLOCK || kind === 'crash' || job !== undefined;
  const lane = note.isOfWorker ? { lane: party } : {};
  return { at: timeOf(note), kind, from: party, to: null, text, result: '', changed: [], isTelling, ...lane };
}

function momentOfLateCall(event: LateEvent): Moment {
  const { call, changes } = event;
  if (call.sort !== undefined) {
    const text = `gets the late ${call.label}`;
    return {
      at: timeOf(event),
      kind: 'fault',
      from: call.receiver ?? call.to,
      to: null,
      text,
      result: '',
      changed: [],
      isTelling: true,
    };
  }
  const effects = joined(changes.map(changeText)) || 'no effect';
  const text = `${call.caveat === 'undecided' ? 'decides' : 'gets the late'} ${call.label}: ${effects}`;
  return { at: timeOf(event), kind: 'fault', from: call.to, to: null, text, result: '', changed: marksOf(changes) };
}

/** An outage is one fault, so only the first call that it hits counts as that fault. */
function beginsFault(call: CallEvent, events: readonly Event[]): boolean {
  if (call.fault === null) return false;
  if (faultNamed(call.fault).lasts !== true) return true;
  return callsIn(events).find(({ fault, label }) => fault === call.fault && label === call.label) === call;
}

/** Says whether the response reached the caller. The result is undefined if none was sent. */
function deliveryOfResponse({ fault, reply }: CallEvent): TraceRow['reply'] {
  if (reply === HUNG_UP) return 'lost';
  if (fault === null || fault === 'restart') return reply === '' || reply === NO_REPLY ? undefined : 'arrives';
  const { reply: whatCallerGets, effect } = faultNamed(fault);
  const isResponseBroken = whatCallerGets === 'none' || whatCallerGets === 'cut';
  if (!isResponseBroken) return 'arrives';
  /** Only a call that was carried out at once had a response to lose. */
  return effect === 'now' ? 'lost' : undefined;
}

/** Advice usually rests on lookups, webhooks, expired locks, and the client's errors and quoted responses. */
function isUsuallyEssential(call: CallEvent): boolean {
  const hasNotableResponse = call.outcome === 'ok' ? call.isQuoted === true : call.reply !== NO_REPLY;
  return isRead(call.verb) || isWebhook(call) || call.lock === 'lapses' || (call.from === CLIENT && hasNotableResponse);
}

/** A request to the program and a delivery go from their sender to their origin. Any other call goes from its origin to its callee. */
function endsOf({ from, to, receiver, sort }: CallEvent, origin: string): readonly [from: string, to: string] {
  if (to === PROGRAM) return [from, origin];
  return sort === 'deliver' ? [to, origin] : [origin, receiver ?? to];
}

/** Returns details for a statement whose label says too little: the states that tell it from a similar one, the commands of a script, or its values. */
function contentOf(call: CallEvent, events: readonly Event[]): string | undefined {
  const { label, states, fields = [], scriptCalls = [] } = call;
  if (differsOnlyInStateFromAnother(call, events)) return `with ${states}`;
  const calls = scriptCalls.length > MAX_SCRIPT_CALLS ? [...scriptCalls.slice(0, MAX_SCRIPT_CALLS), '…'] : scriptCalls;
  const script = calls.length === 0 ? '' : `a script with ${calls.join(', ')}`;
  return joined([script, shownValues(label, fields)]) || undefined;
}

function momentsOfCall(
  call: CallEvent,
  events: readonly Event[],
  options: TraceOptions,
  keyText: (key: string) => string,
): readonly Moment[] {
  const { key, fault, changes } = call;
  const origin = options.origins.get(call)?.name ?? PROGRAM;
  const isRequest = call.to === PROGRAM;
  const [from, to] = endsOf(call, origin);
  /** Another service handles it long after its caller has seen the fault. */
  const isLateCall = fault === 'late' && call.sort !== undefined;
  const isFault = beginsFault(call, events);
  const marks = options.marks.flatMap(([culprit, mark]) => (culprit === call ? [mark] : []));
  const shared = {
    kind: isFault ? 'fault' : 'message',
    call: events.indexOf(call),
    lane: origin,
    isTelling: isFault || options.essential.has(call) || isUsuallyEssential(call),
    isError: isRequest && (call.status ?? 0) >= 400,
  } as const;

  /** The label of an exchange at a port names its server already. */
  const needsCallee = options.namesCallees === true && !isUnknownProtocolCall(call);
  const callee = needsCallee ? ` ${call.isStatement ? 'at' : 'to'} ${to}` : '';
  const withKey = key === null ? `${call.label}${callee}` : `${call.label}${callee}, key ${keyText(key)}`;
  const detail =
    isRequest && origin !== 'webhook' && callee === ''
      ? origin
      : (options.jobSteps?.get(call) ?? contentOf(call, events));
  const text = detail === undefined ? withKey : `${withKey} (${detail})`;
  /** A request has its fault where it is sent, and its marks at its response. For a call of the program it is the other way round. */
  const sending = {
    ...shared,
    at: timeOf(call),
    from,
    to,
    text,
    result: isRequest || isLateCall ? faultText(call) : '',
    changed: isRequest ? [] : marks,
  };

  const atReceiver = { ...shared, from: to, to: null, text: isRequest ? '' : `to ${from}` };
  const effects = joined([...changes.map(changeText), call.isReplay ? 'no new effect, the key is known' : '']);
  const takingEffect = { ...atReceiver, at: doneAt(call), result: effects, changed: marksOf(changes) };

  const delivery = deliveryOfResponse(call);
  /** A call that is merely unanswered has no `delivery`, but its row still stands at its end. One that a fault has broken off does not. */
  const endsWithResponse = isRequest ? call.reply !== NO_REPLY : fault === null || delivery === 'arrives';
  const responding = {
    ...atReceiver,
    at: endsWithResponse ? Math.max(doneAt(call), endOf(call)) : doneAt(call),
    result: joined([isRequest || isLateCall ? '' : faultText(call), responseText(call)]),
    reply: isRequest && !endsWithResponse ? undefined : delivery,
    changed: isRequest ? marks : [],
  };
  return effects === '' ? [sending, responding] : [sending, takingEffect, responding];
}

/** Sorts the moments by time. Those of one call that follow each other become one row. */
function merged(moments: readonly Moment[]): readonly Moment[] {
  const rows: Moment[] = [];
  for (const moment of moments.toSorted((a, b) => a.at - b.at)) {
    const last = rows.at(-1);
    const continuesLast = last !== undefined && moment.call !== undefined && last.call === moment.call;
    if (continuesLast) {
      const result = joined([last.result, moment.result]);
      rows[rows.length - 1] = { ...last, result, reply: moment.reply, changed: [...last.changed, ...moment.changed] };
    } else rows.push(moment);
  }
  return rows;
}

/** Only a call with several rows keeps its number. Its later rows are no messages, so their result moves into their text. */
function withSplitCallsNumbered(rows: readonly Moment[]): readonly Moment[] {
  return rows.map(({ call, ...row }) => {
    const isWholeCall = call === undefined || rows.filter((each) => each.call === call).length === 1;
    if (isWholeCall) return row;
    const isFirstRow = row.to !== null;
    if (isFirstRow) return { ...row, call };
    return { ...row, call, text: row.text === '' ? row.result : `${row.text}: ${row.result || 'done'}`, result: '' };
  });
}

/** Successive rows that say the same become one, which ends with "(3 times)". */
function folded(rows: readonly Moment[]): readonly Moment[] {
  const wordsOf = ({ from, to, text, result, isError }: Moment) => {
    const words = JSON.stringify([from, to, text, result]);
    const originOfRequest = to ?? from;
    return isError ? words.replaceAll(originOfRequest, '') : words;
  };
  const groups: { readonly row: Moment; times: number }[] = [];
  for (const row of rows) {
    const last = groups.at(-1);
    const areWholeCalls = last?.row.call === undefined && row.call === undefined;
    if (last !== undefined && areWholeCalls && wordsOf(last.row) === wordsOf(row)) last.times++;
    else groups.push({ row, times: 1 });
  }
  return groups.map(({ row, times }) => (times === 1 ? row : { ...row, text: `${row.text} (${times} times)` }));
}

/** A long trace keeps its beginning, its end, and the essential rows between them. The others are folded into placeholders. */
function shortened(rows: readonly Moment[]): readonly Moment[] {
  if (rows.length <= MAX_ROWS) return rows;
  const half = MAX_ROWS / 2;
  const middle = rows.slice(half, -half).filter((row) => row.isTelling || row.changed.length > 0);
  const kept = new Set([...rows.slice(0, half), ...middle.slice(0, MAX_ROWS), ...rows.slice(-half)]);
  const gap: Moment = {
    at: 0,
    kind: 'other',
    from: PROGRAM,
    to: null,
    text: 'makes another call',
    result: '',
    changed: [],
  };
  return folded(rows.map((row) => (kept.has(row) ? row : gap)));
}
