/** The failures in the three `causes` batches of test/corpus/effects, whose expected.json have the true causes. */

import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { testEffects } from '../../../../runs/extras/effects.ts';
import type { SavedFailure } from '../../../../runs/roles.ts';
import { inCorpus } from '../../../corpus.ts';
import { flat } from '../tested.ts';
import { replayedAsPlanned } from './replay.ts';

/** The report of a replay, as one line. Each program has the saved failure of its trial beside it. `file` replaces its effects file. */
export async function reportOf(program: string, batch: string, file?: string): Promise<string> {
  const at = (name: string) => inCorpus(`effects/${batch}/${program}/${name}`);
  const { steps }: SavedFailure = JSON.parse(readFileSync(at('failure.json'), 'utf8'));
  const { exitCode, text } = await replayedAsPlanned([steps], () =>
    testEffects(file ?? at('effects.yaml'), { schedule: at('failure.json'), jobs: 1, yesSandbox: true }),
  );
  expect(exitCode, text).toBe(1);
  return flat(text);
}
