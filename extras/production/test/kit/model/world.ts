/** The kit as in production, with a journal, a store of the log and hooks that tell the monitors what really happens. */
import type { Held } from '../../../../../conformance/kit/contract/decision-log.ts';
import type { Decision } from '../../../../../model/names.ts';
import { withIdentityCheck } from '../../../log/pinned.ts';
import type { ProductionLogAccess } from '../../../log/store.ts';
import { createSink, type HookCall, type Row, type Sink, type SinkHooks } from '../../../sink/index.ts';
import { Bank, never } from './bank.ts';
import { type Story, TIMES } from './stories.ts';
import { KEY, Trip } from './trip.ts';

type Log = Map<string, Held['value']>;
/** Does something outside the process, which may die before and after it. */
type Outside = <T>(work: () => T | Promise<T>) => Promise<T>;

export class World {
  readonly story: Story;
  readonly bank = new Bank();
  readonly trips = new Map<string, Trip>();
  readonly revoked = new Set<string>();
  readonly failures: Error[] = [];
  generation = 1;
  log: Log = new Map();
  readonly logs: Log[] = [this.log];
  logAnswers = 'well';
  rows = new Map<string, Row>();
  backup = new Map<string, Row>();
  isRestored = false;
  /** In moments. */
  crashIn = Infinity;
  backupIn = Infinity;
  private life = 0;
  private sink: Promise<Sink> | undefined;

  constructor(story: Story) {
    this.story = story;
  }

  /** It is issued when it is first named. */
  trip(number: number): Trip {
    const { hasTwins, loses, isPostOnly } = this.story;
    const [id, handleId] = [`trip ${number}`, `handle ${hasTwins && loses === 'log' ? number % 2 : number}`];
    const trip = this.trips.get(id) ?? new Trip(id, handleId, this.generation, isPostOnly);
    this.trips.set(id, trip);
    return trip;
  }

  /** Undefined after an error. After a crash it never resolves. */
  async call(method: string, params: object): Promise<{ readonly decision?: string } | undefined> {
    const { life } = this;
    const answer = await (await this.sink)?.handle(method, params).catch((error) => {
      if (error.data === undefined || error.data.reasonCode === 'INTERNAL') this.failures.push(error);
      return undefined;
    });
    return life === this.life ? answer : never();
  }

  /** Tells the monitors what the handle is worth for this act, at the moment of a promise or a refusal. */
  present(trip: Trip, act: { readonly to: string }): void {
    const { expiresAt, handleId, generation } = trip.message.handle;
    const isStale = Date.now() >= expiresAt || this.revoked.has(handleId) || generation < this.generation;
    trip.say({ type: 'prepare.received', truth: act.to !== trip.id ? 'EF-023' : isStale ? 'EF-041' : 'ok' });
  }

  /** False if the register is taken. */
  write(trip: Trip, value: Decision): boolean {
    if (this.log.has(trip.id)) return false;
    this.log.set(trip.id, value);
    if (this.isAtHome(trip)) trip.decided(value);
    return true;
  }

  isAtHome(trip: Trip): boolean {
    trip.log ??= this.log;
    return trip.log === this.log;
  }

  /** As SIGKILL under a supervisor. */
  restart(): void {
    const life = ++this.life;
    this.crashIn = Infinity;
    for (const trip of this.trips.values()) for (const type of ['crashed', 'restarted'] as const) trip.say({ type });
    const survives = (): boolean => {
      if (life === this.life && --this.backupIn === 0) this.backup = new Map(this.rows);
      if (life === this.life && --this.crashIn === 0) this.restart();
      return life === this.life;
    };
    this.sink = this.start(async (work) => {
      const result = await (survives() ? work() : never());
      return survives() ? result : never();
    });
  }

  private async start(outside: Outside): Promise<Sink> {
    const tripOf = (call: HookCall) => this.trips.get(call.parent ?? call.compositeId) as Trip;
    const hook = (name: keyof SinkHooks) => [
      name,
      (call: HookCall) => outside(() => this.bank.answer(name, call, tripOf(call))),
    ];
    const holding = this.story.isPostOnly ? [] : (['reserve', 'release'] as const);
    const sink = await createSink({
      ...TIMES,
      sinkId: 'bank',
      keys: [KEY],
      hooks: Object.fromEntries((['post', 'lookup', 'reverse', ...holding] as const).map(hook)),
      log: await withIdentityCheck({ lasting: this.storeOfLog(outside) }),
      alert: ({ compositeId, reasonCode: code }) =>
        outside(() => this.trips.get(compositeId)?.say({ type: 'alert', code })),
      journal: {
        ...(this.isRestored && { signOfLoss: 'restored' }),
        load: async (which) => [...this.rows.values()].filter(({ isLive }) => isLive || which === 'all'),
        read: async (keys) => keys.flatMap((key) => this.rows.get(key) ?? []),
        write: (rows) => outside(() => rows.forEach(this.store, this)),
      },
    });
    void sink.failed.then((error) => this.failures.push(error));
    return sink;
  }

  /** The result gives the identity of the store at each access. */
  identity(): () => string {
    return () => String(this.logs.indexOf(this.log));
  }

  private storeOfLog(outside: Outside): ProductionLogAccess {
    const identity = this.identity();
    const access = <T>(trip: Trip, work: () => T): Promise<T> =>
      outside(() => {
        if (this.logAnswers === 'never') return never();
        const result = work();
        if (this.logAnswers === 'reply lost') throw new Error('the connection is lost');
        const value = this.log.get(trip.id) ?? 'EMPTY';
        if (identity() === opened && this.isAtHome(trip))
          trip.say({ type: 'log.answered', operation: 'read', outcome: 'value', value });
        return result;
      });
    const opened = identity();
    return {
      read: async ({ compositeId }) => {
        const read = () => ({ held: { value: this.log.get(compositeId) ?? 'EMPTY' }, identity: identity() });
        const trip = this.trips.get(compositeId);
        return trip === undefined ? read() : access(trip, read);
      },
      write: ({ compositeId }, { value }, expected) => {
        const trip = this.trips.get(compositeId) as Trip;
        return access(trip, () => expected === identity() && this.write(trip, value as Decision));
      },
    };
  }

  /** A promise is made when it is stored, since a crash may take its answer. A post-only sink binds itself by its intent. */
  private store(row: Row): void {
    const [before, after] = [this.rows.get(row.key), row].map((each) => Object(JSON.parse(each?.value ?? 'null')));
    if (row.value === null) this.rows.delete(row.key);
    else this.rows.set(row.key, row);
    const trip = this.trips.get(after.compositeId);
    const bound = this.story.isPostOnly ? 'POSTING' : 'PREPARED';
    if (trip === undefined || after.state !== bound || before.state === bound) return;
    trip.hold = after.reservationId;
    if (this.isRestored && trip.seen.has('prepared')) return;
    if (!this.story.isPostOnly && !trip.seen.has('prepared')) trip.log = this.log;
    this.present(trip, after.act);
    if (this.bank.holds.has(after.reservationId)) trip.say({ type: 'reserved' });
    trip.say({ type: 'prepared' });
  }
}
