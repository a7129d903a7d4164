/**
 * How many single faults `test effects` plays before its first finding, on the model-written programs that one fault breaks.
 * An argument names the `index.js` of another build.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** A longer search is ended, which leaves a median below this as it is. */
const MOST = 15;
const FOLDER = fileURLToPath(new URL('../extras/effects/test/corpus/effects', import.meta.url));
const { testEffects }: typeof import('../package/index.ts') = await import(process.argv[2] ?? '../package/index.ts');
const caught: Record<string, Record<string, { steps?: unknown[] }>> = JSON.parse(
  readFileSync(`${FOLDER}/first-run.json`, 'utf8'),
);

const counts: number[] = [];
for (const [program, variants] of Object.entries(caught))
  for (const [variant] of Object.entries(variants).filter(([, { steps }]) => steps?.length === 1)) {
    const enough = new AbortController();
    let passed = 0;
    const onProgress = (text: string) => {
      if (text.startsWith('depth 1') && (!text.includes(' 0 failed') || ++passed >= MOST)) enough.abort();
    };
    process.env.VARIANT = variant;
    await testEffects(`${FOLDER}/${program}/program.effects.json`, {
      depth: 1,
      jobs: 1,
      yesSandbox: true,
      signal: enough.signal,
      onProgress,
    });
    counts.push(passed);
    process.stdout.write(`${program} ${variant} ${passed}\n`);
  }
process.stdout.write(`median of ${counts.length}: ${counts.sort((a, b) => a - b)[counts.length >> 1]}\n`);
