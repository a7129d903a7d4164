/**
 * Searches all states of one machine without the other parties, to learn which of its transitions can ever be taken.
 * Any message may come at any time. But a timer fires only if the machine has started it, and the decision log responds
 * only to a read or a compare-and-swap (CAS) that is pending.
 */
import { LOG_REPLIES, type Output } from '../outputs.ts';
import { type ChartState, chartStatesOf } from './chart-states.ts';
import type { EventObject, RoleMachine } from './setup.ts';

/** A state of the machine, with what the machine is waiting for. */
export interface SingleMachineState {
  readonly state: ChartState;
  /** The events of the timers that are running, such as `TIMER.retry`. */
  readonly runningTimers: readonly string[];
  /** The pending access to the log. The names of its responses begin with this word, as in `READ.EMPTY`. */
  readonly pendingAccess: 'READ' | 'CAS' | 'nothing';
}

export interface SingleMachineSearch {
  readonly reached: readonly SingleMachineState[];
  /** XState's transitions that some step has taken. */
  readonly taken: ReadonlySet<object>;
  /** The transitions that access the log while an access of the same kind is still pending. */
  readonly overlapping: ReadonlySet<object>;
}

const isLogReply = (type: string): boolean => (LOG_REPLIES as readonly string[]).includes(type);

const endsPendingAccess = (type: string): boolean => type === 'CRASH' || isLogReply(type);

function isPossible(type: string, { runningTimers, pendingAccess }: SingleMachineState): boolean {
  if (type.startsWith('TIMER.')) return runningTimers.includes(type);
  return !isLogReply(type) || type.startsWith(pendingAccess);
}

const hasAccess = (outputs: readonly Output[], kind: SingleMachineState['pendingAccess']): boolean =>
  outputs.some((output) => output.type === 'call' && output.access.operation.toUpperCase() === kind);

/** Where the machine is once an event of this `type` has led it to `state` with these `outputs`. */
function successorOf(
  before: SingleMachineState,
  type: string,
  state: ChartState,
  outputs: readonly Output[],
): SingleMachineState {
  const timers = new Set(type === 'CRASH' ? [] : before.runningTimers.filter((each) => each !== type));
  let pendingAccess: SingleMachineState['pendingAccess'] = endsPendingAccess(type) ? 'nothing' : before.pendingAccess;
  for (const output of outputs) {
    if (output.type === 'arm') timers.add(`TIMER.${output.timer}`);
    if (output.type === 'disarm') timers.delete(`TIMER.${output.timer}`);
    if (output.type === 'call') pendingAccess = output.access.operation === 'read' ? 'READ' : 'CAS';
  }
  return { state, runningTimers: [...timers].sort(), pendingAccess };
}

/** A breadth-first search. `canOccur` chooses the events of the alphabet that are tried. */
export function searchSingleMachine(role: RoleMachine, canOccur: (event: EventObject) => boolean): SingleMachineSearch {
  const chart = chartStatesOf(role);
  const events = [...role.alphabet.entries()].filter(([, event]) => canOccur(event));
  const taken = new Set<object>();
  const overlapping = new Set<object>();
  const initial: SingleMachineState = { state: chart.initial, runningTimers: [], pendingAccess: 'nothing' };
  const reached = new Map<string, SingleMachineState>([['', initial]]);
  // The loop also visits the entries that it adds to the map.
  for (const current of reached.values())
    for (const [number, { type }] of events) {
      if (!isPossible(type, current)) continue;
      const reaction = chart.reaction(current.state, number);
      if (reaction === null) continue;
      const overlaps = !endsPendingAccess(type) && hasAccess(reaction.outputs, current.pendingAccess);
      for (const transition of reaction.taken) {
        taken.add(transition);
        if (overlaps) overlapping.add(transition);
      }
      const next = successorOf(current, type, reaction.target, reaction.outputs);
      const key = `${next.state.key}${next.runningTimers.join()}${next.pendingAccess}`;
      if (!reached.has(key)) reached.set(key, next);
    }
  return { reached: [...reached.values()], taken, overlapping };
}
