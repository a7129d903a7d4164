/** A sink that passes the suite is never said to break `reference`. */
import { fileURLToPath } from 'node:url';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SINK_MUTANTS } from '../../../../conformance/sink/builtin.ts';
import { REFERENCE } from '../../../../model/composite/draft.ts';
import type { ChangeVector, SinkOnVectors, VectorStep } from '../../../../properties/results/result.ts';
import { ChildMachine } from '../../../../runs/authors/change-vectors/child-machine.ts';
import { ExactChild } from '../../../../runs/authors/change-vectors/exact-child.ts';
import { SituationSets } from '../../../../runs/authors/change-vectors/possibilities.ts';
import { scriptTexts } from '../../../../runs/authors/change-vectors/sentences.ts';
import { mayFollow, stepsFor } from '../../../../runs/authors/change-vectors/steps.ts';
import { sinkOnVectors } from '../../../../runs/library/sink-on-vectors.ts';
import { KNOWN } from '../../../known.ts';
import { vectorsOf } from '../../../runs/authors/change-vectors/drafts.ts';
import { seedOr, sizeOf } from '../../../search.ts';

const VARIANTS = SINK_MUTANTS.filter(({ isRight, name }) => isRight && name.startsWith('reference+'));
const RIGHT_SINKS = [
  `module:${fileURLToPath(new URL('../../../../starters/sink.ts', import.meta.url))}`,
  'builtin:reference',
  ...VARIANTS.map(({ name }) => `builtin:${name}`),
];

const FROM_PUBLISHED = vectorsOf('published', 'reference');

test('from published to reference, every right sink follows reference', { ...KNOWN, timeout: 600_000 }, async () => {
  expect(RIGHT_SINKS.length).toBeGreaterThanOrEqual(28);
  const results: SinkOnVectors[] = [];
  for (const target of RIGHT_SINKS) results.push(await sinkOnVectors(FROM_PUBLISHED, target));
  const others = results.filter(({ verdict }) => verdict !== 'follows');
  /** A busy machine may be too slow for a sink in real time. That leaves it open, and never blames it. */
  const isOpenInRealTime = ({ target, verdict }: SinkOnVectors) =>
    target.endsWith('keepsItsOwnTime') && verdict === 'not judged';
  expect(others.filter((each) => !isOpenInRealTime(each))).toEqual([]);
});

/** Most scripts begin with a promise, since little happens without one. */
async function randomScripts(count: number): Promise<readonly (readonly VectorStep[])[]> {
  const steps = fc.array(fc.constantFrom(...stepsFor([])), { minLength: 4, maxLength: 16, size: 'max' });
  return (await fc.sample(steps, { numRuns: count, seed: seedOr(1) })).map((drawn, index) => {
    const script: VectorStep[] = index % 4 === 0 ? [] : [{ do: 'prepare' }];
    const candidates = index % 2 === 0 ? drawn : drawn.filter((step) => step.do !== 'fault');
    for (const step of candidates) if (script.length < 7 && mayFollow(script, step)) script.push(step);
    return index % 4 === 0 ? [...script, { do: 'prepare' }] : script;
  });
}

const possibilities = new SituationSets(new ExactChild(new ChildMachine(REFERENCE, 'any')));
const scripts = await randomScripts(sizeOf({ sample: 24, whole: 600 }));
const list = scripts.map((steps): ChangeVector => {
  const { outcomes, quietAfterMs } = possibilities.endingOf(possibilities.afterScript(steps));
  const text = { steps: scriptTexts(steps, 'any'), allowed: ['', ''] } as const;
  return { position: 'any', steps, quietAfterMs, allowed: [[], outcomes], text };
});

test.for(RIGHT_SINKS.filter((target) => !target.endsWith('keepsItsOwnTime')).slice(1))(
  'in random scripts, %s has only outcomes that reference allows',
  async (target) => {
    const { vectors } = await sinkOnVectors({ ...FROM_PUBLISHED, list }, target);
    const blamed = vectors.flatMap(({ follows, text }, index) =>
      follows === 'neither' ? [`${list[index]?.text.steps.join('; ')}: ${text}`] : [],
    );
    expect(blamed).toEqual([]);
    expect(vectors.filter(({ follows }) => follows === 'B').length).toBeGreaterThan(list.length / 2);
  },
);
