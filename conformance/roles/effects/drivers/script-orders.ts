/**
 * The orders of a script. The harness does not name them: they are the values of the field `same` in the script's own calls.
 * The run without faults shows which there must be.
 */
import { isFirst } from '../file/spec.ts';
import { callsIn } from '../history/events.ts';
import type { Order } from '../history/history.ts';
import type { RunContext } from './run-context.ts';

/** For each effect, the orders that this run has asked for, by names that are the same in every run. */
export function askedOrders({ spec, events, scrubbed }: RunContext): Record<string, string[]> {
  const beginnings = callsIn(events).filter(({ verb }) => isFirst(verb));
  const ordersOf = (name: string) =>
    beginnings.filter(({ effect }) => effect === name).map(({ subject }) => scrubbed(subject));
  return Object.fromEntries(spec.effects.map(({ name }) => [name, [...new Set(ordersOf(name))].sort()]));
}

/** An effect with a single order is counted without regard to `same`, so a second value there is a second effect. */
export function ordersOfScript(context: RunContext): readonly Order[] {
  const { spec, root, events, scrubbed } = context;
  const expected = root?.orders ?? askedOrders(context);
  const subjects = callsIn(events).map(({ subject }) => subject);
  const effectsByOrder = new Map<string | null, string[]>();
  for (const { name: effect } of spec.effects) {
    const orders = expected[effect] ?? [];
    for (const order of orders.length > 1 ? orders : [null])
      effectsByOrder.set(order, [...(effectsByOrder.get(order) ?? []), effect]);
  }
  return [...effectsByOrder].map(([stableName, effects]) => {
    if (stableName === null) return { name: null, effects, isAmbiguous: false };
    const name = subjects.find((subject) => scrubbed(subject) === stableName) ?? stableName;
    return { name, stableName, effects, isAmbiguous: false };
  });
}

/** Why the run cannot be compared with the one without faults; undefined if it can. */
export function whyIncomparable(context: RunContext): string | undefined {
  const asked = askedOrders(context);
  const differing = context.spec.effects.find(({ name }) => {
    const expected = context.root?.orders[name] ?? [];
    return expected.length > 1 && asked[name]?.some((order) => !expected.includes(order));
  });
  return (
    differing &&
    `"${differing.same}" of ${differing.name} has other values than without faults: the program differs from run to run, or "same" names the wrong field`
  );
}
