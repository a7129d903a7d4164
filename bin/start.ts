/** Starts the command. An older Node cannot even link the rest of the program, so its version is checked before that is loaded. */
import { refusalOfOldNode } from '../conformance/io/node-version.ts';

/** `loadParts` adds the extras. */
export async function start(loadParts?: () => Promise<unknown>): Promise<void> {
  const refusal = refusalOfOldNode();
  if (refusal === undefined) {
    await loadParts?.();
    await import('./program.ts');
    return;
  }
  process.stderr.write(`${refusal}\n`);
  process.exitCode = (await import('../runs/exit.ts')).EXIT.usage;
}
