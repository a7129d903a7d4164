/** What is kept of each party's log, so that the logs can be judged together once all have been read. */
import { dataText } from '../../../../model/system/data.ts';
import type { PartyEvent, StateView } from '../../../../model/system/model.ts';
import type { Expected, Seat } from '../model-party.ts';
import type { Stimulus } from '../stimulus.ts';

/** Where a line stands. `file` is known only among several logs. */
export interface Place {
  readonly file: string | undefined;
  /** Counted from 1. */
  readonly line: number;
}

export const placeText = ({ file, line }: Place): string => `line ${line}${file === undefined ? '' : ` of ${file}`}`;

export interface Entry extends Place {
  readonly history: History;
  /** A line of a restart makes two entries, and the first is its crash. */
  readonly kind: Stimulus['kind'] | 'crash';
  readonly event: PartyEvent | undefined;
  readonly isIgnored: boolean;
  readonly sends: Expected['sends'];
  /** The state after it. Entries share it, so its own context is that of another one. */
  readonly state: Omit<StateView, 'context'>;
  readonly context: StateView['context'];
}

export interface History {
  readonly seat: Seat;
  /** The first is its start. */
  readonly entries: Entry[];
  /** Why its later lines are not among them. */
  cut: string | undefined;
  hasEnded: boolean;
}

/** An estimate of what entries take, and the limit for all of them. */
const BYTES = { entry: 400, message: 300, character: 4, most: 512 * 2 ** 20 };
const TOO_LONG = 'the logs are too long to be judged together to their end';
const MOST_SHARED_EVENTS = 1_000;
const NO_SENDS: Entry['sends'] = [];

export class Histories {
  /** By the id of the party. */
  readonly all = new Map<string, History>();
  /** The parties that have started more than once. Nothing tells which of those a message is from. */
  readonly repeated = new Set<string>();
  private readonly states = new Map<string, StateView>();
  private readonly events = new Map<string, PartyEvent>();
  private bytes = 0;

  /** Undefined if nothing is kept of this party. */
  begin(seat: Seat): History | undefined {
    const earlier = this.all.get(seat.id);
    if (earlier !== undefined) {
      earlier.cut = 'it starts again';
      this.all.delete(seat.id);
      this.repeated.add(seat.id);
    }
    if (this.repeated.has(seat.id)) return undefined;
    const history: History = { seat, entries: [], cut: undefined, hasEnded: false };
    this.all.set(seat.id, history);
    return history;
  }

  /** A message that waits is still on its way, and so makes no entry. */
  add(history: History, { file, line }: Place, stimulus: Stimulus, expected: Expected): void {
    if (this.bytes > BYTES.most && stimulus.kind !== 'start') history.cut ??= TOO_LONG;
    if (history.cut !== undefined || expected.waits) return;
    const given = stimulus.kind === 'timer' ? stimulus.timer.event : 'event' in stimulus ? stimulus.event : undefined;
    const event = given && this.shared(given);
    const push = (kind: Entry['kind'], view: StateView, sends: Entry['sends']): void => {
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
