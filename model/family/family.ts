/**
 * What the delegation gate and sagas have in common, so that one reader of draft files serves both. Each of the two is
 * a `Family`. Its machines are built anew for each *act*, which is the one task or workflow that a run carries out.
 */

import type { Parsed } from '../input.ts';
import type { AllowedObservations, CauseOfStep } from '../machine/allowed-observations.ts';
import type { CompleteTable } from '../machine/complete-table.ts';
import type { RoleMachine } from '../machine/setup.ts';
import type { Output } from '../outputs.ts';
import type { RuleTable } from '../rule.ts';

/** The machines that a draft file has edited, as finished tables for one act. */
export interface EditedTablesForAct {
  /** The cache keys of that act (`Family.cacheKeysOf`). The tables also serve any other act whose keys are all in this list. */
  readonly fits: readonly string[];
  /** The table of each edited machine, by the machine's name. */
  readonly machines: Readonly<Partial<Record<string, CompleteTable>>>;
  /** The timers that the file adds, each with the name of its machine. */
  readonly timers: readonly { readonly name: string; readonly of: string }[];
  /** The types of the messages that the file adds. */
  readonly messages: readonly string[];
}

/** What a draft file changes in the built-in draft that it extends. */
export interface FamilyFileChanges {
  /** The name of that built-in draft, with its switches. */
  readonly from: string;
  /** The names of the rules that the file changes. */
  readonly rules: readonly string[];
  /** The names of the machines that the file edits. */
  readonly machines: readonly string[];
  /** The duration in ms of each timer for which the file gives one. */
  readonly durations: Readonly<Record<string, number>>;
  /** The tables of the edited machines, once for each act for which the file was read. */
  readonly closed: readonly EditedTablesForAct[];
  /** The mistakes that keep a handler from being checked. They make `verify` and `prove` inconclusive. */
  readonly unchecked?: readonly string[];
}

export interface FamilyDraft {
  readonly name: string;
  /** The first part of a built-in draft's name, such as `gate-reference`. */
  readonly base: string;
  /** A handler, branch or output that is left out of a chart on purpose, to see whether a check notices. */
  readonly omission?: { readonly name: string };
  readonly switches: Readonly<Record<string, string>>;
  readonly rules: Readonly<Record<string, string>>;
  /** This is set only if a draft file does more than set switches. `name` is then the name of that file. */
  readonly written?: FamilyFileChanges;
}

/** How one machine is connected to the others. */
export interface MachineConnections {
  /** The machine that receives this one's messages, over the network. */
  readonly sendsTo?: string;
  /** The machine that receives this one's orders, which arrive at once. */
  readonly tells?: string;
  readonly hasTimers: boolean;
  /**
   * The fields that the engine adds to a message for this machine, and that the sender therefore does not write. One
   * such field tells a provider whether it is to refuse the call.
   */
  readonly addedByEngine?: readonly string[];
  /** The observations that the machine may write to the trace. */
  readonly observable: AllowedObservations;
  /**
   * The machine's events that stand for something outside all machines, such as a person's decision. Another machine
   * may send such an event only if it gets that event itself.
   */
  readonly outsideEvents: readonly string[];
  /** Adds an observation of a step's cause, such as its timer, where a check needs one and an edit may have none. */
  readonly withCause?: (cause: CauseOfStep, outputs: readonly Output[]) => readonly Output[];
}

/** A planted bug: `change` gives some rules wrong values, which violates these `clauses` of the source. */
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
  /** The family's name in messages, as in "a draft of sagas". */
  readonly of: string;
  /** The beginning of the names of its drafts: `gate-` or `saga-`. */
  readonly prefix: string;
  readonly rules: RuleTable;
  readonly mutations: readonly FamilyMutation[];
  /** The connections of each machine, by the machine's name. */
  readonly parties: Readonly<Record<string, MachineConnections>>;
  readonly reference: Draft;
  parse(name: string): Parsed<Draft>;
  withoutMutation(draft: Draft): Draft;
  /** The built-in machine under the draft's rules, before a draft file edits it. */
  uneditedMachineOf(draft: Draft, act: Act, machine: string): RoleMachine;
  /**
   * The facts about an act on which its machines depend, as strings that serve as a cache key. A saga has one for each
   * step, such as `["payment",true]` for a step that can be undone.
   */
  cacheKeysOf(act: Act): readonly string[];
}

const UNCHANGED: EditedTablesForAct = { fits: [], machines: {}, timers: [], messages: [] };

/** The edited machines for an act whose cache keys are `needs`; undefined if the draft file was not read for such an act. */
export function findEditedTables(
  { written }: Pick<FamilyDraft, 'written'>,
  needs: readonly string[],
): EditedTablesForAct | undefined {
  if (written === undefined || written.machines.length === 0) return UNCHANGED;
  return written.closed.find(({ fits }) => needs.every((need) => fits.includes(need)));
}

/** Like `findEditedTables`, but throws if there are none. */
export function editedTablesOf(draft: Pick<FamilyDraft, 'written'>, needs: readonly string[]): EditedTablesForAct {
  const tables = findEditedTables(draft, needs);
  if (tables === undefined) throw new RangeError(`the draft file was not read for ${needs.join(', ')}`);
  return tables;
}
