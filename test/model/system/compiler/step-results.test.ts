/** A step is computed again with its Sets in other orders. Whichever part of its result then differs, that must be noticed. */
import { expect, test } from 'vitest';
import { assign, createMachine, raise } from 'xstate';
import { buildPartiesOfRoles } from '../../../../model/system/compiler/roles.ts';
import { OrderMatters } from '../../../../model/system/model.ts';
import { send } from '../../../sims/generic/fixture.ts';

type Given = { readonly context: { readonly names: ReadonlySet<string> } };

const firstName = ({ context }: Given): string => [...context.names][0] ?? '';
const beginsWithA = (given: Given): boolean => firstName(given) === 'a';

const scratch: string[] = [];
/** The same list each time, with other contents. */
function listedInScratch({ context }: Given): readonly string[] {
  scratch.splice(0, scratch.length, ...context.names);
  return scratch;
}

function reactionTo(transition: object) {
  const machine = createMachine({
    context: { names: new Set(['a', 'b', 'c']), chosen: '' },
    initial: 'idle',
    states: { idle: { on: { GO: transition as never } }, left: {}, right: {} },
  });
  const { parties } = buildPartiesOfRoles(
    { picker: { machine, spontaneous: [{ type: 'GO' }] } },
    { others: { a: ['a'], b: ['b'], c: ['c'] } },
  );
  const behaviour = parties[0]?.behaviour;
  return behaviour?.react(behaviour.start().state, { type: 'GO' });
}

test.each(
  Object.entries({
    'an assigned field': { actions: assign({ chosen: firstName as never }) },
    'a field that is assigned on the way to another state': {
      target: 'left',
      actions: assign({ chosen: firstName as never }),
    },
    'whether the event is taken': { guard: beginsWithA, actions: assign({ chosen: 'a' }) },
    'the next state': [{ guard: beginsWithA, target: 'left' }, { target: 'right' }],
    'the receiver of a message': { actions: send(firstName, 'HELLO') },
    'the data of a message': { actions: send('a', 'HELLO', (given: Given) => ({ names: [...given.context.names] })) },
    'the contents of a list that each step fills anew': { actions: assign({ chosen: listedInScratch as never }) },
    'the contents of such a list in a message': {
      actions: send('a', 'HELLO', (given: Given) => ({ names: listedInScratch(given) })),
    },
    'the length of a timer': {
      actions: raise({ type: 'GO' }, { delay: ((given: Given) => (beginsWithA(given) ? 1 : 2)) as never }),
    },
  }),
)('it is noticed if the order decides %s', (_, transition) => {
  expect(() => reactionTo(transition)).toThrow(OrderMatters);
});

test('a step that returns the same object each time, and counts in it, is refused', () => {
  const tally = { calls: 0 };
  const counted = () => Object.assign(tally, { calls: tally.calls + 1 });
  expect(() => reactionTo({ target: 'left', actions: assign({ chosen: counted as never }) })).toThrow(
    'it does something else each time',
  );
});

test('a step that only passes the order on is accepted', () => {
  const names = (given: Given) => ({ names: new Set([...given.context.names, 'd']) });
  const reaction = reactionTo({ actions: [assign(names as never), send('a', 'HELLO', names)] });
  expect(reaction?.outputs).toMatchObject([{ to: 'a', event: { names: new Set('abcd') } }]);
});
