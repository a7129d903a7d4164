/**
 * Tells the model checker whether it matters in which sequence the memories take an order that the coordinator gives to all. They take it one after
 * the other, and a `never` rule is checked after each. If the order can only make the rule's conditions true, or only false, no state in between is
 * worse than the last or the first. Otherwise the sequence matters.
 */
import { eventOfRow, stateOfRow } from '../../../model/machine/complete-table.ts';
import type { ClosedProtocol } from './model/closed-protocol.ts';
import type { Condition } from './model/definition.ts';

export function sequenceOfMemoriesMatters({ charts: { coordinator, memory }, properties }: ClosedProtocol): boolean {
  const orders = coordinator.rows.flatMap(([, , outputs]) =>
    outputs.flatMap((output): readonly string[] => (output.type === 'tell' ? [output.order] : [])),
  );
  const hasTag = (state: number, tag: string): boolean => memory.states[state]?.tags.includes(tag) === true;
  /** For each transition on the order that gains or loses the condition's tag: whether that works towards the condition. */
  const directionsOf = (order: string, { of, tag }: Condition): readonly boolean[] =>
    memory.rows.flatMap(([row, next]) => {
      const isChanged = hasTag(stateOfRow(memory, row), tag) !== hasTag(next, tag);
      const isOnOrder = memory.alphabet[eventOfRow(memory, row)]?.type === order;
      return of !== 'coordinator' && isOnOrder && isChanged ? [hasTag(next, tag) !== (of === 'no')] : [];
    });
  const rules = properties.flatMap((property) => ('never' in property ? [property.never] : []));
  return [...new Set(orders)].some((order) =>
    rules.some((conditions) => new Set(conditions.flatMap((each) => directionsOf(order, each))).size > 1),
  );
}
