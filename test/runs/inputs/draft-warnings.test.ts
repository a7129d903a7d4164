/** The remarks of a draft file reach the result, and the file's own fields decide whether they fail the run. */
import { expect, test } from 'vitest';
import { defineDraft, verify } from '../../../index.ts';
import { draftFrom } from '../../../runs/inputs/documents.ts';
import { STRICT_EXAMPLE } from '../../../runs/inputs/examples.ts';

const SMALL = { children: 1, allow: 'none', closure: false, runs: 0 } as const;

const withIdleDeletion = (fields: object) =>
  defineDraft({
    extends: 'reference',
    ...fields,
    machines: {
      child: ({ redraw }) =>
        redraw(({ NEVER_PREPARED }) => {
          delete NEVER_PREPARED.on['READ.EMPTY'];
        }),
    },
  });

test.each([
  [{}, {}, 2],
  [{ failOnWarnings: false }, {}, 0],
  [{ failOnWarnings: false }, { failOnWarnings: true }, 2],
  [{ failOnWarnings: true }, { failOnWarnings: false }, 0],
  [{ failOnWarnings: true, acceptWarnings: ['lost-edit:child'] }, { acceptWarnings: ['unchanged-machine'] }, 0],
  [{ failOnWarnings: true, acceptWarnings: ['lost-edit:head'] }, { acceptWarnings: ['unchanged-machine'] }, 2],
])('an edit without effect, with the fields %j and the options %j, exits with %i', async (fields, options, code) => {
  const { exitCode, result } = await verify(STRICT_EXAMPLE, { draft: withIdleDeletion(fields), ...SMALL, ...options });
  expect(exitCode).toBe(code);
  expect(result.remarks).toContainEqual(expect.objectContaining({ id: 'lost-edit:child', kind: 'warning' }));
});

test('the fields are no part of the draft, and do not stick to a built-in one', async () => {
  const fields = { failOnWarnings: true, acceptWarnings: ['lost-proof'] };
  expect(draftFrom('d.ts', withIdleDeletion(fields))).toEqual(draftFrom('d.ts', withIdleDeletion({})));
  expect(draftFrom('d.ts', { extends: 'reference', ...fields })).toEqual(draftFrom('reference'));
  expect((await verify(STRICT_EXAMPLE, SMALL)).result.warningRules).toEqual({ fails: true, accepted: [] });
});

test.each([
  [{ failOnWarnings: 'yes' }, 'neither true nor false'],
  [{ acceptWarnings: 'lost-edit' }, 'no list of ids'],
  [{ acceptWarnings: ['lost-edits'] }, 'does not exist'],
])('%j is refused', async (fields, reason) => {
  await expect(verify(STRICT_EXAMPLE, { draft: withIdleDeletion(fields), ...SMALL })).rejects.toThrow(reason);
});

test('a violation is a warning if a switch drops its claim, and a note if an option asks for it', async () => {
  const unclaimed = await verify(STRICT_EXAMPLE, {
    ...SMALL,
    children: 2,
    draft: 'reference+decision_trust=relay+coordinator=rogue',
  });
  expect(unclaimed.result.remarks).toContainEqual(
    expect.objectContaining({ id: 'violated-unclaimed:NoSplit', rules: ['NoSplit'] }),
  );
  const asked = await verify(STRICT_EXAMPLE, {
    ...SMALL,
    closure: true,
    without: 'A6',
    allow: 'log-outage',
    failOnWarnings: true,
  });
  expect([asked.exitCode, asked.result.remarks?.map(({ id }) => id)]).toEqual([0, ['violated-as-asked']]);
});
