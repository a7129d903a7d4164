import { expect, test } from 'vitest';
import { NO_COLOURS } from '../../../../reports/colours.ts';
import { verificationText } from '../../../../reports/text/verification.ts';
import { verificationOfComposite } from '../../../../runs/authors/verification/composite.ts';
import { draftFrom } from '../../../../runs/inputs/documents.ts';
import { PLAIN_SEARCH } from '../../../../sims/model-checker/search/options.ts';
import { FAULT_FREE } from '../../../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../../../sims/systems/composite/model-checked/searchable.ts';
import { UNINTERRUPTED } from '../control.ts';

async function provedOf(draft: string) {
  const options = {
    ...PLAIN_SEARCH,
    deadMessages: true,
    closure: { kind: 'small' },
    mostGraphStates: 1,
    runs: 0,
  } as const;
  const setting = { act: plainAct(2), bounds: FAULT_FREE, options };
  const { result } = await verificationOfComposite(draftFrom(draft), setting, UNINTERRUPTED);
  const isCalledProved = /proved/i.test(verificationText(result, NO_COLOURS, true));
  return { broken: result.failures.map(({ property }) => property), proved: result.proved, isCalledProved };
}

test('the proofs of a draft that passes are named', async () => {
  expect(await provedOf('reference')).toEqual({
    broken: [],
    proved: expect.arrayContaining(['I3']),
    isCalledProved: true,
  });
});

test('nothing of a broken draft is called proved, since the faults that were not tried may break it', async () => {
  expect(await provedOf('reference+A6_scope=global')).toEqual({
    broken: ['T2'],
    proved: undefined,
    isCalledProved: false,
  });
});
