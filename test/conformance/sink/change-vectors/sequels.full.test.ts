/** A mutant of the reference sink follows a changed draft only if it also does so when each vector goes on to a decision. */
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SINK_MUTANTS } from '../../../../conformance/sink/builtin.ts';
import type { Draft } from '../../../../model/composite/draft.ts';
import { REFERENCE } from '../../../../model/composite/draft.ts';
import { RULE_NAMES, switchFor, valuesOfRule } from '../../../../model/composite/rules.ts';
import type { ChangeVector, VectorStep } from '../../../../properties/results/result.ts';
import { changeVectors } from '../../../../runs/authors/change-vectors/change-vectors.ts';
import { ChildMachine } from '../../../../runs/authors/change-vectors/child-machine.ts';
import { ExactChild } from '../../../../runs/authors/change-vectors/exact-child.ts';
import { SituationSets } from '../../../../runs/authors/change-vectors/possibilities.ts';
import { scriptTexts } from '../../../../runs/authors/change-vectors/sentences.ts';
import { DECISIONS } from '../../../../runs/authors/change-vectors/steps.ts';
import { draftFrom } from '../../../../runs/inputs/documents.ts';
import { compositeChange } from '../../../../runs/inputs/drafts/draft-change.ts';
import { sinkOnVectors } from '../../../../runs/library/sink-on-vectors.ts';
import { sampleOf, seedOr, sizeOf } from '../../../search.ts';

const EXAMPLES = fileURLToPath(new URL('../../../../examples/drafts/', import.meta.url));

const ofRules = RULE_NAMES.flatMap((rule) =>
  valuesOfRule(rule)
    .filter((value) => value !== REFERENCE.rules[rule])
    .map((value): [string, () => Draft] => {
      const asSwitch = switchFor(rule, value);
      const fields = asSwitch === undefined ? { rules: { [rule]: value } } : { switches: { [asSwitch]: value } };
      return [`${rule}=${value}`, () => draftFrom('rule.ts', { extends: 'reference', ...fields })];
    }),
);
const ofExamples = readdirSync(EXAMPLES).map((file): [string, () => Draft] => [file, () => draftFrom(EXAMPLES + file)]);

const MUTANTS = SINK_MUTANTS.filter(({ isRight, name }) => !isRight && name.startsWith('reference+')).map(
  ({ name }) => name,
);

function sequelsOf(vector: ChangeVector, draft: Draft): readonly ChangeVector[] {
  const possibilities = new SituationSets(new ExactChild(new ChildMachine(draft, vector.position)));
  const isLogAway = vector.steps.findLast((step) => step.do.startsWith('log '))?.do === 'log away';
  return DECISIONS.map((value) => {
    const back: readonly VectorStep[] = isLogAway ? [{ do: 'log back' }] : [];
    const steps = [...vector.steps, ...back, { do: 'decide', value }, { do: 'tell', value }] as const;
    const { outcomes, quietAfterMs } = possibilities.endingOf(possibilities.afterScript(steps));
    const text = { steps: scriptTexts(steps, vector.position), allowed: ['', ''] } as const;
    return { ...vector, steps, quietAfterMs, allowed: [[], outcomes], text };
  });
}

test.for(sampleOf([...ofRules, ...ofExamples], 4))('%s', { timeout: 600_000 }, async ([name, read]) => {
  const drafts = [REFERENCE, read()] as const;
  const vectors = changeVectors(drafts, compositeChange(drafts));
  if (vectors.list.length === 0 || vectors.missingMessages.length > 0) return;
  const goingOn = { ...vectors, list: vectors.list.flatMap((vector) => sequelsOf(vector, drafts[1])) };
  const count = Math.min(MUTANTS.length, sizeOf({ sample: 6, whole: MUTANTS.length }));
  const [mutants = []] = await fc.sample(fc.shuffledSubarray(MUTANTS, { minLength: count, maxLength: count }), {
    numRuns: 1,
    seed: seedOr(name.length),
  });
  const unseen: string[] = [];
  for (const mutant of mutants) {
    if ((await sinkOnVectors(vectors, `builtin:${mutant}`)).verdict !== 'follows') continue;
    const { vectors: verdicts } = await sinkOnVectors(goingOn, `builtin:${mutant}`);
    for (const [index, { follows, text }] of verdicts.entries())
      if (follows === 'neither') unseen.push(`${mutant}: ${goingOn.list[index]?.text.steps.join('; ')}: ${text}`);
  }
  expect(unseen).toEqual([]);
});
