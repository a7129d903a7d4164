/**
 * Caches the stores that the harness has started, since migrations may take minutes. Two suites of one process share a store if it has the same name and the
 * same `setup`, which is the user's function or command that creates the tables.
 */

import type { StartedDatabase } from '../../harness/hooks-options.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { cachedOrCreate } from './store.ts';

/** A `setup` that is written inside a property test is a new function in each run, with the same text. */
const MOST_SETUPS_OF_ONE_TEXT = 50;

export class StartedStores<Started> {
  private readonly bySetup = new Map<StartedDatabase['setup'], Map<string, Promise<Started>>>();

  async of(setup: StartedDatabase['setup'], name: string, start: () => Promise<Started>): Promise<Started> {
    const lookalikes = [...this.bySetup.keys()].filter((other) => String(other) === String(setup));
    if (!this.bySetup.has(setup) && lookalikes.length >= MOST_SETUPS_OF_ONE_TEXT)
      throw new CouldNotRun(
        'adapter',
        'each `database.setup` gets a new database: define it once, outside the property',
      );
    const byName = this.bySetup.get(setup) ?? new Map<string, Promise<Started>>();
    this.bySetup.set(setup, byName);
    return cachedOrCreate(byName, name, start);
  }
}
