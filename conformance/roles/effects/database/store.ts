/** What a database and Redis have in common: a port of the harness, which records each statement and gives it the fault that is due. */
import { type AddressInfo, connect, type Server, type Socket } from 'node:net';
import { preciseTime } from '../../../../io/clock.ts';
import { CouldNotRun } from '../../../../io/could-not-run.ts';
import type { FaultName } from '../../../search/faults.ts';
import type { Point } from '../../../search/tree.ts';
import { type Time, WAITS } from '../clock/time.ts';
import type { STORES } from '../file/flow-schema.ts';
import type { Lookups } from '../file/lookups.ts';
import { allowed, type Spec } from '../file/spec.ts';
import { type CallEvent, type Event, type Exposure, type Phase, PROGRAM } from '../history/events.ts';
import { parsePoint } from '../history/points.ts';
import type { Site } from '../sandbox/site.ts';
import type { Account, Statement } from './engine.ts';
import { faultsAt, type Kind } from './statements.ts';

/** What a store needs of the run. */
export interface Host {
  readonly spec: Spec;
  readonly site: Site;
  readonly schedule: readonly { readonly at: string; readonly fault: FaultName }[];
  readonly deployment: { readonly credentials: { add(secret: string): void } };
  readonly lookups: Lookups;
  readonly root: { readonly points: readonly Point[] } | undefined;
  readonly incarnation: number;
  readonly time: Time | undefined;
  readonly phase: Phase | undefined;
  /** Faults are being tried. */
  readonly isTrying: boolean;
  /** Statements are recorded although no faults are tried, as those of an earlier action are. */
  readonly isRecordingStatements: boolean;
  exposureAt(place: string, faults: readonly FaultName[]): Exposure;
  scrubbed(text: string): string;
  helper(name: string, command: string, values: undefined, patience: number): Promise<string>;
  meet(call: string, label: string, isGone: () => boolean): Promise<void>;
  readonly polls: {
    noticeCall(place: string): void;
    noticeCommit(fingerprint: string): void;
    isKnownPoll(fingerprint: string): boolean;
  };
  faultAt<Name extends FaultName>(call: string, faults: readonly Name[]): Name | undefined;
  record(event: Event): void;
  refuse(error: CouldNotRun): void;
  disturbed(ms: number): void;
  kill(): Promise<void>;
}

/** A statement as a fault point. `call` names it in a schedule, and `label` in a report. */
export interface Named {
  readonly call: string;
  readonly label: string;
  readonly kind: Kind;
  readonly tables: readonly string[];
  /** Of a commit: the fingerprint of the transaction that it ends. */
  readonly transaction?: string;
  /** Outside a transaction, a rival can also meet it between its work and its commit. */
  readonly commit?: Pick<Named, 'call' | 'label'>;
}

export abstract class Store {
  /** Its member in the file, which also begins its placeholders and is its name in a report. */
  abstract readonly member: (typeof STORES)[number];
  /** The run that it serves, or has served last. */
  protected host: Host | undefined;
  protected readonly parts = new Map<string, unknown>();
  /** Statements get only the faults that can make a difference. */
  private readonly isPruned: boolean;
  /** The socket to the server for each socket to the program. */
  private readonly sockets = new Map<Socket, Socket>();
  private opening: Promise<void> | undefined;
  private listener: Server | undefined;

  constructor(isPruned: boolean) {
    this.isPruned = isPruned;
  }

  /** Notes its contents when the program is ready for the first time, since that may have added some. */
  abstract keep(): Promise<void>;
  /** Puts those contents back. False if that cannot be done, for example while the program holds a lock. */
  abstract restore(): Promise<boolean>;
  /** Whether a statement waits for another one. */
  abstract isBlocked(): Promise<boolean>;
  protected abstract begin(host: Host): Promise<void>;

  /** Its URL or a part of that, by a placeholder such as `database.port`. */
  value(name: string): unknown {
    return this.parts.get(name.slice(this.member.length + 1));
  }

  open(host: Host): Promise<void> {
    this.host = host;
    this.opening ??= this.begin(host).then(() =>
      host.lookups.miss(
        [this.member],
        `the program neither read nor wrote this ${this.member} while it was tested`,
        true,
      ),
    );
    return this.opening;
  }

  async close(): Promise<void> {
    /** The first run may be ended while the server starts. The search then ends the server. */
    if (this.listener !== undefined) await this.opening?.catch(() => {});
    this.listener?.close();
    this.hangUp();
  }

  /** Returns the port. `near` leads to the program, and `far` to the server. */
  protected async listen(site: Site, address: Account['address'], pass: (near: Socket, far: Socket) => Promise<void>) {
    this.listener = (await site.network.listen(0)).unref().on('connection', (near) => {
      const far = connect(address);
      near.allowHalfOpen = true;
      this.sockets.set(near, far);
      for (const socket of [near, far]) {
        socket.setNoDelay().on('error', () => {});
        socket.on('close', () => near.destroyed && far.destroyed && this.sockets.delete(near));
      }
      const fail = (error: unknown) => {
        if (near.readable) this.unreachable(error);
        this.hangUp([near]);
      };
      far.once('error', fail).once('connect', () => pass(near, far.off('error', fail)).catch(fail));
    });
    return (this.listener.address() as AddressInfo).port;
  }

  /** The program is not to blame for what follows. */
  protected unreachable(error: unknown): void {
    this.host?.refuse(new CouldNotRun('adapter', `the ${this.member} cannot be reached: ${Object(error).message}`));
  }

  /** Waits until the server has dealt with all that came on connections which the program has closed, of those `before` one. */
  protected async drained(before?: Socket): Promise<void> {
    for (const [near, far] of [...this.sockets]) {
      if (near === before) return;
      if (!near.readable && !far.destroyed) await new Promise((done) => far.once('close', done));
    }
  }

  protected hangUp(all: Iterable<Socket> = this.sockets.keys()): void {
    for (const near of all) this.sockets.get(near.destroy())?.destroy();
  }

  /** Returns its event, unless it is not recorded. `named` is called only for one that is. */
  protected async deal(statement: Statement, near: Socket, named: (host: Host) => Named | Promise<Named>) {
    const { host, member } = this;
    if (host === undefined) return void (await statement.send(true));
    const { incarnation, phase, spec } = host;
    const isIgnored = spec[member]?.ignore?.some((part) => statement.text.includes(part)) === true;
    if (host.isTrying && isIgnored) host.lookups.find([member]);
    const isWatched = host.isTrying || phase !== undefined;
    if (isIgnored || !(isWatched || host.isRecordingStatements)) return void (await statement.send(true));
    const sentAt = preciseTime();
    const { call, label, kind, tables, commit, transaction } = await (host.time?.keeper.holding(() => named(host)) ??
      named(host));
    if (host.isTrying && kind !== 'upkeep') host.lookups.find([member]);
    if (transaction !== undefined) host.polls.noticeCommit(transaction);
    else for (const each of [call, commit?.call ?? []].flat()) host.polls.noticeCall(each);
    const endsPoll = transaction !== undefined && host.polls.isKnownPoll(transaction);
    const isPoint = kind !== 'upkeep' && !endsPoll;
    const isGone = () => !near.readable;
    if (isPoint) await host.meet(call, label, isGone);
    const isDurable = faultsAt(kind, statement.isInTransaction, true).includes('kill-after');
    const wait = isPoint && isWatched ? host.time?.at(call, isDurable ? WAITS : ['a slow request']) : undefined;
    if (wait === 'a slow request') await host.time?.hold(label, isGone);
    const usual = faultsAt(kind, statement.isInTransaction, this.isPruned);
    /** A stored failure may name a fault that pruning leaves out. */
    const isAsked = (name: FaultName) =>
      host.schedule.some(({ at, fault }) => fault === name && parsePoint(at).place === call);
    const faults = allowed(
      [...new Set([...usual, ...faultsAt(kind, statement.isInTransaction, false).filter(isAsked)])],
      spec,
    );
    const fault = (isPoint && !near.destroyed ? host.faultAt(call, faults) : undefined) ?? null;
    const about = { effect: null, verb: null, subject: '', key: null, changes: [], isReplay: false };
    const event: CallEvent = {
      type: 'call',
      from: PROGRAM,
      to: member,
      isStatement: true,
      sentAt,
      access: { kind, tables, connection: near.remotePort, isInTransaction: statement.isInTransaction },
      label,
      incarnation,
      phase,
      fault,
      exposure: isPoint ? host.exposureAt(call, faults) : { point: undefined, isExcluded: faults.length === 0 },
      outcome: fault === null ? 'ok' : 'unknown',
      reply: '',
      ...about,
    };
    host.record(event);
    if (fault !== null) host.disturbed(0);
    if (fault === 'serialization-failure') return void (await statement.conflict?.(kind === 'commit'));
    const isHeld = commit !== undefined && fault === null && !statement.isInTransaction;
    if (wait === 'a slow reply') near.cork();
    const said = await statement.send(
      fault === null && wait !== 'downtime',
      isHeld ? () => host.meet(commit.call, commit.label, isGone) : undefined,
    );
    event.doneAt = preciseTime();
    event.reply = fault === null ? said : `${member === 'redis' ? 'Redis' : 'the database'} had answered ${said}`;
    if (wait === 'a slow reply') await host.time?.hold(`the reply to ${label}`, isGone).finally(() => near.uncork());
    event.endedAt = preciseTime();
    if (wait === 'downtime') await host.time?.crash(() => this.hangUp([near]));
    if (fault === 'kill-after' && host.incarnation === incarnation) await host.kill();
    if (fault !== null) this.hangUp([near]);
    return event;
  }
}
