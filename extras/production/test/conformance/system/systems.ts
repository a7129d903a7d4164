/** System files for tests, and a look at what a run has left. */
import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

export const demoFile = (name: string): string =>
  fileURLToPath(new URL(`../../../../../examples/demo/${name}.system.json`, import.meta.url));

/** Every process that a run starts inherits it. */
const MARK = randomUUID();
process.env.SYSTEM_UNDER_TEST = MARK;

export function leftRunning(): readonly string[] {
  return readdirSync('/proc').flatMap((pid) => {
    try {
      const environment = readFileSync(`/proc/${pid}/environ`, 'latin1');
      const isOurs = environment.includes(MARK) && environment.includes('FINALITY_DATA_DIR=');
      return isOurs ? [readFileSync(`/proc/${pid}/cmdline`, 'latin1')] : [];
    } catch {
      return [];
    }
  });
}
