/** The roles of a draft mean what those of a system mean. */
import { expect, test } from 'vitest';
import { createMachine } from 'xstate';
import { sometimes, verify } from '../../../../index.ts';
import { STRICT_EXAMPLE_PATH } from '../../../../runs/inputs/examples.ts';
import { isIn, send } from '../../generic/fixture.ts';

const pitfall = async (name: string) =>
  (await import(new URL(`../../../../extras/own-models/test/systems/pitfalls/${name}.mjs`, import.meta.url).href))
    .default;

async function asDraft(system: object) {
  const draft = { extends: 'reference', network: { loses: false, repeats: false }, ...system };
  return (
    await verify(STRICT_EXAMPLE_PATH, { draft, children: 2, allow: 'none', runs: 0, closure: false, maxStates: 3_000 })
  ).result;
}

test.each([
  ['send-then-write', {}],
  ['set-order', {}],
  ['set-order', { ordered: true }],
])('%s is violated with %j', async (name, more) => {
  const system = await pitfall(name);
  const { failures } = await asDraft({ ...system, ...more });
  expect(failures.map(({ property }) => property)).toEqual(Object.keys(system.properties));
});

const machine = createMachine({
  entry: [send('a', 'GO'), send('a', 'OVERTAKE'), function log() {}],
  initial: 'deaf',
  states: { deaf: { on: { OVERTAKE: 'overtaken' } }, overtaken: { on: { GO: {} } } },
});
const waiting = {
  roles: { a: { machine, unhandled: 'wait' } },
  properties: { passes: sometimes(isIn('a', 'overtaken')) },
};

test('a message waits, and plain actions are named', async () => {
  const { properties, warnings } = await asDraft({ ...waiting, network: { order: 'fifo', loses: false } });
  expect(properties.at(-1)).toMatchObject({ property: 'passes', verdict: 'violated' });
  expect(warnings).toEqual([
    expect.stringContaining('were not run: log'),
    expect.stringContaining('duplicates only the newest message'),
  ]);
});

test('a call that would wait is refused, and so is a condition on a passing state', async () => {
  await expect(asDraft({ ...waiting, network: { calls: ['a'] } })).rejects.toThrow('can neither wait');
  await expect(asDraft(await pitfall('passing-state'))).rejects.toThrow('only pass through');
});

test('`atomic: false` is not advised where it is refused', async () => {
  const { default: draft } = await import('../../../../examples/drafts/quorum-log.ts');
  expect((await asDraft(draft)).warnings).toBeUndefined();
});
