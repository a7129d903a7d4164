/** A drawn system as real actors on XState's own clock. The caller chooses among what is possible at one moment. It uses no code of the engine. */
import { type AnyActor, createActor, createMachine, fromPromise, SimulatedClock } from 'xstate';
import { type Drawn, type definitionOf, IDS } from './drawn-systems.ts';

type Id = (typeof IDS)[number];
type Event = { readonly type: string; readonly [field: string]: unknown };

/** Equal for equal data, whatever its order. */
export const plain = (value: unknown): string =>
  JSON.stringify(value, (_, each) => {
    if (each instanceof Set) return [...each].sort();
    return typeof each === 'object' && !Array.isArray(each)
      ? Object.fromEntries(Object.entries(each).sort(([a], [b]) => (a < b ? -1 : 1)))
      : each;
  });

export interface Action {
  /** `deliver left {"type":"M"}` */
  readonly name: string;
  readonly take: () => void;
}
const action = (kind: string, id: Id, what: unknown, take: () => void): Action => ({
  name: `${kind} ${id} ${plain(what)}`,
  take,
});

export class Actors {
  readonly clock = new SimulatedClock();
  private readonly actors = new Map<Id, AnyActor>();
  private readonly saved = new Map<Id, object>();
  private flying: { readonly to: Id; readonly event: Event; age: number }[] = [];
  private arrived: Actors['flying'] = [];
  /** Timers that the clock has fired, and the ends of running promises. */
  private readonly due = new Map<unknown, Action & { readonly actor: AnyActor }>();
  private readonly promises = new Set<readonly Action[]>();
  private readonly drawn: Drawn;
  private readonly roles: ReturnType<typeof definitionOf>['roles'];
  private crashes: number;

  constructor(drawn: Drawn, { roles }: ReturnType<typeof definitionOf>) {
    this.drawn = drawn;
    this.roles = roles;
    this.crashes = drawn.crashes;
    for (const id of IDS) this.start(id);
  }

  /** States, contexts and messages. */
  get seen(): string {
    const parties = IDS.map((id) => this.actors.get(id)?.getSnapshot()).map((each) =>
      each ? [each.value, each.context] : 'down',
    );
    return plain([parties, this.flying.map(({ to, event }) => `${to} ${plain(event)}`).sort()]);
  }

  /** Lets a millisecond pass, unless a timer or a message is due. */
  tick(): boolean {
    const travelling = this.flying.filter((each) => this.isTravelling(each));
    if (this.due.size > 0 || travelling.some(({ age }) => age === this.drawn.latency)) return false;
    for (const each of travelling) each.age++;
    this.clock.increment(1);
    this.fireOrphans();
    return true;
  }

  async take({ take }: Action): Promise<void> {
    take();
    for (let turn = 0; turn < 3; turn++) await undefined;
    this.fireOrphans();
    for (const each of this.flying) if (!this.isTravelling(each)) each.age = 0;
  }

  possible(): readonly Action[] {
    const { loses, repeats, order } = this.drawn.network;
    const all = [...this.due.values(), ...[...this.promises].flat()];
    for (const message of this.flying.filter((each) => this.headOf(each) === each)) {
      const { to, event } = message;
      const remove = () => void this.flying.splice(this.flying.indexOf(message), 1);
      const deliver = () => {
        remove();
        this.arrived = [...this.arrived.filter((each) => order !== 'fifo' || each.to !== to), message];
        this.send(to, event);
      };
      if (loses) all.push(action('lose', to, event, remove));
      if (this.isTravelling(message)) all.push(action('deliver', to, event, deliver));
    }
    for (const { to, event } of repeats ? this.arrived : []) {
      const head = this.flying.find((each) => each.to === to);
      const holdsUp = order === 'fifo' && this.roles[to].unhandled === 'wait' && this.isActive(to);
      if (this.takes(to, event)) all.push(action('repeat', to, event, () => this.send(to, event)));
      else if (holdsUp && plain(head?.event ?? {}) !== plain(event))
        all.push(action('repeat', to, event, () => void this.flying.unshift({ to, event, age: 0 })));
    }
    for (const id of IDS) {
      if (this.takes(id, { type: 'GO' })) all.push(action('happening', id, 'GO', () => this.send(id, { type: 'GO' })));
      if (!this.actors.has(id)) all.push(action('restart', id, '', () => this.start(id)));
      else if (id === 'left' && this.crashes > 0) all.push(action('happening', id, 'crash', () => this.crash(id)));
    }
    return all;
  }

  /**
   * Of a timer that was started twice, XState clears only the last start when its actor stops. The other one is no step of the
   * system, but it is fired all the same, so that an effect of it would be seen.
   */
  private fireOrphans(): void {
    for (const { actor, take } of this.due.values()) if (actor.getSnapshot().status !== 'active') take();
  }

  private isActive(id: Id): boolean {
    return this.actors.get(id)?.getSnapshot().status === 'active';
  }

  private send(id: Id, event: Event): void {
    if (this.isActive(id)) this.actors.get(id)?.send(event);
  }

  private takes(id: Id, event: Event): boolean {
    return this.isActive(id) && this.actors.get(id)?.getSnapshot().can(event);
  }

  private headOf(message: Actors['flying'][number]) {
    return this.drawn.network.order === 'fifo' ? (this.flying.find(({ to }) => to === message.to) ?? message) : message;
  }

  private isTravelling(message: Actors['flying'][number]): boolean {
    const { to, event } = this.headOf(message);
    return this.actors.has(to) && (this.roles[to].unhandled === 'drop' || !this.isActive(to) || this.takes(to, event));
  }

  private crash(id: Id): void {
    const { context } = this.actors.get(id)?.getSnapshot() ?? {};
    this.saved.set(id, Object.fromEntries(this.roles[id].durable.map((field) => [field, context[field]])));
    this.actors.get(id)?.stop();
    this.actors.delete(id);
    this.crashes--;
  }

  private start(id: Id): void {
    const { config, implementations } = this.roles[id].machine;
    const work = fromPromise(
      ({ self, signal }) =>
        new Promise((resolve, reject) => {
          const ends: readonly Action[] = [0, 1, 'error'].map((end) =>
            action('happening', id, [self.id, end], () => {
              this.promises.delete(ends);
              (end === 'error' ? reject : resolve)(end);
            }),
          );
          this.promises.add(ends);
          signal.addEventListener('abort', () => this.promises.delete(ends));
        }),
    );
    const machine = createMachine(
      { ...config, context: { ...config.context, ...this.saved.get(id) } } as never,
      { ...implementations, actors: { work } } as never,
    );
    let scheduled = '';
    const clock = {
      setTimeout: (fire: () => void, ms: number) => {
        const firing = action('timer', id, scheduled, () => this.due.delete(handle) && fire());
        const handle: number = this.clock.setTimeout(() => this.due.set(handle, { ...firing, actor }), ms);
        return handle;
      },
      clearTimeout: (handle: number) => void (this.due.delete(handle) || this.clock.clearTimeout(handle)),
    };
    const actor: AnyActor = createActor(machine, { clock });
    const { scheduler } = actor.system;
    const { schedule } = scheduler;
    scheduler.schedule = (...given) => {
      scheduled = given[2].type;
      schedule(...given);
    };
    Object(actor).on(
      'send',
      ({ to, event }: { to: [Id]; event: Event }) =>
        void this.flying.push({ to: to[0], event: { from: id, ...event }, age: 0 }),
    );
    actor.subscribe({ error: () => {} });
    this.actors.set(id, actor.start());
  }
}
