/**
 * The state space of an assembly is the entry to this folder. It interns global and local states, which connects the two
 * forms of a state: searches store vectors of ids, and actions work on the values behind those ids. It has the initial
 * state, and gives the actions that are enabled for a global state or for one child.
 */
import { NO_PROPERTIES, type PropertySet } from '../../../properties/property-set.ts';
import type { Assembly } from '../assembly.ts';
import { END_WITH_COORDINATOR } from '../observer.ts';
import { DeadMessages } from '../reductions/dead-messages.ts';
import { NO_MESSAGES } from '../state/channel.ts';
import { Interner } from '../state/interner.ts';
import { type GlobalState, keyOfGlobalState, keyOfLocalState, type LocalState, NO_ACCESS } from '../state/state.ts';
import { globalIdIn, localIdsIn, type StateVector, vectorOf } from '../state/state-vector.ts';
import { NO_TIMERS } from '../state/timers.ts';
import type { Action } from './action.ts';
import { ChildActions } from './child-actions.ts';
import type { FollowUp } from './follow-ups.ts';
import { GlobalActions } from './global-actions.ts';
import { Machines } from './machines.ts';
import type { PartialStep } from './partial-step.ts';
import { Reactions } from './reactions.ts';
import { type DueTrigger, Triggers } from './triggers.ts';

/** The reductions that change the states themselves. The others are options of a search. */
export interface Reductions {
  /** Whether to remove the messages to which no machine will react any more (`reductions/dead-messages.ts`). */
  readonly deadMessages: boolean;
}

const ALL_PROPERTIES: PropertySet = ~NO_PROPERTIES;

export class StateSpace {
  readonly assembly: Assembly;
  readonly reductions: Reductions;
  readonly machines: Machines;
  readonly reactions: Reactions;
  readonly globalActions: GlobalActions;
  readonly childActions: ChildActions;
  readonly triggers: Triggers;
  readonly globals: Interner<GlobalState>;
  readonly locals: Interner<LocalState>;
  private readonly deadMessages: DeadMessages | undefined;
  private readonly initialGlobalId: number;
  private readonly initialLocalIds: readonly number[];

  constructor(assembly: Assembly, { deadMessages }: Reductions = { deadMessages: false }) {
    const machines = new Machines(assembly);
    this.assembly = assembly;
    this.reductions = { deadMessages };
    this.machines = machines;
    this.reactions = new Reactions(machines);
    this.deadMessages = deadMessages ? new DeadMessages(machines) : undefined;
    this.globalActions = new GlobalActions(this.reactions);
    this.childActions = new ChildActions(this.reactions);
    this.triggers = new Triggers(machines);
    this.globals = new Interner(keyOfGlobalState, (global, id) => this.triggers.addGlobal(global, id));
    this.locals = new Interner(keyOfLocalState, (local, id) => this.triggers.addLocal(local, id));
    this.initialGlobalId = this.globals.idOf(initialGlobalState(machines));
    this.initialLocalIds = machines.kindOfChild.map((kind) => this.locals.idOf(initialLocalState(machines, kind)));
  }

  /** Each access gives a new vector. */
  get initial(): StateVector {
    return vectorOf(this.initialGlobalId, this.initialLocalIds);
  }

  globalStateIn(state: StateVector): GlobalState {
    return this.globals.get(globalIdIn(state));
  }

  /** Returns the local state of each child. */
  localStatesIn(state: StateVector): readonly LocalState[] {
    return localIdsIn(state).map((id) => this.locals.get(id));
  }

  actionsOfGlobal(globalId: number): readonly Action[] {
    return this.globalActions.enabledIn(this.beginGlobalStep(globalId));
  }

  actionsOfChild(globalId: number, localId: number): readonly Action[] {
    return this.childActions.enabledIn(this.beginStep(globalId, localId));
  }

  /** Applies a follow-up to one child. Returns undefined if the follow-up is not for that child. */
  afterFollowUp(followUp: FollowUp, globalId: number, localId: number): PartialStep | undefined {
    if (!this.reactions.isRecipient(followUp, this.locals.get(localId).kind)) return undefined;
    return this.reactions.applyFollowUp(this.beginStep(globalId, localId), followUp);
  }

  /** Returns the results of a head's reaction to a trigger. */
  afterTrigger({ head, event }: DueTrigger, globalId: number): readonly PartialStep[] {
    return this.reactions.reactToTrigger(this.beginGlobalStep(globalId), head, event);
  }

  globalIdAfter({ global }: PartialStep): number {
    return this.globals.idOf(global);
  }

  /** Dead messages are removed here, before the local state is interned. */
  localIdAfter({ global, local }: PartialStep): number {
    return this.locals.idOf(this.deadMessages === undefined ? local : this.deadMessages.removeFrom(local, global));
  }

  /** A state is closed if a run could end in it, and each of these properties would then hold. */
  isClosed(state: StateVector, properties = ALL_PROPERTIES): boolean {
    return this.globalStateIn(state).composites.every(({ memory }) => {
      // The monitors are asked for their verdicts as if the run ended now, with a coordinator that is up.
      const end = this.assembly.observer?.ended(memory, END_WITH_COORDINATOR);
      return end === undefined || ((end.violated | end.unjudged) & properties) === NO_PROPERTIES;
    });
  }

  /** Describes the global part of a state, for an error message. */
  describe(state: StateVector): string {
    const { heads, composites, budgetsUsed } = this.globalStateIn(state);
    const { machines } = this;
    return [
      ...heads.map((head) => machines.head.keys[head.state]),
      ...composites.map(({ log }) => machines.log.keys[log]),
      ...Object.keys(this.assembly.budgets).map((name, index) => `${name} ${budgetsUsed[index]}`),
    ].join(' | ');
  }

  private beginStep(globalId: number, localId: number): PartialStep {
    return this.machines.beginStep(this.globals.get(globalId), this.locals.get(localId));
  }

  /** A step that is about no child neither reads nor changes its local state, so any local state will do. */
  private beginGlobalStep(globalId: number): PartialStep {
    return this.beginStep(globalId, this.initialLocalIds[0] as number);
  }
}

function initialGlobalState({ assembly, compositeCount, head, log, operator }: Machines): GlobalState {
  const memory = assembly.observer?.initialMemory ?? 0;
  return {
    heads: Array.from({ length: assembly.heads }, () => ({
      state: head.initial,
      timers: NO_TIMERS,
      pending: NO_ACCESS,
      down: false,
      started: false,
    })),
    composites: Array.from({ length: compositeCount }, () => ({ log: log.initial, revoked: false, memory })),
    operator: operator?.initial ?? 0,
    orphanedWrites: [],
    budgetsUsed: Object.keys(assembly.budgets).map(() => 0),
    logDown: false,
    roles: 0,
    history: 0,
  };
}

function initialLocalState({ assembly, kinds, leg, child }: Machines, kind: number): LocalState {
  return {
    kind,
    legs: Array.from({ length: assembly.heads }, () => leg.initial),
    child: kinds[kind]?.start ?? child.initial,
    toChild: NO_MESSAGES,
    toLeg: NO_MESSAGES,
    timers: NO_TIMERS,
    pending: NO_ACCESS,
    down: false,
    revoked: false,
    memory: 0,
  };
}
