/** The changes of `test/corpus/drafts/proposals` go through `compare` as their author would run them, without an option. */
import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { folder } from '../bin/folder.ts';
import { inCorpus } from '../corpus.ts';
import { KNOWN } from '../known.ts';

const BATCH = 'drafts/proposals';
const plan: Record<string, { safe: boolean }> = JSON.parse(readFileSync(inCorpus(`${BATCH}/plan.json`), 'utf8'));

const { finality, remove } = folder();
afterAll(remove);

for (const [name, { safe }] of Object.entries(plan))
  test(`${BATCH}/${name} ${safe ? 'passes' : 'breaks a claim'}`, safe ? {} : KNOWN, () => {
    const { code, out } = finality(['compare', 'reference', inCorpus(`${BATCH}/${name}.ts`)]);
    expect(code, out).toBe(safe ? 0 : 1);
  });
