/** The file `caught-by.json` of a batch in extras/effects/test/corpus/effects/, which has the schedule that shows each known fault. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { inCorpus } from '../../../../test/corpus.ts';
import type { SavedFailure } from '../../search/plan.ts';

/** A schedule, and the ids of the cases that it breaks. */
export type Caught = Pick<SavedFailure, 'breaks' | 'steps'>;

const pathOf = (folder: string): string => inCorpus(`effects/${folder}/caught-by.json`);

const allIn = (folder: string): Record<string, Caught> =>
  existsSync(pathOf(folder)) ? JSON.parse(readFileSync(pathOf(folder), 'utf8')) : {};

export const namesIn = (folder: string): readonly string[] => Object.keys(allIn(folder));

export function caughtBy(folder: string, name: string): Caught {
  const caught = allIn(folder)[name];
  if (caught === undefined) throw new Error(`${pathOf(folder)} lacks ${name}: run npm run generate -- caught-effects`);
  return caught;
}

/** The file has one line for each fault, so that a difference is easy to read. */
export function record(folder: string, name: string, { breaks, steps }: Caught): void {
  const lines = Object.entries({ ...allIn(folder), [name]: { breaks, steps } })
    .toSorted(([a], [b]) => a.localeCompare(b, 'en'))
    .map(([each, caught]) => `  ${JSON.stringify(each)}: ${JSON.stringify(caught)}`);
  writeFileSync(pathOf(folder), `{\n${lines.join(',\n')}\n}\n`);
}

/** The content of a file for `--schedule`. */
export const savedFailureOf = (target: string, caught: Caught): SavedFailure => ({
  format: 'composite-finality/effects-failure',
  version: 1,
  target,
  ...caught,
});
