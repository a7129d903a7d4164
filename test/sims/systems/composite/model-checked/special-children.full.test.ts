/** Closure in `verify`, if the first or the last child has a machine of its own. */
import { expect, test } from 'vitest';
import { createMachine } from 'xstate';
import type { DraftDefinition } from '../../../../../model/composite/draft-definition.ts';
import { STRICT_EXAMPLE_PATH } from '../../../../../runs/inputs/examples.ts';
import { verify } from '../../../../../runs/library/verify.ts';

type Machines = NonNullable<DraftDefinition['machines']>;
type Edit = NonNullable<Machines['child']>;

/** A first or last child starts from the edited chart of all children. */
const correct: Edit = ({ redraw }) =>
  redraw(({ PREPARED }) => {
    PREPARED.states.HOLD.states.casing.on['CAS.won'] = '#child.RELEASE_DUE';
  });
/** Only an outage of the log leads to this write. */
const stuckInHold: Edit = ({ redraw }) =>
  redraw(({ PREPARED }) => {
    delete PREPARED.states.HOLD.states.casing.on['CAS.won'];
  });

/** A safe change. An edit without an effect would be refused. */
const writesAtOnce: Edit = ({ redraw }) =>
  redraw(({ PREPARED }) => {
    PREPARED.states.waiting.on['TIMER.reservation'] = { target: 'casing', actions: 'note expiry' };
  });
const WRITE_AT_ONCE: Machines = { firstChild: writesAtOnce, lastChild: writesAtOnce };

async function closureOf(machines: Machines, children: number, further: Partial<DraftDefinition> = {}) {
  const draft: DraftDefinition = { extends: 'reference', machines, ...further };
  const { result } = await verify(STRICT_EXAMPLE_PATH, { draft, children, allow: 'none', runs: 0 });
  if (result.proved?.includes('T2') === true) return 'proved';
  return result.properties.find(({ property }) => property === 'T2')?.verdict;
}

test.each<[string, Machines, number, string]>([
  ['an outage strikes the other children too', { child: stuckInHold, lastChild: correct }, 2, 'violated'],
  ['a lone last child proves nothing of the others', { child: stuckInHold, lastChild: correct }, 1, 'held'],
  ['a first and a last child are searched together', WRITE_AT_ONCE, 2, 'held'],
  ['with a child between them, closure is proved', WRITE_AT_ONCE, 3, 'proved'],
])('%s', async (_, machines, children, expected) => {
  expect(await closureOf(machines, children)).toBe(expected);
});

test('a stuck child between the first and the last does not pass, even if its search is too large', async () => {
  const closure = await closureOf({ child: stuckInHold, firstChild: correct, lastChild: correct }, 3);
  expect(['violated', 'not judged']).toContain(closure);
});

test.each<[string, Machines, string]>([
  ['a stuck child beside a last child is found', { child: stuckInHold, lastChild: correct }, 'violated'],
  ['a first and a last child are searched together', WRITE_AT_ONCE, 'held'],
])('on the generic engine, %s', async (_, machines, expected) => {
  const roles = { auditor: { machine: createMachine({ initial: 'idle', states: { idle: {} } }) } };
  expect(await closureOf(machines, 2, { roles })).toBe(expected);
});
