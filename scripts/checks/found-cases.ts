/**
 * Saves and reads the failures of `.ci/search`, which runs the randomized tests with new seeds. Each failure is one JSON file, with the test file, the
 * name of the test and the seed, by which `replay-found.ts` runs it again. `test` is null for a failure outside any test.
 */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import * as z from 'zod';
import { ROOT } from './lanes.ts';
import type { TestResult } from './result-lines.ts';

/** Where `.ci/search` saves its failures, and where `.ci/full` looks for those that were committed. */
export const SAVED = '.finality/search';
export const RECORDED = 'test/corpus/found';

const foundCaseSchema = z.strictObject({
  file: z.string(),
  test: z.string().nullable(),
  seed: z.int(),
  errors: z.array(z.string()),
});
export type FoundCase = z.infer<typeof foundCaseSchema>;

/** Returns the path of the new file. */
export function saveCase({ file, test, errors }: TestResult, seed: number): string {
  const found: FoundCase = { file, test, seed, errors: [...errors] };
  const digest = createHash('sha256').update(`${file}\n${test}`).digest('hex').slice(0, 8);
  const path = join(SAVED, `${basename(file, '.test.ts')}-${digest}-${seed}.json`);
  mkdirSync(join(ROOT, SAVED), { recursive: true });
  writeFileSync(join(ROOT, path), `${JSON.stringify(found, null, 2)}\n`);
  return path;
}

export function caseIn(path: string): FoundCase {
  try {
    return foundCaseSchema.parse(JSON.parse(readFileSync(path, 'utf8')));
  } catch (error) {
    const reason = error instanceof z.ZodError ? z.prettifyError(error) : String(error);
    throw new Error(`${path} is no case of .ci/search: ${reason}`);
  }
}

/** Returns the paths of the committed cases. */
export function recordedCases(): readonly string[] {
  const folder = join(ROOT, RECORDED);
  const names = existsSync(folder) ? readdirSync(folder) : [];
  return names.sort().map((name) => join(folder, name));
}
