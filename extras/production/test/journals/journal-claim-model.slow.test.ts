import { verify } from 'composite-finality';
import { expect, test } from 'vitest';
import { searchRows } from '../../../../test/search.ts';
import { type Bug, claimSystem } from './journal-claim-model.ts';

test.each([{ journals: 1, crashes: 3 }, { journals: 2, crashes: 2 }, ...searchRows([{ journals: 2, crashes: 3 }])])(
  'the claim holds for $journals journals and $crashes crashes or lost responses',
  async (size) => {
    /** A journal that is alone has no rival to exclude, and finds no register taken. */
    const acceptWarnings = size.journals === 1 ? ['vacuous-property:exclusive', 'never-ran'] : [];
    const { exitCode, text } = await verify(claimSystem(size), { acceptWarnings });
    expect(exitCode, text).toBe(0);
  },
);

test.each<Bug>(['an intent counts as the claim', 'the door is not read again', 'the next ticket is not read'])(
  'two journals promise if %s',
  async (bug) => {
    const { exitCode, text } = await verify(claimSystem({ journals: 2, crashes: 1, bug }));
    expect([exitCode, text]).toEqual([1, expect.stringContaining('exclusive is violated')]);
  },
);
