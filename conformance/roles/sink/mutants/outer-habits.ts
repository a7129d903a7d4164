/**
 * Habits that lie around a sink and not in it: how its client talks to provider, log and operators, how it stores what
 * it is given, how it reads and answers messages. Most are translations of public reports; `zoo.ts` names them.
 */
import type { CreateTarget, TargetHost, TargetObject } from '../../../process/targets/in-process.ts';
import type { Habit, Habits } from './habits.ts';

const A_DAY_MS = 24 * 3_600_000;
const MOST_POSTS = 20;
const MOST_DEATHS = 3;

type Params = Readonly<Record<string, string>>;
type Call = TargetHost['call'];
interface Outcome {
  readonly accepted?: boolean;
  readonly final?: boolean;
  readonly found?: boolean;
  readonly value?: string;
}

const REFUSED: Outcome = { accepted: false, final: true };
const NOT_NOW: Outcome = { accepted: false, final: false };

const OUTER: readonly Habit[] = [
  'missesLateRefusals',
  'givesUpManyPosts',
  'givesUpPostsAfterDays',
  'givesUpReleasesAfterDays',
  'givesUpWhatItDiesOf',
  'postsInOneQueue',
  'releasesInOneQueue',
  'countsPaymentsAnew',
  'takesANewKeyWhereNothingIsFound',
  'remembersDecisionsById',
  'alertsOnceForEver',
  'usesUpItsJournal',
  'forgetsUsedHandles',
  'forgetsItsReleases',
  'forgetsThatItCannotPost',
  'forgetsEffectsAfterADay',
  'repeatsItsFirstAnswer',
  'trimsTexts',
  'readsDates',
  'makesLists',
];

/** The sink as it is, where it has none of them. */
export function withOuterHabits(create: CreateTarget, habits: Habits): CreateTarget {
  if (!OUTER.some((habit) => habits[habit])) return create;
  return async (host) => {
    const outside = new Outside(host, habits);
    const disk = new Disk(host.disk, habits);
    const notify: TargetHost['notify'] = (method, params) => outside.notify(method, params);
    const sink = await create({ ...host, disk, notify, call: (method, params) => outside.call(method, params) });
    return new Reader(sink, habits, outside);
  };
}

/** Its clients. What is counted here is counted in memory, unless it says so. */
class Outside {
  now = 0;
  private readonly host: TargetHost;
  private readonly habits: Habits;
  private readonly names = new Map<string, string>();
  private readonly tries = new Map<string, number>();
  private readonly decisions = new Map<string, Outcome>();
  private stuck: string | undefined;
  private hasAlerted = false;

  constructor(host: TargetHost, habits: Habits) {
    this.host = host;
    this.habits = habits;
  }

  notify(method: string, params: object): void {
    if (this.habits.alertsOnceForEver && this.hasAlerted) return;
    this.hasAlerted = true;
    this.host.notify(method, params);
  }

  call: Call = async (method, given) => {
    const params = given as Params;
    switch (method) {
      case 'world.post':
        return this.post(params);
      case 'world.lookup':
        return this.lookup(params);
      case 'world.release':
        return this.release(params);
      case 'log.read':
        return this.read(params);
      default:
        return this.host.call(method, params);
    }
  };

  /** Under which name the provider knows it. */
  private nameOf(key: string): string {
    if (this.habits.countsPaymentsAnew && !this.names.has(key)) this.names.set(key, `payment ${this.names.size + 1}`);
    return this.names.get(key) ?? key;
  }

  private async post(params: Params): Promise<Outcome> {
    const { habits } = this;
    const key = params.idempotencyKey ?? '';
    const tries = (this.tries.get(key) ?? 0) + 1;
    this.tries.set(key, tries);
    if (habits.givesUpManyPosts && tries > MOST_POSTS) return REFUSED;
    if (habits.givesUpPostsAfterDays && this.isOld(key)) return REFUSED;
    if (habits.givesUpWhatItDiesOf && this.deaths(key) > MOST_DEATHS) return REFUSED;
    const send = () => this.host.call('world.post', { ...params, idempotencyKey: this.nameOf(key) });
    const outcome = await (habits.postsInOneQueue ? this.inQueue(key, send) : (send() as Promise<Outcome>));
    this.host.disk.delete(`dying of ${key}`);
    return habits.missesLateRefusals && tries > 1 && outcome.final === true ? NOT_NOW : outcome;
  }

  private async lookup(params: Params): Promise<Outcome> {
    const key = params.idempotencyKey ?? '';
    const answer = (await this.host.call('world.lookup', { idempotencyKey: this.nameOf(key) })) as Outcome;
    if (this.habits.takesANewKeyWhereNothingIsFound && answer.found === false)
      this.names.set(key, `${this.nameOf(key)} again`);
    return answer;
  }

  private async release(params: Params): Promise<Outcome> {
    const { habits } = this;
    const name = params.reservationId ?? '';
    if (habits.givesUpReleasesAfterDays && this.isOld(name)) return { accepted: true };
    const send = () => this.host.call('world.release', params);
    return habits.releasesInOneQueue ? this.inQueue(name, send) : (send() as Promise<Outcome>);
  }

  /** The call that failed stays first, and no other one is tried before it succeeds. */
  private async inQueue(name: string, send: () => Promise<unknown>): Promise<Outcome> {
    if (this.stuck !== undefined && this.stuck !== name) return NOT_NOW;
    this.stuck = name;
    const outcome = (await send()) as Outcome;
    if (outcome.accepted === true) this.stuck = undefined;
    return outcome;
  }

  private async read(params: Params): Promise<Outcome> {
    const id = params.compositeId ?? '';
    const known = this.habits.remembersDecisionsById ? this.decisions.get(id) : undefined;
    const answer = known ?? ((await this.host.call('log.read', params)) as Outcome);
    if (answer.value === 'COMMIT' || answer.value === 'ABORT') this.decisions.set(id, answer);
    return answer;
  }

  /** Since it was tried first, on disk. */
  isOld(name: string): boolean {
    const since = Number(this.host.disk.get(`first ${name}`) ?? this.now);
    this.host.disk.set(`first ${name}`, String(since));
    return this.now - since > A_DAY_MS;
  }

  /** How often it was begun and never ended, on disk. */
  private deaths(key: string): number {
    const begun = Number(this.host.disk.get(`dying of ${key}`) ?? 0) + 1;
    this.host.disk.set(`dying of ${key}`, String(begun));
    return begun;
  }
}

/** The journal, in which children that have come to one state are kept in another. */
function withState(stored: unknown, from: string, to: string): object {
  const { entries = [] } = Object(stored) as {
    readonly entries?: readonly (readonly [string, { readonly state: string }])[];
  };
  return {
    ...Object(stored),
    entries: entries.map(([name, entry]) => [name, entry.state === from ? { ...entry, state: to } : entry]),
  };
}

/** Its journal, of which some writes are left out. */
class Disk extends Map<string, unknown> {
  private readonly disk: Map<string, unknown>;
  private readonly habits: Habits;

  constructor(disk: Map<string, unknown>, habits: Habits) {
    super();
    this.disk = disk;
    this.habits = habits;
  }

  override get(key: string): unknown {
    const value = this.disk.get(key);
    if (this.habits.usesUpItsJournal) this.disk.delete(key);
    return value;
  }

  override set(key: string, value: unknown): this {
    const { forgetsUsedHandles, forgetsItsReleases, forgetsThatItCannotPost } = this.habits;
    if (forgetsUsedHandles) this.disk.set(key, { ...Object(value), burned: [] });
    else if (forgetsItsReleases) this.disk.set(key, withState(value, 'RELEASED', 'PREPARED'));
    else if (forgetsThatItCannotPost) this.disk.set(key, withState(value, 'CANNOT_POST', 'POSTING'));
    else this.disk.set(key, value);
    return this;
  }
}

/** How it reads what it is told, and what it answers. */
class Reader implements TargetObject {
  private readonly sink: TargetObject;
  private readonly habits: Habits;
  private readonly outside: Outside;
  private readonly answers = new Map<string, object>();

  constructor(sink: TargetObject, habits: Habits, outside: Outside) {
    this.sink = sink;
    this.habits = habits;
    this.outside = outside;
  }

  close(): void {
    this.sink.close?.();
  }

  async handle(method: string, given: unknown): Promise<object> {
    if (method === 'sink.stage') return this.sink.handle(method, JSON.parse(JSON.stringify(given), this.revived));
    if (method === 'sink.commit') return this.commit(given);
    const { now, ms } = Object(given) as { readonly now?: number; readonly ms?: number };
    this.outside.now = now ?? this.outside.now + (ms ?? 0);
    return this.sink.handle(method, given);
  }

  private async commit(given: unknown): Promise<object> {
    const { habits, outside } = this;
    const { handleId } = (given as { readonly handle: { readonly handleId: string } }).handle;
    if (habits.forgetsEffectsAfterADay && outside.isOld(handleId)) return { decision: 'NEVER_PREPARED' };
    const known = habits.repeatsItsFirstAnswer ? this.answers.get(handleId) : undefined;
    const answer = known ?? (await this.sink.handle('sink.commit', given));
    this.answers.set(handleId, answer);
    return answer;
  }

  /** What frameworks do to JSON before anybody has asked them. */
  private readonly revived = (_: string, value: unknown): unknown => {
    const { trimsTexts, readsDates, makesLists } = this.habits;
    if (trimsTexts && typeof value === 'string') return value.trim();
    if (readsDates && typeof value === 'string') return value.replace(/(T\d\d:\d\d:\d\d)Z$/, '$1.000Z');
    const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
    if (!makesLists || !isObject) return value;
    const names = Object.keys(value);
    return names.length > 0 && names.every((name, index) => name === String(index)) ? Object.values(value) : value;
  };
}
