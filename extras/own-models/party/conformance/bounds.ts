/**
 * Lists the bounds of a model that end its paths where a real program could go on, such as "at most one crash". Full coverage says nothing about what
 * lies beyond them, so the report prints each bound's `unseen` text as not covered. The bounds come from `within`, the network's capacity, guards
 * and `when` conditions, the number of events, the budgets of faults, and the number of parties.
 *
 * `within` is the author's condition that bounds a search. `time` gives timers and messages clocks, and `timely` lets timers fire only when nothing
 * else can happen. A `stop` is a crash without a restart.
 */

import { handlingOf } from '../../../../model/system/compiler/active-handlers.ts';
import type { RoleDefinition } from '../../../../model/system/definition.ts';
import type { PartyBound } from '../../../../properties/results/conformance-result.ts';
import { eventLimitsIn } from '../event-limits.ts';
import type { HeldBackEvent } from '../held-events.ts';
import type { TestedRole } from '../tested-role.ts';

export const boundsOf = (tested: TestedRole): readonly PartyBound[] => [
  ...ofSearch(tested),
  ...tested.searched.graph.heldBackEvents.all().map(ofHeldEvent),
  ...ofEventLimits(tested),
  ...ofFaults(tested),
  ...ofCounts(tested),
];

function ofSearch({ searched: { graph } }: TestedRole): readonly PartyBound[] {
  const { beyondWithin } = graph.heldBackEvents;
  const within = { name: 'within', unseen: `steps that leave the model's bound \`within\`, such as ${beyondWithin}` };
  const capacity = {
    name: 'network.capacity',
    unseen: `steps that need a \`network.capacity\` above ${graph.capacity}, and all that follows them`,
  };
  return [...(beyondWithin === undefined ? [] : [within]), ...(graph.isLimitedByCapacity ? [capacity] : [])];
}

function ofHeldEvent({ by, role, type, example }: HeldBackEvent): PartyBound {
  const reason = by === 'when' ? 'its `when` is false' : 'its guard has become false';
  return {
    name: `the ${by === 'when' ? '`when`' : 'guard'} of ${type} at ${role}`,
    unseen: `what would follow ${type} at ${role} where ${reason}, for example if ${example}`,
  };
}

/** Only a complete graph shows that an event never comes more often. */
function ofEventLimits({ searched, definition, name }: TestedRole): readonly PartyBound[] {
  if (!searched.isExhaustive) return [];
  const hasHandler = (value: unknown, type: string): boolean => handlingOf(definition.machine, value, type) !== 'none';
  return eventLimitsIn(searched.graph, hasHandler).map(({ type, times }) => ({
    name: `the number of ${type} events`,
    unseen: `more than ${times} ${type} in one run: the system gives ${name} no more, although it has a handler for the next`,
  }));
}

function ofFaults({ system: { faults = {}, roles, network, time } }: TestedRole): readonly PartyBound[] {
  const partiesOf = (role: string): number => (roles[role] as RoleDefinition).count ?? 1;
  const budgetsOf = (kind: 'crash' | 'stop'): readonly (readonly [role: string, times: number])[] =>
    Object.entries(faults[kind] ?? {}).flatMap(([role, times = 0]) => (times > 0 ? [[role, times] as const] : []));
  const budget = (field: string, times: number, [one, many]: readonly [string, string], ofRole = ''): PartyBound => ({
    name: `faults.${field}`,
    unseen: `more than ${times} ${times === 1 ? one : many}${ofRole && ` of ${ofRole}`} in one run (faults.${field})`,
  });
  const { partition = 0 } = faults;
  /** Without `time` or `timely`, any message may already be delayed for as long as a partition would hold it. */
  const partitionsMatter = partition > 0 && (time !== undefined || network?.timely === true);
  return [
    ...budgetsOf('crash').map(([role, times]) => budget(`crash.${role}`, times, ['crash', 'crashes'], role)),
    ...budgetsOf('stop')
      .filter(([role, times]) => times < partiesOf(role))
      .map(([role, times]) => budget(`stop.${role}`, times, ['stop', 'stops'], role)),
    ...(partitionsMatter ? [budget('partition', partition, ['partition', 'partitions'])] : []),
  ];
}

const ofCounts = ({ system }: TestedRole): readonly PartyBound[] =>
  Object.entries(system.roles as Readonly<Record<string, RoleDefinition>>).flatMap(([role, { count }]) =>
    count === undefined
      ? []
      : { name: `the count of ${role}`, unseen: `another number of parties of ${role} than ${count} (its \`count\`)` },
  );
