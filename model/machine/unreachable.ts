/**
 * Reads and checks the field `unreachable` of a system, a protocol or a draft. A handler that nothing can trigger
 * usually gets a warning or an error. With `unreachable: { child: ['TIMER.retry'] }`, the author says that this is
 * intended.
 */
import type { AnyStateMachine } from 'xstate';
import * as z from 'zod';
import type { Complaint } from '../input.ts';
import { nearestNameAdvice } from '../nearest-name.ts';
import { NameRefused } from './chart-names.ts';
import { eventsHandledBy } from './handlers.ts';

/** Maps the name of a machine to the events of such handlers. `always` stands for the transitions without an event. */
export type UnreachableEventsByMachine = Readonly<Record<string, readonly string[] | undefined>>;

export const unreachableSchema = z.record(
  z.string(),
  z.array(z.string(), "this must be a list of events, such as ['RESTART']"),
);

/** Whether the field lists this event under the name of this machine. */
export const isListedAsUnreachable = (
  unreachable: UnreachableEventsByMachine | undefined,
  machine: string,
  event: string,
): boolean =>
  unreachable !== undefined && Object.hasOwn(unreachable, machine) && unreachable[machine]?.includes(event) === true;

/** The advice that ends each message about such a handler. */
export const adviceToListAsUnreachable = (machine: string, event: string): string =>
  `or write \`unreachable: { ${machine}: ['${event}'] }\` if that is meant`;

export interface UnknownNameInUnreachable {
  readonly name: string;
  readonly reason: string;
  readonly remedy: string;
}

/**
 * Finds the first name in the field that is no machine, or no event that its machine handles. `handled` maps each
 * machine to the events for which it has handlers.
 */
export function unknownNameInUnreachable(
  unreachable: UnreachableEventsByMachine | undefined,
  handled: ReadonlyMap<string, readonly string[]>,
): UnknownNameInUnreachable | undefined {
  for (const [machine, events = []] of Object.entries(unreachable ?? {})) {
    const known = handled.get(machine);
    if (known === undefined)
      return {
        name: machine,
        reason: `\`unreachable\` names "${machine}", which is no machine of this file`,
        remedy: nearestNameAdvice(machine, handled.keys()),
      };
    const event = events.find((each) => !known.includes(each) && each !== 'always');
    if (event !== undefined)
      return {
        name: event,
        reason: `\`unreachable\` names "${event}", for which ${machine} has no handler`,
        remedy: nearestNameAdvice(event, known),
      };
  }
  return undefined;
}

/** Throws `NameRefused` if `unknownNameInUnreachable` finds such a name for the machines of a draft. */
export function refuseUnknownNameInUnreachable(
  unreachable: UnreachableEventsByMachine | undefined,
  machines: Iterable<readonly [string, AnyStateMachine]>,
): void {
  const mark = unknownNameInUnreachable(
    unreachable,
    new Map([...machines].map(([name, machine]) => [name, eventsHandledBy(machine)])),
  );
  if (mark !== undefined) throw new NameRefused(mark.name, mark.reason, mark.remedy);
}

/** Checks the form of one entry. The readers of draft files use this in place of `unreachableSchema`. */
export const unreachableEntryComplaint = (_: string, events: unknown): Complaint =>
  Array.isArray(events) && events.every((each) => typeof each === 'string')
    ? undefined
    : { reason: 'this is no list of events', remedy: "write it like child: ['TIMER.retry']" };

/** The warning about a handler that is never triggered, once a second search has shown that it would do no harm. */
export const harmlessHandlerWarning = (machine: string, event: string): string =>
  `${machine} handles "${event}", which never comes to it. All properties also hold if it may come at any time: remove the handler, ${adviceToListAsUnreachable(machine, event)}`;
