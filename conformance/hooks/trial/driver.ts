/** Calls a vendor's hooks, kills them and reads their books. It records all of that in a history, and judges nothing. */

import { createHash } from 'node:crypto';
import type { TrialOptions } from '../../harness/trial.ts';
import { preciseTime, wallTime } from '../../io/clock.ts';
import { Unanswered } from '../../io/could-not-run.ts';
import { formOf, type Heard, hear, type Transport } from '../../kit/hooks/wire.ts';
import { type HookCall, type HookName, hookFor } from '../../kit/sink/hooks.ts';
import { keyOf } from '../../kit/sink/provider-key.ts';
import { Fixture, type FixtureNeeds } from '../fixture/fixture.ts';
import { KILLED } from '../fixture/instances.ts';
import { Accounts, type Charge, CURRENCY } from '../money/accounts.ts';
import type { ProviderServer } from '../provider/provider-server.ts';
import {
  type CallRecord,
  type CompletedCall,
  type Count,
  type FaultPlan,
  type History,
  isDefinite,
  type Order,
  type Records,
} from '../record/history.ts';
import { seemsMute, TIMEOUT_MS } from '../record/retries.ts';
import type { HooksSetup, HooksTarget } from '../setup/setup.ts';

const MUTE = 'the command answers no call on stdout: if it serves HTTP, leave out "stdio:"; else flush each line';

/** The call of one hook, with the keys that the kit would give it. */
export function callFor(hook: HookName, call: HookCall, canReserve: boolean): HookCall {
  const { idempotencyKey, reservationId: key, handleId } = call;
  if (idempotencyKey !== '') return call;
  if (!canReserve || call.parent !== undefined) return { ...call, idempotencyKey: key, reservationId: '' };
  if (hook === 'reserve') return { ...call, idempotencyKey: key, reservationReference: '' };
  return { ...call, idempotencyKey: hook === 'release' ? `release ${key}` : handleId };
}

/** The response with each text that the hooks have made up changed. The reference stays, since later calls need it. */
function mapTexts(heard: Heard, change: (text: string) => string): Heard {
  const { why, response, thrown } = heard;
  return {
    ...heard,
    ...(why !== undefined && { why: change(why) }),
    ...(response !== undefined && { response: change(response) }),
    ...(thrown !== undefined && { thrown: { ...thrown, message: change(thrown.message) } }),
  };
}

/** No situation has more orders at once. */
const RECENT_ORDERS = 8;
/** A shorter text, such as a currency, may be anywhere by chance. */
const SHORTEST_NAME = 8;

const namesOf = ({ call }: Order): readonly string[] =>
  [keyOf(call), ...Object.values(call.act)]
    .filter((each) => typeof each === 'string')
    .filter(({ length }) => length >= SHORTEST_NAME);

export class HooksDriver {
  readonly history: History = { orders: [], calls: [], events: [], kills: 0 };
  readonly setup: HooksSetup;
  readonly fixture: Fixture;
  readonly provider: ProviderServer;
  /** Null until the first start of a run. */
  records: Records | null;
  canReverse = false;
  /** With a ledger, from the start on. */
  accounts: Accounts | undefined;
  openCalls = 0;
  onResponse: (called: CompletedCall) => void = () => {};
  private readonly unanswered = new Set<CallRecord>();
  /** A function goes on after an uncaught error or `process.exit`. A process would not, so nobody hears what these calls return. */
  private readonly openAtDeath = new WeakSet<CallRecord>();
  private readonly options: TrialOptions<HooksTarget>;
  /** Nothing may start the hooks again before their folder is rolled back. */
  private killing: Promise<void> | undefined;

  /** `options.name` begins the ids of its orders. */
  constructor(setup: HooksSetup, options: TrialOptions<HooksTarget>, records: Records | null, needs: FixtureNeeds) {
    this.setup = setup;
    this.options = options;
    this.records = records;
    this.fixture = (needs.skipsTime ? undefined : options.spare?.take(Fixture)) ?? new Fixture(setup, options, needs);
    this.fixture.namesOfOrders = () => this.history.orders.slice(-RECENT_ORDERS).flatMap(namesOf);
    this.fixture.onDriverError = () => {
      for (const called of this.unanswered) this.openAtDeath.add(called);
      void this.kill();
    };
    this.provider = this.fixture.provider;
    this.provider.serve(this.history, () => this.kill());
  }

  async start(): Promise<void> {
    this.options.transcript?.keepLog(() => this.fixture.withoutSecrets(this.fixture.log));
    await this.fixture.start();
    this.canReverse = await this.fixture.connection.canReverse();
    this.accounts ??= this.fixture.ledger && new Accounts(this.fixture.ledger);
  }

  /** Starts the hooks if they were killed, and gives the new orders their accounts. So none of that is taken for the work of a call. */
  async prepare(): Promise<void> {
    await this.killing;
    await this.fixture.connection.start();
    await this.accounts?.prepare();
    await this.letProviderCatchUp();
  }

  /** Between two calls, the provider decides what was pending, and its webhooks arrive. */
  async letProviderCatchUp(): Promise<void> {
    if (this.unanswered.size > 0) return;
    this.provider.books.decidePending?.();
    await this.fixture.webhooks?.deliverAll();
  }

  /** Returns the function that ends the deliveries. */
  receiveWebhooks(neverAcknowledged: (text: string) => void): () => void {
    const { fixture, history } = this;
    const { webhooks } = fixture;
    if (webhooks === undefined) return () => {};
    webhooks.receiver = {
      url: () => Promise.resolve(this.killing).then(() => fixture.connection.start()),
      now: () => wallTime() + (fixture.clock?.skippedMs ?? 0),
      isInCall: () => this.isInCall,
      delivered: (text) =>
        history.events.push({ type: 'note', kind: 'message', text, order: history.calls.at(-1)?.order }),
      neverAcknowledged,
    };
    return () => {
      webhooks.receiver = undefined;
    };
  }

  /** The harness's own provider keeps the books, so it can show and decline each reservation and effect. */
  get hasProviderRecords(): boolean {
    return this.records === 'test provider' || this.records === 'mock';
  }

  /** The requests of the hooks are expected to pass the harness. */
  get sendsRequests(): boolean {
    return this.hasProviderRecords || this.setup.backends.vendorService !== undefined;
  }

  get hasSentRequests(): boolean {
    return this.history.calls.some(({ sent }) => sent.length > 0);
  }

  /** Whether anything has come to `providerUrl`, in whichever protocol. */
  get hasUsedProviderUrl(): boolean {
    return this.hasSentRequests || this.fixture.relay?.asStore !== undefined;
  }

  /** A store, or a row in it, may keep the lock of a lost connection until its lease is over. */
  noteLostConnection(): void {
    if (this.fixture.stores.length > 0) this.history.connectionLostAt = preciseTime();
  }

  /** Whether a kill would break a call off. */
  get isInCall(): boolean {
    return this.killing === undefined && this.unanswered.size > 0;
  }

  /** A failure shows only what follows. */
  beginTrace(): void {
    this.history.events.length = 0;
  }

  /** The calls of this work are left out of the history. */
  offRecord<T>(work: () => Promise<T>): Promise<T> {
    const { events, calls } = this.history;
    const [eventsBefore, callsBefore] = [events.length, calls.length];
    return work().finally(() => {
      events.splice(eventsBefore);
      calls.splice(callsBefore);
    });
  }

  /** Records what a case has brought about, as a sentence. Without an order it concerns all. */
  note(kind: 'timer' | 'fault' | 'crash', text: string, order?: Order): void {
    this.history.events.push({ type: 'note', kind, text, order });
  }

  /** A first order begins a new story. `fields` belongs to the same story. With a ledger, an order without an act or a `charge` gets a new account. */
  newOrder(fields?: Partial<HookCall>, charge?: Charge): Order {
    if (fields === undefined) this.beginTrace();
    const { name } = this.options;
    const number = this.history.orders.length + 1;
    const amount = 1900 + number;
    const idOf = (kind: string): string => `${name}.${kind}-${number}`;
    const call: HookCall = {
      idempotencyKey: '',
      reservationId: createHash('sha256').update(`${name} ${number}`).digest('hex').slice(0, 32),
      reservationReference: '',
      holdMs: 3_660_000,
      act: { ...(this.setup.books.sampleAct ?? { amount, currency: CURRENCY, account: `account-${number}` }) },
      compositeId: idOf('composite'),
      childId: idOf('child'),
      handleId: idOf('handle'),
      ...fields,
    };
    const order: Order = { name: `key-${number}`, call, phase: 'new' };
    this.history.orders.push(order);
    this.accounts?.add(order, charge ?? (fields?.act === undefined ? this.accounts.chargeOf(amount) : undefined));
    return order;
  }

  /** Records the call and its response. The order's phase says here that the call has begun; `applyResponse` later says how it has ended. */
  call(hook: HookName, order: Order, plan?: FaultPlan): Promise<CompletedCall> {
    this.openCalls++;
    return this.recordedCall(hook, order, plan).finally(() => this.openCalls--);
  }

  private async recordedCall(hook: HookName, order: Order, plan: FaultPlan | undefined): Promise<CompletedCall> {
    const { fixture, history } = this;
    const { transcript, power } = this.options;
    await this.prepare();
    const [name, phaseBefore] = [hookFor(hook, order.call), order.phase];
    if (hook === 'post' && order.phase !== 'posted') order.phase = 'posting';
    if (hook === 'release' && order.phase !== 'released') order.phase = 'releasing';
    const call = callFor(hook, order.call, fixture.canReserve);
    /** A reference may be a link to the service. */
    const shownCall = { ...call, reservationReference: fixture.withoutSecrets(call.reservationReference) };
    if (call.parentReference) shownCall.parentReference = fixture.withoutSecrets(call.parentReference);
    transcript?.note('>', { hook: name, fields: Object.fromEntries(new URLSearchParams(formOf(shownCall))) });
    const send: Transport = (_hook, _call, timeout) => {
      timeout.addEventListener('abort', () => {
        called.hasTimedOut = true;
      });
      return fixture.connection.send(hook, call, timeout);
    };
    if (plan !== undefined) fixture.beforeFault();
    const ended = hear(send, hook, call, TIMEOUT_MS);
    const overlaps = [...this.unanswered];
    const called: CallRecord = {
      hook,
      order,
      phaseBefore,
      wasDeclined: order.isDeclined === true,
      plan,
      overlaps,
      sent: [],
      ended,
    };
    for (const other of overlaps) other.overlaps.push(called);
    this.unanswered.add(called);
    history.calls.push(called);
    history.events.push({ type: 'call', called });
    const returned = await ended.finally(() => this.unanswered.delete(called));
    const response = this.openAtDeath.has(called) ? KILLED : mapTexts(returned, fixture.withoutSecrets);
    called.endedAt = preciseTime();
    if (hook !== 'lookUp' && isDefinite(response.outcome))
      power?.committed(fixture.dataDir, `${name} answered ${response.outcome}`);
    await this.killing;
    const shownReference = response.reference && { reference: fixture.withoutSecrets(response.reference) };
    transcript?.note('<', { hook: name, ...response, ...shownReference });
    const answered = Object.assign(called, response);
    history.events.push({ type: 'response', called: answered });
    if (fixture.problem !== undefined) throw fixture.problem;
    this.onResponse(answered);
    if (this.setup.program.speaksStdio && seemsMute(history)) throw new Unanswered(MUTE);
    return answered;
  }

  /** By the provider, else by the program's list, else by what the hooks have said so far. */
  async count(order: Order): Promise<Count> {
    const { provider, hasProviderRecords } = this;
    const seesHolds = hasProviderRecords && provider.books.hasHolds;
    const listed = seesHolds || order.parent ? undefined : await this.fixture.list?.(order.call);
    const said = order.phase === 'posting' ? undefined : Number(order.phase === 'posted');
    return {
      held: seesHolds ? provider.entriesOf(order, 'held').length : listed?.held,
      gone: seesHolds ? provider.endedHoldsOf(order).length : listed?.gone,
      posted: hasProviderRecords ? provider.entriesOf(order, 'stands').length : (listed?.posted ?? said),
      isInferred: !hasProviderRecords && listed === undefined,
    };
  }

  /** The fields of what stands or is held for an order. */
  async fieldsOf(order: Order): Promise<readonly unknown[]> {
    if (!this.hasProviderRecords) return (await this.fixture.list?.(order.call))?.items ?? [];
    return (['stands', 'held'] as const).flatMap((state) =>
      this.provider.entriesOf(order, state).map(({ fields }) => fields),
    );
  }

  passDay(): void {
    this.note('timer', 'a day passes');
    this.provider.books.passDay();
  }

  /** A call that is open gets no response, and the next one starts the hooks again. */
  kill(): Promise<void> {
    this.killing ??= this.killed().finally(() => {
      this.killing = undefined;
    });
    return this.killing;
  }

  private async killed(): Promise<void> {
    const { provider, fixture } = this;
    const { power } = this.options;
    this.note('crash', `${power ? 'the power is cut: ' : ''}the hooks are killed, and started again`);
    for (const order of this.history.orders) if (order.phase === 'held') order.outlived = 'a kill';
    for (const called of this.unanswered) called.wasKilled = true;
    if (this.unanswered.size > 0) this.noteLostConnection();
    this.history.kills++;
    provider.isBeingKilled();
    await fixture.connection.kill();
    await power?.afterKill(fixture.dataDir);
    provider.isDead();
    await provider.drained();
    provider.starts();
  }
}
