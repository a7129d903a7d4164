/** A place in an exploration that a user walks through by hand: how it was reached, and what may happen next. */
import type { Timeline } from './timeline.ts';

export interface ExploredPlace {
  /** What is explored, and under which draft or protocol. */
  readonly subject: string;
  readonly draft: string;
  /** The number of each step among those that were possible. */
  readonly taken: readonly number[];
  readonly timeline: Timeline;
  /** Properties that the steps so far have violated. */
  readonly violated: readonly string[];
  readonly goodEnd: GoodEnd;
  readonly next: readonly NextStep[];
  readonly underway: readonly Underway[];
}

/** Whether the act can still end well. `unknown`: it would take too many states to know. */
export type GoodEnd = 'ahead' | 'lost' | 'unknown';

export interface NextStep {
  /** What happens, in the words of the exploration; several outcomes have the same. */
  readonly step: string;
  /** What the party does then, as one sentence. */
  readonly text: string;
  /** The party that takes the step, or else the one that it is about. A partition has none. */
  readonly party: string | undefined;
  /** The two parts of `text` after the party's name: what sets the step off, and what follows, which may be empty. */
  readonly lead: string;
  readonly follows: string;
  readonly isDelivery: boolean;
  readonly accessesLog: boolean;
  /** It never has to happen. */
  readonly isMishap: boolean;
  readonly violates: readonly string[];
  readonly goodEnd: GoodEnd;
}

/** What is on its way to a party, or will come to it by itself: messages, timers, an access to the log. */
export interface Underway {
  readonly party: string;
  readonly what: readonly string[];
}
