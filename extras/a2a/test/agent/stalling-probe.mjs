// Usage: PROBE | node stalling-probe.mjs TEXT [FILE]
// Passes the answers of a probe on, and holds the first one with TEXT as a busy machine would. With FILE, it does so only in its first life.
import { existsSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';

const [text, file] = process.argv.slice(2);
let hasStalled = file !== undefined && existsSync(file);

for await (const line of createInterface({ input: process.stdin })) {
  if (!hasStalled && line.includes(text)) {
    hasStalled = true;
    if (file !== undefined) writeFileSync(file, '');
    await sleep(2_000);
  }
  process.stdout.write(`${line}\n`);
}
