/** An XState machine as the behaviour of one party: its `after` and delayed `raise` are timers, and `send` emits messages. */
import { type AnyActorScope, type AnyMachineSnapshot, type AnyStateMachine, createActor, createMachine } from 'xstate';
import { placeOfKey } from '../machine/statechart.ts';
import { nearestText } from '../nearest-name.ts';
import { type Chart, namedTransitions, nodesOf, pathOf, RESTART } from './chart.ts';
import { dataText, eventText, NotData, renamed, sealed } from './data.ts';
import type { Sending } from './messages.ts';
import {
  type Behaviour,
  type PartyEvent,
  type PartyOutput,
  type Reaction,
  type StateView,
  SystemRefused,
} from './model.ts';

export interface MachineParty {
  readonly id: string;
  readonly chart: Chart;
  readonly input: unknown;
  readonly durable: true | readonly string[];
  /** The ids behind an address; throws if there is none, or if they never hear the message. */
  readonly addressees: (address: string, message: string) => readonly string[];
}

type Timer = Extract<PartyOutput, { type: 'arm' }>;

interface State {
  readonly snapshot: AnyMachineSnapshot;
  readonly key: string;
  /** The timers that its active states have started with `after`. */
  readonly timers: readonly Timer[];
}

interface Executed {
  readonly type: string;
  readonly info: unknown;
  readonly params: {
    readonly event?: PartyEvent;
    readonly id?: string;
    readonly delay?: number;
    readonly sendId?: string;
  };
  readonly exec?: (info: unknown, params: unknown) => void;
}

interface Microstep {
  readonly snapshot: AnyMachineSnapshot;
  readonly _transitions: readonly unknown[];
}

/** Transitions without an event that follow each other; more are taken for a loop. */
const MAX_MICROSTEPS = 1000;
/** A reaction is computed again to see that it is the same: the first ones several times, and a sample of the others. */
const REPEATS = { first: 100, times: 8, thenEvery: 16 };
const AFTER = 'xstate.after.';

export class MachineBehaviour implements Behaviour<State> {
  private readonly party: MachineParty;
  private readonly machine: AnyStateMachine;
  private readonly scope: AnyActorScope;
  private executed: Executed[] = [];
  private first: Reaction<State> | undefined;
  private computed = 0;
  /** Ids of states, and transitions. */
  private readonly reached = new Set<unknown>();

  constructor(party: MachineParty) {
    this.party = party;
    this.machine = this.remade({});
    const self = createActor(createMachine({}));
    const ignore = (): void => {};
    const inert = { defer: ignore, logger: ignore, stopChild: ignore, emit: ignore, id: party.id, sessionId: '' };
    const actionExecutor = (action: unknown): void => void this.executed.push(action as Executed);
    const _sendInspectionEvent = ({ snapshot, _transitions }: Microstep): void => {
      for (const node of snapshot._nodes) this.reached.add(node.id);
      for (const transition of _transitions) this.reached.add(transition);
    };
    const system = { ...self.system, _sendInspectionEvent };
    this.scope = { ...inert, self, system, actionExecutor } as unknown as AnyActorScope;
  }

  start(): Reaction<State> {
    this.first ??= this.checked(undefined, 'its start', () => this.begun(this.machine));
    return this.first as Reaction<State>;
  }

  react(state: State, event: PartyEvent): Reaction<State> | undefined {
    return this.checked(state, event, () => this.taken(state, event));
  }

  crash(state: State): Reaction<State> {
    const { durable } = this.party;
    if (durable === true) return { state, outputs: [] };
    const fresh = this.start().state;
    const kept = Object.entries(state.snapshot.context).filter(([field]) => durable.includes(field));
    const context = { ...fresh.snapshot.context, ...Object.fromEntries(kept) };
    const { snapshot, timers } = this.keepsState ? state : fresh;
    return { state: this.stateOf({ ...snapshot, context }, timers), outputs: [] };
  }

  /** A machine that has lost its state starts anew, with what is left of its context. Then it gets RESTART. */
  restart(state: State): Reaction<State> {
    return this.checked(state, RESTART, () => {
      const back = this.keepsState
        ? { state, outputs: state.timers }
        : this.begun(this.remade({ context: state.snapshot.context }));
      const told = this.taken(back.state, { type: RESTART });
      return told === undefined ? back : { state: told.state, outputs: [...back.outputs, ...told.outputs] };
    }) as Reaction<State>;
  }

  key({ key }: State): string {
    return key;
  }

  renamed({ snapshot, timers }: State, names: ReadonlyMap<string, string>): State {
    return this.stateOf({ ...snapshot, context: renamed(snapshot.context, names) }, timers);
  }

  coverage(): ReturnType<NonNullable<Behaviour['coverage']>> {
    const nodes = nodesOf(this.machine.root);
    const states = nodes.slice(1).filter(({ type }) => type !== 'history');
    return {
      states: new Map(states.map((node) => [pathOf(node), this.reached.has(node.id)])),
      transitions: new Map(
        nodes.flatMap(namedTransitions).map(({ name, transition }) => [name, this.reached.has(transition)]),
      ),
    };
  }

  /** A tag or state that the machine lacks would make a condition false or true for ever, so it is refused. */
  view({ snapshot }: State): StateView {
    const { chart, id } = this.party;
    const refuse = (what: string, name: string, known: Iterable<string>): never => {
      throw new TypeError(`${id} has no ${what} "${name}": ${nearestText(name, known)}`);
    };
    const paths = chart.nodes.map(({ path }) => path.join('.'));
    const answers = new Map<unknown, boolean>();
    return {
      name: placeOfKey(JSON.stringify([snapshot.value])).replace(/^$/, 'running'),
      value: snapshot.value,
      context: snapshot.context,
      hasTag: (tag) => snapshot.tags.has(tag) || (!chart.tags.has(tag) && refuse('tag', tag, chart.tags)),
      matches: (value) => {
        const known = answers.get(value);
        if (known !== undefined) return known;
        for (const path of placeOfKey(JSON.stringify([value])).split(' and '))
          if (!paths.some((each) => `.${each}`.endsWith(`.${path}`) && (each === path || typeof value !== 'string')))
            refuse('state', path, paths);
        const answer = snapshot.matches(value as never);
        if (typeof value === 'string') answers.set(value, answer);
        return answer;
      },
    };
  }

  private get keepsState(): boolean {
    return this.party.durable === true || this.party.durable.includes('$state');
  }

  private remade(change: object): AnyStateMachine {
    const { config, implementations } = this.party.chart.machine;
    const options = { maxIterations: MAX_MICROSTEPS };
    return createMachine({ ...config, ...change, options } as never, implementations as never);
  }

  private begun(machine: AnyStateMachine): Reaction<State> {
    this.executed = [];
    const snapshot = machine.getInitialSnapshot(this.scope, this.party.input) as AnyMachineSnapshot;
    if (snapshot.status === 'error') throw snapshot.error;
    const { value, context, _nodes } = snapshot;
    for (const node of _nodes) this.reached.add(node.id);
    return this.reactionOf(machine === this.machine ? snapshot : this.machine.resolveState({ value, context }), []);
  }

  private taken({ snapshot, timers }: State, event: PartyEvent): Reaction<State> | undefined {
    if (snapshot.status !== 'active') return undefined;
    this.executed = [];
    const next = this.machine.transition(snapshot, strict(event, event.type), this.scope) as AnyMachineSnapshot;
    if (next === snapshot && this.executed.length === 0) return undefined;
    return this.reactionOf(next, timers);
  }

  private reactionOf(snapshot: AnyMachineSnapshot, running: readonly Timer[]): Reaction<State> {
    const outputs = this.executed.flatMap((action) => this.outputsOf(action));
    let timers = running;
    for (const output of outputs) {
      if (output.type !== 'arm' && output.type !== 'disarm') continue;
      timers = timers.filter(({ timer }) => timer !== output.timer);
      if (output.type === 'arm' && output.event.type.startsWith(AFTER)) timers = [...timers, output];
    }
    return { state: this.stateOf(snapshot, timers), outputs };
  }

  private outputsOf({ type, params, info, exec }: Executed): readonly PartyOutput[] {
    const { id, addressees } = this.party;
    switch (type) {
      case 'xstate.emit': {
        const emitted = params.event as unknown as Sending;
        if (emitted.type !== 'send') throw new TypeError(`nothing listens to emit(${emitted.type}): use send()`);
        const event = { ...emitted.event, from: id };
        dataText(event);
        const ids = emitted.to.flatMap((address) => addressees(address, event.type));
        return ids.map((to) => ({ type: 'send', to, event: sealed(event) }));
      }
      case 'xstate.raise': {
        const { event = { type: '' }, delay } = params;
        if (delay === undefined) return [];
        if (!(delay >= 0 && delay < Number.POSITIVE_INFINITY)) throw new TypeError(`${delay} is no length of a timer`);
        const timer = this.timerName(params.id ?? eventText(event));
        return [{ type: 'arm', timer, ms: Math.round(delay), event: sealed(event) }];
      }
      case 'xstate.cancel':
        return [{ type: 'disarm', timer: this.timerName(params.sendId ?? '') }];
      case 'xstate.log':
        return [];
      default:
        if (exec === undefined || type.startsWith('xstate.'))
          throw new TypeError(`the action ${type} cannot be played`);
        exec(info, params);
        return [];
    }
  }

  /** `xstate.after.500.(machine).waiting` as `500 ms of waiting`. */
  private timerName(id: string): string {
    if (!id.startsWith(AFTER)) return id;
    const owner = this.party.chart.nodes.find((node) => node.after.some(({ eventType }) => eventType === id));
    const delay = owner?.after.find(({ eventType }) => eventType === id)?.delay;
    const length = typeof delay === 'number' ? `${delay} ms` : String(delay);
    return owner === undefined || owner.path.length === 0 ? length : `${length} of ${owner.path.join('.')}`;
  }

  private stateOf(given: AnyMachineSnapshot, timers: readonly Timer[]): State {
    const history = Object.entries(given.historyValue as Record<string, readonly { readonly id: string }[]>);
    const more = history.length + timers.length === 0 ? '' : moreOf(history, timers);
    const key = `${dataText(given.value)} ${dataText(given.context)}${more}`;
    const fields = this.first?.state.snapshot.context ?? given.context;
    const added = Object.keys(given.context).find((field) => !(field in fields));
    if (added !== undefined)
      throw new TypeError(
        `"${added}" is assigned, and the first context lacks it: ${nearestText(added, Object.keys(fields))}`,
      );
    const context = strict(sealed(given.context), `the context of ${this.party.id}`);
    return { snapshot: { ...given, context }, key, timers };
  }

  /** Computes a reaction, sees that it is deterministic, and names the place of whatever goes wrong. */
  private checked(
    state: State | undefined,
    event: PartyEvent | string,
    compute: () => Reaction<State> | undefined,
  ): Reaction<State> | undefined {
    const textOf = (each?: Reaction<State>): string =>
      each === undefined ? '' : each.state.key + dataText(each.outputs);
    const isEarly = ++this.computed <= REPEATS.first;
    let problem = 'it does something else each time: leave out chance, the clock and variables outside the context';
    try {
      const reaction = compute();
      let repeats = isEarly ? REPEATS.times : Number(this.computed % REPEATS.thenEvery === 0);
      const text = repeats > 0 && textOf(reaction);
      while (repeats > 0 && textOf(compute()) === text) repeats--;
      if (repeats === 0) return reaction;
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      problem =
        error instanceof NotData
          ? `a context or message holds ${message}: use plain values, arrays, objects, Sets and Maps`
          : `it throws: ${message}`;
    }
    const place = state === undefined ? '' : ` in ${this.view(state).name} ${dataText(state.snapshot.context)}`;
    const on = typeof event === 'string' ? event : eventText(event);
    throw new SystemRefused(`${this.party.id}${place}, on ${on}: ${problem}`);
  }
}

const moreOf = (history: readonly [string, readonly { readonly id: string }[]][], timers: readonly Timer[]): string =>
  dataText([new Map(history.map(([id, nodes]) => [id, nodes.map((node) => node.id)])), new Set(timers)]);

/** A field that is misspelt would be undefined, and make a guard or a property false or true for ever. */
const strict = <Data extends object>(data: Data, name: string): Data =>
  new Proxy(data, {
    get(target, field): unknown {
      if (field in target || typeof field === 'symbol' || MAY_BE_ABSENT.includes(field))
        return Reflect.get(target, field);
      const nearest = nearestText(field, Object.keys(target));
      throw new TypeError(`${name} has no field "${field}": ${nearest}; if it may be absent, ask with \`in\` first`);
    },
  });

const MAY_BE_ABSENT = ['from', 'toJSON', 'then'];
