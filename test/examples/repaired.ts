/** The examples of the tutorials, with the repair that these make. They need only Node. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Copies `shop.effects.json` and `payout.effects.json`, with their programs. */
export function copyRepaired(folder: string): void {
  for (const [example, program] of [
    ['shop', 'server.mjs'],
    ['payout', 'payout.mjs'],
  ] as const) {
    cpSync(fileURLToPath(new URL(`../../examples/effects/${example}`, import.meta.url)), folder, { recursive: true });
    const path = join(folder, program);
    const keyed = "headers: { 'content-type': 'application/json', 'idempotency-key': order },";
    writeFileSync(path, readFileSync(path, 'utf8').replace(/headers: .*/, keyed));
  }
}
