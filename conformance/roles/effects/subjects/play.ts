/** A subject's part in one run, and what it finds. */
import type { Sighting } from '../advice/last-change.ts';
import type { Effect } from '../file/spec.ts';
import type { Call } from '../provider/request.ts';
import type { Harm } from '../rules/index.ts';
import type { Event } from '../verdict/events.ts';
import type { Run } from './run.ts';

/** What a subject has found out. */
export interface Judged {
  readonly harms: readonly Harm[];
  /** Further rules that the run breaks. */
  readonly consequences?: readonly Harm[];
  readonly warnings: readonly string[];
  /** How it ended, for pruning. */
  readonly ending: string;
  /** The events that explain the harms. */
  readonly shown?: readonly Event[];
  /** The action that the run is about has succeeded. */
  readonly isDone?: boolean;
  /** Between these indexes, its points are likely the program's upkeep, and get no faults. */
  readonly spared?: readonly [from: number, to: number] | undefined;
  readonly orders?: Run['orders'];
}

export interface Play {
  /** The order that a call to a service is for; undefined if it does not say. */
  subjectOf(call: Call): string | undefined;
  meet?(call: string, label: string, isGone?: () => boolean): Promise<void> | undefined;
  /** What a book, a list or an invariant says at the moment. */
  sight?(record: Effect): Promise<Sighting['values']>;
  played(): Promise<Judged>;
}
