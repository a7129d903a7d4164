#!/usr/bin/env node
/** The command. An older Node cannot even link the rest of the program, so its version is checked before that is loaded. */
import { refusalOfOldNode } from '../conformance/io/node-version.ts';

const refusal = refusalOfOldNode();
if (refusal === undefined) await import('./program.ts');
else {
  process.stderr.write(`${refusal}\n`);
  process.exitCode = (await import('../runs/exit.ts')).EXIT.usage;
}
