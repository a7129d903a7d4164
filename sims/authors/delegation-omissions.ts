/**
 * Finds the properties that notice a missing piece of the gate's charts, by seeded runs of several tasks. The complete
 * charts run first. Up to a piece, a run without that piece is identical, so only the runs that reach it are repeated.
 */

import { DELEGATION_REFERENCE, parseDelegationDraft } from '../../model/delegation/draft.ts';
import { builtForDelegation, DELEGATION_MACHINES } from '../../model/delegation/machines.ts';
import { MachineTable } from '../../model/machine/table.ts';
import type { PropertyId } from '../../properties/property.ts';
import { hasProperty, NO_PROPERTIES, type PropertySet, withProperty } from '../../properties/property-set.ts';
import { DELEGATION_PROPERTIES } from '../../properties/registry.ts';
import { SeededChoices } from '../run/choices.ts';
import { Counters } from '../system.ts';
import { CompiledDelegation } from '../systems/delegation/compiled-delegation.ts';
import type { Delegation } from '../systems/delegation/delegation.ts';
import { DELEGATION_SCENARIOS } from '../systems/delegation/scenario.ts';
import { DelegationSimulator } from '../systems/delegation/simulator.ts';
import { piecesOf } from './pieces.ts';

interface SeededTasks {
  readonly tasks: readonly Delegation[];
  readonly seed: string;
}

export interface DelegationOccasionsJob extends SeededTasks {
  readonly kind: 'gate occasions';
  /** Number of runs per task. */
  readonly runs: number;
}

/** What the complete charts do. */
export interface DelegationOccasions {
  /** Per task and run: a bit for each of `DELEGATION_PROPERTIES` that it exercises. */
  readonly exercised: readonly (readonly PropertySet[])[];
  /** For each piece that is reached, as in a draft name after `omit=`: the runs of each task that reach it. */
  readonly reached: Readonly<Record<string, readonly (readonly number[])[]>>;
}

export interface DelegationOmissionJob extends SeededTasks {
  readonly kind: 'gate omission';
  readonly omission: string;
  /** Per task. */
  readonly runs: readonly (readonly number[])[];
}

/** Each is a bit for each of `DELEGATION_PROPERTIES`. */
export interface ShownOfDelegation {
  /** In the first failing run, after which the search ends. */
  readonly violated: PropertySet;
  readonly exercised: PropertySet;
}

export function delegationOccasions({ tasks, seed, runs }: DelegationOccasionsJob): DelegationOccasions {
  const reached: Record<string, (readonly number[])[]> = {};
  const exercised = tasks.map((task, index) => {
    const compiled = new CompiledDelegation(DELEGATION_REFERENCE, task, DELEGATION_PROPERTIES, WatchedTable);
    const run = runsOf(compiled, seed);
    const tables = DELEGATION_MACHINES.map((kind) => compiled[kind] as WatchedTable);
    const shown = Array.from({ length: runs }, (_, number) => {
      for (const table of tables) table.run = number;
      return run(number).exercised;
    });
    for (const [kind, table] of DELEGATION_MACHINES.map((each, at) => [each, tables[at] as WatchedTable] as const)) {
      const used = table.runsByName();
      for (const [name, transitions] of piecesOf(builtForDelegation(DELEGATION_REFERENCE.rules, task, kind))) {
        const all = new Set(transitions.flatMap((transition) => used.get(transition) ?? []));
        if (all.size === 0) continue;
        const perTask = reached[`${kind}.${name}`] ?? tasks.map(() => []);
        perTask[index] = [...all].sort((a, b) => a - b);
        reached[`${kind}.${name}`] = perTask;
      }
    }
    return shown;
  });
  return { exercised, reached };
}

export function judgeDelegationOmission({ omission, tasks, seed, runs }: DelegationOmissionJob): ShownOfDelegation {
  const draft = parseDelegationDraft(`gate-reference+omit=${omission}`);
  if (!draft.ok) throw new RangeError(`the charts of the gate have no ${omission}`);
  let exercised = NO_PROPERTIES;
  for (const [index, task] of tasks.entries()) {
    const numbers = runs[index] ?? [];
    if (numbers.length === 0) continue;
    const run = runsOf(new CompiledDelegation(draft.value, task, DELEGATION_PROPERTIES), seed);
    for (const number of numbers) {
      const shown = run(number);
      exercised |= shown.exercised;
      if (shown.violated !== NO_PROPERTIES) return { violated: shown.violated, exercised };
    }
  }
  return { violated: NO_PROPERTIES, exercised };
}

export const delegationProperties = (bits: PropertySet): readonly PropertyId[] =>
  DELEGATION_PROPERTIES.flatMap(({ id }, index) => (hasProperty(bits, index) ? [id] : []));

/** Does one run of a task after the other, each in its scenario. */
function runsOf(compiled: CompiledDelegation, seed: string): (number: number) => ShownOfDelegation {
  const simulators = DELEGATION_SCENARIOS.map((scenario) => new DelegationSimulator(compiled, scenario));
  const choices = new SeededChoices('');
  const counters = new Counters(DELEGATION_PROPERTIES.length);
  for (const simulator of simulators) simulator.counters = counters;
  return (number) => {
    counters.exercised.fill(0);
    choices.reseed(`${seed}/${number}`);
    const { violated } = (simulators[number % simulators.length] as DelegationSimulator).run(choices);
    return {
      violated,
      exercised: counters.exercised.reduce(
        (bits, times, at) => (times > 0 ? withProperty(bits, at) : bits),
        NO_PROPERTIES,
      ),
    };
  };
}

/** Remembers which runs look at a row, also if they only ask whether an event would be taken. */
class WatchedTable extends MachineTable {
  run = 0;
  private readonly runs: number[][] = [];

  override row(state: number, event: number): number {
    const row = super.row(state, event);
    const runs = this.runs[row] ?? [];
    if (runs.at(-1) !== this.run) runs.push(this.run);
    this.runs[row] = runs;
    return row;
  }

  /** By the name of a transition, which is the same in every table of the machine. */
  runsByName(): ReadonlyMap<string, readonly number[]> {
    return new Map(this.runs.flatMap((runs, row) => [[this.rowName(row), runs] as const]));
  }
}
