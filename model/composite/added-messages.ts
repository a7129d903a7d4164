/**
 * A message that a draft adds has no observation of its own, so a run would not show why its receiver acts. The engines observe it
 * on both sides. The tables of the draft stay as they are, since policies hold their digests.
 */
import { type ClosedMachine, isClosed, type RoleSource } from '../machine/closed-machine.ts';
import { type EventObject, eventKey } from '../machine/setup.ts';
import type { Output } from '../outputs.ts';
import { CHILD_ALPHABET } from './child-events.ts';
import { LEG_ALPHABET } from './coordinator-leg.ts';
import type { Draft } from './draft.ts';
import { legEvent } from './heard-events.ts';
import { type MachineKind, machineOf } from './machines.ts';

const LONGEST_NAME = 256;
const BUILT_IN_TO_CHILD: ReadonlySet<string> = new Set(CHILD_ALPHABET.map(({ type }) => type));
const BUILT_IN_TO_LEG: ReadonlySet<string> = new Set(LEG_ALPHABET.map(({ type }) => type));

const observed = (type: 'message.sent' | 'message.received', event: EventObject): Output => ({
  type: 'observe',
  observation: { type, message: eventKey(event).slice(0, LONGEST_NAME) },
});

/** The event at the receiver. Undefined unless the output sends an added message between a child and its leg. */
function addedEventOf(sender: MachineKind, output: Output): EventObject | undefined {
  if (output.type !== 'send' || output.to !== undefined) return undefined;
  const event = sender === 'child' ? legEvent(output.message) : output.message;
  return (sender === 'child' ? BUILT_IN_TO_LEG : BUILT_IN_TO_CHILD).has(event.type) ? undefined : event;
}

/** The outputs of one step, with the observations of its added messages. `isSilent`: the event needs none, as an order of the head. */
export function withAddedMessages(
  kind: MachineKind,
  event: EventObject,
  outputs: readonly Output[],
  isSilent: boolean,
): readonly Output[] {
  /** A lie says already what it sends. */
  if (event.type.startsWith('ROGUE.')) return outputs;
  const builtIn = kind === 'child' ? BUILT_IN_TO_CHILD : kind === 'leg' ? BUILT_IN_TO_LEG : undefined;
  const isMessage = !isSilent && !event.type.startsWith('TIMER.');
  const hasReceived = isMessage && builtIn?.has(event.type) === false;
  const withSent = outputs.flatMap((output) => {
    const sent = addedEventOf(kind, output);
    return sent === undefined ? [output] : [observed('message.sent', sent), output];
  });
  return hasReceived ? [observed('message.received', event), ...withSent] : withSent;
}

const narrated = new WeakMap<ClosedMachine, ClosedMachine>();

/** A machine as the specialised engines run it. */
export function narratedMachineOf(draft: Draft, kind: MachineKind): RoleSource {
  const table = machineOf(draft, kind);
  if (!isClosed(table)) return table;
  const known = narrated.get(table);
  if (known !== undefined) return known;
  const outputsOfChild = draft.written?.machines.child?.rows.flatMap(([, , outputs]) => outputs) ?? [];
  const fromChild = new Set(outputsOfChild.map((output) => addedEventOf('child', output)?.type));
  const rows = table.rows.map(([row, next, outputs]): ClosedMachine['rows'][number] => {
    const event = table.alphabet[row % table.alphabet.length] as EventObject;
    return [row, next, withAddedMessages(kind, event, outputs, kind === 'leg' && !fromChild.has(event.type))];
  });
  const made = { ...table, rows };
  narrated.set(table, made);
  return made;
}
