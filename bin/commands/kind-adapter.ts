/**
 * Defines what a kind of model from the extras can add to `explore`, `draft show` and `mutate`. `adapters.ts` lists the implementations. Each function returns
 * undefined if its input is of another kind, and the command then handles the input itself.
 */

import type { RunPlace } from '../../runs/store/open-run.ts';
import type { SavedPath } from '../../sims/model-checker/explorer/saved-path.ts';
import type { SavedRunFailure } from '../../sims/run/failures/failure.ts';
import type { AnyScenario, System } from '../../sims/system.ts';
import type { CommandOutputOptions } from '../output/conclude.ts';
import type { Exploration } from './explore/exploration.ts';
import type { OpenedFailure } from './explore/failure-origin.ts';

export interface ExploreAdapter {
  /** Builds the exploration of a model's file. `options` has only those that the user has typed. */
  exploration(file: string, options: { readonly children?: string }): Exploration | undefined;
  /** Opens a path that the model checker has saved. */
  openSavedPath(system: System, saved: SavedPath): OpenedFailure | undefined;
  /** Opens a failure that the simulator has saved. */
  openSavedRun(system: System, failure: SavedRunFailure<unknown, AnyScenario>): OpenedFailure | undefined;
}

/** A model that `draft show` shows whole, and not as a change of the reference. */
export interface ShownModel {
  /** The names that `--chart` takes. */
  readonly machines: readonly string[];
  shown(): {
    /** The name of each machine, with its chart in Graphviz's format. */
    readonly graphs: readonly (readonly [string, string])[];
    readonly data: { readonly charts: Readonly<Record<string, string>> };
    readonly text: string;
  };
}

/** The adapter for each command. */
export interface KindAdapter {
  readonly explore: ExploreAdapter;
  show(name: string): ShownModel | undefined;
  /** Returns the exit code. `isPatient` is true if the user has given `--max-states`. */
  mutate(
    file: string,
    options: CommandOutputOptions & RunPlace & { readonly maxStates: string; readonly only?: string },
    isPatient: boolean,
  ): Promise<number | undefined>;
}
