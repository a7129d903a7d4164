/** The database of one fixture: the harness's own queries, the stops of calls at its statements, and the wait until the hooks rest. */
import type { Link } from '../../../effects/database/engine.ts';
import { preciseTime, sleep } from '../../../io/clock.ts';
import { CouldNotRun } from '../../../io/could-not-run.ts';
import { asText, filledText, type Values } from '../../../io/values.ts';
import type { Change, Stop, Watch } from '../pause-points/watch.ts';
import type { RelayedDatabase } from './sources.ts';
import type { Fate, SeenStatement, StoppedStatement } from './statement-watch.ts';

/** What the database must know of the hooks that use it. */
export interface DatabaseUser {
  /** Returns a function that says whether one of their processes is computing. */
  watchProcesses(): () => boolean;
  /** Told before a statement gets a fault, or a connection is cut. */
  beforeFault(): void;
}

const LOOK_MS = 4;
/** A call that sends nothing for so long waits for something in its own process, such as the only connection of its pool. */
export const QUIET_MS = 60;
/** The call that is stopped must still end before its timeout. */
const LONGEST_WAIT_MS = 4_000;
/** Hooks that send one statement so often are waiting in a loop. */
const POLLING_REPEATS = 8;

const isWrite = (statement: SeenStatement): boolean => statement.isWrite;
const isPolling = (seen: readonly SeenStatement[]): boolean =>
  seen.filter(({ label }) => label === seen.at(-1)?.label).length >= POLLING_REPEATS;

export class HooksDatabase implements Watch {
  readonly unseenWithChanges = 'a short gap between writes outside the database';
  readonly whyNoChanges = 'the calls write nothing to the database';
  readonly relayed: RelayedDatabase;
  private readonly user: DatabaseUser;
  private link: Promise<Link> | undefined;
  private hasTurn = false;

  constructor(relayed: RelayedDatabase, user: DatabaseUser) {
    this.relayed = relayed;
    this.user = user;
  }

  /**
   * Waits until no other case uses the database, also none of another test file. Otherwise a job whose clock is a day ahead would end
   * the reservations of that case, and an invariant would see its calls half done.
   */
  async awaitTurn(): Promise<void> {
    try {
      await this.relayed.engine.awaitTurn(await this.linked());
      this.hasTurn = true;
    } catch (error) {
      throw new CouldNotRun('adapter', `the database cannot be reached: ${Object(error).message}`);
    }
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

  async during(work: () => Promise<unknown>): Promise<readonly Change[]> {
    return (await this.relayed.statements.during(() => work())).filter(isWrite);
  }

  async holdBefore(nth: number, work: Promise<unknown>): Promise<Stop | undefined> {
    const stopped = await this.relayed.statements.stopBefore(nth, isWrite, work);
    if (stopped === undefined) return undefined;
    return {
      subject: `"${stopped.label}"`,
      untilOthersWait: (isOver) => this.untilRest(2 * QUIET_MS, isOver),
      resume: () => stopped.decide('pass'),
      drop: () => this.inject(stopped, 'cut'),
    };
  }

  inject(stopped: StoppedStatement, fate: Fate): void {
    this.user.beforeFault();
    stopped.decide(fate);
  }

  /** A job, or a call that has answered too early, goes on for as long as its statements follow each other at once. */
  untilWorkEnds(): Promise<void> {
    return this.untilRest(2 * LOOK_MS);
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
  async untilRest(quietMs: number, isOver = (): boolean => false): Promise<void> {
    const { statements, engine } = this.relayed;
    const isComputing = this.user.watchProcesses();
    const deadline = preciseTime() + LONGEST_WAIT_MS;
    await statements.during(async (seen) => {
      for (let calmLooks = 0; !isOver() && !isPolling(seen) && preciseTime() < deadline; ) {
        const { traffic } = statements;
        await sleep(LOOK_MS);
        const { unanswered } = statements;
        const isStill = traffic === statements.traffic && !statements.isPreparing && !isComputing();
        calmLooks = isStill && (await this.areWaiting(unanswered)) ? calmLooks + 1 : 0;
        if (calmLooks >= (unanswered.length > 0 ? engine.looksUntilBlocked : quietMs / LOOK_MS)) return;
      }
    });
  }

  /** For hooks in this process, whose connections outlive a kill. */
  async cutLeftovers(): Promise<void> {
    if (!this.hasTurn || !this.relayed.statements.cutLeftovers()) return;
    this.user.beforeFault();
    await sleep(LOOK_MS);
  }

  async close(): Promise<void> {
    this.hasTurn = false;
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
