/** Each model-written fault is caught by its recorded case. `.ci/search` also gives it the default run. */
import { expect, test } from 'vitest';
import type { Conformance } from '../../../runs/library/conformance.ts';
import type { ConformanceOptions } from '../../../runs/library/conformance-plan.ts';
import { KNOWN } from '../../known.ts';
import { searchRows } from '../../search.ts';
import { CAUGHT_BY, FAULTY_HOOKS, type Hooks, hooksBlamedIn, testHooks } from './model-written-hooks.ts';
import { expectPinnedVerdict } from './pinned-verdicts.ts';
import { CASE_IDS } from './shares.ts';
import { testWithoutStories } from './without-stories.ts';

/** A fault of the batch `blind` is in one hook, and no other hook may be blamed. In the other batches the first failure counts. */
async function expectCaught(hooks: Hooks, options: ConformanceOptions): Promise<Conformance> {
  const isInOneHook = hooks.batch === 'blind';
  const run = await testHooks(hooks, { failFast: !isInOneHook, ...options });
  const { exitCode, result, text } = run;
  const blamed = hooksBlamedIn(result);
  expect(exitCode, text).toBe(1);
  if (isInOneHook) expect(blamed, text).toEqual(hooks.faultyHooks);
  else expect(hooks.faultyHooks, text).toContain(blamed[0]);
  return run;
}

export function testKnownFaults(name: string): void {
  const faulty = FAULTY_HOOKS.filter(({ batch }) => batch === name);

  for (const hooks of faulty)
    test(`hooks/${name}/${hooks.name} is caught at its hook by the recorded case`, KNOWN, async () => {
      const id =
        CAUGHT_BY.of(hooks) ?? expect.unreachable('no case is recorded: run `npm run generate -- caught-hooks`');
      expect(CASE_IDS, 'the cases of the default run').toContain(id);
      expectPinnedVerdict(name, hooks.name, await expectCaught(hooks, { cases: [id] }));
    });

  const byName = new Map(faulty.map((hooks) => [hooks.name, hooks]));
  const caughtBy = Object.fromEntries(faulty.map((hooks) => [hooks.name, CAUGHT_BY.of(hooks)]));
  testWithoutStories(name, caughtBy, (fault, options) => testHooks(byName.get(fault) as Hooks, options));

  test.each(searchRows(faulty))('$name is caught at its hook by the default run', async (hooks) => {
    await expectCaught(hooks, {});
  });
}
