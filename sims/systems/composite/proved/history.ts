/**
 * A view shows one child, and so forgets what the others have done. This file chooses what the shared state remembers in their place.
 * Each item may double the number of views, so only two kinds are chosen:
 *
 * - A message to all children whose sender can never hold a promise again, such as "I have refused". The head cannot commit after it.
 * - An order that a draft with a special child adds, such as "you decide". A head that has crashed no longer shows that it gave the order.
 */
import { LEG_ALPHABET } from '../../../../model/composite/coordinator-leg.ts';
import type { Draft } from '../../../../model/composite/draft.ts';
import { PROMISED } from '../../../../model/composite/promise-status.ts';
import { type CompleteTable, stateOfRow } from '../../../../model/machine/complete-table.ts';
import type { RememberedMessageType } from '../../../model-checker/assembly.ts';

/** The history is the bits of one integer, so only so many messages and so many orders are remembered. */
const MOST_OF_EACH_KIND = 15;

/**
 * Returns, for each type of message to all children, the states that its sender can have from then on. A row of the table is a tuple of its
 * index, the next state and the outputs.
 */
function statesAfterSending(child: CompleteTable): ReadonlyMap<string, ReadonlySet<number>> {
  const byType = new Map<string, Set<number>>();
  for (const [, next, outputs] of child.rows)
    for (const output of outputs)
      if (output.type === 'send' && output.to === 'child') byType.getOrInsert(output.message.type, new Set()).add(next);
  const rowsByState = Map.groupBy(child.rows, ([row]) => stateOfRow(child, row));
  for (const states of byType.values())
    for (const state of states) for (const [, next] of rowsByState.get(state) ?? []) states.add(next);
  return byType;
}

/** Returns the orders that the head can give to its legs (`tell`), and that the built-in legs do not know. */
function addedOrders(head: CompleteTable | undefined): readonly string[] {
  const outputs = head?.rows.flatMap(([, , ofRow]) => ofRow) ?? [];
  const orders = new Set<string>(outputs.flatMap((output) => (output.type === 'tell' ? output.order : [])));
  return [...orders].filter((order) => !LEG_ALPHABET.some(({ type }) => type === order));
}

/**
 * `written` has the machines of a draft file, and has `starts` if the first or the last child has a machine of its own. A built-in draft
 * remembers nothing.
 */
export function messagesToRemember({ written }: Draft): {
  readonly remembered: readonly RememberedMessageType[];
  readonly statesOfSenders: readonly ReadonlySet<number>[];
} {
  const { child, head } = written?.machines ?? {};
  const mayPromise = (state: number): boolean => child?.states[state]?.tags.includes(PROMISED) === true;
  const messages = [...(child === undefined ? [] : statesAfterSending(child))]
    .filter(([, states]) => !states.values().some(mayPromise))
    .slice(0, MOST_OF_EACH_KIND);
  const orders = written?.starts === undefined ? [] : addedOrders(head).slice(0, MOST_OF_EACH_KIND);
  return {
    remembered: [
      ...messages.map(([type]): RememberedMessageType => ({ by: 'child', type })),
      ...orders.map((type): RememberedMessageType => ({ by: 'head', type })),
    ],
    statesOfSenders: messages.map(([, states]) => states),
  };
}
