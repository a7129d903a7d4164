/** For each example of a draft, what `compare` says of the claims agrees with `verify` and `prove` under the same faults. */

import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { REFERENCE } from '../../model/composite/draft.ts';
import { COMPOSITE_THEOREMS } from '../../properties/theorems.ts';
import { answerClaims } from '../../runs/authors/claims/claims.ts';
import { compositePlan } from '../../runs/authors/comparison/composite-plan.ts';
import { draftFrom } from '../../runs/inputs/documents.ts';
import { pathInPackage, STRICT_EXAMPLE_PATH } from '../../runs/inputs/examples.ts';
import { boundsFrom } from '../../runs/inputs/exploration.ts';
import { proofOf } from '../../runs/library/prove.ts';
import { verificationOf } from '../../runs/library/verify.ts';
import { inThisThread } from '../../runs/workers/jobs.ts';
import { sampleOf } from '../search.ts';

const allow = 'log-outage';
const maxStates = 40_000;
const THEOREMS = Object.values(COMPOSITE_THEOREMS);
const FILES = readdirSync(pathInPackage('examples/drafts')).filter((file) => file.endsWith('.ts'));

test.each(sampleOf(FILES, 6))('%s', async (file) => {
  const { default: draft } = await import(pathInPackage(`examples/drafts/${file}`));
  const changed = draftFrom(file, draft);
  const allowed = boundsFrom({ allow, composites: 1, logAccess: 'atomic' }, changed);
  const options = {
    children: 2,
    allowed,
    mostStates: maxStates,
    comparesProofs: false,
    lanes: 1,
    stop: () => false,
    progress: () => {},
  };
  const plan = compositePlan(inThisThread(), [REFERENCE, changed], {
    ...options,
  });
  const answers = await answerClaims(plan.claims, options);
  expect(answers.map(({ claim }) => claim).sort()).toEqual(THEOREMS.map(({ name }) => name).sort());

  const verified = await verificationOf(STRICT_EXAMPLE_PATH, {
    draft,
    allow,
    children: 2,
    liveness: true,
    proofs: false,
    runs: 0,
    maxStates,
  });
  const proved = await proofOf(
    THEOREMS.map(({ property }) => property),
    { draft, allow },
  );
  for (const { property, verdict, detail } of answers.filter(({ coordinator }) => coordinator === undefined)) {
    const byVerify = verified.properties.find((each) => each.property === property)?.verdict;
    const byProve = proved.properties.find((each) => each.property === property);
    const where = `${property} is ${verdict}: ${detail}`;
    if (byVerify === 'violated') expect(verdict, where).toBe('broken');
    /** Seeded runs and larger searches go beyond the bounds of `verify`. */
    if (verdict === 'broken' && /^--allow|at two children|^how it ends/.test(detail))
      expect(byVerify, where).not.toBe('held');
    if (verdict === 'undecided') expect(detail).toMatch(/did not end|never comes up|is not modelled/);
    else expect(verdict === 'proved', where).toBe(byProve?.verdict === 'proved' && byProve.exercised === true);
  }
});
