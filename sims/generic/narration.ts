/**
 * Puts the steps of a run into words, such as "receives VOTE from worker 1: now waiting, votes = 2". The part before the colon is the line's *lead*.
 * A party with `speaks` writes its own observations instead. Each line is interned in `ModelTables`, and most methods return its number. Failure
 * files keep this wording, and a replay compares it.
 */
import type { Observation, ObservationOf } from '../../model/observation.ts';
import { dataText, eventText } from '../../model/system/data.ts';
import type { PartyObservation, StateView } from '../../model/system/model.ts';
import { phraseOfObservation, rewordedTimerPhrase } from '../../properties/event-words.ts';
import { Memo } from '../../properties/int-tables.ts';
import type { Recorder } from '../run/observations/recorder.ts';
import type { CachedClaim, PartyStates } from './conditions.ts';
import type { MonitorSetup } from './monitor-setup.ts';
import { CALL, CRASH, type ModelTables, RESTART, type ReactionRow, SEND, START } from './tables.ts';

type Stepped = ObservationOf<'stepped'>;

/** Why a party takes an event: a message, an internal event, a fault, or a permanent crash. A value of 0 or more is the number of a timer. */
export const [BY_MESSAGE, BY_ITSELF, BY_FAULT, BY_PERMANENT_CRASH] = [-1, -2, -3, -4];

/** Stands for no line, because the party writes its own observations. */
export const NO_TRACE_LINE = -1;
const MAX_TEXT = 2_000;
const AFTER_LEAD = ': ';

export class Narration {
  private readonly tables: ModelTables;
  private readonly children: MonitorSetup['children'];
  /** Caches lines. The last part of the key tells the kinds apart: 0 a step, 1 a network fault, 2 a partition, 3 a step with an observer's change. */
  private readonly lines = new Memo<number>();
  /** For each line that has more than a lead, the length of its lead. */
  private readonly leadLengths = new Map<number, number>();

  constructor(tables: ModelTables, children: MonitorSetup['children']) {
    this.tables = tables;
    this.children = children;
  }

  /** Returns the line of a party's step. `partyStates` must have the observers as they are before the step. */
  step(row: ReactionRow, by: number, partyStates: PartyStates): number {
    if (this.tables.parties[row.party]?.speaks === true) return NO_TRACE_LINE;
    const line = this.lines.of(row.number, by, 0, () => this.stepLine(row, by));
    const { tables } = this;
    if (tables.actors.length === tables.parties.length) return line;
    return row.ops
      .filter((op) => tables.isCallToObserver(op))
      .map(({ what }) => tables.messages.at(what))
      .map(({ to, event }) => tables.row(to, (partyStates[to] as number) >> 1, event))
      .filter(({ isIgnored }) => !isIgnored)
      .reduce((soFar, observed) => this.withObserver(soFar, row.party, observed), line);
  }

  /** Returns the line of a party's step, with what the step changes in an observer appended in brackets. */
  private withObserver(line: number, party: number, observed: ReactionRow): number {
    return this.lines.of(line, observed.number, 3, () => {
      const { isDetail: _, text, ...body } = this.tables.lines.at(line).body as Stepped;
      const leadLength = this.leadLengths.get(line);
      const beside = `[${this.tables.idOf(observed.party)}: ${this.changesOf(observed)}]`;
      const longer = this.line(party, {
        ...body,
        text: `${text}${leadLength === undefined ? AFTER_LEAD : ' '}${beside}`,
      });
      this.leadLengths.set(longer, leadLength ?? text.length);
      return longer;
    });
  }

  private changesOf({ party, state, next }: ReactionRow): string {
    return changesText(this.tables.view(party, state << 1), this.tables.view(party, next << 1));
  }

  networkFault(message: number, fault: 'lost' | 'repeated'): number {
    return this.lines.of(message, fault === 'lost' ? 0 : 1, 1, () => {
      const { tables } = this;
      const { from, to, event } = tables.messages.at(message);
      const name = eventText(tables.events.at(event));
      if (tables.parties[to]?.speaks === true)
        return tables.lineNumberOf({ role: 'engine', body: { type: 'fault', fault: `${name} ${fault}` } });
      const what = fault === 'lost' ? 'LOSES' : 'REPEATS';
      return this.line(from, {
        step: 'fault',
        text: `has sent ${name} to ${tables.idOf(to)}, and the network ${what} it`,
        ...(fault === 'lost' && { lostTo: tables.idOf(to) }),
      });
    });
  }

  /** `apart` has one bit for each party that is cut off from the first. It is 0 when the partition heals. */
  partition(apart: number): number {
    return this.lines.of(apart, 0, 2, () => {
      if (apart === 0) return this.line(-1, { step: 'restart', text: 'The partition heals' });
      const lead = 'The network is PARTITIONED';
      const line = this.line(-1, { step: 'fault', text: `${lead}${AFTER_LEAD}${sidesText(this.tables, apart)}` });
      this.leadLengths.set(line, lead.length);
      return line;
    });
  }

  /** Returns a line that reports a violation, with the states of the parties that the claim reads. A fresh copy of the condition finds out which those are. */
  violation({ id, holds }: CachedClaim, partyStates: PartyStates, lead = `${id} is violated`): number {
    const fresh = holds.fresh();
    fresh.compute(partyStates);
    return this.violationOf(id, `${lead}: ${fresh.stateText(partyStates)}`);
  }

  violationOf(property: string, text: string): number {
    return this.line(-1, { step: 'violation', text, violates: property });
  }

  note(text: string): number {
    return this.line(-1, { step: 'fault', text });
  }

  /** Returns the recorded lines before `end` as observations. */
  trace({ observationIds: lines, times, causes }: Recorder, end = lines.length): readonly Observation[] {
    return lines
      .slice(0, end)
      .map((line, seq) => this.observation(line, seq, times[seq] as number, causes[seq] as number))
      .map((line) => (this.tables.model.time === undefined ? line : withTimeInText(line, line.at ?? 0)));
  }

  observation(line: number, seq: number, at: number, cause: number): Observation {
    const { role, party, child: place, body } = this.tables.lines.at(line);
    const child = place === undefined ? undefined : this.children[place]?.name;
    return {
      seq,
      at,
      composite: this.tables.model.name,
      role,
      party: party ?? (role === 'child' ? child : role),
      ...(child === undefined ? {} : { child }),
      ...(cause < 0 ? {} : { cause }),
      ...body,
    } as Observation;
  }

  /** Splits the words of a line into its lead and its consequences, if it has any. */
  phrasesOf(line: number): readonly string[] {
    const observation = this.observation(line, 0, 0, -1);
    const length = this.leadLengths.get(line);
    if (length === undefined || observation.type !== 'stepped') return [phraseOfObservation(observation)];
    const { text } = observation;
    return [rewordedTimerPhrase(text.slice(0, length)), text.slice(length + AFTER_LEAD.length)];
  }

  private stepLine(row: ReactionRow, by: number): number {
    const { tables } = this;
    const event = tables.events.at(row.event);
    const follows = [this.changesOf(row), ...this.sendsOf(row)].filter((each) => each !== '');
    const [kind, begun] = this.leadOf(row, by);
    const [step, lead] =
      row.number < 0 ? (['crash', `${begun}, and CRASHES inside that step`] as const) : [kind, begun];
    const isDown = step === 'crash';
    const line = this.line(row.party, {
      step,
      text: follows.length === 0 ? lead : `${lead}${AFTER_LEAD}${follows.join('; ')}`,
      state: isDown ? 'down' : tables.stateText(row.party, row.next).slice(0, MAX_TEXT),
      ...(by === BY_MESSAGE && typeof event.from === 'string' && { from: event.from }),
      ...(row.isIgnored && by === BY_MESSAGE && { isIgnored: true }),
      ...(row.event === START && follows.length === 0 && { isDetail: true }),
    });
    if (follows.length > 0) this.leadLengths.set(line, lead.length);
    return line;
  }

  /** Returns the kind of a step and its lead. */
  private leadOf({ party, event: number, isIgnored }: ReactionRow, by: number): readonly [Stepped['step'], string] {
    if (number === START) return ['start', 'starts'];
    if (number === CRASH) return ['crash', by === BY_PERMANENT_CRASH ? 'CRASHES for good' : 'CRASHES'];
    if (number === RESTART) return ['restart', 'restarts'];
    if (this.tables.events.at(number).type === 'xstate.init') return ['start', 'starts'];
    if (by >= 0) return ['timer', `times out (${this.tables.timers.at(by).name})`];
    const event = this.tables.events.at(number);
    const { happenings } = this.tables.model;
    const ending = happenings.find(
      ({ party: id, what, ends }) =>
        ends !== undefined && id === this.tables.idOf(party) && dataText(what) === dataText(event),
    );
    if (ending !== undefined) return [by === BY_FAULT ? 'fault' : 'event', `learns that ${ending.name}`];
    if (by !== BY_MESSAGE) return [by === BY_FAULT ? 'fault' : 'event', `takes ${eventText(event)}`];
    const from = typeof event.from === 'string' ? ` from ${event.from}` : '';
    return ['message', `${isIgnored ? 'ignores' : 'receives'} ${eventText(event)}${from}`];
  }

  private sendsOf({ ops }: ReactionRow): readonly string[] {
    const { tables } = this;
    const receivers = new Map<number, string[]>();
    for (const { kind, what } of ops.filter((op) => !tables.isCallToObserver(op))) {
      if (kind !== SEND && kind !== CALL) continue;
      const { to, event } = tables.messages.at(what);
      receivers.set(event, [...(receivers.get(event) ?? []), tables.idOf(to)]);
    }
    return [...receivers].map(([event, ids]) => `sends ${eventText(tables.events.at(event))} to ${ids.join(', ')}`);
  }

  /** Interns a line. `party` is -1 for a line about the whole run. */
  private line(party: number, { text, ...rest }: Pick<Stepped, 'step' | 'text'> & Partial<Stepped>): number {
    const cut = text.length > MAX_TEXT ? `${text.slice(0, MAX_TEXT - 1)}…` : text;
    const body = { type: 'stepped', ...rest, text: cut } as PartyObservation['body'];
    return this.tables.lineNumberOf(
      party < 0 ? { role: 'engine', body } : { role: 'party', party: this.tables.idOf(party), body },
    );
  }
}

type Shown = Pick<StateView, 'name' | 'context'>;

/** Describes a change of state, as in `now waiting, votes = 2`. */
export function changesText(before: Shown, after: Shown): string {
  const changes = Object.keys(after.context)
    .sort()
    .flatMap((field) => {
      const now = dataText(after.context[field]);
      return field in before.context && now === dataText(before.context[field]) ? [] : [`${field} = ${now}`];
    });
  return [...(after.name === before.name ? [] : [`now ${after.name}`]), ...changes].join(', ');
}

/** Describes the two sides of a partition, as in `a, b | c`. */
export function sidesText({ actors }: ModelTables, apart: number): string {
  const side = (bit: number): string =>
    actors
      .flatMap(({ id, host }, party) => (host === undefined && (((apart >>> party) ^ apart) & 1) === bit ? id : []))
      .join(', ');
  return `${side(0)} | ${side(1)}`;
}

/** Appends the time to a line of a system with the option `time`. */
export const withTimeInText = (line: Observation, ms: number): Observation =>
  line.type === 'stepped'
    ? { ...line, at: Math.round(ms), text: `${line.text.slice(0, MAX_TEXT - 32)} [${ms} ms]` }
    : line;

const withoutStamp = (text: string): string => text.replace(/ \[[\d.]+ ms]$/, '');

export const withoutTimeInText = (line: Observation): Observation =>
  line.type === 'stepped' ? { ...line, text: withoutStamp(line.text) } : line;

export const missedDeadlineText = ({ within, id }: CachedClaim): string =>
  `${within} ms have passed, and ${id} is still owed`;
