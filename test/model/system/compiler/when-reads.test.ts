import { expect, test } from 'vitest';
import { createMachine } from 'xstate';
import type { GlobalStateView, Self } from '../../../../model/system/model.ts';
import { always } from '../../../../runs/authoring.ts';
import { verified } from '../../../sims/generic/fixture.ts';

const machine = createMachine({ initial: 'idle', states: { idle: { on: { GO: 'gone' } }, gone: {} } });

function warningsOf(happening: object) {
  const roles = {
    node: { machine, count: 2, spontaneous: [{ event: { type: 'GO' }, ...happening }] },
    hub: { machine, spontaneous: [{ type: 'GO' }] },
  };
  return verified({ roles, properties: { anything: always(() => true) } }).result.warnings;
}

const hubHasGone = ({ hub = [] }: GlobalStateView) => hub.every((each) => each.matches('gone'));

test('a `when` that reads another party gets a warning, unless it says that this is meant', () => {
  expect(warningsOf({ when: hubHasGone })).toEqual([expect.stringContaining('GO at node reads the state of hub')]);
  expect(warningsOf({ when: ({ node = [] }: GlobalStateView) => node.some((each) => each.matches('idle')) })).toEqual([
    expect.stringContaining('reads the state of another node'),
  ]);
  expect(warningsOf({ when: hubHasGone, readsOthers: true })).toBeUndefined();
});

test('a `when` that reads only its own party gets none', () => {
  expect(warningsOf({ when: (_: GlobalStateView, self: Self) => self.isUp })).toBeUndefined();
  expect(
    warningsOf({ when: ({ node = [] }: GlobalStateView, self: Self) => node[self.index]?.isUp === true }),
  ).toBeUndefined();
});
