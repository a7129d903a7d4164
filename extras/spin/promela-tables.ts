/**
 * This file computes the part of each machine that a run can reach, and numbers its states and events densely, so that `promela.ts` can
 * write them as arrays. It also lists the messages between a leg and its child, and the accesses to the log. The input is an `Assembly`,
 * which has the machines and faults for our model checker. Its `spontaneous` events are those that no party sends, such as a crash.
 */
import { accessStartedOn } from '../../model/composite/rogue-writes.ts';
import { type EventObject, eventKey } from '../../model/machine/setup.ts';
import { MachineRefused, MachineTable } from '../../model/machine/table.ts';
import { type CompositeMessage, LOG_REPLIES, type LogAccess, type LogReply, type Output } from '../../model/outputs.ts';
import type { Assembly, ChildKind, LogCaller, LogEvent, MachineRole } from '../../sims/model-checker/assembly.ts';

/** `next` and `outputs` have the index `state * events.length + event`. The next state is `states.length` if the event is ignored. */
export interface NumberedMachine {
  readonly states: readonly { readonly key: string; readonly tags: ReadonlySet<string> }[];
  readonly events: readonly EventObject[];
  readonly next: readonly number[];
  readonly outputs: readonly (readonly Output[])[];
  event(event: EventObject): number;
}

/** If `revoked` is set, the access arrives as this event only while the composite's handle is revoked (true), or is not (false). */
export interface LogEventOfAccess extends LogEvent {
  readonly revoked?: boolean;
}

export interface ExportedLogAccess {
  readonly caller: LogCaller;
  readonly access: LogAccess;
  /** The access may reach the log as one of these events. The caller gets the reply `unknown` if no answer comes. */
  readonly asked: readonly LogEventOfAccess[];
  readonly outcomes: ReturnType<Assembly['outcomes']>;
  readonly unknown: LogReply;
}

export interface PromelaTables extends Readonly<Record<MachineRole, NumberedMachine>> {
  readonly kinds: readonly ChildKind[];
  readonly toChild: readonly CompositeMessage[];
  readonly toLeg: readonly CompositeMessage[];
  readonly accesses: readonly ExportedLogAccess[];
}

const DEFAULT_KIND: ChildKind = { group: 'preparing', verification: 'ok' };
/** This empty machine serves drafts that have no operator. */
const NO_OPERATOR: NumberedMachine = { states: [], events: [], next: [], outputs: [], event: () => 0 };

export function tablesOf(assembly: Assembly): PromelaTables {
  const tables = {
    head: new MachineTable(assembly.head),
    leg: new MachineTable(assembly.leg),
    child: new MachineTable(assembly.child),
    log: new MachineTable(assembly.log),
  };
  const kinds = assembly.kinds ?? Array.from({ length: assembly.children }, () => DEFAULT_KIND);
  const common = [...LOG_REPLIES, ...assembly.timers.map((timer) => `TIMER.${timer}`)];
  const known = (table: MachineTable) => table.events.filter(({ type }) => common.includes(type));
  // `eventOnceRevoked` replaces a spontaneous event once the composite's handle is revoked.
  const spontaneousAt = (place: MachineRole): readonly EventObject[] => [
    ...assembly.spontaneous.flatMap(({ at, event, eventOnceRevoked }) =>
      at === place ? [event ?? [], eventOnceRevoked ?? []].flat() : [],
    ),
  ];
  const operator =
    assembly.operator === undefined
      ? NO_OPERATOR
      : reachablePart(new MachineTable(assembly.operator), [
          ...spontaneousAt('operator'),
          ...LOG_REPLIES.map((type): EventObject => ({ type })),
        ]);
  const head = reachablePart(tables.head, [
    ...known(tables.head),
    ...spontaneousAt('head'),
    ...(assembly.revocation === undefined ? [] : [assembly.revocation]),
    ...assembly.triggers.map(({ event }) => event),
  ]);
  // The output `tell` gives the legs an order, and the output `send` has a message.
  const orders = [...spontaneousAt('leg'), ...sentBy(head, 'tell').map(({ order }): EventObject => ({ type: order }))];
  const toChildAnyway = [
    ...known(tables.child),
    ...spontaneousAt('child'),
    ...sentBy(operator, 'send').map(({ message }): EventObject => message),
  ];
  /** The loop runs until nothing changes, because what a leg sends depends on what it receives from the child, and vice versa. */
  let [legEvents, childEvents]: readonly (readonly EventObject[])[] = [orders, toChildAnyway];
  for (;;) {
    const leg = reachablePart(tables.leg, legEvents ?? []);
    const child = reachablePart(tables.child, childEvents ?? [], startsOf(kinds));
    const toChild = messagesOf(assembly, leg, 'child');
    const toLeg = messagesOf(assembly, child, 'leg');
    const nextLeg = distinct([...orders, ...toLeg.flatMap(assembly.eventsAtLeg)]);
    const nextChild = distinct([
      ...toChildAnyway,
      ...toChild.flatMap((message) =>
        kinds.flatMap((kind) => [false, true].flatMap((revoked) => assembly.eventsAtChild(message, kind, revoked))),
      ),
    ]);
    if (nextLeg.length === leg.events.length && nextChild.length === child.events.length) {
      const accesses = [
        ...accessesOf(assembly, head, 'head'),
        ...accessesOf(assembly, child, 'child'),
        ...accessesOf(assembly, operator, 'operator'),
      ];
      const log = reachablePart(tables.log, [
        ...accesses.flatMap(({ asked }) => asked.map(({ event }) => event)),
        ...accesses.map(({ access }) => delayedWriteOf(access)),
        ...spontaneousAt('log'),
      ]);
      return { head, leg, child, log, operator, kinds, toChild, toLeg, accesses };
    }
    [legEvents, childEvents] = [nextLeg, nextChild];
  }
}

/** Returns the event of the delayed write, for a faulty log that first reads and only later writes (the mutation M-44). */
export const delayedWriteOf = (access: LogAccess): EventObject => ({
  type: `WRITE.${access.operation === 'cas' ? access.value : 'COMMIT'}`,
});

const distinct = (events: readonly EventObject[]): EventObject[] => [
  ...new Map(events.map((event) => [eventKey(event), event])).values(),
];

/** Returns the states in which children begin. They are the first states of the child's `NumberedMachine`. */
const startsOf = (kinds: readonly ChildKind[]): number[] => [...new Set(kinds.map(({ start = 0 }) => start))];

/** Returns the Promela initializer of the children's states, or nothing if all children begin in the same state. */
export function initialChildStatesText({ kinds }: PromelaTables): string {
  const starts = startsOf(kinds);
  return starts.length === 1 ? '' : ` = { ${kinds.map(({ start = 0 }) => starts.indexOf(start)).join(', ')} }`;
}

/** Returns the part of a machine that these events can reach. */
function reachablePart(table: MachineTable, inputs: readonly EventObject[], starts = [table.initial]): NumberedMachine {
  const events = distinct(inputs);
  const numbers = events.map((event) => table.event(event));
  const reached = [...starts];
  const next: (number | undefined)[] = [];
  const outputs: (readonly Output[])[] = [];
  for (const state of reached) {
    for (const event of numbers) {
      const row = table.row(state, event);
      const after = table.next[row] as number;
      if (table.ignored[row] === 0 && !reached.includes(after)) reached.push(after);
      next.push(table.ignored[row] === 1 ? undefined : reached.indexOf(after));
      const cause = table.events[event] as EventObject;
      /** `accessStartedOn` marks an access that a dishonest coordinator makes as a lie. */
      const asOpened = (output: Output): Output =>
        output.type === 'call' ? { ...output, access: accessStartedOn(cause, output.access) } : output;
      outputs.push((table.outputs[row] ?? []).map(asOpened));
    }
  }
  const keys = events.map(eventKey);
  return {
    states: reached.map((state) => ({ key: table.keys[state] ?? '', tags: table.tags[state] ?? new Set() })),
    events,
    next: next.map((state) => state ?? reached.length),
    outputs,
    event: (event) => {
      const number = keys.indexOf(eventKey(event));
      if (number < 0)
        throw new MachineRefused(`${table.role}: the export to Promela lacks the event ${eventKey(event)}`);
      return number;
    },
  };
}

function sentBy<T extends Output['type']>(
  { outputs }: NumberedMachine,
  type: T,
): readonly Extract<Output, { type: T }>[] {
  return outputs.flat().filter((output): output is Extract<Output, { type: T }> => output.type === type);
}

function messagesOf(assembly: Assembly, machine: NumberedMachine, to: 'child' | 'leg'): readonly CompositeMessage[] {
  const sent = sentBy(machine, 'send').map(({ message }) => [assembly.messageKey(message, to), message] as const);
  /** Of the messages with the same key, the first is kept. */
  return [...new Map(sent.toReversed()).values()].toReversed();
}

function accessesOf(assembly: Assembly, machine: NumberedMachine, caller: LogCaller): readonly ExportedLogAccess[] {
  const accesses = new Map(sentBy(machine, 'call').map(({ access }) => [JSON.stringify(access), access]));
  return [...accesses.values()].map((access) => ({
    caller,
    access,
    asked: logEventsOfAccess(assembly, access, caller),
    outcomes: assembly.outcomes(caller, access),
    unknown: assembly.timeoutReply(access),
  }));
}

/** Returns the events as which an access may reach the log. If they depend on the composite's handle, both cases are listed. */
export function logEventsOfAccess(
  assembly: Assembly,
  access: LogAccess,
  caller: LogCaller,
): readonly LogEventOfAccess[] {
  const [current, revoked] = [false, true].map((isRevoked) => assembly.eventsAtLog(access, caller, isRevoked));
  if (current === undefined || revoked === undefined || JSON.stringify(current) === JSON.stringify(revoked))
    return current ?? [];
  return [
    ...current.map((each) => ({ ...each, revoked: false })),
    ...revoked.map((each) => ({ ...each, revoked: true })),
  ];
}
