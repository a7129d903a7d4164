/** What a database and Redis have in common: a port of the harness, through which each statement of the program passes. */
import { type AddressInfo, connect, type Server, type Socket } from 'node:net';
import { CouldNotRun } from '../../../../io/could-not-run.ts';
import type { FaultName } from '../../../search/faults.ts';
import type { Point } from '../../../search/tree.ts';
import type { Time } from '../clock/time.ts';
import type { STORES } from '../file/flow-schema.ts';
import type { Lookups } from '../file/lookups.ts';
import type { Spec } from '../file/spec.ts';
import type { CallEvent, Event, Exposure, Phase, WorkerName } from '../history/events.ts';
import type { Arrival } from '../sandbox/callers.ts';
import type { Site } from '../sandbox/site.ts';
import type { Account, Statement } from './engine.ts';
import { passStatement } from './statement-faults.ts';
import type { Kind } from './statements.ts';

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
  /** Awaited before a statement is let through. A race may hold it there. */
  meet(arrival: Arrival): Promise<void>;
  readonly workers: { ownerOf(socket: Socket): WorkerName | undefined };
  readonly polls: {
    noticeCall(place: string): void;
    noticeCommit(fingerprint: string): void;
    isKnownPoll(fingerprint: string): boolean;
    /** The worker is running, and no job can have been queued yet. */
    readonly isLearningRoutine: boolean;
    learnRoutine(placeOrFingerprint: string): void;
    isRoutine(placeOrFingerprint: string): boolean;
  };
  faultAt<Name extends FaultName>(call: string, faults: readonly Name[]): Name | undefined;
  record(event: Event): void;
  refuse(error: CouldNotRun): void;
  disturbed(ms: number): void;
  /** Kills that worker, or else the process that serves. */
  killCaller(worker: WorkerName | undefined): Promise<void>;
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

  /** Returns the statement's event, unless it is not recorded. `named` is called only if its name is needed. */
  protected async deal(
    statement: Statement,
    near: Socket,
    named: (host: Host) => Named | Promise<Named>,
  ): Promise<CallEvent | undefined> {
    const { host, member, isPruned } = this;
    if (host === undefined) return void (await statement.send(true));
    return passStatement({ host, member, isPruned, statement, near, hangUp: () => this.hangUp([near]) }, named);
  }
}
