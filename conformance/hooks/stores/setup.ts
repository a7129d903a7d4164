/** Runs the option `database.setup` on a store that the harness has started. */

import type { StartedDatabase } from '../../harness/hooks-options.ts';
import { lastWords } from '../../harness/stores/premises.ts';
import { within } from '../../io/clock.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { Process } from '../../io/launch/process.ts';
import { thrownOf, thrownText } from '../../io/thrown.ts';
import { remembered } from './store.ts';

/** The migrations of a real application take minutes. */
export const MIGRATION_MS = 300_000;
/** No test file has so many migrations, but a `setup` that is written inside a property is a new one in each run. */
const MOST_SETUPS = 50;

/** The stores that were started in this process. Two suites share a store if it has the same name and the same `setup`. */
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
    return remembered(byName, name, start);
  }
}

async function runCommand(text: string, databaseUrl: string): Promise<void> {
  const command = new Process({ command: text, kind: 'program', env: { ...process.env, DATABASE_URL: databaseUrl } });
  const exit = await within(command.exited, MIGRATION_MS);
  await command.kill();
  if (exit?.code !== 0) throw new Error(`the command ${exit?.text ?? 'hangs'}: ${lastWords(command)}`);
}

export async function runSetup(setup: StartedDatabase['setup'], databaseUrl: string): Promise<void> {
  try {
    await (typeof setup === 'string' ? runCommand(setup, databaseUrl) : setup?.({ databaseUrl }));
  } catch (error) {
    throw new CouldNotRun('adapter', `\`database.setup\` failed: ${thrownText(thrownOf(error))}`);
  }
}
