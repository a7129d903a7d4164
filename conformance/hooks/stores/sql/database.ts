/** The database of one fixture: the harness's own queries, the stops of calls at its statements, and the wait until the hooks rest. */
import type { Followers } from '../../../harness/clock/followers.ts';
import type { Engine, Link } from '../../../harness/stores/engine.ts';
import { preciseTime, sleep } from '../../../io/clock.ts';
import { CouldNotRun } from '../../../io/could-not-run.ts';
import { asText, filledText, type Values } from '../../../io/values.ts';
import { POLL_MS, quietTimeFor } from '../../pause-points/idle.ts';
import type { Pause, Point, Step } from '../../pause-points/pause-points.ts';
import type { Fault } from '../../record/history.ts';
import type { Store, StoreUser } from '../store.ts';
import type { StatementWatch } from './statement-watch.ts';

/** A database behind its relay. */
export interface RelayedDatabase extends Pick<Store, 'url' | 'directUrl' | 'commandUrl'> {
  readonly engine: Engine;
  readonly statements: StatementWatch;
  /** The second relay, which is for the vendor's service. */
  readonly ofService: Pick<RelayedDatabase, 'url' | 'statements'>;
  /** Only if the harness has given the server its clock. */
  readonly followers?: Followers | undefined;
  connect(): Promise<Link>;
  /** Only of a copy. */
  close?(): Promise<void>;
}

/** The call that is stopped must still end before its timeout. */
const LONGEST_WAIT_MS = 4_000;
/** A job that runs less often is unlikely to meet both of the calls by which the pause points are found. */
const JOBS_MS = 200;
/** Hooks that send one statement so often are waiting in a loop. */
const POLLING_REPEATS = 8;

const isPolling = (seen: readonly Step[]): boolean =>
  seen.filter(({ label }) => label === seen.at(-1)?.label).length >= POLLING_REPEATS;

export class SqlStore implements Store {
  readonly kind = 'statement';
  readonly messageIfBypassed =
    'no statement of the hooks has passed the relay to their database, so no race or fault was tried there. Open the pool inside createHooks, as in `createHooks = ({ databaseUrl }) => { const pool = new Pool({ connectionString: databaseUrl }); … }`. A module or a command also gets that URL in DATABASE_URL, or in the variable that its file names. Stores with names are in `databaseUrls`';
  readonly gapIfClockIsReal =
    "expiry by the database's own clock, such as now(), which was not moved: let the test start the server, by `database: { kind, setup }`";
  readonly isInService: boolean;
  readonly url: string;
  readonly directUrl: string;
  readonly commandUrl: string | undefined;
  readonly followers: Followers | undefined;
  private readonly relayed: RelayedDatabase;
  private readonly user: StoreUser;
  private link: Promise<Link> | undefined;
  private hasLock = false;

  constructor(relayed: RelayedDatabase, user: StoreUser) {
    this.relayed = relayed;
    this.user = user;
    this.isInService = user.isService === true;
    this.url = relayed.url;
    this.directUrl = relayed.directUrl;
    this.commandUrl = relayed.commandUrl;
    this.followers = relayed.followers;
  }

  get traffic(): number {
    return this.relayed.statements.traffic;
  }

  get isAwaitingReply(): boolean {
    return this.relayed.statements.isPreparing;
  }

  get problem(): CouldNotRun | undefined {
    return this.relayed.statements.isDown
      ? new CouldNotRun('adapter', 'the database cannot be reached any more')
      : undefined;
  }

  /**
   * Waits until no other case uses the database, also none of another test file. Otherwise a job whose clock is a day ahead would end
   * the reservations of that case, and an invariant would see its calls half done. `taken` has the locks that the case has already.
   */
  async acquireLock(lock: string, taken: Set<string>): Promise<this> {
    try {
      if (!taken.has(lock)) await this.relayed.engine.awaitTurn(await this.linked());
      taken.add(lock);
      this.hasLock = true;
      this.relayed.statements.isDown = false;
      return this;
    } catch (error) {
      await this.close();
      throw new CouldNotRun('adapter', `the database cannot be reached: ${Object(error).message}`);
    }
  }

  forService(user: StoreUser): Store {
    const { close: _, ...shared } = this.relayed;
    shared.ofService.statements.isDown = false;
    return new SqlStore({ ...shared, ...shared.ofService }, user);
  }

  async learnJobs(): Promise<void> {
    const { statements } = this.relayed;
    await this.untilWorkEnds();
    const steps = await statements.barrier.stepsDuring(() => sleep(JOBS_MS));
    statements.labelsOfJobs = new Set(steps.map(({ label }) => label));
  }

  /** The rows of a query of the file. */
  async rows(sql: string, values: Values): Promise<readonly unknown[]> {
    const escaped: Values = (name) => {
      const text = asText(values(name));
      return text && this.relayed.engine.escaped(text);
    };
    const link = await this.linked();
    return link.rows(filledText(sql, escaped)).catch((error: Error) => {
      throw new CouldNotRun('adapter', `the query "${sql}" failed: ${error.message}`);
    });
  }

  /** A commit that is not awaited comes after the response. */
  async stepsOf(call: Promise<unknown>): Promise<readonly Step[]> {
    const steps = await this.relayed.statements.barrier.stepsDuring(() => call.then(() => this.untilWorkEnds()));
    return steps.filter(({ isOfJob }) => isOfJob !== true);
  }

  async pause(point: Point, call: Promise<unknown>): Promise<Pause | undefined> {
    let isDecided = false;
    const work = call.then(() => (isDecided ? undefined : this.untilWorkEnds()));
    const held = await this.relayed.statements.barrier.holdAt(point, work);
    isDecided = true;
    if (held === undefined) return undefined;
    return {
      text: `is stopped before "${held.step.label}"${this.isInService ? ' inside the service' : ''}`,
      untilOthersWait: (haveEnded) => this.untilRest(quietTimeFor(point.usualMs), haveEnded),
      resume: (stepFault) => {
        if (stepFault?.fault !== undefined) this.user.beforeFault();
        held.resume(stepFault);
      },
    };
  }

  /** In PostgreSQL, every error fails the whole transaction. */
  canHave({ reply }: Fault): boolean {
    return reply !== 'lock timeout' || this.relayed.engine.scheme === 'mysql';
  }

  /** A job, or a call that has answered too early, goes on for as long as its statements follow each other at once. */
  private untilWorkEnds(): Promise<void> {
    return this.untilRest(2 * POLL_MS);
  }

  /** A job may send the same statements for each row that earlier cases have left. Returns whether it has ended by the deadline. */
  async untilJobEnds(deadline: number): Promise<boolean> {
    const { statements } = this.relayed;
    do {
      const { traffic } = statements;
      await this.untilWorkEnds();
      if (traffic === statements.traffic && statements.unanswered.length === 0) return true;
    } while (preciseTime() < deadline);
    return false;
  }

  /** Resolves when each open statement waits for a lock, when nothing has happened for `quietMs`, or when `isOver` says so. */
  private async untilRest(quietMs: number, isOver = (): boolean => false): Promise<void> {
    const { statements, engine } = this.relayed;
    const isComputing = this.user.watchProcesses();
    const deadline = preciseTime() + LONGEST_WAIT_MS;
    await statements.barrier.stepsDuring(async (seen) => {
      for (let quietPolls = 0; !isOver() && !isPolling(seen) && preciseTime() < deadline; ) {
        const { traffic } = statements;
        await sleep(POLL_MS);
        const { unanswered } = statements;
        const isStill = traffic === statements.traffic && !statements.isPreparing && !isComputing();
        quietPolls = isStill && (await this.areWaiting(unanswered)) ? quietPolls + 1 : 0;
        if (quietPolls >= (unanswered.length > 0 ? engine.looksUntilBlocked : quietMs / POLL_MS)) return;
      }
    });
  }

  /** For hooks in this process, whose connections outlive a kill. */
  async cutLeftovers(): Promise<void> {
    if (!this.hasLock || !this.relayed.statements.cutLeftovers()) return;
    this.user.beforeFault();
    await sleep(POLL_MS);
  }

  async close(): Promise<void> {
    this.hasLock = false;
    await this.link?.then((link) => link.close()).catch(() => {});
    await this.relayed.close?.();
  }

  private linked(): Promise<Link> {
    this.link ??= this.relayed.connect();
    return this.link;
  }

  private async areWaiting(ids: readonly number[]): Promise<boolean> {
    if (ids.length === 0) return true;
    const link = await this.linked();
    const waiting = await link.rows(this.relayed.engine.waitingAmong(ids)).catch(() => []);
    return waiting.length === ids.length;
  }
}
