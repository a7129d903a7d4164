/** The events of a run as the few rows that a reader needs, and those rows as a schedule and a timeline. */
import * as z from 'zod';
import type { ScheduleStep } from '../../../../properties/results/result.ts';
import type { Timeline, TimelineEvent } from '../../../../properties/results/timeline.ts';
import { faultNamed } from '../../../search/faults.ts';
import { isRead } from '../file/spec.ts';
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
});
export type Row = z.infer<typeof rowSchema>;

const MAX_ROWS = 60;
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

function callRow(call: CallEvent, isFault: boolean, keyName: (key: string) => string): Row {
  const { from, to, label, key, fault, changes, isReplay, reply, phase } = call;
  const struck = fault === null ? [] : [faultNamed(fault).text];
  const result = [...changesText(changes), ...(isReplay ? ['no new effect, the key is known'] : []), ...struck, reply];
  return {
    kind: isFault ? 'fault' : 'message',
    from,
    to,
    text: `${label}${key === null ? '' : `, key ${keyName(key)}`}${phase === 'background' ? ', in the background' : ''}`,
    result: result.filter((part) => part !== '').join('; '),
    reply: fateOfReply(call),
    changed: changedBy(changes),
    isTelling:
      isFault ||
      isRead(call.verb) ||
      isDelivery(call) ||
      call.lock === 'lapses' ||
      (from === CLIENT && (call.heard === 'ok' ? call.isQuoted === true : reply !== NO_REPLY)),
  };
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

/** Of many statements, only those near a fault are shown. */
function withFewStatements(events: readonly Event[]): readonly Event[] {
  const isStatement = (event: Event) => event.type === 'call' && event.isStatement === true;
  if (events.filter(isStatement).length <= MAX_STATEMENTS) return events;
  const isMarked = (event: Event) =>
    event.type === 'call' ? event.fault !== null : event.type === 'note' && event.party === CLIENT;
  return events.filter(
    (event, index) => !isStatement(event) || events.slice(Math.max(0, index - NEAR), index + NEAR + 1).some(isMarked),
  );
}

/** Requests that differ only in their bodies, as events at one route do, say which they are. */
function withTellingLabel(call: CallEvent, events: readonly Event[]): CallEvent {
  const twin = callsIn(call.from === CLIENT ? events : []).find(
    ({ from, label, effect, verb }) =>
      from === CLIENT && label === call.label && (effect !== call.effect || verb !== call.verb),
  );
  if (twin === undefined) return call;
  return { ...call, label: `${call.label} (${twin.effect === call.effect ? call.verb : call.effect})` };
}

/** `scrubbed` removes what is new in every run. */
export function storyOf(events: readonly Event[], scrubbed: (text: string) => string): readonly Row[] {
  const named = keyNamer();
  const rows = withFewStatements(events).map((event): Row => {
    if (event.type === 'call')
      return callRow(withTellingLabel(event, events), isStruckFirst(event, events), (key) => named(scrubbed(key)));
    if (event.type === 'note')
      return {
        kind: event.kind,
        from: event.party,
        to: null,
        text: event.text,
        result: '',
        changed: [],
        isTelling: [CLIENT, 'clock'].includes(event.party) || event.kind === 'crash',
      };
    const what = changesText(event.changes).join('; ') || 'no effect';
    const changed = changedBy(event.changes);
    return {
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
    rows.map((row) => ({
      ...row,
      text: plain(row.text),
      result: plain(row.result),
      changed: row.changed.map(scrubbed),
    })),
  );
  if (all.length <= MAX_ROWS) return all;
  const gap: Row = {
    kind: 'other',
    from: PROGRAM,
    to: null,
    text: `makes ${all.length - MAX_ROWS} more calls`,
    result: '',
    changed: [],
  };
  return [...all.slice(0, MAX_ROWS / 2), gap, ...all.slice(-MAX_ROWS / 2)];
}

const wordsOf = ({ from, to, text, result }: Row): string => JSON.stringify([from, to, text, result]);

/** Retries that went alike are one row. */
function folded(rows: readonly Row[]): readonly Row[] {
  const runs: { readonly row: Row; times: number }[] = [];
  for (const row of rows) {
    const last = runs.at(-1);
    if (last !== undefined && wordsOf(last.row) === wordsOf(row)) last.times++;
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

/** The `seq` in `timelineOf` of the rows that the advice rests on. A call has two events there. */
export function tellingIn(rows: readonly Row[]): number[] {
  let seq = 0;
  return rows.flatMap(({ to, isTelling }) => {
    const first = seq;
    seq += to === null ? 1 : 2;
    return isTelling === true ? [first] : [];
  });
}

/** A call is an arrow to the service, and what became of it an event there. */
export function timelineOf(rows: readonly Row[], mark: string | null): Timeline {
  const present = new Set(rows.flatMap(({ from, to }) => [from, to ?? from]));
  const names = [...new Set([CLIENT, PROGRAM, ...present])].filter((name) => present.has(name));
  const events: TimelineEvent[] = [];
  const witnesses: number[] = [];
  const add = (party: string, event: Pick<TimelineEvent, 'kind' | 'text' | 'cause' | 'isResult' | 'reply'>) =>
    events.push({ seq: events.length, at: events.length, party: names.indexOf(party), ...event }) - 1;
  for (const { kind, from, to, text, result, reply, changed } of rows) {
    const what = changed.length > 0 ? 'effect' : kind;
    const sent = add(from, { kind: to === null ? what : 'message', text });
    const last =
      to === null ? sent : add(to, { kind: what, text: result, cause: sent, isResult: true, ...(reply && { reply }) });
    if (mark !== null && changed.includes(mark)) witnesses.push(last);
  }
  return {
    clock: 'steps',
    parties: names.map((name) => ({ name, role: name === PROGRAM || name === CLIENT ? name : 'service' })),
    properties: [],
    events,
    omitted: 0,
    witnesses: [...new Set([...witnesses.slice(-2), ...(events.length === 0 ? [] : [events.length - 1])])],
    charts: [],
  };
}
