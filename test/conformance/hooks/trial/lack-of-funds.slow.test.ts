/** A refusal by hooks that keep their own books is no failure if their funds are used up. */
import { expect, test } from 'vitest';
import type { HookCall } from '../../../../conformance/kit/sink/hooks.ts';
import { OwnBooks } from '../designs.ts';
import type { Design } from '../mutants.ts';
import { blamedIn, testDesign, testFile } from '../run.ts';
import { tccFile } from '../tcc.ts';

test('a refusal for lack of funds is shown with its status and body, and is not judged', async () => {
  const { exitCode, result, text } = await testFile(tccFile({ FUNDS: '100' }), { cases: ['hooks-plain'] });
  expect([exitCode, blamedIn(result)], text).toEqual([2, []]);
  const shown = text.replace(/\s+/g, ' ');
  expect(shown).toContain('(HTTP 402: {"error":"insufficient funds","of":"***"}) after it has accepted 1 order');
  expect(shown).toContain('about 70 orders');
});

test('a refusal that a further order does not get is a failure', async () => {
  const refusesKnownComposite: Design = (setting) => {
    const [hooks, right] = [new OwnBooks(setting), new OwnBooks(setting)];
    const composites = new Set<string>();
    const reserve = (call: HookCall) => {
      if (composites.has(call.compositeId)) return 'refused';
      composites.add(call.compositeId);
      return right.reserve(call);
    };
    return Object.assign(hooks, { reserve });
  };
  const { result, text } = await testDesign(refusesKnownComposite, { cases: ['hooks-alike'] });
  expect(blamedIn(result), text).toEqual(['reserve hooks/refused-without-reason']);
});
