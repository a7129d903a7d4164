/**
 * Runs the model of one party by itself, to say what a program must do at each stimulus. `PartyMachine` computes and caches the machine's reactions.
 * `ModelParty` follows one test or log through them, and tracks the running timers and promises. Those are compared by object identity, so do not
 * copy them.
 *
 * A reaction's outputs `arm` and `disarm` start and cancel a timer, and `abandons` lists the promises that it gives up. `durable` lists what survives
 * a crash, where `$state` stands for the machine's state. `atomic: true` rules out crashes inside a step.
 */

import { nodesOf } from '../../../model/system/chart.ts';
import { handlingOf } from '../../../model/system/compiler/active-handlers.ts';
import type { MachineBehaviour } from '../../../model/system/compiler/machine-behaviour.ts';
import { buildPartiesOfRoles } from '../../../model/system/compiler/roles.ts';
import { dataText, NotData } from '../../../model/system/data.ts';
import type { RoleDefinition } from '../../../model/system/definition.ts';
import {
  type Behaviour,
  type BehaviourReaction,
  type PartyEvent,
  partyIdsOfRole,
  type StateView,
} from '../../../model/system/model.ts';
import { type ModelTimer, type Stimulus, stimulusKey, timerKey } from './stimulus.ts';

export interface ModelPromise {
  /** XState's id of the promise's actor. */
  readonly actor: string;
  /** It is undefined if the model gives no input, or one that is no plain data. The input is then not compared. */
  readonly input: unknown;
}

/** What a step has done to timers, or to promises. One that is started anew is in both lists, as two objects. */
export interface PendingChange<Item> {
  readonly started: readonly Item[];
  readonly stopped: readonly Item[];
}

export interface ExpectedReaction {
  readonly sends: readonly { readonly to: string; readonly event: PartyEvent }[];
  readonly timers: PendingChange<ModelTimer>;
  readonly promises: PendingChange<ModelPromise>;
  /** True if the party lets the message wait in the network. */
  readonly waits: boolean;
  /** True if the machine has ended, so that its timers and promises no longer matter. */
  readonly hasEnded: boolean;
  readonly state: StateView;
  /** True if the machine has done nothing. */
  readonly isIgnored: boolean;
  /** For a restart, the state that the crash has left. */
  readonly whileDown?: StateView;
}

/** Why a machine takes no transition for an event. */
export type Disabled = 'by a guard' | 'in this state';

/** Who a party is, and who the others are, by role. `input` is data, and not yet in its JSON form. */
export interface Seat {
  readonly id: string;
  readonly role: string;
  readonly index: number;
  readonly input: unknown;
  readonly parties: Readonly<Record<string, readonly string[]>>;
}

export function seatsOf(roles: Readonly<Record<string, RoleDefinition>>, role: string): readonly Seat[] {
  const parties = Object.fromEntries(Object.entries(roles).map(([name, each]) => [name, partyIdsOfRole(name, each)]));
  return (parties[role] ?? []).map((id, index) => ({
    id,
    role,
    index,
    input: roles[role]?.input?.(index, id),
    parties,
  }));
}

/** Holds what does not change while a party runs. All tests of one party share it. */
export class PartyMachine {
  readonly seat: Seat;
  readonly behaviour: Behaviour;
  /** For each invoked actor, the names that a program may call its promise by. Reports use the first. */
  private readonly promiseNames = new Map<string, readonly string[]>();
  private reactions = new WeakMap<object, Map<string, BehaviourReaction<unknown> | undefined>>();

  /** Builds the role alone, as `isMutant` allows. Crashes fall between two events, and Sets keep their order as in XState. Throws `SystemRefused`. */
  constructor(definition: RoleDefinition, seat: Seat) {
    const { id, role, index, input, parties } = seat;
    const { count: _, ...rest } = definition;
    const count = id === role ? {} : { count: Math.max(index + 1, parties[role]?.length ?? 0) };
    const own: RoleDefinition = { ...rest, ...count, input: () => input, atomic: true };
    const cast = buildPartiesOfRoles({ [role]: own }, { others: parties, isMutant: true, keepsOrder: true });
    this.seat = seat;
    this.behaviour = cast.parties[index]?.behaviour as Behaviour;
    for (const node of nodesOf(definition.machine.root))
      for (const [place, { id: actor }] of node.invoke.entries()) {
        const written = Object([node.config.invoke].flat()[place]);
        const names = [written.src, written.id, node.path.join('.') || 'the machine'];
        const known = this.promiseNames.get(actor) ?? [];
        this.promiseNames.set(actor, [...known, ...names.filter((each) => typeof each === 'string')]);
      }
  }

  namesOf(actor: string): readonly string[] {
    return this.promiseNames.get(actor) ?? [actor];
  }

  readonly nameOf = (actor: string): string => this.namesOf(actor)[0] ?? actor;

  /** The context before any entry action. */
  get firstContext(): Readonly<Record<string, unknown>> {
    return { ...(this.behaviour as MachineBehaviour).firstContext };
  }

  /** Frees the states and reactions that have been computed so far. */
  forget(): void {
    this.reactions = new WeakMap();
    (this.behaviour as MachineBehaviour).forgetStates();
  }

  /** XState is slow, and tests repeat the same steps, so each reaction is cached. */
  reaction(state: unknown, stimulus: Stimulus): BehaviourReaction<unknown> | undefined {
    if (stimulus.kind === 'start') return this.behaviour.start();
    const known = this.reactions.get(state as object) ?? new Map<string, BehaviourReaction<unknown> | undefined>();
    const key = stimulusKey(stimulus);
    if (!known.has(key)) this.reactions.set(state as object, known.set(key, this.computed(state, stimulus)));
    return known.get(key);
  }

  private computed(state: unknown, stimulus: Stimulus): BehaviourReaction<unknown> | undefined {
    const { behaviour } = this;
    if (stimulus.kind === 'timer') return behaviour.react(state, stimulus.timer.event);
    if ('event' in stimulus) return behaviour.react(state, stimulus.event);
    return behaviour.restart?.(behaviour.crash?.(state).state);
  }
}

export class ModelParty {
  readonly machine: PartyMachine;
  /** The running timers, the oldest first. */
  timers: readonly ModelTimer[] = [];
  promises: readonly ModelPromise[] = [];
  private readonly chart: RoleDefinition['machine'];
  private readonly keepsState: boolean;
  private state: unknown;
  hasEnded = false;

  constructor(machine: PartyMachine, { machine: chart, durable = [] }: RoleDefinition) {
    this.machine = machine;
    this.chart = chart;
    this.keepsState = durable === true || durable.includes('$state');
  }

  /** Returns the running timer or promise that this stimulus ends. Of equal timers the oldest fires first. */
  endedBy(stimulus: Stimulus): ModelTimer | ModelPromise | undefined {
    if (stimulus.kind === 'promise') return this.promises.find(({ actor }) => actor === stimulus.event.actorId);
    if (stimulus.kind !== 'timer') return undefined;
    const key = timerKey(stimulus.timer);
    return this.timers.find((each) => each === stimulus.timer) ?? this.timers.find((each) => timerKey(each) === key);
  }

  /** Returns why the machine would ignore the stimulus now, or undefined if it would take it or let it wait. */
  disabled(stimulus: Stimulus): Disabled | undefined {
    const { behaviour } = this.machine;
    const event = stimulus.kind === 'timer' ? stimulus.timer.event : 'event' in stimulus ? stimulus.event : undefined;
    if (event === undefined || this.machine.reaction(this.state, stimulus) !== undefined) return undefined;
    if (this.waits(stimulus)) return undefined;
    const handling = handlingOf(this.chart, behaviour.view(this.state).value, event.type);
    return handling === 'guarded' ? 'by a guard' : 'in this state';
  }

  /** Advances the party. Throws `SystemRefused` if the machine throws. */
  take(stimulus: Stimulus): ExpectedReaction {
    const isRestart = stimulus.kind === 'restart';
    const ended = this.endedBy(stimulus);
    const timersBefore = isRestart ? [] : this.timers.filter((each) => each !== ended);
    const promisesBefore = isRestart ? [] : this.promises.filter((each) => each !== ended);
    /** A crash has ended the calls, so a machine that resumes makes them again, as XState does. */
    const resumed = isRestart && this.keepsState ? this.promises.map((each) => ({ ...each })) : [];
    const { behaviour } = this.machine;
    const whileDown = isRestart && behaviour.view(behaviour.crash?.(this.state).state);
    const waits = this.waits(stimulus);
    const reaction = waits ? undefined : this.machine.reaction(this.state, stimulus);
    if (reaction !== undefined) {
      this.state = reaction.state;
      this.hasEnded =
        reaction.fails === true || reaction.isDone === true || (this.hasEnded && !this.beginsAnew(stimulus));
    }
    this.timers = this.hasEnded ? [] : timersAfter(timersBefore, reaction);
    this.promises = this.hasEnded ? [] : promisesAfter([...promisesBefore, ...resumed], reaction);
    return {
      ...this.unchanged(),
      sends: reaction?.outputs.filter((output) => output.type === 'send') ?? [],
      ...(!this.hasEnded && {
        timers: changeOf(timersBefore, this.timers),
        promises: changeOf(promisesBefore, this.promises),
      }),
      waits,
      isIgnored: reaction === undefined,
      ...(whileDown && { whileDown }),
    };
  }

  /** Returns what is expected of a step in which nothing happens. */
  unchanged(): ExpectedReaction {
    const none = { started: [], stopped: [] };
    const state = this.machine.behaviour.view(this.state);
    return { sends: [], timers: none, promises: none, waits: false, isIgnored: true, hasEnded: this.hasEnded, state };
  }

  waits(stimulus: Stimulus): boolean {
    return stimulus.kind === 'message' && this.machine.behaviour.defers?.(this.state, stimulus.event) === true;
  }

  private beginsAnew({ kind }: Stimulus): boolean {
    return kind === 'restart' && !this.keepsState;
  }
}

function timersAfter(
  before: readonly ModelTimer[],
  reaction: BehaviourReaction<unknown> | undefined,
): readonly ModelTimer[] {
  let timers = before;
  for (const output of reaction?.outputs ?? []) {
    if (output.type === 'disarm') timers = timers.filter(({ name, isNameless }) => isNameless || name !== output.timer);
    if (output.type !== 'arm') continue;
    const { timer: name, ms, event, isNameless = false } = output;
    timers = [...timers, { name, ms, event, isNameless }];
  }
  return timers;
}

function promisesAfter(
  before: readonly ModelPromise[],
  reaction: BehaviourReaction<unknown> | undefined,
): readonly ModelPromise[] {
  const { abandons = [], invokes = [] } = reaction ?? {};
  const started = invokes.map(({ id, input }) => ({ actor: id, input: isData(input) ? input : undefined }));
  return [...before.filter(({ actor }) => !abandons.includes(actor)), ...started];
}

function isData(value: unknown): boolean {
  try {
    dataText(value);
    return true;
  } catch (error) {
    if (error instanceof NotData) return false;
    throw error;
  }
}

const changeOf = <Item>(before: readonly Item[], after: readonly Item[]): PendingChange<Item> => ({
  started: after.filter((each) => !before.includes(each)),
  stopped: before.filter((each) => !after.includes(each)),
});
