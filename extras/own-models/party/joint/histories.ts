/**
 * Keeps a compact history of each party while `log-check.ts` reads the logs, so that they can be checked together afterwards. An entry has the
 * model's state and messages after one line. Memory is limited: beyond about 512 MiB the histories are cut.
 *
 * A `stimulus` is what has set a step off, such as a message or a timer, and `expected` is the model's reaction to it. `dataText` gives a text that
 * is equal only for equal data.
 */
import { dataText } from '../../../../model/system/data.ts';
import type { PartyEvent, StateView } from '../../../../model/system/model.ts';
import type { ExpectedReaction, Seat } from '../model-party.ts';
import type { Stimulus } from '../stimulus.ts';

/** Where a line stands. `file` is known only among several logs. */
export interface LogPosition {
  readonly file: string | undefined;
  /** The line's number, counted from 1. */
  readonly line: number;
}

export const logPositionText = ({ file, line }: LogPosition): string =>
  `line ${line}${file === undefined ? '' : ` of ${file}`}`;

export interface HistoryEntry extends LogPosition {
  readonly history: PartyHistory;
  /** The line of a restart makes two entries, of which the first is the crash. */
  readonly kind: Stimulus['kind'] | 'crash';
  readonly event: PartyEvent | undefined;
  readonly isIgnored: boolean;
  readonly sends: ExpectedReaction['sends'];
  /** The machine's state after the step. Entries share this object, so read the context from the field below. */
  readonly state: Omit<StateView, 'context'>;
  readonly context: StateView['context'];
}

export interface PartyHistory {
  readonly seat: Seat;
  /** The first entry is the party's start. */
  readonly entries: HistoryEntry[];
  /** Why the party's later lines are not among the entries, if so. */
  whyTruncated: string | undefined;
  hasEnded: boolean;
}

/** Estimates of what entries take in memory, and the limit for all of them. */
const BYTES = { entry: 400, message: 300, character: 4, most: 512 * 2 ** 20 };
const TOO_LONG = 'the logs are too long to be judged together to their end';
const MOST_SHARED_EVENTS = 1_000;
const NO_SENDS: HistoryEntry['sends'] = [];

export class Histories {
  /** The histories by the id of their party. */
  readonly all = new Map<string, PartyHistory>();
  /** The parties that have started more than once. Nothing tells which of those runs a message is from, so they have no history. */
  readonly startedMoreThanOnce = new Set<string>();
  private readonly states = new Map<string, StateView>();
  private readonly events = new Map<string, PartyEvent>();
  private bytes = 0;

  /** Begins the history of a party. Returns undefined if the party has started before. */
  begin(seat: Seat): PartyHistory | undefined {
    const earlier = this.all.get(seat.id);
    if (earlier !== undefined) {
      earlier.whyTruncated = 'it starts again';
      this.all.delete(seat.id);
      this.startedMoreThanOnce.add(seat.id);
    }
    if (this.startedMoreThanOnce.has(seat.id)) return undefined;
    const history: PartyHistory = { seat, entries: [], whyTruncated: undefined, hasEnded: false };
    this.all.set(seat.id, history);
    return history;
  }

  /** Adds the entries of one line. A message that the party lets wait is still on its way, and so makes none. */
  add(history: PartyHistory, { file, line }: LogPosition, stimulus: Stimulus, expected: ExpectedReaction): void {
    if (this.bytes > BYTES.most && stimulus.kind !== 'start') history.whyTruncated ??= TOO_LONG;
    if (history.whyTruncated !== undefined || expected.waits) return;
    const given = stimulus.kind === 'timer' ? stimulus.timer.event : 'event' in stimulus ? stimulus.event : undefined;
    const event = given && this.shared(given);
    const push = (kind: HistoryEntry['kind'], view: StateView, sends: HistoryEntry['sends']): void => {
      const key = `${history.seat.role} ${dataText(view.value)}`;
      const state = this.states.get(key) ?? view;
      const context = { ...view.context };
      this.states.set(key, state);
      this.bytes += BYTES.entry + sends.length * BYTES.message + dataText([context, event]).length * BYTES.character;
      history.entries.push({ history, file, line, kind, event, isIgnored: expected.isIgnored, sends, state, context });
    };
    if (expected.whileDown !== undefined) push('crash', expected.whileDown, NO_SENDS);
    push(stimulus.kind, expected.state, expected.sends.length === 0 ? NO_SENDS : expected.sends);
    history.hasEnded = expected.hasEnded;
  }

  /** An event takes more memory than the rest of its entry, so entries share the equal ones. */
  private shared(event: PartyEvent): PartyEvent {
    if (this.events.size >= MOST_SHARED_EVENTS) this.events.clear();
    const text = dataText(event, true);
    const known = this.events.get(text) ?? event;
    this.events.set(text, known);
    return known;
  }
}
