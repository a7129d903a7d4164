/**
 * Puts the parts of a sink together, dispatches the methods of the contract, and recovers after a crash.
 *
 * To start a kit, set `handles.keys` and `clock.source`, await `open()`, and call `resume()`. In production, also call
 * `claim.begin()` and `recent.begin()`. Under test, `initialize` sets the keys and resumes (`under-test.ts`).
 *
 * Work that can change a child's state holds the child's lock, and so runs in the child's *turn*. A query, or a change of one row, only pins its rows
 * (`rows.using`), which also delays the response until all changes are durable. Each part is explained in the file of its name. `mitigation` serves a post-only
 * sink, and `recent` notices a log that has lost decisions.
 */

import { isObject } from '../../io/values.ts';
import { ERROR_CODES, Refusal } from '../contract/errors.ts';
import { parseMessageIgnoringNulls } from '../contract/read-as.ts';
import { type Capabilities, SINK_METHODS, type SinkParams } from '../contract/sink-methods.ts';
import { Admission } from './admission.ts';
import { Reminders } from './alerts.ts';
import {
  INVALID_HANDLE,
  methodNotFoundError,
  reasonCodeOfState,
  rejected,
  retryableError,
  type StateResponse,
} from './answers.ts';
import { KitClock } from './clock.ts';
import { Compensations, originalChildOf } from './compensations.ts';
import { Decisions } from './decisions.ts';
import { Durability } from './durability.ts';
import { EffectPoster, type ProviderEvent } from './effects.ts';
import { Handles, handleIdOf, type RequestWithHandle } from './handles.ts';
import { type Child, type ChildEntry, KitJournal } from './journal.ts';
import { JournalClaim } from './journal-claim.ts';
import { LogClient } from './log-client.ts';
import { JournalLosses } from './losses.ts';
import { Messages } from './messages.ts';
import { Mitigation } from './mitigation.ts';
import { openChildren } from './open-children.ts';
import type { KitDependencies, Sink } from './options.ts';
import { Prepare } from './prepare.ts';
import { Provider } from './provider.ts';
import { RecentDecisions } from './recent-decisions.ts';
import { Reservations } from './reservations.ts';
import { Retries } from './retries.ts';
import { Timers } from './timers.ts';
import { ChildLocks } from './turns.ts';
import { UnconfirmedPostAlerts } from './unposted.ts';
import { UnsettledAlerts } from './unsettled.ts';

export interface Staged extends Child {
  readonly act: object;
}

/** Copies the act, since a caller in this process may change its object after the act was verified. */
const withCopiedAct = (staged: Staged): Staged => ({ ...staged, act: JSON.parse(JSON.stringify(staged.act)) });

/** The methods of the contract, and the kit's own `sink.settle`, which names a child as `sink.status` does. */
const METHODS = { ...SINK_METHODS, 'sink.settle': SINK_METHODS['sink.status'] };

/** Returns the params as the method's schema reads them, or throws. Only a kit under test reads those of `initialize`. */
function validatedParams(method: string, params: unknown): unknown {
  if (method === 'initialize' || !Object.hasOwn(METHODS, method)) return params;
  const read = parseMessageIgnoringNulls<unknown>(METHODS[method as keyof typeof METHODS].params, params ?? {});
  if (read.success) return read.data;
  const problems = read.error.issues.map(({ path, message }) => `${path.join('.') || 'params'}: ${message}`);
  throw new Refusal({ code: ERROR_CODES.invalidParams, message: problems.join('; ') });
}

const revokedIdIn = (params: unknown): string =>
  isObject(params) && typeof params.handleId === 'string' ? params.handleId : '';

export class Kit implements Sink {
  /** The hooks, the journal's store, the log and the options. */
  readonly outside: KitDependencies;
  readonly journal: KitJournal = new KitJournal(this);
  readonly handles: Handles = new Handles(this);
  readonly log: LogClient = new LogClient(this);
  readonly losses: JournalLosses = new JournalLosses(this);
  readonly claim: JournalClaim = new JournalClaim(this);
  readonly provider: Provider = new Provider(this);
  readonly clock: KitClock = new KitClock();
  readonly reminders: Reminders = new Reminders(this);
  readonly unsettled: UnsettledAlerts = new UnsettledAlerts(this);
  readonly retries: Retries = new Retries(this);
  readonly admission: Admission = new Admission(this);
  readonly durability: Durability = new Durability(this);
  readonly reservations: Reservations = new Reservations(this);
  readonly effects: EffectPoster = new EffectPoster(this);
  readonly unposted: UnconfirmedPostAlerts = new UnconfirmedPostAlerts(this);
  readonly recent: RecentDecisions = new RecentDecisions(this);
  readonly decisions: Decisions = new Decisions(this);
  readonly prepare: Prepare = new Prepare(this);
  readonly messages: Messages = new Messages(this);
  readonly mitigation: Mitigation = new Mitigation(this);
  readonly compensations: Compensations = new Compensations(this);
  readonly turns: ChildLocks = new ChildLocks(this);
  readonly timers: Timers = new Timers(this);
  /** Resolves once the journal has failed, after which the sink does nothing more. */
  readonly failed: Promise<Error> = this.journal.rows.failed;
  private opening: Promise<void> | undefined;
  private resuming: Promise<unknown> | undefined;
  private closing: Promise<void> | undefined;

  constructor(outside: KitDependencies) {
    this.outside = outside;
  }

  get canReserve(): boolean {
    return this.outside.hooks.reserve !== undefined;
  }

  get canReverse(): boolean {
    return this.outside.hooks.reverse !== undefined;
  }

  /** Reads the journal. */
  open(): Promise<void> {
    this.opening ??= this.journal.load();
    return this.opening;
  }

  /**
   * Resumes the work that the last process has left. Messages need not wait for the result, since each child's recovery takes that child's lock
   * first. A second call only sets timers and reminders again, and recovers nothing twice.
   */
  resume(): Promise<unknown> {
    const { journal, timers, reservations, unsettled } = this;
    unsettled.resume();
    for (const owed of journal.owed.values()) {
      timers.arm(owed);
      reservations.watch(owed);
    }
    this.resuming ??= Promise.all(
      journal.all().map((entry) => timers.serveInBackground(entry, () => this.recover(entry))),
    );
    return this.resuming;
  }

  /**
   * Recovers one entry. A reservation without a promise is undone, a post is due at once, and a promise keeps its timer (CEF-PRE-08). A HOLD that
   * goes on raises its alert again.
   */
  async recover(entry: ChildEntry): Promise<void> {
    if (entry.state === 'RESERVING')
      await (this.losses.areSuspected ? this.prepare.abandon(entry) : this.prepare.undo(entry));
    else if (entry.state === 'POSTING') this.journal.put({ ...entry, retryAt: this.clock.now() });
    else if (entry.state === 'HOLD' && !this.clock.isVirtual) this.journal.put({ ...entry, alerted: false });
  }

  close(): Promise<void> {
    this.recent.stop();
    this.closing ??= this.timers.stop().then(async () => {
      await this.journal.rows.durable().catch(() => {});
      await this.outside.close();
    });
    return this.closing;
  }

  async handle(method: string, params: unknown): Promise<object> {
    await this.open();
    if (this.closing !== undefined) throw retryableError('CLOSED', 'the sink is shutting down', { isDefinite: true });
    try {
      return await this.serve(method, validatedParams(method, params) as never);
    } catch (error) {
      if (error instanceof Refusal) throw error;
      this.outside.warn(`${method} failed`, error, {});
      throw retryableError('INTERNAL', 'the sink has failed; its own log says why', { isDefinite: false });
    }
  }

  /** `params` has passed the schema of `method`. Its type `never` lets each handler declare the type that it expects. */
  protected async serve(method: string, params: never): Promise<object> {
    const { journal, prepare, messages, mitigation, canReserve } = this;
    // The act of a compensation must never reach `reserve` or `post`. `originalChildOf` is defined only for the handle of a compensation.
    const mayReserveOrPost = method === 'sink.prepare' || method === 'sink.commit';
    if (mayReserveOrPost && originalChildOf(params) !== undefined) return rejected(INVALID_HANDLE);
    switch (method) {
      case 'initialize':
        return this.initializeResponse();
      case 'sink.stage':
        return journal.rows.using([[journal.staged.name, journal.keyOf(params)]], () =>
          this.stage(withCopiedAct(params)),
        );
      case 'sink.prepare':
        return this.inTurn(method, params, () => (canReserve ? prepare.receive(params) : mitigation.prepare(params)));
      case 'sink.commit':
        return this.inTurn(method, params, () =>
          canReserve ? messages.receive(params, 'COMMIT') : mitigation.commit(params),
        );
      case 'sink.abort':
        return this.inTurn(method, params, async () =>
          canReserve ? messages.receive(params, 'ABORT') : messages.answer(params),
        );
      case 'sink.compensate':
        if (!this.canReverse) throw methodNotFoundError(method);
        return this.inTurn(method, params, () => this.compensations.receive(params));
      case 'sink.status':
        return journal.rows.using([[journal.entries.name, journal.keyOf(params)]], () => this.status(params));
      case 'sink.list':
        return journal.rows.using([], () => ({ children: openChildren(journal) }));
      case 'sink.settle':
        return journal.rows.using([], () => ({ settled: this.unsettled.settle(params) }));
      case 'sink.revoke':
        return journal.rows.using([[journal.revoked.name, revokedIdIn(params)]], () => this.revoke(params));
      case 'world.event':
        return this.event(params);
      default:
        throw methodNotFoundError(method);
    }
  }

  /** Runs the work under the child's lock. Equal messages that wait for the lock share one run, and `textOf` tells which are equal. */
  private inTurn(
    method: string,
    message: RequestWithHandle,
    work: () => Promise<StateResponse>,
  ): Promise<StateResponse> {
    const textOf = () => JSON.stringify([method, message]);
    return this.timers.serveMessage({ ...message, handleId: handleIdOf(message) }, textOf, work);
  }

  /** Returns the response to `initialize`. */
  initializeResponse(): object {
    const { name, sinkId } = this.outside;
    return { protocolVersion: '0.3', sink: { name, version: '1' }, sinkId, capabilities: this.capabilities() };
  }

  capabilities(): Capabilities {
    const common = {
      prepare: this.canReserve,
      retryMs: this.clock.retryMs,
      ...(this.canReverse && { compensation: true }),
    };
    if (!this.canReserve) return common;
    return {
      ...common,
      decisionTrust: 'reread',
      revocation: true,
      concurrency: true,
      reservesAt: 'provider',
      webhooks: true,
    };
  }

  stage(staged: Staged): object {
    this.journal.staged.set(this.journal.keyOf(staged), staged.act);
    return {};
  }

  status(child: Child): object {
    const entry = this.journal.get(child);
    if (entry === undefined || entry.state === 'RESERVING') return { state: 'NEVER_PREPARED' };
    return { state: entry.state, ...reasonCodeOfState(entry.state), handleId: entry.handleId };
  }

  /** A revocation stops later prepares; it does not end a promise (CEF-PRE-10). The generation only rises, since retries come late. */
  async revoke({ handleId, generation }: SinkParams<'sink.revoke'>): Promise<object> {
    if (handleId === undefined && generation === undefined)
      throw new Refusal({
        code: ERROR_CODES.invalidParams,
        message: 'nothing is revoked: give handleId or generation',
      });
    if (handleId !== undefined) this.journal.revoked.set(handleId, true);
    const { generation: current } = this.handles;
    if (generation !== undefined && generation < current)
      this.outside.warn(
        'a late revocation changes nothing',
        new Error(`generation ${generation} follows ${current}`),
        {},
      );
    else if (generation !== undefined) this.journal.counters.set('generation', generation);
    return {};
  }

  /**
   * Handles a webhook of the provider. It does not wait for the child's lock, which may be held by a post that hangs.
   */
  async event(event: ProviderEvent): Promise<object> {
    const { journal, effects } = this;
    const key = event.idempotencyKey;
    const entry = journal.all().find((each) => key === effects.idempotencyKey(each) || key === each.reservationId);
    if (entry !== undefined) await journal.using(entry, () => effects.onEvent(entry, event));
    return {};
  }
}
