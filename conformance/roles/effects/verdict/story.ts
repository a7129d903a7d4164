/** The events of a run as the few rows that a reader needs, and those rows as a schedule and a timeline. */
import * as z from 'zod';
import type { ScheduleStep } from '../../../../properties/results/result.ts';
import type { Timeline, TimelineEvent } from '../../../../properties/results/timeline.ts';
import { faultNamed } from '../../../search/faults.ts';
import { isRead } from '../file/spec.ts';
import { answerTo, isBookkeeping } from './accesses.ts';
import {
  type CallEvent,
  type Change,
  CLIENT,
  callsIn,
  type Event,
  HUNG_UP,
  isDelivery,
  NO_REPLY,
  PROGRAM,
} from './events.ts';
import { endOf, type Lane, timeOf } from './lanes.ts';

export const rowSchema = z.object({
  kind: z.enum(['message', 'fault', 'crash', 'restart', 'other']),
  from: z.string(),
  to: z.string().nullable(),
  text: z.string(),
  /** What became of a call. */
  result: z.string(),
  reply: z.enum(['arrives', 'lost']).optional(),
  /** The effects that it changed, each by its name and also as `markOf` gives it with its order. */
  changed: z.array(z.string()),
  /** A fault, a lookup, a webhook or an answer to the client: the advice rests on these. */
  isTelling: z.boolean().optional(),
  /** Something else happens before the call has ended, so it has several rows. All have its number, and only the first a `to`. */
  call: z.int().optional(),
  /** The part of the program that makes or handles the call. */
  lane: z.string().optional(),
});
export type Row = z.infer<typeof rowSchema>;

const MAX_ROWS = 60;
const FEW_ROWS = 10;
const WORDS = { held: 'is held', stands: 'TAKES EFFECT', gone: 'is undone' } as const;

const changesText = (changes: readonly Change[]): readonly string[] =>
  changes.map(({ effect, id, to, amount, currency = '', isPart }) => {
    const money = amount === undefined ? '' : ` (${`${amount} ${currency}`.trim()})`;
    return `${effect} ${id} ${isPart === true ? 'is undone in part' : WORDS[to]}${money}`;
  });

/** The rows that have this in `changed` show the harm. */
export const markOf = (effect: string, order?: string): string =>
  order === undefined ? effect : `${effect} for ${order}`;

const changedBy = (changes: readonly Change[]): string[] =>
  changes.flatMap(({ effect, subject }) => [effect, markOf(effect, subject)]);

/** A key that differs from run to run gets a number, so that the same schedule gives the same report. */
function keyNamer(): (key: string) => string {
  const random: string[] = [];
  return (key) => {
    if (key.length <= 48 && !/[\da-f]{8}|(?=[a-z]*\d)[a-z\d]{10}|\d\.\d{6}/i.test(key)) return key;
    if (!random.includes(key)) random.push(key);
    return `#${random.indexOf(key) + 1}`;
  };
}

/** So does a UUID, which is also too long to compare by eye. */
function withNumberedIds(scrubbed: (text: string) => string): (text: string) => string {
  const ids: string[] = [];
  return (text) =>
    scrubbed(text).replace(
      /[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/gi,
      (id) => `uuid-${ids.indexOf(id) + 1 || ids.push(id)}`,
    );
}

/** An outage is one fault, so only the first call that it strikes counts as that fault. */
function isStruckFirst(call: CallEvent, events: readonly Event[]): boolean {
  if (call.fault === null || faultNamed(call.fault).lasts !== true) return call.fault !== null;
  return callsIn(events).find(({ fault, label }) => fault === call.fault && label === call.label) === call;
}

/** Nothing if no reply was sent. */
function fateOfReply({ fault, reply }: CallEvent): Row['reply'] {
  const struck = fault === null ? undefined : faultNamed(fault);
  const isStopped = struck?.reply === 'none' || struck?.reply === 'cut';
  if (reply === HUNG_UP || (isStopped && struck.effect === 'now')) return 'lost';
  const isSent = struck === undefined ? reply !== '' && reply !== NO_REPLY : !isStopped;
  return isSent ? 'arrives' : undefined;
}

/** What a report knows of a run beside its events. */
export interface Telling {
  readonly lanes: ReadonlyMap<CallEvent, Lane>;
  /** What the cause rests on, and the reads and writes of what is harmed. */
  readonly grounds?: ReadonlySet<Event>;
  /** The steps that did a harm, each with its mark. */
  readonly culprits?: readonly (readonly [CallEvent, string])[];
}

/** A row, and when it happened. Moments of one call that follow each other become one row. */
interface Moment extends Row {
  readonly at: number;
}

/** A call is sent, takes effect, and is answered. */
function momentsOf(
  call: CallEvent,
  events: readonly Event[],
  telling: Telling,
  keyName: (key: string) => string,
): readonly Moment[] {
  const { key, fault, changes, isReplay, reply } = call;
  const lane = telling.lanes.get(call)?.name ?? PROGRAM;
  const isRequest = call.to === PROGRAM;
  const [from, to] = isRequest ? [call.from, lane] : [lane, call.to];
  const isFault = isStruckFirst(call, events);
  const isTelling =
    isFault ||
    telling.grounds?.has(call) === true ||
    isRead(call.verb) ||
    isDelivery(call) ||
    call.lock === 'lapses' ||
    (from === CLIENT && (call.heard === 'ok' ? call.isQuoted === true : reply !== NO_REPLY));
  const marks = telling.culprits?.flatMap(([each, mark]) => (each === call ? [mark] : [])) ?? [];
  const shared = {
    kind: isFault ? 'fault' : 'message',
    call: events.indexOf(call),
    lane,
    isTelling,
    changed: [],
  } satisfies Partial<Row>;
  const later = { ...shared, from: to, to: null, text: isRequest ? '' : `to ${from}` };
  const [sent, struck, fate] = [timeOf(call), fault === null ? '' : faultNamed(fault).text, fateOfReply(call)];
  const done = call.doneAt ?? sent;
  const isAnswered = isRequest ? reply !== NO_REPLY : fault === null || fate === 'arrives';
  const text = `${call.label}${key === null ? '' : `, key ${keyName(key)}`}${isRequest && lane !== 'webhook' ? ` (${lane})` : ''}`;
  const effects = joined([...changesText(changes), isReplay ? 'no new effect, the key is known' : '']);
  return [
    { ...shared, at: sent, from, to, text, result: isRequest ? struck : '', changed: isRequest ? [] : marks },
    ...(effects === '' ? [] : [{ ...later, at: done, result: effects, changed: changedBy(changes) }]),
    {
      ...later,
      at: isAnswered ? Math.max(done, endOf(call)) : done,
      result: joined([isRequest ? '' : struck, answerTo(call)]),
      reply: isRequest && !isAnswered ? undefined : fate,
      changed: isRequest ? marks : [],
    },
  ];
}

const joined = (parts: readonly string[]): string => parts.filter((part) => part !== '').join('; ');

function rowsOf(moments: readonly Moment[]): readonly Row[] {
  const rows: Row[] = [];
  for (const { at: _, ...row } of moments.toSorted((a, b) => a.at - b.at)) {
    const last = rows.at(-1);
    if (row.call === undefined || last?.call !== row.call) rows.push(row);
    else
      Object.assign(last, {
        result: joined([last.result, row.result]),
        reply: row.reply,
        changed: [...last.changed, ...row.changed],
      });
  }
  return rows.map(({ call, ...row }) => {
    if (call === undefined || rows.filter((each) => each.call === call).length === 1) return row;
    if (row.to !== null) return { ...row, call };
    return { ...row, call, text: row.text === '' ? row.result : `${row.text}: ${row.result || 'done'}`, result: '' };
  });
}

const MAX_ANSWER = 140;

/** The last success that the client got shows its text, since a server may say there what its status does not. */
export function withAnswerText(events: readonly Event[]): readonly Event[] {
  const last = callsIn(events).findLast(({ from }) => from === CLIENT);
  const text = last?.text?.replace(/\s+/g, ' ').trim() ?? '';
  if (last === undefined || /^(\{ ?\})?$/.test(text)) return events;
  /** Half of a secret would not be recognized and hidden, so the cut is at a space, quote or bracket. */
  const shown = text.length <= MAX_ANSWER ? text : `${text.slice(0, MAX_ANSWER).replace(/[^\s"[\]{}<>]*$/, '')}…`;
  return events.map((event) =>
    event === last ? { ...last, isQuoted: true, reply: `${last.reply.split(',')[0]} ${shown}` } : event,
  );
}

/** Of several actions, the answers show what the customers were told, so none is left out. */
export const withAnswersTelling = (events: readonly Event[]): readonly Event[] =>
  events.map((event) => (event.type === 'call' && event.from === CLIENT ? { ...event, isQuoted: true } : event));

const MAX_STATEMENTS = 24;
const NEAR = 2;

/** Of many statements, only the grounds and those near a fault are shown. */
function withFewStatements(all: readonly Event[], { grounds }: Telling): readonly Event[] {
  const events = all.filter((event) => event.type !== 'call' || !isBookkeeping(event));
  const isStatement = (event: Event) => event.type === 'call' && event.isStatement === true;
  if (events.filter(isStatement).length <= MAX_STATEMENTS) return events;
  const isMarked = (event: Event) =>
    event.type === 'call' ? event.fault !== null : event.type === 'note' && event.party === CLIENT;
  return events.filter(
    (event, index) =>
      !isStatement(event) ||
      grounds?.has(event) ||
      events.slice(Math.max(0, index - NEAR), index + NEAR + 1).some(isMarked),
  );
}

/** `scrubbed` removes what is new in every run. */
export function storyOf(
  events: readonly Event[],
  scrubbed: (text: string) => string,
  telling: Telling,
): readonly Row[] {
  const named = keyNamer();
  const moments = withFewStatements(events, telling).flatMap((event): Moment | readonly Moment[] => {
    if (event.type === 'call') return momentsOf(event, events, telling, (key) => named(scrubbed(key)));
    if (event.type === 'note')
      return {
        at: timeOf(event),
        kind: event.kind,
        from: event.party,
        to: null,
        text: event.text,
        result: '',
        changed: [],
        isTelling: [CLIENT, 'clock'].includes(event.party) || event.kind === 'crash' || event.job !== undefined,
      };
    const what = changesText(event.changes).join('; ') || 'no effect';
    const changed = changedBy(event.changes);
    return {
      at: timeOf(event),
      kind: 'fault',
      from: event.call.to,
      to: null,
      text: `${event.call.caveat === 'undecided' ? 'decides' : 'gets the late'} ${event.call.label}: ${what}`,
      result: '',
      changed,
    };
  });
  const plain = withNumberedIds(scrubbed);
  const all = folded(
    rowsOf(moments).map((row) => ({
      ...row,
      text: plain(row.text),
      result: plain(row.result),
      changed: row.changed.map(scrubbed),
    })),
  );
  if (all.length <= MAX_ROWS) return all;
  const gap: Row = { kind: 'other', from: PROGRAM, to: null, text: 'makes another call', result: '', changed: [] };
  const middle = all.slice(MAX_ROWS / 2, -MAX_ROWS / 2).filter((row) => row.isTelling || row.changed.length > 0);
  const kept = new Set([...all.slice(0, MAX_ROWS / 2), ...middle.slice(0, MAX_ROWS), ...all.slice(-MAX_ROWS / 2)]);
  return folded(all.map((row) => (kept.has(row) ? row : gap)));
}

const wordsOf = ({ from, to, text, result }: Row): string => {
  const words = JSON.stringify([from, to, text, result]);
  return /^answered [45]/.test(result) ? words.replaceAll(to ?? from, '') : words;
};

/** Retries that went alike are one row. */
function folded(rows: readonly Row[]): readonly Row[] {
  const runs: { readonly row: Row; times: number }[] = [];
  for (const row of rows) {
    const last = runs.at(-1);
    if (last !== undefined && (last.row.call ?? row.call) === undefined && wordsOf(last.row) === wordsOf(row))
      last.times++;
    else runs.push({ row, times: 1 });
  }
  return runs.map(({ row, times }) => (times === 1 ? row : { ...row, text: `${row.text} (${times} times)` }));
}

export const scheduleOf = (rows: readonly Row[], mark: string | null): readonly ScheduleStep[] =>
  rows.map(({ from, to, text, result, changed }) => ({
    text: `${from} ${text}${result === '' ? '' : `: ${result}`}`,
    from,
    to,
    ...(mark !== null && changed.includes(mark) ? { isWrong: true as const } : {}),
  }));

const hasResult = ({ to, result }: Row): boolean => to !== null && result !== '' && result !== NO_REPLY;

/** The `seq` in `timelineOf` of the rows that the advice rests on: all of a short story that the cause retells. A call with its result has two events there. */
export function tellingIn(rows: readonly Row[], isRetold: boolean): number[] {
  let seq = 0;
  return rows.flatMap((row) => {
    const first = seq;
    seq += hasResult(row) ? 2 : 1;
    const isAnsweredLater = row.from === CLIENT && row.call !== undefined;
    const isNeeded = isRetold ? row.isTelling || rows.length <= FEW_ROWS : row.isTelling && !isAnsweredLater;
    return isNeeded ? [first] : [];
  });
}

/** A call is an arrow to a lane, which has a bar until the call is answered or the program ends. */
export function timelineOf(rows: readonly Row[], mark: string | null): Timeline {
  const own = [...rows.flatMap(({ lane }) => lane ?? []), PROGRAM];
  const present = new Set(rows.flatMap(({ from, to }) => [from, to ?? from]));
  const names = [...new Set([CLIENT, ...own, ...present])].filter((name) => present.has(name));
  const events: TimelineEvent[] = [];
  const witnesses: number[] = [];
  const begun = new Map<number | undefined, number>();
  const unanswered = new Set<number>();
  const add = (party: string, event: Omit<TimelineEvent, 'seq' | 'at' | 'party'>) =>
    events.push({ seq: events.length, at: events.length, party: names.indexOf(party), ...event }) - 1;
  for (const row of rows) {
    const { kind, from, to, text, result, reply, changed, call } = row;
    const what = { kind: changed.length > 0 ? 'effect' : kind, ...(reply && { reply }) } as const;
    const cause =
      to === null
        ? begun.get(call)
        : add(from, {
            kind: 'message',
            text: result === NO_REPLY ? `${text}: ${result}` : text,
            with: names.indexOf(to),
          });
    if (to === null) add(from, { ...what, text, ...(cause !== undefined && { cause }) });
    else if (hasResult(row) && cause !== undefined) add(to, { ...what, text: result, cause, isResult: true });
    if (call !== undefined && cause !== undefined) begun.set(call, cause);
    if (cause !== undefined && result.endsWith(NO_REPLY)) unanswered.add(cause);
    for (const open of [...unanswered, cause ?? -1]) Object.assign(events[open] ?? {}, { until: events.length - 1 });
    if (kind === 'crash') unanswered.clear();
    if (mark !== null && changed.includes(mark)) witnesses.push(events.length - 1);
  }
  return {
    clock: 'steps',
    parties: names.map((name) => ({ name, role: name === CLIENT ? name : own.includes(name) ? PROGRAM : 'service' })),
    properties: [],
    events,
    omitted: 0,
    witnesses: [
      ...new Set([
        ...witnesses.slice(-2),
        ...(events.length === 0 || (witnesses.length > 1 && rows.at(-1)?.lane) ? [] : [events.length - 1]),
      ]),
    ],
    charts: [],
  };
}
