/** This file puts views into words for a report, with the names that the states have in the machines. */
import type { MachineTable } from '../../../model/machine/table.ts';
import type { Channel, MessageSet } from '../../model-checker/state/channel.ts';
import type { View } from './view.ts';
import { FIRST_HEAD, type ViewStates } from './view-states.ts';

/** An XState value such as `{ PREPARED: 'HOLD' }` gives the path `PREPARED.HOLD`. Each parallel region gives a path of its own. */
function pathsIn(stateValue: unknown): readonly string[] {
  if (typeof stateValue === 'string') return [stateValue];
  return Object.entries(Object(stateValue)).flatMap(([name, inner]) => {
    const below = pathsIn(inner);
    return below.length === 0 ? [name] : below.map((path) => `${name}.${path}`);
  });
}

/** The key of a state in a table is a JSON list that begins with the XState value. */
const statePaths = (table: MachineTable, state: number): readonly string[] =>
  pathsIn(JSON.parse(table.keys[state] as string)[0]);

export const childStatePaths = ({ machines, locals }: ViewStates, view: View): readonly string[] =>
  statePaths(machines.child, locals.get(view.local).child);

export const headStatePaths = ({ machines, heads }: ViewStates, view: View): readonly string[] =>
  statePaths(machines.head, heads.get(view.heads)[FIRST_HEAD]?.state as number);

const partyText = (party: string, table: MachineTable, state: number): string =>
  `${party} ${statePaths(table, state).join(' and ')}`;

const messageTexts = (channel: Channel, messages: MessageSet): readonly string[] =>
  channel.messagesOf(messages).map((message) =>
    Object.values(message)
      .filter((field) => typeof field === 'string')
      .join(' '),
  );

/** Names the states of the log, the coordinators, the child and its legs, and then the messages that may be in flight. */
export function viewText(states: ViewStates, view: View): string {
  const { machines, problem } = states;
  const { child: childName = 'child', leg: legName = 'its leg' } = machines.assembly.partyNames ?? {};
  const { child, legs, down } = states.locals.get(view.local);
  // A model without a log has an empty machine in its place.
  const hasLog = machines.log.events.length > 0;
  const globalTexts = [
    ...(hasLog ? states.shared.get(view.shared).composites : []).map(({ log }) => partyText('log', machines.log, log)),
    ...states.heads.get(view.heads).map(({ state }) => partyText('coordinator', machines.head, state)),
    ...(machines.assembly.calledRoles?.describe(states.shared.get(view.shared).roles) ?? []),
  ];
  const group = states.groupOf(view.local);
  const inFlight = new Set([
    ...messageTexts(machines.toChild, view.toChild),
    ...messageTexts(machines.toLeg, view.toLeg),
  ]);
  return [
    ...(problem.hasOneChild ? [] : globalTexts),
    `${group === 'preparing' ? '' : `${group} `}${partyText(childName, machines.child, child)}${down ? ', down' : ''}`,
    ...legs.map((leg) => partyText(legName, machines.leg, leg)),
    `perhaps under way: ${[...inFlight].join(', ') || 'nothing'}`,
  ].join('; ');
}
