/**
 * Computes a machine's transitions with XState, but without an actor: no action is executed, no promise is invoked, and every action is recorded in
 * order. It patches a private copy of the machine, and passes a fake actor scope, so it depends on XState's internals. Each `invoke` is replaced by
 * the entry action INVOKED and the exit action ABANDONED.
 */
import { type AnyActorScope, type AnyMachineSnapshot, type AnyStateMachine, createActor, createMachine } from 'xstate';
import { nodesOf, transitionsOf } from '../../../model/system/chart.ts';
import type { PartyEvent } from '../../../model/system/model.ts';

/** A recorded action: one of XState's own, a plain function of the user (`exec`), or one of the three types below. */
export interface RecordedAction {
  readonly type: string;
  readonly params: {
    readonly event?: PartyEvent;
    readonly id?: string;
    readonly delay?: number;
    readonly sendId?: string;
    readonly context?: object;
    readonly input?: unknown;
  };
  readonly exec?: unknown;
}

export const [INVOKED, ABANDONED, ASSIGNED] = ['xstate.invoked', 'xstate.abandoned', 'xstate.assign'];

export interface RecordedMachineStep {
  readonly snapshot: AnyMachineSnapshot;
  readonly actions: readonly RecordedAction[];
}

interface Microstep {
  readonly snapshot: AnyMachineSnapshot;
  readonly _transitions: readonly unknown[];
}

interface StepData {
  readonly context: object;
  readonly event: PartyEvent;
}

type ComputedInput = (given: StepData & { readonly self: unknown }) => unknown;

type Resolve = (...given: readonly unknown[]) => readonly [AnyMachineSnapshot, unknown, (readonly unknown[])?];

/** More transitions without an event in a row than this are taken for a loop. */
const MAX_MICROSTEPS = 1000;

export class RecordingMachine {
  readonly machine: AnyStateMachine;
  /** The ids of the states that were entered, and the transition objects that were taken. */
  readonly reached = new Set<unknown>();
  /** The context before any entry action. */
  readonly firstContext: object;
  private readonly scope: AnyActorScope;
  private readonly input: unknown;
  private actions: RecordedAction[] = [];
  /** The snapshot at which the current step has begun. */
  private before: AnyMachineSnapshot | undefined;

  /** With `seesAssigns`, each `assign` is recorded too, with the context after it. A crash inside a step needs that. */
  constructor({ config, implementations }: AnyStateMachine, id: string, input: unknown, seesAssigns: boolean) {
    const watched = (action: unknown): unknown => (seesAssigns ? this.watched(action) : action);
    const actions = Object.fromEntries(
      Object.entries(implementations.actions).map(([name, each]) => [name, watched(each)]),
    );
    this.machine = createMachine(
      { ...config, options: { maxIterations: MAX_MICROSTEPS } } as never,
      { ...implementations, actions } as never,
    );
    for (const node of nodesOf(this.machine.root)) {
      const invoked = node.invoke.map(({ id, input }) => ({
        type: INVOKED,
        params: (given: StepData) => ({
          id,
          input: typeof input === 'function' ? this.computeInput(input as ComputedInput, given) : input,
        }),
      }));
      const abandoned = node.invoke.map(({ id }): RecordedAction => ({ type: ABANDONED, params: { id } }));
      Object.assign(node, {
        entry: [...node.entry.map(watched), ...invoked],
        exit: [...node.exit.map(watched), ...abandoned],
      });
      Object.defineProperty(node, 'invoke', { value: [] });
      for (const transition of [...transitionsOf(node), ...(node.type === 'compound' ? [node.initial] : [])])
        Object.assign(transition, { actions: transition.actions.map(watched) });
    }
    const self = Object.assign(createActor(createMachine({})), {
      getSnapshot: () => this.before,
      send: () => {
        throw new TypeError('self.send() cannot be played: use raise()');
      },
    });
    const ignore = (): void => {};
    const inert = { defer: ignore, logger: ignore, stopChild: ignore, emit: ignore, id, sessionId: '' };
    const actionExecutor = (action: RecordedAction): void => void this.actions.push(action);
    const _sendInspectionEvent = ({ snapshot, _transitions }: Microstep): void => {
      for (const node of snapshot._nodes) this.reached.add(node.id);
      for (const transition of _transitions) this.reached.add(transition).add(Object(transition).source.id);
    };
    this.scope = {
      ...inert,
      self,
      system: { ...self.system, _sendInspectionEvent },
      actionExecutor,
    } as unknown as AnyActorScope;
    this.input = input;
    this.firstContext = createMachine({ context: config.context } as never).getInitialSnapshot(
      this.scope as never,
      input,
    ).context;
  }

  /** Starts the machine. `context` replaces the machine's own first context. */
  begin(context?: object): RecordedMachineStep {
    const { machine } = this;
    const own = machine.config;
    this.actions = [];
    this.before = undefined;
    if (context !== undefined) machine.config = { ...own, context };
    const snapshot = machine.getInitialSnapshot(this.scope, this.input) as AnyMachineSnapshot;
    machine.config = own;
    if (snapshot.status === 'error') throw snapshot.error;
    for (const node of snapshot._nodes) this.reached.add(node.id);
    return this.stepTo(snapshot);
  }

  take(before: AnyMachineSnapshot, event: PartyEvent): RecordedMachineStep {
    this.actions = [];
    this.before = before;
    return this.stepTo(this.machine.transition(before, event, this.scope) as AnyMachineSnapshot);
  }

  private stepTo(snapshot: AnyMachineSnapshot): RecordedMachineStep {
    if (Object.keys(snapshot.children).length > 0)
      throw new TypeError('it spawns an actor: make that a role, and send it messages');
    return { snapshot, actions: this.actions };
  }

  /**
   * Computes a promise's `input`, since one that throws stops its machine. The function gets plain copies, since a field that it only passes on may
   * be absent.
   */
  private computeInput(input: ComputedInput, { context, event }: StepData): unknown {
    try {
      return input({ context: { ...context }, event: { ...event }, self: this.scope.self });
    } catch (error) {
      const isOutputUnknown = event.type.startsWith('xstate.done.actor.') && !('output' in event);
      if (!isOutputUnknown) throw error;
      return undefined;
    }
  }

  /** Wraps a built-in action of XState, so that an `assign` is recorded, also inside `enqueueActions`. */
  private watched(action: unknown): unknown {
    const { resolve, type } = Object(action) as { readonly resolve?: Resolve; readonly type?: string };
    if (typeof action !== 'function' || resolve === undefined) return action;
    const recording: Resolve = (...given) => {
      const [snapshot, params, enqueued] = resolve(...given);
      if (type === ASSIGNED) this.actions.push({ type, params: { context: snapshot.context } });
      return [snapshot, params, (enqueued ?? []).map((each) => this.watched(each))];
    };
    return Object.assign(() => {}, action, { resolve: recording });
  }
}
