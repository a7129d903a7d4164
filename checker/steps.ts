// This file lists the steps and faults that one party or one leg can take from a given state, for the search in `safety.ts`. Each step
// starts as a copy of an idle step, which the outputs of the party's transition then change. An *access* is an open request to the log, and
// a `ROGUE.` event is a lie of a dishonest coordinator. See "The parties" in docs/reference/tables.md.
//
// test/checker/planted-edits.test.ts replaces pieces of this code by their exact text, to show that each of them matters.
import { isDeepStrictEqual } from 'node:util';
import { eventsLike, type Messages, type Model, NoProof, stateOf } from './model.ts';
import type { ChildMemory, SafetyClaim, SharedMemory } from './monitors.ts';
import { noteDecision, noteLearning, noteObservation, noteTimeout } from './monitors.ts';
import type { DecisionValue, Fold, TableOutput, TypedRecord } from './tables.ts';

interface Access {
  readonly request: 'read' | DecisionValue;
  /** There is no reply before the first step of the access. */
  readonly reply: string | null;
  /** The head has opened the access in its reaction to a `ROGUE.` event. */
  readonly isLie: boolean;
}

export interface CheckedParty {
  readonly machine: 'head' | 'child' | 'operator';
  state: number;
  up: boolean;
  /** Only the head is ever started. */
  started: boolean;
  timers: readonly string[];
  access: Access | null;
  /** A child is required if and only if it has a memory. */
  readonly memory: ChildMemory | null;
}

/** The store has everything that the step of one party can change for another party. */
export interface Store extends SharedMemory {
  log: number;
  /**
   * The log's events for all writes that were ever requested. Each may reach the log at any time and any
   * number of times. That includes the late write of every access that was closed or replaced.
   */
  writes: readonly string[];
}

export interface PartyStep {
  /** These are the party and the store after the step. */
  party: CheckedParty;
  store: Store;
  /** The step is possible only if this message has been sent, and only if this fold holds. */
  readonly receives: Messages;
  readonly fold: Fold | null;
  readonly isFault: boolean;
  sends: Messages;
  readonly orders: string[];
  readonly violated: SafetyClaim[];
  /** The step fulfils or renews these duties of fairness, as `duty` names them. */
  readonly settles: string[];
}

/** Names a step that a fair run may have to take. */
export function duty(
  party: CheckedParty,
  step: 'START' | 'RESTART' | 'INTERVENE' | 'access' | `TIMER.${string}`,
): string {
  return `${party.machine} ${step}`;
}

/** These faults ask a child to abort early, to undo with a used handle, to alter its prepared act, or to compensate with an invalid handle. */
const DISTURBANCES = ['IMPATIENT', 'UNDO', 'EFFECT.changed', 'COMPENSATE.unverified'];

const union = (items: readonly string[], more: readonly string[]): string[] => [...new Set([...items, ...more])].sort();

/** In the log's events, `.participant` says that a child writes, and `.unproven` that not every required child has promised. */
function logEvents(caller: CheckedParty, request: Access['request']): string[] {
  if (request === 'read') return ['READ'];
  if (request === 'ABORT') return ['CAS.ABORT'];
  return caller.machine === 'child' ? ['CAS.COMMIT.participant'] : ['CAS.COMMIT', 'CAS.COMMIT.unproven'];
}

function learnedValue({ request, reply }: Pick<Access, 'request' | 'reply'>): DecisionValue | null {
  if (reply === 'READ.COMMIT' || reply === 'CAS.refused.COMMIT') return 'COMMIT';
  if (reply === 'READ.ABORT' || reply === 'CAS.refused.ABORT') return 'ABORT';
  return reply === 'CAS.won' && request !== 'read' ? request : null;
}

const isRogue = ({ type }: TypedRecord): boolean => type.startsWith('ROGUE.');

function rogueEvents(model: Model, machine: 'head' | 'leg'): TypedRecord[] {
  if (!model.features.includes('dishonest coordinator')) return [];
  return model.machines[machine].events.filter(isRogue);
}

/** Copies a step, so that the copy can be continued in a way of its own. */
function copy(step: PartyStep, changes: Partial<CheckedParty> = {}): PartyStep {
  const party = { ...step.party, memory: step.party.memory && { ...step.party.memory }, ...changes };
  const lists = { orders: [...step.orders], violated: [...step.violated], settles: [...step.settles] };
  return { ...step, party, store: { ...step.store }, ...lists };
}

function perform(model: Model, step: PartyStep, output: TableOutput, isLie = false): void {
  const { party, store } = step;
  switch (output.type) {
    case 'send':
      step.sends |= model.bits.get(output) ?? 0n;
      break;
    case 'call':
      party.access = { request: output.request, reply: null, isLie };
      if (output.request !== 'read') store.writes = union(store.writes, logEvents(party, output.request));
      // The cautious reading of fairness owes no step to an access that is replaced again and again.
      step.settles.push(duty(party, 'access'));
      break;
    case 'arm':
      party.timers = union(party.timers, [output.timer]);
      if (output.mode === 'start') step.settles.push(duty(party, `TIMER.${output.timer}`));
      break;
    case 'disarm':
      party.timers = party.timers.filter((timer) => timer !== output.timer);
      // Likewise, nothing is owed to a timer that is disarmed again and again, even if it is armed at once.
      step.settles.push(duty(party, `TIMER.${output.timer}`));
      break;
    case 'tell':
      step.orders.push(output.order);
      break;
    case 'observe':
      noteObservation(step, output.observation);
  }
}

/** Returns the ways to finish a step with the party's reaction to one of the events. Without any event, nothing reacts. */
function react(model: Model, begun: PartyStep, events: readonly TypedRecord[]): PartyStep[] {
  if (events.length === 0) return [copy(begun)];
  const state = stateOf(model.machines[begun.party.machine], begun.party.state);
  return events.map((event) => {
    const transition = state.on.get(event) ?? { to: state.index, outputs: [] };
    const step = copy(begun, { state: transition.to });
    for (const output of transition.outputs) perform(model, step, output, isRogue(event));
    return step;
  });
}

function reactToType(model: Model, begun: PartyStep, type: string): PartyStep[] {
  return react(model, begun, eventsLike(model.machines[begun.party.machine], { type }));
}

/** Returns the ways in which the log reacts to an event of this type, each with its reply. */
function askLog(model: Model, begun: PartyStep, type: string): { step: PartyStep; reply: string }[] {
  const { log } = model.machines;
  const undefinedReaction = (): never => {
    throw new NoProof(`Not covered: the log's state ${begun.store.log} must have exactly one answer to ${type}.`);
  };
  const events = eventsLike(log, { type });
  if (events.length === 0) undefinedReaction();
  return events.map((event) => {
    const { to, outputs } = stateOf(log, begun.store.log).on.get(event) ?? undefinedReaction();
    const [answer, secondAnswer] = outputs.filter((output) => output.type === 'answer');
    if (!answer || secondAnswer) return undefinedReaction();
    const step = copy(begun);
    step.store.log = to;
    for (const { observation } of outputs.filter((output) => output.type === 'observe')) {
      if (observation.type !== 'log.effective' || 'register' in observation) continue;
      const { value } = observation;
      if (value !== 'COMMIT' && value !== 'ABORT') throw new NoProof(`Not covered: the log makes ${value} effective.`);
      noteDecision(step, value);
    }
    return { step, reply: answer.reply };
  });
}

function accessSteps(model: Model, idle: PartyStep, { request, reply, isLie }: Access): PartyStep[] {
  const begun = { ...idle, settles: [duty(idle.party, 'access')] };
  const close = (finalReply: string, isFault: boolean): PartyStep[] => {
    const step = copy({ ...begun, isFault }, { access: null });
    const value = learnedValue({ request, reply: finalReply });
    if (value) noteLearning(step, value);
    const isWonLie = isLie && finalReply === 'CAS.won';
    return reactToType(model, step, isWonLie ? `CAS.refused.${request}` : finalReply);
  };
  const silenceIsFair = idle.party.machine === 'child' && model.features.includes('no A6 for children');
  const noAnswer = close(request === 'read' ? 'READ.unknown' : 'CAS.unknown', !silenceIsFair);
  if (reply === null) {
    const answers = logEvents(idle.party, request).flatMap((type) => askLog(model, begun, type));
    return [
      ...noAnswer,
      ...answers.map((answer) => copy(answer.step, { access: { request, reply: answer.reply, isLie } })),
    ];
  }
  const mayLackValue = request !== 'read' && reply !== 'CAS.won';
  return [...noAnswer, ...close(reply, false), ...(mayLackValue ? close('CAS.refused_no_value', false) : [])];
}

/** Returns the steps of a party that is up. */
function stepsWhileUp(model: Model, idle: PartyStep): PartyStep[] {
  const { party } = idle;
  const table = model.machines[party.machine];
  const fault = { ...idle, isFault: true };
  const choices: PartyStep[][] = [];
  // If no duty depends on an event and the party ignores it, then nothing changes, and the step is left out.
  const offer = (begun: PartyStep, events: readonly TypedRecord[]): void => {
    const heeded = events.filter((event) => stateOf(table, party.state).on.has(event));
    if (heeded.length > 0) choices.push(react(model, begun, heeded));
  };

  if (party.access) choices.push(accessSteps(model, idle, party.access));
  for (const timer of party.timers) {
    const fired = copy(idle);
    perform(model, fired, { type: 'disarm', timer });
    noteTimeout(fired);
    choices.push(reactToType(model, fired, `TIMER.${timer}`));
  }
  if (party.machine === 'operator') {
    const events = table.events.filter((event) => isDeepStrictEqual(event, { type: 'INTERVENE', act: 'abort' }));
    choices.push(react(model, { ...idle, settles: [duty(party, 'INTERVENE')] }, events));
  } else {
    choices.push(reactToType(model, copy(fault, { up: false, timers: [], access: null }), 'CRASH'));
  }
  if (party.machine === 'head') {
    const starting = copy({ ...idle, settles: [duty(party, 'START')] }, { started: true });
    if (!party.started) choices.push(reactToType(model, starting, 'START'));
    for (const fold of model.folds) offer({ ...idle, fold }, eventsLike(table, fold.event));
    offer(fault, rogueEvents(model, 'head'));
  }
  if (party.machine === 'child') {
    for (const [receives, events] of model.arrivals.child) offer({ ...idle, receives }, events);
    for (const type of DISTURBANCES) offer(fault, eventsLike(table, { type }));
  }
  return choices.flat();
}

/** Returns all steps of a party. The late writes belong to no party, and are listed with the head, whether that is up or down. */
export function partySteps(model: Model, party: CheckedParty, store: Store): PartyStep[] {
  if (party.machine === 'operator' && !model.features.includes('sweeper')) return [];
  const noEffects = { sends: 0n, orders: [], violated: [], settles: [] };
  const idle: PartyStep = { party, store, receives: 0n, fold: null, isFault: false, ...noEffects };
  const restarting = copy({ ...idle, settles: [duty(party, 'RESTART')] }, { up: true });
  const ownSteps = party.up ? stepsWhileUp(model, idle) : reactToType(model, restarting, 'RESTART');
  const lateWrites = party.machine === 'head' ? store.writes.flatMap((type) => askLog(model, idle, type)) : [];
  return [...ownSteps, ...lateWrites.map(({ step }) => step)];
}

/** This is a leg's new state with its messages. A leg affects nothing else, since no claim speaks of its observations. */
interface LegReaction {
  readonly leg: number;
  readonly sends: Messages;
}

export type LegStep = LegReaction & Pick<PartyStep, 'receives' | 'isFault'>;

function legReacts(model: Model, before: LegReaction, event: TypedRecord): LegReaction {
  const transition = stateOf(model.machines.leg, before.leg).on.get(event);
  if (!transition) return before;
  const sends = transition.outputs.reduce((sent, output) => sent | (model.bits.get(output) ?? 0n), before.sends);
  return { leg: transition.to, sends };
}

/** Returns the steps that a leg can take while the head is up. Events that the leg ignores are left out. */
export function legSteps(model: Model, leg: number): LegStep[] {
  const offer = (events: readonly TypedRecord[], receives: Messages, isFault: boolean): LegStep[] =>
    events
      .filter((event) => stateOf(model.machines.leg, leg).on.has(event))
      .map((event) => ({ ...legReacts(model, { leg, sends: 0n }, event), receives, isFault }));
  const deliveries = [...model.arrivals.leg].flatMap(([message, events]) => offer(events, message, false));
  return [...deliveries, ...offer(rogueEvents(model, 'leg'), 0n, true)];
}

/** `DRIVE.OPTIONAL` is for optional children, and `DRIVE.UNPREPARED` for children that cannot prepare, which the checker does not cover. */
function reachesLeg(order: string, isRequired: boolean): boolean {
  if (order === 'RESEND' || order === 'CRASH') return true;
  if (order === 'DRIVE.UNPREPARED') return false;
  return order === 'DRIVE.OPTIONAL' ? !isRequired : isRequired;
}

/** Returns the leg's state and messages after it has carried out the orders of one step of the head. */
export function legAfterOrders(model: Model, leg: number, isRequired: boolean, orders: readonly string[]): LegReaction {
  let reaction: LegReaction = { leg, sends: 0n };
  for (const order of orders) {
    if (!reachesLeg(order, isRequired)) continue;
    const event = model.machines.leg.events.find(({ type }) => type === order);
    if (event) reaction = legReacts(model, reaction, event);
  }
  return reaction;
}
