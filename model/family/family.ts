/** A family of drafts whose machines are built for an act: those of the delegation gate, or those of sagas. */

import type { Parsed } from '../input.ts';
import type { Cause, Observable } from '../machine/attested.ts';
import type { ClosedMachine } from '../machine/closed-machine.ts';
import type { RoleMachine } from '../machine/setup.ts';
import type { Output } from '../outputs.ts';
import type { RuleTable } from '../rule.ts';

/** The machines that a file changes, as tables. They fit every act whose needs are among `fits`. */
export interface OwnMachines {
  readonly fits: readonly string[];
  readonly machines: Readonly<Partial<Record<string, ClosedMachine>>>;
  /** What the file adds: the timers of each machine, and the types of messages. */
  readonly timers: readonly { readonly name: string; readonly of: string }[];
  readonly messages: readonly string[];
}

/** What a file says beyond the name of the draft that it starts from. */
export interface Written {
  readonly from: string;
  /** The rules and machines that it changes. */
  readonly rules: readonly string[];
  readonly machines: readonly string[];
  /** In ms, for the timers whose duration it gives. */
  readonly durations: Readonly<Record<string, number>>;
  readonly closed: readonly OwnMachines[];
  /** The mistakes that keep a handler from being checked. They make `verify` and `prove` inconclusive. */
  readonly unchecked?: readonly string[];
}

export interface FamilyDraft {
  readonly name: string;
  readonly base: string;
  readonly omission?: { readonly name: string };
  readonly switches: Readonly<Record<string, string>>;
  readonly rules: Readonly<Record<string, string>>;
  /** Set only if the draft's file says more than a name can express; `name` is then the name of the file. */
  readonly written?: Written;
}

/** How a machine is connected to the others. */
export interface Party {
  /** The machines that receive its messages and its orders. */
  readonly sendsTo?: string;
  readonly tells?: string;
  readonly hasTimers: boolean;
  /** The members that the world adds to a message on its way here, such as whether a call is refused. */
  readonly byTheWorld?: readonly string[];
  readonly observable: Observable;
  /** Its events that stand for a fact about the outside. Another machine may pass one on only if it gets that event itself. */
  readonly outsideEvents: readonly string[];
  /** Adds what the engine observes of a step to the outputs of an edited machine. */
  readonly withCause?: (cause: Cause, outputs: readonly Output[]) => readonly Output[];
}

export interface FamilyMutation {
  readonly id: string;
  readonly title: string;
  readonly clauses: readonly string[];
  readonly change: object;
  /** The properties that must fail. */
  readonly caughtBy: readonly string[];
}

export interface Family<Draft extends FamilyDraft = FamilyDraft, Act = unknown> {
  readonly kind: 'delegated task' | 'saga';
  /** As in "a draft of …". */
  readonly of: string;
  /** How the names of its drafts begin. */
  readonly prefix: string;
  readonly rules: RuleTable;
  readonly mutations: readonly FamilyMutation[];
  /** By the names of the machines. */
  readonly parties: Readonly<Record<string, Party>>;
  readonly reference: Draft;
  parse(name: string): Parsed<Draft>;
  withoutMutation(draft: Draft): Draft;
  /** The machine that the rules give, without the changes of a file. */
  given(draft: Draft, act: Act, machine: string): RoleMachine;
  /** All of an act that its machines depend on. */
  needs(act: Act): readonly string[];
}

const UNCHANGED: OwnMachines = { fits: [], machines: {}, timers: [], messages: [] };

/** Undefined if the draft's file was not read for an act with these needs. */
export function findOwnMachines(
  { written }: Pick<FamilyDraft, 'written'>,
  needs: readonly string[],
): OwnMachines | undefined {
  if (written === undefined || written.machines.length === 0) return UNCHANGED;
  return written.closed.find(({ fits }) => needs.every((need) => fits.includes(need)));
}

export function ownMachinesOf(draft: Pick<FamilyDraft, 'written'>, needs: readonly string[]): OwnMachines {
  const own = findOwnMachines(draft, needs);
  if (own === undefined) throw new RangeError(`the draft file was not read for ${needs.join(', ')}`);
  return own;
}
