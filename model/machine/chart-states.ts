/**
 * The states of a chart and their reactions, as XState's pure `transition` computes them. Each reaction is computed once,
 * however many tables are made from the chart.
 *
 * The key of a state is the canonical JSON of [value, context, status].
 */
import { type AnyActorScope, type AnyMachineSnapshot, createActor, type EventObject, initialTransition } from 'xstate';
import { OUTPUT_TYPES, type Output } from '../outputs.ts';
import { ambientProblem, watchingAmbient } from './ambient.ts';
import { MachineRefused } from './machine-refused.ts';
import { eventKey, type RoleMachine } from './setup.ts';
import { snapshotViolations, subsetViolations } from './subset.ts';

export interface ChartState {
  readonly key: string;
  readonly tags: ReadonlySet<string>;
  readonly snapshot: AnyMachineSnapshot;
  /** By the place of the event in the alphabet; null if it is ignored. */
  readonly reactions: (Reaction | null | undefined)[];
}

export interface Reaction {
  readonly target: ChartState;
  readonly outputs: readonly Output[];
  /** XState's transitions that were taken, those of raised events included. */
  readonly taken: readonly object[];
}

type Action = Parameters<AnyActorScope['actionExecutor']>[0];

const known = new WeakMap<RoleMachine, ChartStates>();

export function statesOf(role: RoleMachine): ChartStates {
  const states = known.get(role) ?? new ChartStates(role);
  known.set(role, states);
  return states;
}

export class ChartStates {
  readonly initial: ChartState;
  private readonly source: RoleMachine;
  private readonly byKey = new Map<string, ChartState>();
  /** Of the current transition. */
  private actions: Action[] = [];
  private taken: object[] = [];
  /** One for all transitions, because making it costs more than a transition. Its actor is never started. */
  private readonly scope: AnyActorScope;

  constructor(source: RoleMachine) {
    const { role, machine } = source;
    this.source = source;
    const violations = subsetViolations(machine);
    if (violations.length > 0) {
      const lines = violations.map(({ state, reason }) => `${role}${state === '' ? '' : `.${state}`}: ${reason}`);
      throw new MachineRefused(lines.join('\n'));
    }
    const [initial, actions] = initialTransition(machine);
    if (actions.length > 0) throw new MachineRefused(`${role}: the initial state has outputs before any event`);
    this.initial = this.stateOf(initial as AnyMachineSnapshot);
    const self = createActor(machine, {
      inspect: (seen) => {
        if (seen.type === '@xstate.microstep') this.taken.push(...seen._transitions);
      },
    });
    const nothing = (): void => {};
    this.scope = {
      self,
      system: self.system,
      id: '',
      sessionId: '',
      logger: nothing,
      defer: nothing,
      emit: nothing,
      stopChild: nothing,
      actionExecutor: (action) => this.actions.push(action),
    };
  }

  /** Null if the state ignores the event. */
  reaction(state: ChartState, event: number): Reaction | null {
    if (state.reactions[event] === undefined) state.reactions[event] = this.react(state, event);
    return state.reactions[event];
  }

  private react({ key, snapshot }: ChartState, number: number): Reaction | null {
    const { role, alphabet } = this.source;
    const event = alphabet[number];
    if (event === undefined) throw new RangeError(`${role}: no event ${number}`);
    const after = this.checkedAfter(snapshot, key, event);
    if (after === undefined) return null;
    const outputs = this.actions.map(({ type, params }): Output => {
      if (!(OUTPUT_TYPES as readonly string[]).includes(type))
        throw new MachineRefused(`${role}: ${key} on ${eventKey(event)} runs "${type}"`);
      return { type, ...(params as object) } as unknown as Output;
    });
    return { target: this.stateOf(after), outputs, taken: this.taken };
  }

  private checkedAfter(snapshot: AnyMachineSnapshot, key: string, event: EventObject): AnyMachineSnapshot | undefined {
    const step = (): AnyMachineSnapshot | undefined => this.after(snapshot, key, event);
    const { value: after, read } = watchingAmbient(step);
    if (read.length === 0) return after;
    const textOf = (next: AnyMachineSnapshot | undefined): string =>
      JSON.stringify([next && stateKey(next), this.actions.map(({ type, params }) => [type, params])]);
    const text = textOf(after);
    const problem = ambientProblem(read, () => textOf(step()) === text);
    if (problem === undefined) return step();
    throw new MachineRefused(`${this.source.role}: ${key} on ${eventKey(event)}: ${problem}`);
  }

  /** Undefined if the event is ignored. If a guard or action throws, the draft is at fault. */
  private after(snapshot: AnyMachineSnapshot, key: string, event: EventObject): AnyMachineSnapshot | undefined {
    const { role, machine } = this.source;
    this.actions = [];
    this.taken = [];
    try {
      return snapshot.can(event) ? machine.transition(snapshot, event, this.scope) : undefined;
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      throw new MachineRefused(`${role}: ${key} on ${eventKey(event)}: ${reason}`);
    }
  }

  private stateOf(snapshot: AnyMachineSnapshot): ChartState {
    const key = stateKey(snapshot);
    /** Checked before the look-up, because a NaN or a Set would have the key of another state. */
    const bad = snapshotViolations(snapshot as never);
    if (bad.length > 0) throw new MachineRefused(`${this.source.role}: ${key}: ${bad.join('; ')}`);
    const state = this.byKey.get(key) ?? { key, tags: new Set<string>(snapshot.tags), snapshot, reactions: [] };
    this.byKey.set(key, state);
    return state;
  }
}

/** Canonical JSON of [value, context, status], with members in code-unit order. */
export function stateKey(snapshot: Pick<AnyMachineSnapshot, 'value' | 'context' | 'status'>): string {
  return JSON.stringify(sorted([snapshot.value, snapshot.context, snapshot.status]));
}

function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
  return Object.fromEntries(entries.map(([name, item]) => [name, sorted(item)]));
}
