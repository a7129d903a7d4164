/**
 * An assembly as tables of numbers, for a checker that shares no code with ours: machines with the events that can
 * reach them, messages, and accesses to the log.
 */
import { openedOn } from '../../model/composite/rogue-writes.ts';
import { type EventObject, eventKey } from '../../model/machine/setup.ts';
import { MachineRefused, MachineTable } from '../../model/machine/table.ts';
import { LOG_REPLIES, type LogAccess, type LogReply, type Message, type Output } from '../../model/outputs.ts';
import type { Assembly, Caller, ChildKind, LogEvent, MachineRole } from '../../sims/model-checker/assembly.ts';

/** States and events of a machine with new numbers. `next` is `states.length` if an event is ignored. */
export interface SmallMachine {
  readonly states: readonly { readonly key: string; readonly tags: ReadonlySet<string> }[];
  readonly events: readonly EventObject[];
  readonly next: readonly number[];
  readonly outputs: readonly (readonly Output[])[];
  event(event: EventObject): number;
}

/** `revoked`: only if EH_C is revoked, or only if it is not. */
export interface SmallAsked extends LogEvent {
  readonly revoked?: boolean;
}

export interface SmallAccess {
  readonly caller: Caller;
  readonly access: LogAccess;
  readonly asked: readonly SmallAsked[];
  readonly outcomes: ReturnType<Assembly['outcomes']>;
  readonly unknown: LogReply;
}

export interface Tables extends Readonly<Record<MachineRole, SmallMachine>> {
  readonly kinds: readonly ChildKind[];
  readonly toChild: readonly Message[];
  readonly toLeg: readonly Message[];
  readonly accesses: readonly SmallAccess[];
}

const ALIKE: ChildKind = { group: 'preparing', verification: 'ok' };
/** For drafts in which the operator is never asked. */
const NO_OPERATOR: SmallMachine = { states: [], events: [], next: [], outputs: [], event: () => 0 };

export function tablesOf(assembly: Assembly): Tables {
  const tables = {
    head: new MachineTable(assembly.head),
    leg: new MachineTable(assembly.leg),
    child: new MachineTable(assembly.child),
    log: new MachineTable(assembly.log),
  };
  const kinds = assembly.kinds ?? Array.from({ length: assembly.children }, () => ALIKE);
  const common = [...LOG_REPLIES, ...assembly.timers.map((timer) => `TIMER.${timer}`)];
  const known = (table: MachineTable) => table.events.filter(({ type }) => common.includes(type));
  const happening = (place: MachineRole): readonly EventObject[] => [
    ...assembly.spontaneous.flatMap(({ at, event, eventOnceRevoked }) =>
      at === place ? [event ?? [], eventOnceRevoked ?? []].flat() : [],
    ),
  ];
  const operator =
    assembly.operator === undefined
      ? NO_OPERATOR
      : small(new MachineTable(assembly.operator), [
          ...happening('operator'),
          ...LOG_REPLIES.map((type): EventObject => ({ type })),
        ]);
  const head = small(tables.head, [
    ...known(tables.head),
    ...happening('head'),
    ...(assembly.revocation === undefined ? [] : [assembly.revocation]),
    ...assembly.triggers.map(({ event }) => event),
  ]);
  const orders = [...happening('leg'), ...sentBy(head, 'tell').map(({ order }): EventObject => ({ type: order }))];
  const toChildAnyway = [
    ...known(tables.child),
    ...happening('child'),
    ...sentBy(operator, 'send').map(({ message }): EventObject => message),
  ];
  /**
   * Repeated until nothing changes, because what a leg sends depends on what it receives from the child, and vice
   * versa.
   */
  let [legHears, childHears]: readonly (readonly EventObject[])[] = [orders, toChildAnyway];
  for (;;) {
    const leg = small(tables.leg, legHears ?? []);
    const child = small(tables.child, childHears ?? [], startsOf(kinds));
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
      const log = small(tables.log, [
        ...accesses.flatMap(({ asked }) => asked.map(({ event }) => event)),
        ...accesses.map(({ access }) => secondHalf(access)),
        ...happening('log'),
      ]);
      return { head, leg, child, log, operator, kinds, toChild, toLeg, accesses };
    }
    [legHears, childHears] = [nextLeg, nextChild];
  }
}

/** The delayed write of a log that reads first (M-44). */
export const secondHalf = (access: LogAccess): EventObject => ({
  type: `WRITE.${access.operation === 'cas' ? access.value : 'COMMIT'}`,
});

const distinct = (events: readonly EventObject[]): EventObject[] => [
  ...new Map(events.map((event) => [eventKey(event), event])).values(),
];

/** The states at which children begin; they are the first of the child's small machine. */
const startsOf = (kinds: readonly ChildKind[]): number[] => [...new Set(kinds.map(({ start = 0 }) => start))];

/** The initial value of the children's states, if they differ. */
export function startsText({ kinds }: Tables): string {
  const starts = startsOf(kinds);
  return starts.length === 1 ? '' : ` = { ${kinds.map(({ start = 0 }) => starts.indexOf(start)).join(', ')} }`;
}

/** The part of a machine that these events can reach. */
function small(table: MachineTable, hears: readonly EventObject[], starts = [table.initial]): SmallMachine {
  const events = distinct(hears);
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
      const asOpened = (output: Output): Output =>
        output.type === 'call' ? { ...output, access: openedOn(cause, output.access) } : output;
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

function sentBy<T extends Output['type']>({ outputs }: SmallMachine, type: T): readonly Extract<Output, { type: T }>[] {
  return outputs.flat().filter((output): output is Extract<Output, { type: T }> => output.type === type);
}

function messagesOf(assembly: Assembly, machine: SmallMachine, to: 'child' | 'leg'): readonly Message[] {
  const sent = sentBy(machine, 'send').map(({ message }) => [assembly.messageKey(message, to), message] as const);
  /** The first message of each kind, as on a link. */
  return [...new Map(sent.toReversed()).values()].toReversed();
}

function accessesOf(assembly: Assembly, machine: SmallMachine, caller: Caller): readonly SmallAccess[] {
  const accesses = new Map(sentBy(machine, 'call').map(({ access }) => [JSON.stringify(access), access]));
  return [...accesses.values()].map((access) => ({
    caller,
    access,
    asked: askedBy(assembly, access, caller),
    outcomes: assembly.outcomes(caller, access),
    unknown: assembly.timeoutReply(access),
  }));
}

/** As events of the log. An access that depends on EH_C has one entry for each case. */
export function askedBy(assembly: Assembly, access: LogAccess, caller: Caller): readonly SmallAsked[] {
  const [current, revoked] = [false, true].map((isRevoked) => assembly.eventsAtLog(access, caller, isRevoked));
  if (current === undefined || revoked === undefined || JSON.stringify(current) === JSON.stringify(revoked))
    return current ?? [];
  return [
    ...current.map((each) => ({ ...each, revoked: false })),
    ...revoked.map((each) => ({ ...each, revoked: true })),
  ];
}
