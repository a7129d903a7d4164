import { expect, test } from 'vitest';
import { verify } from '../../../index.ts';
import { STRICT_EXAMPLE_PATH } from '../../../runs/inputs/examples.ts';

test.each([
  [{}, 400_000],
  [{ maxStates: 2_000_000 }, 2_000_000],
])('with the options %j, the graph for liveness may have %i states', async (options, mostGraphStates) => {
  const small = { children: 1, allow: 'none', liveness: true, runs: 0 };
  const { record } = await verify(STRICT_EXAMPLE_PATH, { ...small, ...options });
  expect(record?.header.plan).toMatchObject({ settings: { mostGraphStates } });
});
