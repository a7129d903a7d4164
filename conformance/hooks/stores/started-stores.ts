/**
 * Caches the stores that the harness has started, since migrations may take minutes. Two suites of one process share a store if it has the same name and the
 * same `setup`, which is the user's function or command that creates the tables.
 */

import type { StartedDatabase } from '../../harness/hooks-options.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { cachedOrCreate } from './store.ts';

/** No test file has this many migrations. But a `setup` that is written inside a property test is a new function in each run. */
const MOST_SETUPS = 50;

export class StartedStores<Started> {
  private readonly bySetup = new Map<StartedDatabase['setup'], Map<string, Promise<Started>>>();

  async of(setup: StartedDatabase['setup'], name: string, start: () => Promise<Started>): Promise<Started> {
    if (!this.bySetup.has(setup) && this.bySetup.size >= MOST_SETUPS)
      throw new CouldNotRun(
        'adapter',
        'each `database.setup` gets a new database: define it once, outside the property',
      );
    const byName = this.bySetup.get(setup) ?? new Map<string, Promise<Started>>();
    this.bySetup.set(setup, byName);
    return cachedOrCreate(byName, name, start);
  }
}
