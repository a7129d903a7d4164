/**
 * Finds the orders of a script. A script may handle a batch, and the harness does not name its orders. They are the values of the
 * field `same` in the script's calls: with `same: invoice`, charges for the invoices 7 and 8 are two orders. The run without faults
 * shows which orders there must be.
 *
 * Such a value may contain the run's random name. Its *stable name* has that scrubbed out, and is the same in every run.
 */
import { isCreating } from '../../../conformance/harness/effects-file/spec.ts';
import { callsIn } from '../../../conformance/harness/events/events.ts';
import type { CountedOrder } from '../history/history.ts';
import type { RunContext } from './run-context.ts';

/** For each effect, the stable names of the orders for which this run has sent a `do` or a `prepare`. */
export function requestedOrdersByEffect({ spec, events, scrubbed }: RunContext): Record<string, string[]> {
  const beginnings = callsIn(events).filter(({ verb }) => isCreating(verb));
  const ordersOf = (name: string) =>
    beginnings.filter(({ effect }) => effect === name).map(({ subject }) => scrubbed(subject));
  return Object.fromEntries(spec.effects.map(({ name }) => [name, [...new Set(ordersOf(name))].sort()]));
}

/**
 * The orders that the checker counts, each with its effects. An effect with only one order in the run without faults goes under
 * the order `null`, which stands for the whole script. All its calls then count together, so a second value of `same` is a
 * second effect.
 */
export function ordersOfScript(context: RunContext): readonly CountedOrder[] {
  const { spec, root, events, scrubbed } = context;
  const expected = root?.orders ?? requestedOrdersByEffect(context);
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

/**
 * A batch cannot be checked if it has orders that the run without faults did not have. Returns the message for that, or
 * undefined.
 */
export function whyOrdersDifferFromRoot(context: RunContext): string | undefined {
  const asked = requestedOrdersByEffect(context);
  const differing = context.spec.effects.find(({ name }) => {
    const expected = context.root?.orders[name] ?? [];
    return expected.length > 1 && asked[name]?.some((order) => !expected.includes(order));
  });
  return (
    differing &&
    `"${differing.same}" of ${differing.name} has other values than without faults: the program differs from run to run, or "same" names the wrong field`
  );
}
