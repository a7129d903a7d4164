/**
 * Handlers that an author added and that nothing can trigger. The machine is walked alone: any message may come at any time,
 * but a timer fires only if it was started, and the log answers only an access that is under way.
 */
import type { AnyStateMachine } from 'xstate';
import { nearestText } from '../nearest-name.ts';
import { LOG_REPLIES, type Output } from '../outputs.ts';
import { NameRefused } from './chart-names.ts';
import { type ChartState, statesOf } from './chart-states.ts';
import { type Handled, handlersOf, isHandledBy } from './dead-handlers.ts';
import type { EventObject, RoleMachine } from './setup.ts';
import { isMarked, orMark, type Unreachable } from './unreachable.ts';

interface Moment {
  readonly state: ChartState;
  readonly armed: readonly string[];
  /** The beginning of the replies that may come. */
  readonly awaited: 'READ' | 'CAS' | 'nothing';
}

function after({ armed, awaited }: Moment, type: string, state: ChartState, outputs: readonly Output[]): Moment {
  const timers = new Set(type === 'CRASH' ? [] : armed.filter((each) => each !== type));
  let next = type === 'CRASH' || isReply(type) ? 'nothing' : awaited;
  for (const output of outputs) {
    if (output.type === 'arm') timers.add(`TIMER.${output.timer}`);
    if (output.type === 'disarm') timers.delete(`TIMER.${output.timer}`);
    if (output.type === 'call') next = output.access.operation === 'read' ? 'READ' : 'CAS';
  }
  return { state, armed: [...timers].sort(), awaited: next };
}

const isReply = (type: string): boolean => (LOG_REPLIES as readonly string[]).includes(type);

/** What some walk of the machine comes to. */
interface Walked {
  readonly moments: readonly Moment[];
  readonly taken: ReadonlySet<object>;
  /** The transitions that access the log while an access of the same kind has no response yet. */
  readonly overlapping: ReadonlySet<object>;
}

const accesses = (outputs: readonly Output[], kind: Moment['awaited']): boolean =>
  outputs.some((output) => output.type === 'call' && output.access.operation.toUpperCase() === kind);

function walked(role: RoleMachine, mayCome: (event: EventObject) => boolean): Walked {
  const chart = statesOf(role);
  const events = [...role.alphabet.entries()].filter(([, event]) => mayCome(event));
  const [taken, overlapping] = [new Set<object>(), new Set<object>()];
  const moments = new Map<string, Moment>([['', { state: chart.initial, armed: [], awaited: 'nothing' }]]);
  for (const moment of moments.values())
    for (const [number, { type }] of events) {
      if (type.startsWith('TIMER.') && !moment.armed.includes(type)) continue;
      if (isReply(type) && !type.startsWith(moment.awaited)) continue;
      const reaction = chart.reaction(moment.state, number);
      if (reaction === null) continue;
      const overlaps = type !== 'CRASH' && !isReply(type) && accesses(reaction.outputs, moment.awaited);
      for (const transition of reaction.taken) taken.add(transition);
      for (const transition of overlaps ? reaction.taken : []) overlapping.add(transition);
      const next = after(moment, type, reaction.target, reaction.outputs);
      const key = `${next.state.key}${next.armed.join()}${next.awaited}`;
      if (!moments.has(key)) moments.set(key, next);
    }
  return { moments: [...moments.values()], taken, overlapping };
}

/** A message as its sender has made it, and the events as which the engines may deliver it, none of which has all of that. */
export interface DroppedField {
  readonly field: string;
  readonly sent: EventObject;
  readonly delivered: readonly EventObject[];
}

export interface HandlerContext {
  /** The name of the machine in the file. */
  readonly name: string;
  readonly unreachable: Unreachable | undefined;
  readonly mayCome?: (event: EventObject) => boolean;
  readonly dropped?: readonly DroppedField[];
}

export interface HandlerRemarks {
  readonly notes: readonly string[];
  /** The mistakes that keep a handler from being checked. They make `verify` and `prove` inconclusive. */
  readonly unchecked: readonly string[];
}

/** Whether the machine comes to the state of this handler, and its timer never runs there. */
function lacksTimer({ node, event }: Handled, moments: readonly Moment[]): boolean {
  const there = moments.filter(({ state }) => state.snapshot._nodes.includes(node));
  const runs = ({ armed }: Moment): boolean => armed.some((timer) => isHandledBy(event, timer));
  return event.startsWith('TIMER.') && there.length > 0 && !there.some(runs);
}

/** The first dropped field with which this handler is chosen, or passed over, unlike with every event that is delivered. */
function fieldReadBy(
  { transition, event }: Handled,
  { machine }: RoleMachine,
  states: ReadonlySet<ChartState>,
  dropped: readonly DroppedField[],
): string | undefined {
  const isChosen = ({ snapshot }: ChartState, given: EventObject): boolean =>
    machine.getTransitionData(snapshot, given).some((each) => each === transition);
  const matters = ({ sent, delivered }: DroppedField): boolean =>
    isHandledBy(event, sent.type) &&
    [...states].some((state) => delivered.every((each) => isChosen(state, each) !== isChosen(state, sent)));
  return dropped.find(matters)?.field;
}

/**
 * What there is to say of the handlers that `given` lacks. It throws for one whose event never comes to this machine, whatever its
 * state: that is an unknown name.
 */
export function handlerRemarks(role: RoleMachine, given: AnyStateMachine, context: HandlerContext): HandlerRemarks {
  const { name, unreachable, mayCome = () => true, dropped = [] } = context;
  const known = new Set(handlersOf(given.root).map(({ key }) => key));
  const changed = handlersOf(role.machine.root).filter(({ key }) => !known.has(key));
  const added = changed.filter(({ event }) => !isMarked(unreachable, name, event));
  if (changed.length === 0) return { notes: [], unchecked: [] };
  const { moments, taken, overlapping } = walked(role, mayCome);
  const types = role.alphabet.map(({ type }) => type);
  const raised = Object.values(role.machine.implementations.actions).map(
    (action) => (action as { readonly event?: EventObject }).event?.type ?? '',
  );
  const isNamed = ({ event, transition }: Handled) =>
    taken.has(transition) || [...types, ...raised].some((type) => isHandledBy(event, type));
  const strange = added.find((each) => !isNamed(each));
  if (strange !== undefined) {
    const { place, event } = strange;
    const how = event.startsWith('TIMER.')
      ? `start it with outputs.start('${event.slice(6)}')`
      : 'let a machine send it';
    const reason = `${place} handles "${event}", which never comes to this machine`;
    throw new NameRefused(event, reason, `${nearestText(event, types)}; if it is new, ${how}`);
  }
  /** A guard of the given machine may be off under the rules of this draft. */
  const isRuledOut = ({ place, event, guard }: Handled) =>
    String(guard) in given.implementations.guards &&
    added.some((each) => each.place === place && each.event === event && taken.has(each.transition));
  const dead = added.filter((each) => !each.isInert && !taken.has(each.transition) && !isRuledOut(each));
  const states = new Set(moments.map(({ state }) => state));
  const unstarted = dead
    .filter((each) => lacksTimer(each, moments))
    .map(
      ({ place, event }) =>
        `the ${name} handles "${event}" in ${place}, where that timer never runs: start it, ${orMark(name, event)}`,
    );
  const misled = added.flatMap((each) => {
    const field = each.guard === undefined ? undefined : fieldReadBy(each, role, states, dropped);
    if (field === undefined) return [];
    return `a guard of the ${name} on "${each.event}" in ${each.place} depends on "${field}", which the harness leaves out of that event: send it in a message of your own, ${orMark(name, each.event)}`;
  });
  const overlaps = changed
    .filter(({ transition }) => overlapping.has(transition))
    .map(
      ({ place, event }) =>
        `on "${event}" in ${place} it accesses the log while an earlier access has no response. The harness then drops that response, so it is not checked whether the machine would take it for the later one`,
    );
  const idle = dead.map(({ place, event }) => `nothing can trigger a handler of "${event}" in ${place}`);
  return { notes: [...new Set([...idle, ...overlaps])], unchecked: [...new Set([...unstarted, ...misled])] };
}
