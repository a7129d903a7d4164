/** What the rules are told of a run. */
import type { FaultName } from '../../../search/faults.ts';
import type { Limit } from '../advice/why-stuck.ts';
import type { Action, Effect, Invariant, Service, Spec, WritingVerb } from '../file/spec.ts';
import type { Change, Event, Heard } from './events.ts';
import type { Claim, Tally } from './monitors.ts';

/** `ended` claims nothing but that the work is over; `escalated` hands it to a person; `unknown` asks to be run again. */
export type Outcome = 'done' | 'failed' | 'ended' | 'escalated' | 'unknown';

export type Orders = Record<string, string[]>;

export interface CallerRun {
  readonly spec: Spec;
  readonly events: readonly Event[];
  /** What probes found in the program's own stores. */
  readonly probed: readonly Change[];
  readonly outcome: Outcome;
  /** How its last start ended, and its last words. */
  readonly said: string;
  /** Set if the harness has ended the run. */
  readonly limit: Limit | undefined;
  /** The orders of the run without faults; undefined if this is that run. */
  readonly expected: Orders | undefined;
  scrubbed(text: string): string;
}

/** One effect of one order of a program that calls. */
export interface Account extends Tally {
  /** Null if the program has one order: then a second value of `same` is a second effect. */
  readonly order: string | null;
  readonly events: readonly Event[];
  readonly service: Service | undefined;
}

export const CLAIMS: Readonly<Record<Outcome, Claim>> = {
  done: 'stands',
  failed: 'gone',
  ended: 'settled',
  escalated: 'open',
  unknown: 'open',
};

/** One order at a server. */
export interface OrderRun {
  readonly spec: Spec;
  readonly effect: Effect;
  readonly name: string;
  readonly ids: readonly string[];
  /** The clearest answer to each request. */
  readonly heard: Readonly<Partial<Record<WritingVerb, Heard>>>;
  /** Its last answer has left the outcome for later. */
  readonly isPending?: boolean;
  readonly events: readonly Event[];
  readonly listed: { readonly changes: readonly Change[] } | undefined;
  readonly providers: readonly Effect[];
  /** What the client did in this run. */
  readonly fault: FaultName | null;
  readonly acceptedOtherPayload: boolean;
  /** The tool that begins the effect states `idempotentHint`. */
  readonly isHinted: boolean;
  readonly isFaultless: boolean;
  /** The file's command that repairs has run. */
  readonly isRecovered: boolean;
}

/** One action of one customer, with all its tries. */
export interface Attempt extends Pick<OrderRun, 'name' | 'ids' | 'heard' | 'isPending'> {
  readonly effect: Action;
  /** The customer has sent this action before, so its success may be the memory of the first. */
  readonly isAgain: boolean;
  /** The webhooks that it has caused came only after the next request had begun. */
  readonly isLate?: boolean;
  /** It has shown a page, on which the customer did not pay in time. */
  isUnpaid?: boolean;
  /** So much time has passed since that its hold may have expired. */
  mayLapse?: boolean;
  /** When it was first sent, and when the client was through with it. */
  began?: number;
  ended?: number;
}

export interface CustomerRun {
  readonly name: string;
  /** What there was before the first action. */
  readonly opening: { readonly provided: readonly Change[]; readonly booked: readonly Change[] };
  /** By effect. A book whose query lacks a value is absent. */
  readonly books: ReadonlyMap<string, { readonly changes: readonly Change[]; readonly text: string }>;
}

/** How a second request met the action under test. `label`: the call that was held for a rival. */
export interface Met {
  readonly fault: 'followed' | 'together' | 'rival';
  readonly request: string;
  readonly partner: string;
  /** The effects that the partner makes. */
  readonly makes: readonly string[];
  /** What the partner repeats, if it is a copy. */
  readonly copyOf: string | undefined;
  readonly label: string;
}

/** One action at an application, with all that came before it and met it. */
export interface ActionsRun extends Pick<OrderRun, 'spec' | 'events' | 'fault' | 'isFaultless' | 'isRecovered'> {
  readonly attempts: readonly Attempt[];
  readonly customers: readonly CustomerRun[];
  readonly readings: readonly { readonly invariant: Invariant; readonly before: unknown; readonly now: unknown }[];
  readonly met: Met | undefined;
  readonly acceptedOtherPayload: Attempt | undefined;
  /** A call to a provider named no customer while two were active. */
  readonly isAmbiguous: boolean;
}
