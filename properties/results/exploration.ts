/**
 * These types describe what `finality explore` shows. A user steps through a model by hand, and chooses one step at a time. An
 * `ExploredPlace` is the state that these steps have led to, with how it was reached and what may happen next.
 */
import type { Timeline } from './timeline.ts';

export interface ExploredPlace {
  /** This is the name of the model that is explored, and of the version of its rules. */
  readonly subject: string;
  readonly draft: string;
  /** For each step so far, this has its index among the steps that were possible then. */
  readonly taken: readonly number[];
  readonly timeline: Timeline;
  /** The steps so far have violated these properties. */
  readonly violated: readonly string[];
  readonly goodEnd: GoodEndReachability;
  /** The transaction has come to an end, although late messages, timers and faults may still follow. */
  readonly hasEnded?: boolean;
  /** No party can reach the decision log. */
  readonly isLogDown?: boolean;
  /** This party has taken the last step, which has no event in the timeline, as when the coordinator only notes a report. */
  readonly partyOfSilentStep?: string | undefined;
  readonly next: readonly NextStep[];
  readonly underway: readonly PendingInputsOfParty[];
}

/** This says whether some path still ends without a violation: yes (`ahead`), no (`lost`), or too costly to find out (`unknown`). */
export type GoodEndReachability = 'ahead' | 'lost' | 'unknown';

export interface NextStep {
  /** This is the event that triggers the step, such as a timer. Steps that are different outcomes of one event share it. */
  readonly step: string;
  /** This is what the party does then, as one sentence. */
  readonly text: string;
  /** This is the party that takes the step, or else the one that it is about. A network partition has none. */
  readonly party: string | undefined;
  /** These are the two parts of `text` after the party's name: what triggers the step, and what follows, which may be empty. */
  readonly lead: string;
  readonly follows: string;
  /** The step delivers a message. */
  readonly isDelivery: boolean;
  readonly accessesLog: boolean;
  /** The step is a fault, such as a crash, so a run never has to take it. */
  readonly isMishap: boolean;
  readonly violates: readonly string[];
  readonly goodEnd: GoodEndReachability;
}

/** This lists what is on its way to a party, or will come to it by itself: messages, timers, and an access to the log. */
export interface PendingInputsOfParty {
  readonly party: string;
  readonly what: readonly string[];
}
