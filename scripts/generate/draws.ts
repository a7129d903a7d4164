/**
 * `npm run generate -- draws [BUILT]` records the values that our fast-check arbitraries draw, so that a test notices if they change. It only adds arbitraries
 * that have no entry yet. They come from the sources, or from the built checkout in the folder BUILT.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { ARBITRARIES, type Draws, drawsOf, GOLDEN_DRAWS, type Library } from '../../package/test/released/draws.ts';

const [built] = process.argv.slice(2);
const entryPoint =
  built === undefined ? '../../package/fast-check.ts' : resolve(built, 'dist/runs/fast-check/index.js');
const library: Library = await import(entryPoint);

const golden: Record<string, Draws> = JSON.parse(readFileSync(GOLDEN_DRAWS, 'utf8'));
for (const [name, arbitraryOf] of Object.entries(ARBITRARIES)) golden[name] ??= await drawsOf(arbitraryOf(library));
const lines = Object.entries(golden).map(([name, draws]) => `  ${JSON.stringify(name)}: ${JSON.stringify(draws)}`);
writeFileSync(GOLDEN_DRAWS, `{\n${lines.join(',\n')}\n}\n`);
