/**
 * Asks XState's pure `transition` how each state of a chart reacts to each event, and caches the answers. `table.ts`
 * builds its rows from them, so each reaction is computed once, however many tables are made from the chart. A chart
 * that no finite table could represent is refused with `MachineRefused`.
 *
 * A state is identified by its key, which is the canonical JSON of [value, context, status].
 */

import {
  type AnyActorScope,
  type AnyMachineSnapshot,
  type AnyStateMachine,
  createActor,
  type EventObject,
  initialTransition,
} from 'xstate';
import { OUTPUT_TYPES, type Output } from '../outputs.ts';
import { nondeterminismText, watchingClockAndRandom } from './ambient.ts';
import { type ComputedMachine, hiddenStateIn } from './hidden-state.ts';
import { HiddenStateRefused, MachineRefused } from './machine-refused.ts';
import { eventKey, type RoleMachine } from './setup.ts';
import { snapshotViolations, subsetViolations } from './subset.ts';

export interface ChartState {
  readonly key: string;
  readonly tags: ReadonlySet<string>;
  readonly snapshot: AnyMachineSnapshot;
  /** By the index of the event in the alphabet: null if the event is ignored, and undefined if not computed yet. */
  readonly reactions: (ChartReaction | null | undefined)[];
}

export interface ChartReaction {
  readonly target: ChartState;
  readonly outputs: readonly Output[];
  /** XState's transitions that were taken, those of raised events included. */
  readonly taken: readonly object[];
}

type Action = Parameters<AnyActorScope['actionExecutor']>[0];

const statesByRole = new WeakMap<RoleMachine, ChartStates>();

export function chartStatesOf(role: RoleMachine): ChartStates {
  return statesByRole.getOrInsertComputed(role, () => new ChartStates(role));
}

/**
 * One of several snapshots that have the same key. Their contexts have equal data, but differ in the order of keys or
 * in which objects are shared. A table has one state for all of them, so they must react alike.
 */
interface SameKeySnapshot {
  readonly snapshot: AnyMachineSnapshot;
  /** The events on which it is known to react like its state. */
  readonly compared: Set<number>;
}

/**
 * Returns a text that differs for contexts whose keys are in another order, or that share objects differently. An
 * object that occurs again is written as its number. The result is undefined if the context contains no objects.
 */
function shapeOf(context: object): string | undefined {
  if (!Object.values(context).some((value) => typeof value === 'object' && value !== null)) return undefined;
  const seenObjects: unknown[] = [];
  return JSON.stringify(context, (_, value: unknown) => {
    if (typeof value !== 'object' || value === null) return value;
    if (seenObjects.includes(value)) return `the object ${seenObjects.indexOf(value)}`;
    seenObjects.push(value);
    return value;
  });
}

/** Most events have no handler in the active states, which XState keeps in `_nodes`. For those, XState need not be asked, nor the clock be watched. */
const mayHandle = ({ _nodes }: AnyMachineSnapshot, { type }: EventObject): boolean =>
  _nodes.some(({ transitions }) => transitions.has(type) || [...transitions.keys()].some((key) => key.includes('*')));

const areAlike = (one: ChartReaction | null, other: ChartReaction | null): boolean =>
  one?.target === other?.target && JSON.stringify(one?.outputs) === JSON.stringify(other?.outputs);

/**
 * Throws `HiddenStateRefused` if an edited machine keeps a variable outside its context. Each entry has the edited
 * machine and the built-in one. Call this after all rows are computed, since it repeats only the steps that are known.
 */
export function refuseStateOutsideContext(
  edited: readonly (readonly [role: RoleMachine, given?: AnyStateMachine])[],
): void {
  const problem = hiddenStateIn(edited.map(([role, given]) => chartStatesOf(role).computed(given)));
  if (problem !== undefined) throw new HiddenStateRefused(problem);
}

export class ChartStates {
  readonly initial: ChartState;
  private readonly source: RoleMachine;
  private readonly byKey = new Map<string, ChartState>();
  /** By key, and then by `shapeOf`: the snapshots that have objects in their context. The first is that of the state. */
  private readonly sameKeySnapshots = new Map<string, Map<string, SameKeySnapshot>>();
  /** The actions that XState has run and the transitions that it has taken, in the step that is being computed. */
  private actions: Action[] = [];
  private taken: object[] = [];
  /** All transitions share this scope, because making one costs more than a transition. Its actor is never started. */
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

  /** Returns null if the state ignores the event. `event` is an index into the alphabet. */
  reaction(state: ChartState, event: number): ChartReaction | null {
    if (state.reactions[event] === undefined) {
      state.reactions[event] = this.react(state, event);
      this.compareSameKeySnapshots(state);
    }
    return state.reactions[event];
  }

  /** Returns the steps computed so far, for `hidden-state.ts` to repeat. `given` is the machine before the edits. */
  computed(given?: AnyStateMachine): ComputedMachine {
    const { role, alphabet } = this.source;
    const states = [...this.byKey.values()];
    const steps = states.flatMap((state) =>
      state.reactions.flatMap((first, number) => {
        const event = alphabet[number] as EventObject;
        if (first === undefined || !mayHandle(state.snapshot, event)) return [];
        const where = (): string => `${role}: ${state.key} on ${eventKey(event)}`;
        return {
          snapshot: state.snapshot,
          event,
          where,
          isSameAgain: () => areAlike(first, this.react(state, number)),
        };
      }),
    );
    const taken = new Set(states.flatMap(({ reactions }) => reactions.flatMap((reaction) => reaction?.taken ?? [])));
    return { steps, given, wasTaken: (transition) => taken.has(transition) };
  }

  private react({ key, snapshot }: ChartState, number: number): ChartReaction | null {
    const { role, alphabet } = this.source;
    const event = alphabet[number];
    if (event === undefined) throw new RangeError(`${role}: no event ${number}`);
    if (!mayHandle(snapshot, event)) return null;
    const after = this.checkedAfter(snapshot, key, event);
    if (after === undefined) return null;
    const outputs = this.actions.map(({ type, params }): Output => {
      if (!(OUTPUT_TYPES as readonly string[]).includes(type))
        throw new MachineRefused(`${role}: ${key} on ${eventKey(event)} runs "${type}"`);
      return { type, ...(params as object) } as unknown as Output;
    });
    const { taken } = this;
    return { target: this.stateOf(after), outputs, taken };
  }

  /**
   * Like `after`, but refuses a step that reads the clock or `Math.random()`. A machine of a draft has no side effects,
   * so such a reading could only go into the step's result.
   */
  private checkedAfter(snapshot: AnyMachineSnapshot, key: string, event: EventObject): AnyMachineSnapshot | undefined {
    const { value, read } = watchingClockAndRandom(() => this.after(snapshot, key, event));
    if (read[0] === undefined) return value;
    throw new MachineRefused(`${this.source.role}: ${key} on ${eventKey(event)}: ${nondeterminismText(read[0])}`);
  }

  /** Throws if two snapshots with this state's key react differently to an event whose reaction is computed. */
  private compareSameKeySnapshots(state: ChartState): void {
    const sameKeySnapshots = this.sameKeySnapshots.get(state.key);
    if (sameKeySnapshots === undefined || sameKeySnapshots.size < 2) return;
    for (const variant of [...sameKeySnapshots.values()].slice(1))
      for (const [event, reaction] of state.reactions.entries()) {
        if (reaction === undefined || variant.compared.has(event)) continue;
        variant.compared.add(event);
        const other = this.react({ ...state, snapshot: variant.snapshot }, event);
        if (areAlike(other, reaction)) continue;
        const on = eventKey(this.source.alphabet[event] as EventObject);
        throw new MachineRefused(
          `${this.source.role}: ${state.key} on ${on}: it depends on the order of keys or on the identity of objects, which a state does not keep: use a list, or compare contents`,
        );
      }
  }

  /**
   * Returns the snapshot after the event, or undefined if the event is ignored. It also fills `actions` and `taken`. An
   * error of a guard or action is reported as a mistake in the draft.
   */
  private after(snapshot: AnyMachineSnapshot, key: string, event: EventObject): AnyMachineSnapshot | undefined {
    const { role, machine } = this.source;
    this.actions = [];
    this.taken = [];
    try {
      return snapshot.status === 'active' && snapshot.can(event)
        ? machine.transition(snapshot, event, this.scope)
        : undefined;
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      throw new MachineRefused(`${role}: ${key} on ${eventKey(event)}: ${reason}`);
    }
  }

  private stateOf(snapshot: AnyMachineSnapshot): ChartState {
    const key = stateKey(snapshot);
    /** This is checked before the look-up, because a NaN or a Set would have the key of another state. */
    const bad = snapshotViolations(snapshot as never);
    if (bad.length > 0) throw new MachineRefused(`${this.source.role}: ${key}: ${bad.join('; ')}`);
    const state = this.byKey.getOrInsertComputed(key, () => ({
      key,
      tags: new Set<string>(snapshot.tags),
      snapshot,
      reactions: [],
    }));
    const shape = shapeOf(snapshot.context);
    if (shape !== undefined && this.sameKeySnapshots.get(key)?.has(shape) !== true) {
      const sameKeySnapshots = this.sameKeySnapshots.get(key) ?? new Map<string, SameKeySnapshot>();
      this.sameKeySnapshots.set(key, sameKeySnapshots.set(shape, { snapshot, compared: new Set() }));
      this.compareSameKeySnapshots(state);
    }
    return state;
  }
}

/** Returns the JSON of [value, context, status], with the fields of each object sorted by UTF-16 code units. */
export function stateKey(snapshot: Pick<AnyMachineSnapshot, 'value' | 'context' | 'status'>): string {
  return JSON.stringify(sorted([snapshot.value, snapshot.context, snapshot.status]));
}

function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
  return Object.fromEntries(entries.map(([name, item]) => [name, sorted(item)]));
}
