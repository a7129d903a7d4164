// Proves the claims of safety for any number of children, by view abstraction.
//
// A state of a composite has a shared part (the head, the operator and the store), and for each child the
// child, its leg, and the messages that the two have sent. A view is the shared part with one child and its
// leg. A set of views *covers* a state if, for each child, it has that child's view with at least that
// child's messages. `Invariant` finds a set that covers every reachable state, for every number of children.
//
// The proof is by induction on the run. The set has the initial views of a required and of an optional
// child, so it covers each initial state. Now take any step from a covered state, and any child C. One of
// the four cases in `movesFrom` leads from C's view before the step to C's view after the step. The set is
// closed under these moves, so it covers the next state. No case depends on the number of children.
import { limitedCounter, type Messages, type Model, stateOf } from './model.ts';
import { type ChildMemory, type SafetyClaim, violations } from './monitors.ts';
import {
  type CheckedParty,
  type LegStep,
  legAfterOrders,
  legSteps,
  type PartyStep,
  partySteps,
  type Store,
} from './steps.ts';
import type { Fold } from './tables.ts';

interface Shared {
  readonly head: CheckedParty;
  readonly operator: CheckedParty;
  readonly store: Store;
  /** These are the views with this shared part, by their child and their leg. */
  readonly views: Map<CheckedParty, Map<number, View>>;
  /** Some required child has each of these tags in one of these views. */
  readonly tags: Set<string>;
  /** A step of the child in one of these views leads to each of these shared parts. */
  readonly afterChildSteps: Set<Shared>;
}

export interface View {
  readonly shared: Shared;
  readonly child: CheckedParty;
  readonly leg: number;
  /** These are all messages that may have been sent. A message only ever enables steps, so a larger set loses no run. */
  sent: Messages;
}

/** A move is what one step of the composite makes of a view. */
interface Move {
  readonly to: View;
  readonly sends: Messages;
  readonly isFault: boolean;
  /** This is the step itself, if the view's child, the head or the operator takes it. */
  readonly step: PartyStep | null;
}

/** Returns the entry of a map, which is made on first use. */
function entry<Key, Entry>(map: Map<Key, Entry>, key: Key, make: () => Entry): Entry {
  const known = map.get(key);
  if (known !== undefined) return known;
  const made = make();
  map.set(key, made);
  return made;
}

const newMap = <Key, Entry>(): Map<Key, Entry> => new Map();

function tagsOf(model: Model, { child, leg }: View): string[] {
  return [...stateOf(model.machines.child, child.state).tags, ...stateOf(model.machines.leg, leg).tags];
}

/**
 * Tests only what follows from the fold for every number n ≥ 1 of required children, and so returns true
 * whenever the fold holds in a covered state with this view. What all children must have, the view's own
 * child must have. What some required child must have, some view with the same shared part must show.
 */
function mayHold(model: Model, { tags, quantifier, needs, least, optionalTags }: Fold, view: View): boolean {
  const ownTags = tagsOf(model, view);
  const ownChildHas = (wanted: readonly string[]): boolean => wanted.some((tag) => ownTags.includes(tag));
  const someChildHas = (wanted: readonly string[]): boolean => wanted.some((tag) => view.shared.tags.has(tag));
  const isRequired = view.child.memory !== null;
  const demandsAll = quantifier.kind === 'all' && quantifier.except === 0;
  const demandsSome =
    demandsAll || quantifier.kind === 'some' || (quantifier.kind === 'at_least' && quantifier.count > 0);

  if (isRequired && demandsAll && !ownChildHas(tags)) return false;
  if (!isRequired && optionalTags && !ownChildHas(optionalTags)) return false;
  if (demandsSome && !someChildHas(tags)) return false;
  if (least && least.count > 0 && !someChildHas(least.tags)) return false;
  return needs.every((tag) => view.shared.tags.has(tag));
}

export class Invariant {
  readonly model: Model;
  readonly views: View[] = [];
  /** For each claim that may be violated, this has a view in which or from which that happens. */
  readonly obstacles = new Map<SafetyClaim, View>();

  /** The moves of these views may still lead out of the set. When none is left, the set is closed under all moves. */
  private readonly pending = new Set<View>();
  // Equal parties, stores and shared parts are one object each, so that maps can find them by identity.
  private readonly parties = new Map<string, CheckedParty>();
  private readonly stores = new Map<string, Store>();
  private readonly sharedParts = new Map<CheckedParty, Map<CheckedParty, Map<Store, Shared>>>();
  private readonly knownSteps = new Map<CheckedParty, Map<Store, PartyStep[]>>();
  private readonly knownLegSteps = new Map<number, LegStep[]>();
  private readonly countViews = limitedCounter(500_000, 'views');
  private readonly countSteps = limitedCounter(1_000_000, 'steps');
  private readonly countMoves = limitedCounter(100_000_000, 'moves');

  constructor(model: Model) {
    this.model = model;
    const initial = (machine: CheckedParty['machine'], memory: ChildMemory | null): CheckedParty =>
      this.party({ machine, state: 0, up: true, started: false, timers: [], access: null, memory });
    const store = this.store({ log: 0, writes: [], decision: null, someChildPosted: false });
    const shared = this.shared(initial('head', null), initial('operator', null), store);
    this.view(shared, initial('child', { phase: 'fresh', everPromised: false, promise: 'none' }), 0);
    this.view(shared, initial('child', null), 0);

    // The loop also visits the views that become pending while it runs.
    for (const view of this.pending) {
      this.pending.delete(view);
      this.expand(view);
    }
  }

  /** Lists the moves from a view, and adds the views to which they lead. */
  movesFrom(view: View): Move[] {
    const { shared, child, leg } = view;
    const { head, operator, store } = shared;
    const moves: Move[] = [];
    const canArrive = (message: Messages): boolean => (view.sent & message) === message;

    // 1. The view's own child takes a step, which reads and changes only that child and the store.
    for (const step of this.stepsOf(child, store)) {
      if (!canArrive(step.receives)) continue;
      const to = this.view(this.shared(head, operator, step.store), step.party, leg);
      moves.push({ to, sends: step.sends, isFault: step.isFault, step });
    }
    // 2. The view's own leg takes a step.
    for (const step of head.up ? this.stepsOfLeg(leg) : []) {
      if (!canArrive(step.receives)) continue;
      moves.push({ to: this.view(shared, child, step.leg), sends: step.sends, isFault: step.isFault, step: null });
    }
    // 3. The head or the operator takes a step, or a late write arrives. Each leg obeys the orders by itself.
    for (const step of this.stepsOf(head, store)) {
      if (step.fold && !mayHold(this.model, step.fold, view)) continue;
      const reaction = legAfterOrders(this.model, leg, child.memory !== null, step.orders);
      const to = this.view(this.shared(step.party, operator, step.store), child, reaction.leg);
      moves.push({ to, sends: reaction.sends, isFault: step.isFault, step });
    }
    for (const step of this.stepsOf(operator, store)) {
      const to = this.view(this.shared(head, step.party, step.store), child, leg);
      moves.push({ to, sends: 0n, isFault: step.isFault, step });
    }
    // 4. Another child takes a step. Its view is in the set, with the same shared part, so case 1 has found
    // the new shared part. The step of another leg changes nothing in this view, and needs no move.
    for (const next of shared.afterChildSteps) {
      moves.push({ to: this.view(next, child, leg), sends: 0n, isFault: false, step: null });
    }
    return moves;
  }

  /**
   * Closes the set under the moves from one view, and looks for violations.
   *
   * No violation is missed. A violation involves only the shared memory and one child. Between two steps,
   * it shows in that child's view. Within a step, the monitors judge the shared memory and the acting child
   * after each observation. Any other child keeps its phase during the step, and `someChildPosted` stays
   * true, so a violation that involves such a child still shows in its view after the step.
   */
  private expand(view: View): void {
    const { shared, child } = view;
    const blame = (claim: SafetyClaim): View => entry(this.obstacles, claim, () => view);
    violations(shared.store, child.memory).forEach(blame);
    const moves = this.movesFrom(view);
    this.countMoves(moves.length);
    for (const { to, sends, step } of moves) {
      step?.violated.forEach(blame);
      const sent = to.sent | view.sent | sends;
      if (sent !== to.sent) {
        to.sent = sent;
        this.pending.add(to);
      }
      if (step?.party.machine === 'child' && to.shared !== shared && !shared.afterChildSteps.has(to.shared)) {
        shared.afterChildSteps.add(to.shared);
        this.revisit(shared);
      }
    }
  }

  /** The moves from a view depend on the view's messages, and on what is known of its shared part. */
  private revisit(shared: Shared): void {
    for (const byLeg of shared.views.values()) for (const view of byLeg.values()) this.pending.add(view);
  }

  private view(shared: Shared, child: CheckedParty, leg: number): View {
    return entry(entry(shared.views, child, newMap<number, View>), leg, () => {
      const view = { shared, child, leg, sent: 0n };
      this.countViews(1);
      this.views.push(view);
      this.pending.add(view);
      const newTags = child.memory ? tagsOf(this.model, view).filter((tag) => !shared.tags.has(tag)) : [];
      for (const tag of newTags) shared.tags.add(tag);
      if (newTags.length > 0) this.revisit(shared);
      return view;
    });
  }

  private shared(head: CheckedParty, operator: CheckedParty, store: Store): Shared {
    const byOperator = entry(this.sharedParts, head, newMap<CheckedParty, Map<Store, Shared>>);
    const byStore = entry(byOperator, operator, newMap<Store, Shared>);
    return entry(byStore, store, () => {
      return { head, operator, store, views: new Map(), tags: new Set(), afterChildSteps: new Set() };
    });
  }

  private party(party: CheckedParty): CheckedParty {
    return entry(this.parties, JSON.stringify(party), () => party);
  }

  private store(store: Store): Store {
    return entry(this.stores, JSON.stringify(store), () => store);
  }

  private stepsOf(party: CheckedParty, store: Store): PartyStep[] {
    return entry(entry(this.knownSteps, party, newMap<Store, PartyStep[]>), store, () => {
      const steps = partySteps(this.model, party, store);
      this.countSteps(steps.length);
      return steps.map((step) => ({ ...step, party: this.party(step.party), store: this.store(step.store) }));
    });
  }

  private stepsOfLeg(leg: number): LegStep[] {
    return entry(this.knownLegSteps, leg, () => {
      const steps = legSteps(this.model, leg);
      this.countSteps(steps.length);
      return steps;
    });
  }
}

export function describeView({ machines }: Model, { shared, child, leg }: View): string {
  const state = (machine: keyof typeof machines, index: number): string => {
    const { name } = stateOf(machines[machine], index);
    return `${index} (${name.length > 40 ? `${name.slice(0, 40)}...` : name})`;
  };
  const party = ({ up, machine, state: index }: CheckedParty): string =>
    `${up ? 'up' : 'down'} in state ${state(machine, index)}`;
  const whichChild = child.memory ? `a required child in the phase "${child.memory.phase}"` : 'an optional child';
  return (
    `the decision is ${shared.store.decision ?? 'open'}, ${shared.store.someChildPosted ? 'some' : 'no'} child has posted, ` +
    `the head is ${party(shared.head)}, and ${whichChild} is ${party(child)}, with its leg in state ${state('leg', leg)}`
  );
}

/** Says why a claim of safety is not proved, or returns null if it is proved. */
export function whyNotSafe({ model, views, obstacles }: Invariant, claim: SafetyClaim): string | null {
  const obstacle = obstacles.get(claim);
  if (obstacle) return `It may be violated in, or one step after, a state in which ${describeView(model, obstacle)}.`;
  if (claim === 'NO-TIMEOUT-RELEASE') {
    const mayTimeOut = ({ child }: View): boolean =>
      child.memory !== null && child.memory.promise !== 'none' && child.timers.length > 0;
    return views.some(mayTimeOut) ? null : 'It holds only vacuously, since no timer fires during a promise.';
  }
  const mayPost = views.some((view) => view.shared.store.someChildPosted);
  return mayPost ? null : 'It holds only vacuously, since no required child ever posts.';
}
