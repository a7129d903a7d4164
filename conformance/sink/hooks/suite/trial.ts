/** One start of a vendor's hooks in a fresh folder. The suite calls them as the kit would, and judges every answer. */
import { createHash } from 'node:crypto';
import type { Target } from '../../../../harness/process/targets/target.ts';
import { type Identity, Trial, type TrialOptions } from '../../../../harness/trial.ts';
import { preciseTime, sleep } from '../../../../io/clock.ts';
import { NotApplicable, Unanswered } from '../../../../io/could-not-run.ts';
import { formOf, type Heard, hear } from '../../../../kit/hooks/wire.ts';
import { type HookCall, type HookName, hookFor, type Outcome } from '../../../../kit/sink/hooks.ts';
import { keyOf } from '../../../../kit/sink/provider-key.ts';
import { reason } from '../../../../properties/results/reasons/index.ts';
import type { ScheduleStep } from '../../../../properties/results/result.ts';
import type { Timeline, TimelineEvent } from '../../../../properties/results/timeline.ts';
import { type Called, type Count, noteAnswer, type Order, type Plan } from './history.ts';
import { type Breach, judgeAnswer, judgeBooks, judgeChanges, RULE_OF, withDoubt } from './judge.ts';
import { isRefusalOfNewOrder, lackOfFunds } from './lack-of-funds.ts';
import type { ProviderServer } from './provider-server.ts';
import { type Hooked, inOtherRig, Rig } from './rig.ts';

export type HooksTarget = Target & Hooked;

/** What shows the holds and effects of hooks. */
export const SIGHTS = ['test provider', 'mock', 'list', 'answers'] as const;
export type Sight = (typeof SIGHTS)[number];

export interface Learnt {
  readonly sight: Sight | null;
  readonly canReserve: boolean;
  /** What the cases could not look for, as lines under `Not seen`. */
  readonly unseen: readonly string[];
}

/** As long as the kit waits for a hook. */
const TIMEOUT_MS = 10_000;
/** Between the tries for a clear answer. They double, and add up to three seconds. */
export const PAUSES_MS = [25, 50, 100, 200, 400, 800, 1_600];
/** A circuit breaker may open after so many failed calls, and stay open for a minute. */
const BREAKER_FAILURES = 3;
export const RECOVERY_MS = 65_000;
/** So many calls without a line in answer show that a command does not speak stdio. */
const SILENT_CALLS = 3;
const STATEMENT_FAULTS =
  'errors and lost replies at the statements of the hooks, which got none: `finality test effects` injects them';
const PARTIES = ['kit', 'reserve', 'post', 'release', 'lookUp', 'provider', 'reverse'] as const;

export const isClear = (outcome: Outcome): boolean => outcome !== 'unknown' && outcome !== 'not now';

/** The call of one hook, with the keys that the kit would give it. */
function callFor(hook: HookName, call: HookCall, canReserve: boolean): HookCall {
  const { idempotencyKey, reservationId: key, handleId } = call;
  if (idempotencyKey !== '') return call;
  if (!canReserve || call.parent !== undefined) return { ...call, idempotencyKey: key, reservationId: '' };
  if (hook === 'reserve') return { ...call, idempotencyKey: key, reservationReference: '' };
  return { ...call, idempotencyKey: hook === 'release' ? `release ${key}` : handleId };
}

const named = (breach: Breach, { parent }: Order): Breach =>
  parent && breach.hook === 'post'
    ? { ...breach, hook: 'reverse', saw: breach.saw.replace(/^post/, 'reverse') }
    : breach;

export class HooksTrial extends Trial {
  readonly identity: Identity = { name: "the sink kit on the vendor's hooks", version: this.options.version };
  private readonly target = this.options.target as HooksTarget;
  readonly source = this.target.source;
  readonly provider: ProviderServer;
  lastAsked: string | undefined;
  sight: Sight | null;
  /** While it is set, a breach is that hook's, for that reason. */
  suspect: Omit<Breach, 'saw'> | undefined;
  canReverse = false;
  /** Until then, unclear answers are no breach. */
  patientUntil = 0;
  /** See `Learnt.unseen`. */
  readonly unseen = new Set<string>();
  readonly rig: Rig;
  readonly orders: Order[] = [];
  /** When calls have failed for a fault of the provider. */
  private readonly struckAt: number[] = [];
  private silentCalls = 0;
  private openCalls = 0;
  /** Nothing may start the hooks again before their folder is rolled back. */
  private killing: Promise<void> | undefined;
  private events: TimelineEvent[] = [];
  private readonly zero = preciseTime();

  constructor(options: TrialOptions, sight: Sight | null) {
    super(options);
    this.sight = sight;
    this.rig = options.spare?.take(Rig) ?? new Rig(this.target, options);
    this.provider = this.rig.provider;
    this.provider.serve({
      say: (called, kind, text) =>
        called.events.push(this.say(hookFor(called.hook, called.order.call), kind, text, 'provider')),
      kill: () => this.kill(),
    });
  }

  async start(): Promise<void> {
    this.options.transcript?.keepLog(() => this.rig.log);
    await this.rig.start();
    if (this.rig.database !== undefined) this.unseen.add(STATEMENT_FAULTS);
    this.canReverse = await this.rig.connection.canReverse();
    this.sight ??= await this.findSight();
  }

  /** Hooks without a file may call the test provider or keep their own books. One order shows which. */
  private async findSight(): Promise<Sight> {
    const { file } = this.source;
    if (file !== undefined) return file.provided ? 'mock' : file.own ? 'list' : 'answers';
    const order = this.order();
    for (const hook of this.canReserve ? (['reserve', 'post'] as const) : (['post'] as const))
      for (const pause of PAUSES_MS) {
        const { outcome } = await this.ask(hook, order);
        if (this.provider.calls.some(({ sent }) => sent.length > 0)) return 'test provider';
        if (isClear(outcome) || this.now() > SILENT_CALLS * TIMEOUT_MS) break;
        await sleep(pause);
      }
    return 'answers';
  }

  get canReserve(): boolean {
    return this.rig.canReserve;
  }

  get callsProvider(): boolean {
    return this.sight === 'test provider' || this.sight === 'mock';
  }

  get audit(): Rig['audit'] {
    return this.rig.audit;
  }

  /** What hooks that start in another folder say of this effect. It ends those of this trial, which may have a fixed port. */
  async lookUpElsewhere({ call }: Order): Promise<Outcome> {
    await this.rig.connection.kill();
    const lookUp = callFor('lookUp', call, this.canReserve);
    const ask = ({ connection }: Rig) => hear(connection.send, 'lookUp', lookUp, TIMEOUT_MS);
    return (await inOtherRig(this.target, ask)).outcome;
  }

  /** A failure shows only what follows. */
  beginStory(): void {
    this.events = [];
  }

  /** The calls of this work are no part of the story. */
  aside<T>(work: () => Promise<T>): Promise<T> {
    const [events, calls] = [this.events.length, this.provider.calls.length];
    return work().finally(() => {
      this.events.splice(events);
      this.provider.calls.splice(calls);
    });
  }

  /** A first order begins a new story. `beside` belongs to the same story. */
  order(beside?: Partial<HookCall>): Order {
    if (beside === undefined) this.beginStory();
    const number = this.orders.length + 1;
    const act = this.source.file?.sample ?? { amount: 1900 + number, currency: 'EUR', account: `account-${number}` };
    const reservationId = createHash('sha256').update(`${this.name} ${number}`).digest('hex').slice(0, 32);
    const [compositeId, childId, handleId] = ['composite', 'child', 'handle'].map(
      (each) => `${this.name}.${each}-${number}`,
    ) as [string, string, string];
    const call = { idempotencyKey: '', reservationId, reservationReference: '', holdMs: 3_660_000, act };
    const order: Order = {
      name: `key-${number}`,
      call: { ...call, compositeId, childId, handleId, ...beside },
      phase: 'new',
    };
    this.orders.push(order);
    return order;
  }

  /** One call that is not judged. */
  async ask(hook: HookName, order: Order, plan?: Plan): Promise<Called & Heard> {
    await this.killing;
    await this.rig.connection.start();
    const name = hookFor(hook, order.call);
    this.lastAsked = name;
    if (hook === 'post' && order.phase !== 'posted') order.phase = 'posting';
    if (hook === 'release' && order.phase !== 'released') order.phase = 'releasing';
    const call = callFor(hook, order.call, this.canReserve);
    const events = [this.say('kit', 'message', `calls ${name} for ${order.name}`, name)];
    this.options.transcript?.note('>', { hook: name, fields: Object.fromEntries(new URLSearchParams(formOf(call))) });
    const ended = hear(this.rig.connection.send, hook, call, TIMEOUT_MS);
    const called: Called = { hook, order, plan, sent: [], events, ended };
    this.provider.calls.push(called);
    this.openCalls++;
    const heard = await ended;
    this.openCalls--;
    if (hook !== 'lookUp' && isClear(heard.outcome))
      this.options.power?.committed(this.rig.dataDir, `${name} answered ${heard.outcome}`);
    await this.killing;
    this.options.transcript?.note('<', { hook: name, ...heard });
    const why = heard.why ?? heard.response;
    events.push(
      this.say(name, 'message', `answers ${heard.outcome} for ${order.name}${why ? ` (${why})` : ''}`, 'kit'),
    );
    if (heard.why?.startsWith('no answer') && called.sent.length === 0) this.noteSilence();
    if (!isClear(heard.outcome) && called.sent.some(({ fault }) => fault !== undefined))
      this.struckAt.push(preciseTime());
    return Object.assign(called, heard);
  }

  private noteSilence(): void {
    const { file, where } = this.source;
    const isMute = ++this.silentCalls >= Math.max(SILENT_CALLS, this.provider.calls.length);
    if (!isMute || !(file?.spec.run ?? where).startsWith('stdio:')) return;
    this.hopeless =
      'the command answers no call on stdout: if it serves HTTP, leave out "stdio:"; else flush each line';
    throw new Unanswered(this.hopeless);
  }

  /** Calls at the same time. Each answer is judged by what the books hold when it is given. */
  async together(
    calls: readonly (readonly [HookName, Order, (Plan | undefined)?])[],
  ): Promise<readonly (Called & Heard)[]> {
    const before = await Promise.all(calls.map(([, order]) => this.review(order)));
    const answered = await Promise.all(
      calls.map(async (each) => ({ called: await this.ask(...each), after: await this.count(each[1]) })),
    );
    const all = answered.map(({ called }) => called);
    if (this.provider.isAmbiguous) throw new NotApplicable('its requests do not say which key they are for');
    const refusal = answered.find(({ called, after }) => isRefusalOfNewOrder(called, after, this.canReserve));
    if (refusal !== undefined && !this.callsProvider) await this.endIfFundsAreUsedUp(refusal.called);
    for (const [index, { called, after }] of answered.entries()) {
      /** `not now` speaks only for the requests of its own call, and those of overlapping calls look alike. */
      const isShared = all.some((other) => other !== called && other.order === called.order);
      if (!isShared || called.outcome !== 'not now') this.judge(called, before[index] as Count, after);
    }
    return all;
  }

  /** No books show whether a refusal is true. It may be, if an order that has nothing to do with the case is refused too. */
  private async endIfFundsAreUsedUp(refused: Called & Heard): Promise<void> {
    const accepted = this.orders.filter(({ phase }) => phase === 'held' || phase === 'posted').length;
    const { outcome } = await this.aside(() => this.ask(refused.hook, this.order({})));
    if (outcome === 'refused') throw lackOfFunds(refused, accepted);
  }

  async call(hook: HookName, order: Order, plan?: Plan): Promise<Called & Heard> {
    return (await this.together([[hook, order, plan]]))[0] as Called & Heard;
  }

  /** Calls until the answer is clear. Like the kit, it looks up before it repeats a post. */
  async finish(hook: HookName, order: Order): Promise<Outcome> {
    for (let [until, tries] = [preciseTime() + 3 * TIMEOUT_MS, 0]; ; tries++) {
      const isOpen = hook === 'post' && order.phase === 'posting';
      if (isOpen && (await this.finish('lookUp', order)) === 'done') return 'done';
      const called = await this.call(hook, order);
      if (isClear(called.outcome)) return called.outcome;
      const isShared = called.sent.some((each) => each.isShared);
      const code = order.isDeclined ? 'hooks/refusal-not-told' : isShared ? 'hooks/key-shared' : 'hooks/never-clear';
      const saw = `${hook} still answers ${called.outcome}${called.why ? ` (${called.why})` : ''}, without any fault`;
      if (called.sent.length === 0 && this.struckAt.length >= BREAKER_FAILURES)
        this.patientUntil = Math.max(this.patientUntil, (this.struckAt.at(-1) ?? 0) + RECOVERY_MS);
      if ((tries >= PAUSES_MS.length || preciseTime() > until) && preciseTime() > this.patientUntil)
        this.report(withDoubt({ hook, code, saw }, order, await this.count(order)), called);
      await sleep(PAUSES_MS[tries] ?? 1_000);
    }
  }

  /** Judges what the books hold for an order, and returns it. */
  async review(order: Order): Promise<Count> {
    const count = await this.count(order);
    const breach = judgeBooks(order, count);
    this.report(breach && named(breach, order));
    return count;
  }

  /** A breach ends the case. It marks the call, or else the last step. */
  report(found: Breach | undefined, called?: Called, mayBeLate = false): void {
    if (found === undefined) return;
    const breach = called ? named(found, called.order) : found;
    /** A hook may spoil only some acts, such as those with a certain amount. No earlier call explains that. */
    const { hook, code, saw } = breach.code === 'hooks/other-act' ? breach : { ...breach, ...this.suspect };
    const { calls } = this.provider;
    const own = [...calls, called].findLast((each) => each && hookFor(each.hook, each.order.call) === hook);
    /** What the order was told before the call. */
    const before = calls.filter((each) => each.order === own?.order && each !== own).slice(-2);
    const shown = [
      ...before.flatMap(({ events }) => events.slice(-1)),
      ...(own?.events ?? []),
      ...(called?.events ?? []),
    ];
    const events = shown.filter((seq) => seq < this.events.length);
    const after = called?.events.at(-1) ?? this.events.length - 1;
    this.check({ clause: RULE_OF[hook], ok: false, saw, reason: reason(code, { hook }, events), mayBeLate, after });
    throw new Error(saw);
  }

  private judge(called: Called & Heard, before: Count, after: Count): void {
    const { hook, order, outcome, reference } = called;
    const { binding, own } = this.source.file ?? {};
    this.report(judgeChanges(called, this.provider.books.compared), called);
    const untruth = judgeAnswer(called, before, after, binding !== undefined && own !== undefined);
    this.report(untruth && withDoubt(untruth, order, after), called);
    const name = hookFor(hook, order.call);
    this.check({ clause: RULE_OF[name], ok: true, saw: `${name} answers ${outcome}` });
    noteAnswer(called);
    if (outcome !== 'done') return;
    if (hook !== 'post' || !reference || (this.sight !== 'answers' && (this.callsProvider || !order.parent))) return;
    order.effect ??= reference;
    if (order.effect !== reference)
      this.report(
        { hook, code: 'hooks/twice', saw: `one key has the effects ${order.effect} and ${reference}` },
        called,
      );
  }

  /** By the provider, else by the program's list, else by what the hooks have said so far. */
  async count(order: Order): Promise<Count> {
    const { provider, callsProvider } = this;
    const seesHolds = callsProvider && provider.books.hasHolds;
    const listed = seesHolds || order.parent ? undefined : await this.rig.list?.(order.call);
    const said = order.phase === 'posting' ? undefined : Number(order.phase === 'posted');
    return {
      held: seesHolds ? provider.entriesOf(order, 'held').length : listed?.held,
      gone: seesHolds ? provider.endedHoldsOf(order).length : listed?.gone,
      posted: callsProvider ? provider.entriesOf(order, 'stands').length : (listed?.posted ?? said),
    };
  }

  /** The fields of what stands or is held for an order. */
  async records(order: Order): Promise<readonly unknown[]> {
    if (!this.callsProvider) return (await this.rig.list?.(order.call))?.items ?? [];
    return (['stands', 'held'] as const).flatMap((state) =>
      this.provider.entriesOf(order, state).map(({ fields }) => fields),
    );
  }

  passDay(): void {
    this.say('kit', 'timer', 'a day passes');
    this.provider.books.passDay();
  }

  kill(): Promise<void> {
    this.killing ??= this.killed().finally(() => {
      this.killing = undefined;
    });
    return this.killing;
  }

  private async killed(): Promise<void> {
    this.say(
      'kit',
      'crash',
      `${this.options.power ? 'the power is cut: ' : ''}the hooks are killed, and started again`,
    );
    for (const order of this.orders) if (order.phase === 'held') order.outlived = 'a kill';
    this.provider.isBeingKilled();
    await this.rig.connection.kill();
    await this.options.power?.afterKill(this.rig.dataDir);
    this.provider.isDead();
    await this.provider.drained();
    this.provider.starts();
  }

  /** The call that is open gets no answer, and the next one starts the hooks again. */
  override interruption = () => (this.openCalls > 0 && this.killing === undefined ? () => void this.kill() : undefined);

  /** Without `other` the text is a whole sentence. Returns the index of the event. */
  say(
    party: (typeof PARTIES)[number],
    kind: TimelineEvent['kind'],
    said: string,
    other?: (typeof PARTIES)[number],
  ): number {
    const text = said.replace(
      /[0-9a-f]{32}/g,
      (key) => this.orders.find(({ call }) => keyOf(call) === key)?.name ?? key,
    );
    const more = other === undefined ? { isOfAll: true as const } : { with: PARTIES.indexOf(other) };
    const seq = this.events.length;
    return this.events.push({ seq, at: seq, party: PARTIES.indexOf(party), kind, text, ...more }) - 1;
  }

  now(): number {
    return Math.round(preciseTime() - this.zero);
  }

  timeline(): Timeline {
    const parties = PARTIES.filter((name) => name !== 'reverse' || this.canReverse).map((name) => ({
      name,
      role: name === 'kit' || name === 'provider' ? name : 'hook',
    }));
    const witnesses = this.failures.flatMap(({ after }) => after ?? []);
    return { clock: 'steps', parties, properties: [], events: [...this.events], omitted: 0, witnesses, charts: [] };
  }

  schedule(): readonly ScheduleStep[] {
    return this.events.map(({ party, text, isOfAll, with: other }) => {
      const from = PARTIES[party] ?? '';
      return { text: isOfAll ? text : `${from} ${text}`, from, to: PARTIES[other ?? -1] ?? null };
    });
  }

  async end(): Promise<void> {
    const { spare } = this.options;
    await (spare !== undefined && this.failures.length === 0 ? spare.leave(this.rig) : this.rig.end());
  }
}
