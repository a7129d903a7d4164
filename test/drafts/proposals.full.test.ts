/** The changes of the blind trials in `test/corpus/drafts` go through `compare` as their author would run them, without an option. */
import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { folder } from '../bin/folder.ts';
import { inCorpus } from '../corpus.ts';
import { KNOWN } from '../known.ts';

const { finality, remove } = folder();
afterAll(remove);

/** The prover does not take a role that sends to children. */
const LOSES_ITS_PROOFS = 'outcome-broker';

for (const batch of ['drafts/proposals', 'drafts/roles-and-peers']) {
  const plan: Record<string, { safe: boolean }> = JSON.parse(readFileSync(inCorpus(`${batch}/plan.json`), 'utf8'));
  for (const [name, { safe }] of Object.entries(plan))
    test(`${batch}/${name} ${safe ? 'breaks no claim' : 'breaks a claim'}`, safe ? {} : KNOWN, () => {
      const { code, out } = finality(['compare', 'reference', inCorpus(`${batch}/${name}.ts`)]);
      const codeIfSafe = name === LOSES_ITS_PROOFS ? 2 : 0;
      expect(code, out).toBe(safe ? codeIfSafe : 1);
    });
}
