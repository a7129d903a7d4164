/** What a kind of model adds to the commands that print or serve by themselves. Each function returns undefined for another kind. */

import type { RunPlace } from '../../runs/store/open-run.ts';
import type { SavedPath } from '../../sims/model-checker/explorer/saved-path.ts';
import type { SavedRunFailure } from '../../sims/run/failures/failure.ts';
import type { AnyScenario, System } from '../../sims/system.ts';
import type { Output } from '../output/conclude.ts';
import type { Exploration } from './explore/exploration.ts';
import type { OpenedFailure } from './explore/played-failure.ts';

export interface Explorer {
  /** `options`: those that the user has typed. */
  exploration(file: string, options: { readonly children?: string }): Exploration | undefined;
  openedWalk(system: System, saved: SavedPath): OpenedFailure | undefined;
  openedRun(system: System, failure: SavedRunFailure<unknown, AnyScenario>): OpenedFailure | undefined;
}

/** A model that `draft show` shows whole, and not as a change of the reference. */
export interface ShownModel {
  /** The names that `--chart` takes. */
  readonly machines: readonly string[];
  shown(): {
    /** By machine, for Graphviz. */
    readonly graphs: readonly (readonly [string, string])[];
    readonly data: { readonly charts: Readonly<Record<string, string>> };
    readonly text: string;
  };
}

/** By command. */
export interface KindAdapter {
  readonly explore: Explorer;
  show(name: string): ShownModel | undefined;
  /** Returns the exit code. `isPatient`: the user has said how many states a mutant may have. */
  mutate(
    file: string,
    options: Output & RunPlace & { readonly maxStates: string; readonly only?: string },
    isPatient: boolean,
  ): Promise<number | undefined>;
}
