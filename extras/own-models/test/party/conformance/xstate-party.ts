/** A role's own machine as a real XState actor, behind the contract of a party. It uses no code of the engine or the comparison. */
import { type AnyActor, type AnyStateMachine, createActor, createMachine, fromPromise } from 'xstate';
import type { RoleDefinition } from '../../../../../model/system/definition.ts';
import type { PartyEvent } from '../../../../../model/system/model.ts';
import type { CreateParty, PartyReaction } from '../../../../../package/index.ts';

type Fields = Record<string, unknown>;

interface Timer {
  readonly event: PartyEvent;
  readonly ms: number;
  readonly fire: () => void;
}

interface Call {
  readonly name: string;
  readonly input: unknown;
  readonly resolve: (output: unknown) => void;
  readonly reject: (error: unknown) => void;
}

interface Saved {
  readonly snapshot: { readonly context: Fields };
  readonly timers: readonly Timer[];
}

/** A mutant without a guard may take `always` transitions for ever. */
const MAX_MICROSTEPS = 200;

class Actor {
  readonly timers = new Map<string, Timer>();
  readonly calls = new Map<string, Call>();
  private readonly role: RoleDefinition;
  private readonly disk: Map<string, unknown>;
  private actor!: AnyActor;
  private sends: { to: string; event: PartyEvent }[] = [];
  private lastId = 0;

  constructor(role: RoleDefinition, disk: Map<string, unknown>) {
    this.role = role;
    this.disk = disk;
  }

  begin(input: unknown): void {
    const saved = this.disk.get('saved') as Saved | undefined;
    const { durable = [] } = this.role;
    const isDurable = (field: string): boolean => durable === true || durable.includes(field);
    const { context: first } = this.role.machine.config;
    const context = {
      ...(typeof first === 'function' ? first({ input } as never) : first),
      ...Object.fromEntries(Object.entries(saved?.snapshot.context ?? {}).filter(([field]) => isDurable(field))),
    };
    const resumed = isDurable('$state') ? saved : undefined;
    this.create(this.machineWith(context), input, resumed && { ...resumed.snapshot, context });
    const actor = this.actor.start();
    for (const { event, ms } of resumed?.timers ?? [])
      if (event.type.startsWith('xstate.after.')) actor.system.scheduler.schedule(actor, actor, event, ms, event.type);
    if (saved !== undefined) this.send({ type: 'RESTART' });
  }

  send(event: PartyEvent): void {
    if (this.actor.getSnapshot().status === 'active') this.actor.send(event);
  }

  letsWait(event: PartyEvent): boolean {
    const snapshot = this.actor.getSnapshot();
    if (this.role.unhandled !== 'wait' || snapshot.status !== 'active') return false;
    return snapshot.machine.getTransitionData(snapshot, event).length === 0;
  }

  /** The response tells how the timers and calls after the work differ from those before it. */
  async reactionTo(work: () => void): Promise<PartyReaction> {
    const [timersBefore, callsBefore] = [new Set(this.timers.keys()), new Set(this.calls.keys())];
    this.sends = [];
    work();
    /** XState learns of the end of a promise some turns later. */
    for (let turn = 0; turn < 4; turn++) await undefined;
    const { value, context } = this.actor.getSnapshot();
    this.disk.set('saved', { snapshot: this.actor.getPersistedSnapshot(), timers: [...this.timers.values()] });
    return {
      sends: this.sends,
      timers: {
        start: [...this.timers].flatMap(([id, { ms }]) => (timersBefore.has(id) ? [] : { id, ms })),
        cancel: [...timersBefore].filter((id) => !this.timers.has(id)),
      },
      invokes: {
        start: [...this.calls].flatMap(([id, { name, input }]) => (callsBefore.has(id) ? [] : { id, name, input })),
        cancel: [...callsBefore].filter((id) => !this.calls.has(id)),
      },
      state: { value, context },
    };
  }

  private machineWith(context: Fields): AnyStateMachine {
    const { config, implementations } = this.role.machine;
    const promiseNamed = (name: string) =>
      fromPromise(
        ({ input, signal }) =>
          new Promise((resolve, reject) => {
            const id = String(++this.lastId);
            this.calls.set(id, { name, input, resolve, reject });
            signal.addEventListener('abort', () => this.calls.delete(id));
          }),
      );
    const actors = Object.fromEntries(Object.keys(implementations.actors).map((name) => [name, promiseNamed(name)]));
    const options = { maxIterations: MAX_MICROSTEPS };
    return createMachine({ ...config, context, options } as never, { ...implementations, actors } as never);
  }

  private create(machine: AnyStateMachine, input: unknown, snapshot: object | undefined): void {
    let scheduled: PartyEvent = { type: '' };
    const clock = {
      setTimeout: (fire: () => void, ms: number): string => {
        const id = String(++this.lastId);
        this.timers.set(id, { event: scheduled, ms, fire });
        return id;
      },
      clearTimeout: (id: string): void => void this.timers.delete(id),
    };
    this.actor = createActor(machine, { clock, input, ...(snapshot && { snapshot: snapshot as never }) });
    const { scheduler } = this.actor.system;
    const { schedule } = scheduler;
    scheduler.schedule = (...given) => {
      scheduled = given[2] as PartyEvent;
      schedule(...given);
    };
    Object(this.actor).on('send', ({ to, event }: { to: readonly string[]; event: PartyEvent }) =>
      this.sends.push(...to.map((each) => ({ to: each, event }))),
    );
    this.actor.subscribe({ error: () => {} });
  }
}

export const xstateParty =
  (role: RoleDefinition): CreateParty =>
  ({ disk }) => {
    const actor = new Actor(role, disk);
    const begin = ({ input }: { readonly input: unknown }) => actor.reactionTo(() => actor.begin(input));
    return {
      start: begin,
      restart: begin,
      message: async ({ event }) => {
        const waits = actor.letsWait(event);
        return { ...(await actor.reactionTo(() => actor.send(event))), waits };
      },
      event: ({ event }) => actor.reactionTo(() => actor.send(event)),
      timer: ({ id }) => {
        const timer = actor.timers.get(id);
        actor.timers.delete(id);
        return actor.reactionTo(() => timer?.fire());
      },
      promise: ({ id, outcome, output, error }) => {
        const call = actor.calls.get(id);
        actor.calls.delete(id);
        return actor.reactionTo(() => (outcome === 'done' ? call?.resolve(output) : call?.reject(error)));
      },
    };
  };
