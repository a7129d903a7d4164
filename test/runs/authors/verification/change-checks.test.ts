import { expect, test } from 'vitest';
import { REFERENCE } from '../../../../model/composite/draft.ts';
import { changeChecks } from '../../../../runs/authors/verification/change-checks.ts';
import { strictExample } from '../../../../runs/inputs/composite-file.ts';

test('the proof under all faults does not make up for a proof that has failed', () => {
  const checks = changeChecks(REFERENCE, strictExample().act, [], () => false);
  const underAllFaults = checks.filter(({ isForUntaken }) => isForUntaken === true);
  const takesT1 = (standing: 'proved' | 'unproved') =>
    underAllFaults.map((check) => check.takes({ property: 'T1' }, standing));
  expect([takesT1('proved'), takesT1('unproved')]).toEqual([[true], [false]]);
});
