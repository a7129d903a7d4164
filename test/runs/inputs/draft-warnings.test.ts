/** The remarks of a draft file reach the result, and the file's own fields decide whether they fail the run. */
import { expect, test } from 'vitest';
import { defineDraft, outputs, prove, simulate, verify } from '../../../index.ts';
import { draftFrom } from '../../../runs/inputs/documents.ts';
import { STRICT_EXAMPLE_PATH } from '../../../runs/inputs/examples.ts';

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

/** The operator's own message arrives at once, which is the warning `instant-message`. */
const withInstantMessage = (fields: object) =>
  defineDraft({
    extends: 'reference',
    ...fields,
    machines: {
      operator: ({ redraw }) =>
        redraw(
          (_states, chart) =>
            void Object.assign(chart.on, { INTERVENE: { actions: outputs.send({ type: 'NOTICE' }) } }),
        ),
      child: ({ redraw }) =>
        redraw(({ PREPARED }) => void Object.assign(PREPARED.states.waiting.on, { NOTICE: 'reading' })),
    },
  });

test('an edit without effect is refused, whatever the file accepts', async () => {
  const draft = withIdleDeletion({ failOnWarnings: false, acceptWarnings: ['lost-edit', 'unchanged-machine'] });
  const refusal = { exitCode: 65, message: expect.stringContaining('READ.EMPTY') };
  await expect(verify(STRICT_EXAMPLE_PATH, { draft, ...SMALL })).rejects.toMatchObject(refusal);
  await expect(prove({ draft })).rejects.toMatchObject(refusal);
  await expect(simulate(STRICT_EXAMPLE_PATH, { draft })).rejects.toMatchObject(refusal);
});

test.each([
  [{}, {}, 2],
  [{ failOnWarnings: false }, {}, 0],
  [{ failOnWarnings: false }, { failOnWarnings: true }, 2],
  [{ failOnWarnings: true }, { failOnWarnings: false }, 0],
  [{ acceptWarnings: ['instant-message:operator'] }, { acceptWarnings: ['dead-handler'] }, 0],
  [{ acceptWarnings: ['instant-message:head'] }, { acceptWarnings: ['dead-handler'] }, 2],
])('a warning, with the fields %j and the options %j, exits with %i', async (fields, options, code) => {
  const { exitCode, result } = await verify(STRICT_EXAMPLE_PATH, {
    draft: withInstantMessage(fields),
    ...SMALL,
    ...options,
  });
  expect(exitCode).toBe(code);
  expect(result.remarks).toContainEqual(expect.objectContaining({ id: 'instant-message:operator', kind: 'warning' }));
  const simulated = await simulate(STRICT_EXAMPLE_PATH, {
    draft: withInstantMessage(fields),
    runs: 1,
    workers: 1,
    ...options,
  });
  const failing = simulated.record?.checks.filter(({ name }) => name === 'the warning instant-message:operator');
  expect(failing).toHaveLength(code === 2 ? 1 : 0);
});

test('the fields are no part of the draft, and do not stick to a built-in one', async () => {
  const fields = { failOnWarnings: true, acceptWarnings: ['lost-proof'] };
  expect(draftFrom('d.ts', withIdleDeletion(fields))).toEqual(draftFrom('d.ts', withIdleDeletion({})));
  expect(draftFrom('d.ts', { extends: 'reference', ...fields })).toEqual(draftFrom('reference'));
  expect((await verify(STRICT_EXAMPLE_PATH, SMALL)).result.warningRules).toEqual({ fails: true, accepted: [] });
});

test.each([
  [{ failOnWarnings: 'yes' }, 'neither true nor false'],
  [{ acceptWarnings: 'lost-edit' }, 'no list of ids'],
  [{ acceptWarnings: ['lost-edits'] }, 'does not exist'],
])('%j is refused', async (fields, reason) => {
  await expect(verify(STRICT_EXAMPLE_PATH, { draft: withInstantMessage(fields), ...SMALL })).rejects.toThrow(reason);
});

test('a violation is a warning if a switch drops its claim, and a note if an option asks for it', async () => {
  const unclaimed = await verify(STRICT_EXAMPLE_PATH, {
    ...SMALL,
    children: 2,
    draft: 'reference+decision_trust=relay+coordinator=rogue',
  });
  expect(unclaimed.result.remarks).toContainEqual(
    expect.objectContaining({ id: 'violated-unclaimed:NoSplit', rules: ['NoSplit'] }),
  );
  const asked = await verify(STRICT_EXAMPLE_PATH, {
    ...SMALL,
    closure: true,
    without: 'A6',
    allow: 'log-outage',
    failOnWarnings: true,
  });
  expect([asked.exitCode, asked.result.remarks?.map(({ id }) => id)]).toEqual([0, ['violated-as-asked']]);
});
