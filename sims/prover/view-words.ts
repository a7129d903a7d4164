/** Views in the names of the machines' states. */
import type { MachineTable } from '../../model/machine/table.ts';
import type { Channel } from '../model-checker/state/channel.ts';
import type { Moves } from './moves.ts';
import type { View } from './problem.ts';

const pathsOf = (value: unknown): readonly string[] => {
  if (typeof value === 'string') return [value];
  return Object.entries(Object(value)).flatMap(([name, inner]) => {
    const below = pathsOf(inner);
    return below.length === 0 ? [name] : below.map((path) => `${name}.${path}`);
  });
};

/** `PREPARED.HOLD`: one for each parallel region. */
export const statePaths = (table: MachineTable, state: number): readonly string[] =>
  pathsOf(JSON.parse(table.keys[state] as string)[0]);

export function viewText(moves: Moves, view: View): string {
  const { machines, problem } = moves;
  const { child: childName = 'child', leg: legName = 'its leg' } = machines.assembly.partyNames ?? {};
  const { child, legs, down } = moves.locals.get(view.local);
  const named = (party: string, table: MachineTable, state: number): string =>
    `${party} ${statePaths(table, state).join(' and ')}`;
  const messages = (link: Channel, bits: number): readonly string[] =>
    link.messagesOf(bits).map((message) =>
      Object.values(message)
        .filter((each) => typeof each === 'string')
        .join(' '),
    );
  const hasLog = machines.log.events.length > 0;
  const whole = [
    ...(hasLog ? moves.shared.get(view.shared).composites : []).map(({ log }) => named('log', machines.log, log)),
    ...moves.heads.get(view.heads).map(({ state }) => named('coordinator', machines.head, state)),
  ];
  const group = moves.groupOf(view.local);
  const sent = new Set([...messages(machines.toChild, view.toChild), ...messages(machines.toLeg, view.toLeg)]);
  return [
    ...(problem.isAlone ? [] : whole),
    `${group === 'preparing' ? '' : `${group} `}${named(childName, machines.child, child)}${down ? ', down' : ''}`,
    ...legs.map((leg) => named(legName, machines.leg, leg)),
    `perhaps under way: ${[...sent].join(', ') || 'nothing'}`,
  ].join('; ');
}
