/**
 * Makes a user's XState machine the `Behaviour` of one party: its reactions to events, crashes and restarts. States are interned by a text key, and
 * hold frozen copies of their data. The engine caches each reaction, so `checked` computes it again in other ways, to see that only state and event
 * decide it. Those ways are plain XState in place of the fast path, other orders of Sets and keys, and the *originals*, which are the objects that
 * the machine itself has made.
 */

import type { AnyMachineSnapshot } from 'xstate';
import type { ComputedMachine } from '../../../model/machine/hidden-state.ts';
import { actionOf, namedTransitions, nodesOf, pathOf, RESTART } from '../../../model/system/chart.ts';
import { dataText, eventText, withPartiesRenamed } from '../../../model/system/data.ts';
import type { Behaviour, BehaviourReaction, PartyEvent, PartyOutput, StateView } from '../../../model/system/model.ts';
import { countOfOtherOrders, reorderedFields } from '../../../model/system/other-orders.ts';
import { AFTER_EVENT_PREFIX, type MachineParty, outputsOf, skippedAction } from './action-outputs.ts';
import { ConstantObjects } from './constant-objects.ts';
import { assignedOnFastPath } from './fast-path.ts';
import { promiseEndedBy, refuseGuardOnUnlistedError } from './invocations.ts';
import {
  type Context,
  keySuffixOf,
  type MachineState,
  NOTHING_RUNNING,
  type Running,
  type TimerStart,
  UNSTARTED,
  withContext,
} from './machine-state.ts';
import { hasObjects, withObjectsOf } from './object-identity.ts';
import { ReactionChecks, reactionText } from './reaction-checks.ts';
import { ABANDONED, INVOKED, type RecordedMachineStep, RecordingMachine } from './recording-machine.ts';
import { viewOf } from './state-view.ts';
import { type ResultTest, type StepResult, sameAs } from './step-results.ts';
import { StepSamples } from './step-samples.ts';
import { countOfObjectReads, refusingUnknownFields } from './strict-data.ts';
import { prefixesOf } from './torn-steps.ts';

/** An event as a machine gets it, the number of other orders of its data, and a cache of the event in those orders. */
interface PreparedEvent {
  readonly strict: PartyEvent;
  readonly orders: number;
  readonly reordered: PartyEvent[];
}

/** Another way to compute a reaction. A number means the event's data in the other order with that number. */
type Variant = 'by XState' | 'with originals' | number;

function eventIn(
  variant: Variant | undefined,
  from: MachineState,
  event: PartyEvent,
  given: PreparedEvent,
): PartyEvent {
  if (variant === undefined || variant === 'by XState') return given.strict;
  if (variant === 'with originals')
    return refusingUnknownFields(withObjectsOf(from.originals ?? {}, event), event.type);
  given.reordered[variant] ??= Object.freeze(reorderedFields(event, variant));
  return given.reordered[variant];
}

/** In this many states of a party, each key of an object is tried in each position. Later only three are. */
const THOROUGH_STATES = 500;
/** If a crash can fall inside a party's start, the start becomes a step of its own, which this timer sets off. */
const BEGINS: TimerStart = { type: 'arm', timer: 'its start', ms: 0, event: { type: 'xstate.init' } };

export class MachineBehaviour implements Behaviour<MachineState> {
  private readonly party: MachineParty;
  private readonly recorder: RecordingMachine;
  private readonly checks: ReactionChecks;
  private readonly constants: ConstantObjects;
  private readonly known = new Map<string, MachineState>();
  private readonly events = new WeakMap<PartyEvent, PreparedEvent>();
  private readonly samples = new StepSamples();
  private first: BehaviourReaction<MachineState> | undefined;
  private started: MachineState | undefined;
  /** True while a reaction is being computed from the originals. */
  private followsOriginals = false;

  constructor(party: MachineParty) {
    this.party = party;
    this.recorder = new RecordingMachine(party.chart.machine, party.id, party.input, party.atomic === false);
    this.checks = new ReactionChecks(party.seen);
    this.constants = new ConstantObjects(party.chart, this.recorder.firstContext);
    party.seen.reached.push(this.recorder.reached);
    party.seen.fields.noteFirstContext(this.recorder.firstContext);
  }

  start(): BehaviourReaction<MachineState> {
    if (this.first !== undefined) return this.first;
    const { recorder } = this;
    this.first = this.checked(undefined, 'its start', () =>
      this.reactionOf(NOTHING_RUNNING, recorder.begin()),
    ) as BehaviourReaction<MachineState>;
    if (this.party.atomic === true) return this.first;
    this.started = this.first.state;
    const { snapshot } = this.started;
    const state = this.stateOf({ ...snapshot, context: recorder.firstContext }, UNSTARTED);
    if (this.react(state, BEGINS.event)?.torn !== undefined) this.first = { state, outputs: [BEGINS] };
    return this.first;
  }

  react(state: MachineState, event: PartyEvent): BehaviourReaction<MachineState> | undefined {
    const given = this.preparedEvent(event);
    /** No order can matter to a step whose own code has read only numbers and strings. */
    let maySeeOrder = state.isUnstarted || this.hasOrderedFields(state.fields);
    let first:
      | { readonly result: StepResult; readonly reaction: BehaviourReaction<MachineState> | undefined }
      | undefined;
    let isLikeFirst: ResultTest | undefined;
    const compute = (context?: Context, variant?: Variant): BehaviourReaction<MachineState> | undefined => {
      /** With the originals the first result is not reused, since the next state has to record its own originals. */
      const mayReuse = !this.party.keepsOrder && variant !== 'with originals';
      if (first !== undefined && mayReuse)
        isLikeFirst ??= sameAs(first.result, (first.reaction?.state ?? state).fields);
      const needsXState = variant === 'by XState' || (first?.result !== undefined && !('assigned' in first.result));
      const readsBefore = countOfObjectReads();
      const result = this.resultOf(state, context, eventIn(variant, state, event, given), needsXState);
      maySeeOrder ||= countOfObjectReads() > readsBefore;
      if (mayReuse && isLikeFirst?.(result) === true) return first?.reaction;
      const reaction = result && this.reactionTo(withContext(state, context), event, result);
      first ??= { result, reaction };
      return reaction;
    };
    const reaction = this.checked(state, event, compute, given.orders, () => maySeeOrder);
    this.samples.note(state, event, reaction);
    return reaction;
  }

  /** Returns sample steps that can be repeated, for the check that the machine keeps no state outside its context. */
  computed(): ComputedMachine {
    const steps = this.samples.all.map(({ state, event, reaction }) => ({
      snapshot: state.snapshot,
      event: this.preparedEvent(event).strict,
      where: () => this.describeStep(state, event),
      isSameAgain: () => {
        const result = this.resultOf(state, undefined, this.preparedEvent(event).strict, false);
        return reactionText(result && this.reactionTo(state, event, result)) === reactionText(reaction);
      },
    }));
    return { steps, wasTaken: (transition) => this.recorder.reached.has(transition) };
  }

  /** Says whether a message waits. It does if no transition takes it, or only `enqueueActions` that change and send nothing. */
  defers(state: MachineState, event: PartyEvent): boolean {
    if (state.isUnstarted || !this.party.waits) return state.isUnstarted;
    const { machine } = this.recorder;
    const reaction = this.react(state, event);
    if (state.snapshot.status !== 'active') return false;
    if (reaction !== undefined && (reaction.state.key !== state.key || reaction.outputs.length > 0)) return false;
    const isComputed = (action: unknown): boolean => actionOf(machine, action)?.collect !== undefined;
    return machine
      .getTransitionData(state.snapshot, event)
      .every(({ actions }) => actions.length > 0 && actions.every(isComputed));
  }

  crash(state: MachineState): BehaviourReaction<MachineState> {
    if (this.party.durable === true) return { state, outputs: [] };
    const fresh = (this.first as BehaviourReaction<MachineState>).state;
    const kept = this.keepsState ? state : fresh;
    /** A machine that resumes does not run its entry actions again, so it has lost what they have assigned. */
    const reset = this.keepsState ? this.recorder.firstContext : fresh.snapshot.context;
    const context = { ...reset, ...this.durableOf(state) };
    return { state: this.stateOf({ ...kept.snapshot, context }, kept), outputs: [] };
  }

  /** A machine that has lost its state starts anew, with what is left of its context. Then it gets RESTART. */
  restart(state: MachineState): BehaviourReaction<MachineState> {
    const { recorder } = this;
    return this.checked(state, RESTART, (given) => {
      const from = withContext(state, given);
      const resumes = this.keepsState && !from.isUnstarted;
      const context = { ...recorder.firstContext, ...this.durableOf(from) };
      const back = resumes ? { snapshot: from.snapshot, actions: [] } : recorder.begin(this.strictContext(context));
      const { snapshot, actions } = this.stepByXState(
        { ...NOTHING_RUNNING, snapshot: back.snapshot },
        refusingUnknownFields({ type: RESTART }, RESTART),
      ) ?? { ...back, actions: [] };
      const reaction = this.reactionWithCrashes(from, { type: RESTART }, resumes ? from : NOTHING_RUNNING, {
        snapshot,
        actions: [...back.actions, ...actions],
      });
      return resumes ? { ...reaction, outputs: [...from.timers, ...reaction.outputs] } : reaction;
    }) as BehaviourReaction<MachineState>;
  }

  /** The context before any entry action. */
  get firstContext(): object {
    return this.recorder.firstContext;
  }

  /** Empties the cache of states, between two steps of one long run. States that the caller holds stay valid, but an equal one is then another object. */
  forgetStates(): void {
    this.known.clear();
  }

  key({ key }: MachineState): string {
    return key;
  }

  renamed(state: MachineState, names: ReadonlyMap<string, string>): MachineState {
    return this.stateOf({ ...state.snapshot, context: withPartiesRenamed(state.fields, names) }, state);
  }

  coverage(): ReturnType<NonNullable<Behaviour['coverage']>> {
    const nodes = nodesOf(this.recorder.machine.root);
    const states = nodes.slice(1).filter(({ type }) => type !== 'history');
    return {
      states: new Map(states.map((node) => [pathOf(node), this.recorder.reached.has(node.id)])),
      transitions: new Map(
        nodes.flatMap(namedTransitions).map(({ name, transition }) => [name, this.recorder.reached.has(transition)]),
      ),
    };
  }

  view(state: MachineState): StateView {
    return {
      ...viewOf(state.snapshot, this.party),
      ...(state.orders > 0 && { reordered: () => this.reordered(state) }),
      ...(state.originals && { originals: () => this.originalsOf(state) }),
      ...(state.isUnstarted && { started: () => this.view(this.started as MachineState) }),
    };
  }

  private get keepsState(): boolean {
    return this.party.durable === true || this.party.durable.includes('$state');
  }

  private durableOf({ snapshot }: MachineState): object {
    const { durable } = this.party;
    return Object.fromEntries(
      Object.entries(snapshot.context).filter(([field]) => durable === true || durable.includes(field)),
    );
  }

  private preparedEvent(event: PartyEvent): PreparedEvent {
    let given = this.events.get(event);
    if (given === undefined) {
      given = { strict: refusingUnknownFields(event, event.type), orders: this.ordersOf(event), reordered: [] };
      this.events.set(event, given);
    }
    return given;
  }

  private resultOf(
    from: MachineState,
    context: Context | undefined,
    event: PartyEvent,
    needsXState: boolean,
  ): StepResult {
    if (from.isUnstarted) return event.type === BEGINS.event.type ? this.recorder.begin() : undefined;
    const data = { context: context ?? from.snapshot.context, fields: context ?? from.fields };
    const assigned = needsXState ? undefined : assignedOnFastPath(from.snapshot, event, this.recorder.reached, data);
    if (assigned === undefined) return this.stepByXState(withContext(from, context), event);
    return assigned === null ? undefined : { assigned };
  }

  private reactionTo(
    from: MachineState,
    event: PartyEvent,
    result: NonNullable<StepResult>,
  ): BehaviourReaction<MachineState> {
    if ('assigned' in result) {
      const context = { ...from.fields, ...result.assigned };
      const next = this.known.get(`${from.value} ${dataText(context, this.party.keepsOrder)}${from.more}`);
      const isEnough = next !== undefined && !this.followsOriginals;
      return { state: isEnough ? next : this.stateOf({ ...from.snapshot, context }, from), outputs: [] };
    }
    if (from.isUnstarted) return this.reactionWithCrashes(from, event, NOTHING_RUNNING, result);
    const ended = promiseEndedBy(event);
    const running = ended === undefined ? from : { ...from, invoked: from.invoked.filter((each) => each !== ended) };
    return this.reactionWithCrashes(from, event, running, result);
  }

  private stepByXState(
    { snapshot, invoked }: Pick<MachineState, 'snapshot' | 'invoked'>,
    event: PartyEvent,
  ): RecordedMachineStep | undefined {
    const ended = promiseEndedBy(event);
    if (snapshot.status !== 'active' || (ended !== undefined && !invoked.includes(ended))) return undefined;
    if (ended !== undefined) refuseGuardOnUnlistedError(this.recorder.machine, snapshot, event);
    const step = this.recorder.take(snapshot, event);
    return step.snapshot === snapshot && step.actions.length === 0 && ended === undefined ? undefined : step;
  }

  /** Returns a step's reaction, with what a crash inside the step may leave (`torn`). A durable state is saved before all actions, or after them. */
  private reactionWithCrashes(
    from: MachineState,
    event: PartyEvent,
    running: Running,
    step: RecordedMachineStep,
  ): BehaviourReaction<MachineState> {
    const { atomic, seen } = this.party;
    const reaction = this.reactionOf(running, step);
    if (atomic === true) return reaction;
    const sends = reaction.outputs.filter(({ type }) => type === 'send');
    if (atomic === undefined) {
      if (sends.length === 0 || seen.writesAndSends !== undefined) return reaction;
      const saved = (state: MachineState): string =>
        dataText([this.durableOf(state), this.keepsState && state.snapshot.value]);
      if (saved(from) !== saved(reaction.state))
        seen.writesAndSends = from.isUnstarted ? 'its start' : `${event.type} in ${this.view(from).name}`;
      return reaction;
    }
    const torn = new Map<string, BehaviourReaction<MachineState>>();
    const beforeStep = this.crash(from);
    const beforeText = reactionText(beforeStep);
    let mayLeaveNoTrace = false;
    for (const { context, outputs, hasActed } of prefixesOf(from.snapshot.context, step.actions, this.party))
      for (const saved of [from, reaction.state]) {
        const left = { state: this.crash(this.stateOf({ ...saved.snapshot, context }, saved)).state, outputs };
        const text = reactionText(left);
        if (text === beforeText) mayLeaveNoTrace ||= hasActed;
        else torn.set(text, left);
      }
    /** A crash before the step leaves the message in the network. A crash inside it has used the message up. */
    if (mayLeaveNoTrace && 'from' in event) torn.set(beforeText, { ...beforeStep, leavesNoTrace: true });
    /** This result equals a crash after the step, which the engine has anyway. */
    torn.delete(reactionText({ ...this.crash(reaction.state), outputs: sends }));
    return torn.size === 0 ? reaction : { ...reaction, torn: [...torn.values()] };
  }

  private reactionOf(
    { timers, invoked }: Running,
    { snapshot, actions }: RecordedMachineStep,
  ): BehaviourReaction<MachineState> {
    if (snapshot.status === 'error')
      return { state: this.stateOf(snapshot, NOTHING_RUNNING), outputs: [], fails: true };
    const outputs: PartyOutput[] = [];
    for (const action of actions) {
      const { type, params } = action;
      if (type === INVOKED && invoked.includes(params.id as string))
        throw new TypeError(`XState starts the promise ${params.id} while it runs: leave its state first`);
      if (type === ABANDONED) invoked = invoked.filter((id) => id !== params.id);
      if (type === INVOKED) invoked = [...invoked, params.id as string];
      const skipped = skippedAction(action);
      if (skipped !== undefined) this.party.seen.plainActions.add(skipped);
      outputs.push(...outputsOf(action, this.party));
    }
    for (const output of outputs) {
      if (output.type !== 'arm' && output.type !== 'disarm') continue;
      timers = timers.filter(({ timer }) => timer !== output.timer);
      if (output.type === 'arm' && output.event.type.startsWith(AFTER_EVENT_PREFIX)) timers = [...timers, output];
    }
    const abandons = actions.flatMap(({ type, params }) => (type === ABANDONED ? (params.id as string) : []));
    const invokes = invoked.flatMap((id) => {
      const start = actions.findLast(({ type, params }) => type === INVOKED && params.id === id);
      return start === undefined ? [] : { id, input: start.params.input };
    });
    return {
      state: this.stateOf(snapshot, { timers, invoked, isUnstarted: false }),
      outputs,
      abandons,
      ...(invokes.length > 0 && { invokes }),
      ...(snapshot.status === 'done' && { isDone: true }),
    };
  }

  private stateOf(given: AnyMachineSnapshot, running: Running): MachineState {
    const { timers, invoked, isUnstarted } = running;
    const { keepsOrder, seen } = this.party;
    const more = keySuffixOf(given, running);
    const value = dataText(given.value);
    const key = `${value} ${dataText(given.context, keepsOrder)}${more}`;
    const known = this.known.get(key);
    if (known?.originals !== undefined && this.followsOriginals && !known.hasTrueOriginals)
      Object.assign(known, { originals: given.context, hasTrueOriginals: true });
    if (known !== undefined) return known;
    if (this.first === undefined) seen.fields.noteFirstContext(given.context);
    else seen.fields.checkAssigned(given.context);
    for (const node of given._nodes) seen.statesRestedIn.add(node.id);
    const context = this.constants.sealedContext(given.context, keepsOrder);
    const snapshot = { ...given, context: this.strictContext(context) };
    const state = {
      snapshot,
      fields: { ...context },
      key,
      value,
      more,
      timers,
      invoked,
      isUnstarted,
      orders: this.ordersOf(context) + Number(this.hasOrderedFields(context)),
      reordered: undefined,
      originals: hasObjects(context) ? given.context : undefined,
      hasTrueOriginals: this.first === undefined,
    };
    this.known.set(key, state);
    return state;
  }

  private strictContext<Fields extends object>(context: Fields): Fields {
    return refusingUnknownFields(Object.freeze(context), `the context of ${this.party.id}`, this.party.seen.fields);
  }

  /** Returns the context in its other orders. These lack the slow check for unknown fields; any effect of reading such a field shows as another reaction. */
  private reordered(state: MachineState): readonly Context[] {
    const inOrder = (variant: number): object =>
      variant === state.orders && this.hasOrderedFields(state.fields)
        ? Object.fromEntries(Object.entries(state.fields).reverse())
        : reorderedFields(state.fields, variant);
    state.reordered ??= Array.from(
      { length: state.orders },
      (_, index) => Object.freeze(inOrder(index + 1)) as Context,
    );
    return state.reordered;
  }

  /** Says whether the order of the context's own keys can vary, as it does with two optional fields, which stand in the order of their assignment. */
  private hasOrderedFields(context: object): boolean {
    return !this.party.keepsOrder && Object.keys(context).length > Object.keys(this.recorder.firstContext).length + 1;
  }

  private originalsOf({ originals }: MachineState): Context {
    return this.strictContext({ ...originals });
  }

  private ordersOf(fields: object): number {
    return this.party.keepsOrder ? 0 : countOfOtherOrders(fields, this.known.size < THOROUGH_STATES);
  }

  private describeStep(state: MachineState | undefined, event: PartyEvent | string): string {
    const place = state === undefined ? '' : ` in ${this.view(state).name} ${dataText(state.snapshot.context)}`;
    return `${this.party.id}${place}, on ${typeof event === 'string' ? event : eventText(event)}`;
  }

  /** Computes a reaction, and checks it. `compute` gets the context that replaces that of the state, if one does. */
  private checked(
    state: MachineState | undefined,
    event: PartyEvent | string,
    compute: (context?: Context, variant?: Variant) => BehaviourReaction<MachineState> | undefined,
    ordersOfEvent = 0,
    maySeeOrder = (): boolean => true,
  ): BehaviourReaction<MachineState> | undefined {
    const ordersOfContext = state?.orders ?? 0;
    const orders = ordersOfContext + ordersOfEvent + Math.min(ordersOfContext, ordersOfEvent);
    const contextIn = (order: number): Context | undefined => state && this.reordered(state)[order - 1];
    const withOriginals = (): BehaviourReaction<MachineState> | undefined => {
      this.followsOriginals = true;
      const reaction = compute(state && this.originalsOf(state), 'with originals');
      this.followsOriginals = false;
      return reaction;
    };
    return this.checks.checked({
      where: () => this.describeStep(state, event),
      first: () => compute(),
      again: () => compute(undefined, 'by XState'),
      withOriginals: state?.originals && withOriginals,
      orders: () => (maySeeOrder() ? orders : 0),
      reordered: (order) => {
        if (order <= ordersOfContext) return compute(contextIn(order));
        const ofBoth = order - ordersOfContext - ordersOfEvent;
        return ofBoth > 0 ? compute(contextIn(ofBoth), ofBoth) : compute(undefined, order - ordersOfContext);
      },
    });
  }
}
