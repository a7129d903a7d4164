/**
 * The `StoreOfHooks` for a server whose protocol the harness does not read, such as Redis or MongoDB. Each write of the client to its socket is a
 * pause point, and can only be counted. So a report says "post(key-1) is stopped before its write 2 to the store".
 */
import type { Followers } from '../../../harness/clock/followers.ts';
import { CouldNotRun } from '../../../io/could-not-run.ts';
import { type JobWait, POLL_MS, quietTimeFor, untilJobEnds, untilQuiet } from '../../pause-points/idle.ts';
import type { CallStep, Pause, Point } from '../../pause-points/pause-points.ts';
import type { HookFault } from '../../record/fault.ts';
import type { ClientOfStore, StoreOfHooks } from '../store.ts';
import { RetryWatch } from './retry-watch.ts';
import type { WriteRelay } from './write-relay.ts';

/** A server with its relays, which may outlive a case. A relay counts what passes in `traffic`, and its `barrier` lists and pauses the writes. */
export interface RelayedStore {
  readonly relay: WriteRelay;
  /** The second relay, which is for the vendor's service. Absent if the server is that service. */
  readonly relayOfService?: WriteRelay;
  readonly directUrl: string;
  /** The server's processes with their shared clock, if the harness can move that clock. */
  readonly followers?: Followers | undefined;
  /** What a report calls the server. The default is `store`. */
  readonly noun?: 'store' | 'service';
  /** Present if the server was started for one case, and stops at its end. */
  close?(): Promise<void>;
}

const BYPASSED =
  'no write of the hooks has passed the relay to their store, so no race or fault was tried there. Connect inside createHooks, as in `createHooks = ({ databaseUrl }) => { const client = new Client(databaseUrl); … }`. A module or a command also gets that URL in DATABASE_URL, or in the variable that its file names. Stores with names are in `databaseUrls`';

/** Returns the URL with the relay in place of its host and port. `localhost` stays, since a certificate may be made out to that name. */
function throughRelay(url: string, port: number): string {
  const relayed = new URL(url);
  if (relayed.hostname !== 'localhost') relayed.hostname = '127.0.0.1';
  relayed.port = String(port);
  return relayed.href;
}

export class OpaqueStore implements StoreOfHooks {
  readonly kind = 'store write';
  /** The line under `Not tested` in a report, if the clock of the server cannot be moved. */
  readonly gapIfClockIsReal =
    "expiry by the store's own clock, such as a TTL, since that clock stood still: let the test start the server, as by `database: { kind: 'redis' }`";
  readonly isInService: boolean;
  readonly url: string;
  readonly directUrl: string;
  readonly followers: Followers | undefined;
  private readonly relayed: RelayedStore;
  private readonly relay: WriteRelay;
  private readonly user: ClientOfStore;
  private readonly noun: string;

  constructor(relayed: RelayedStore, user: ClientOfStore) {
    this.relayed = relayed;
    this.relay = relayed.relay;
    this.user = user;
    this.isInService = user.isService === true;
    this.noun = relayed.noun ?? 'store';
    this.directUrl = relayed.directUrl;
    this.followers = relayed.followers;
    this.url = throughRelay(relayed.directUrl, relayed.relay.port);
    this.relay.beginCase(() => user.namesOfOrders(), user);
  }

  get messageIfBypassed(): string {
    const discovery = this.url.startsWith('mongodb')
      ? "MongoDB's drivers leave the relay unless the URL has `directConnection=true`"
      : "Switch off the driver's discovery of other nodes, as of a cluster or by a sentinel";
    return `${BYPASSED}. ${discovery}`;
  }

  get problem(): CouldNotRun | undefined {
    const { error, isDown } = this.relay;
    if (error !== undefined)
      return new CouldNotRun('harness', `the relay to the ${this.noun} has failed: ${error.message}`);
    return isDown ? unreachable(this.directUrl, this.noun) : undefined;
  }

  get barrier(): StoreOfHooks['barrier'] {
    return this.relay.barrier;
  }

  get hasWaitingWorker(): boolean {
    return this.relay.hasWaitingWorker;
  }

  get traffic(): number {
    return this.relay.traffic;
  }

  get isAwaitingReply(): boolean {
    return this.relay.isAwaitingReply;
  }

  forService(user: ClientOfStore): StoreOfHooks {
    const { relay, relayOfService = relay, directUrl, followers } = this.relayed;
    return new OpaqueStore({ relay: relayOfService, directUrl, followers }, user);
  }

  /** The relay cannot reply with an error in the store's protocol, and only a request to the vendor's service arrives late. */
  canHave({ effect, reply }: HookFault): boolean {
    return reply === 'none' && (effect !== 'late' || this.noun === 'service');
  }

  async stepsOf(call: Promise<unknown>): Promise<readonly CallStep[]> {
    const steps = await this.relay.barrier.stepsDuring(() => this.withLaterWrites(call));
    return steps.filter(({ isOfJob }) => isOfJob !== true);
  }

  async pause(point: Point, call: Promise<unknown>): Promise<Pause | undefined> {
    const { relay, user } = this;
    const paused = await relay.barrier.pauseAt(point, this.withLaterWrites(call));
    if (paused === undefined) return undefined;
    const write = this.isInService ? `write ${point.nth} of the service` : `its write ${point.nth}`;
    /** After a fault, this watches whether the client sends the same write again by itself. */
    let retries: RetryWatch | undefined;
    return {
      text: `is stopped before ${write} to the ${this.noun}`,
      untilOthersWait: (haveEnded) => this.untilOthersWait(point, haveEnded),
      resume(stepFault) {
        if (stepFault?.fault !== undefined) {
          user.beforeFault();
          retries = new RetryWatch(relay, paused.step, stepFault.faultOfRetries, call);
        }
        paused.resume(stepFault);
      },
      wasRetried: () => retries?.wasRetried === true,
    };
  }

  async untilOthersWait({ usualMs }: Point, haveEnded: () => boolean): Promise<void> {
    await untilQuiet(this.relay, quietTimeFor(usualMs), this.user.watchProcesses(), haveEnded);
  }

  untilJobEnds(wait: JobWait): Promise<boolean> {
    return untilJobEnds(this.relay, wait);
  }

  async close(): Promise<void> {
    await this.relayed.close?.();
  }

  /** Resolves a moment after the call, since a write that the hooks do not await comes after their response. */
  private withLaterWrites(call: Promise<unknown>): Promise<unknown> {
    return call.then(() => untilQuiet(this.relay, POLL_MS));
  }
}

export const unreachable = (url: string, noun = 'store'): CouldNotRun =>
  new CouldNotRun('adapter', `the ${noun} at ${new URL(url).host} cannot be reached: start it, or correct its URL`);
