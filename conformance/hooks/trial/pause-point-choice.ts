/**
 * Chooses the places at which the calls of these hooks are paused. It takes the most exact kind that the hooks have:
 *
 * 1. A relay pauses a call at a request or an SQL statement.
 * 2. Hooks without a relay are paused before their writes to files. For that they are restarted under the *supervisor*, a small program of
 *    the harness that stops a process at its system calls.
 * 3. If neither works, a call is interrupted at *moments* of time, which hit a short window only by luck. `Not tested` then says why.
 *
 * For example, a Python command with SQLite in its data folder gets its file writes, and a function with a `Map` gets moments.
 */

import { waitUntil } from '../../io/clock.ts';
import { CannotStart, CouldNotRun } from '../../io/could-not-run.ts';
import { supervisorProgram } from '../../io/power/supervisor-program.ts';
import { fileWrites } from '../pause-points/file-writes.ts';
import { MOMENTS_AS_POINTS } from '../pause-points/moments.ts';
import type { PausePointSource, PointKind } from '../pause-points/pause-points.ts';
import { requestPoints } from '../provider/request-points.ts';
import { isDefinite } from '../record/calls.ts';
import type { InterruptionKind } from '../record/fault.ts';
import type { HooksDriver } from './driver.ts';
import { lookUpInEmptyFolder } from './empty-folder.ts';

/** Hooks that have just started may turn calls away for so long. */
const STARTING_MS = 3_000;

/** This advice ends several lines under `Not tested`. */
const SHOW_THE_BOOKS = 'let each write go to the data folder, or through a relay of the test';

/** Returns the line under `Not tested` for hooks that cannot be paused at their writes. */
const betweenWrites = (why: string): string => `a kill or race exactly between two writes, since ${why}`;

/** Resolves with undefined if the work fails because the hooks cannot start or run. */
const unlessUnusable = <T>(work: Promise<T>): Promise<T | undefined> =>
  work.catch((error: unknown) => {
    if (error instanceof CannotStart || error instanceof CouldNotRun) return undefined;
    throw error;
  });

/** The writes to files as pause points, or the reason why there are none. */
type FilePoints =
  | { readonly points: PausePointSource; readonly whyNone?: never }
  | { readonly points?: never; readonly whyNone: string };

export class PausePointChoice {
  private readonly driver: HooksDriver;
  /** The lines under `Not tested`, to which this class adds. */
  private readonly notTested: Set<string>;
  private readonly canKill: boolean;
  /** Undefined until a case asks for the writes to files. */
  private files: FilePoints | undefined;
  /** It is undefined until `keepsBooksInFiles` has made its experiment. */
  private areFilesTheBooks: boolean | undefined;

  constructor(driver: HooksDriver, canKill: boolean, notTested: Set<string>) {
    this.driver = driver;
    this.canKill = canKill;
    this.notTested = notTested;
  }

  /**
   * Returns the sources of pause points of these kinds that the hooks have. A source can list the steps of a call, and pause one: each store is one, and the
   * provider's server is two, for requests and for replies. Asking for the writes to files may restart the hooks.
   */
  async sourcesOfKinds(kinds: readonly PointKind[]): Promise<readonly PausePointSource[]> {
    const { fixture, provider, sendsRequests } = this.driver;
    if (kinds.includes('file write')) this.files ??= await this.watchFiles();
    const atProvider = (['request', 'reply'] as const).map((kind) =>
      requestPoints(provider, kind, () => fixture.watchProcesses()),
    );
    const inFiles = this.files?.points === undefined ? [] : [this.files.points];
    const all = [...fixture.stores, ...inFiles, ...(sendsRequests ? atProvider : []), MOMENTS_AS_POINTS];
    return all.filter(({ kind }) => kinds.includes(kind));
  }

  /**
   * `found` has the kinds of points at which a call was seen to take steps. Returns those at which this interruption is tried. Moments are
   * the last resort. But they also serve for concurrent calls beside the writes to files, since no second call can run while the only
   * thread of a program is paused.
   */
  async bestKindsFor(interruption: InterruptionKind, found: readonly PointKind[]): Promise<readonly PointKind[]> {
    const exact = found.filter((kind) => kind !== 'moment');
    const hasOnlyFiles = exact.length === 1 && exact.includes('file write');
    if (interruption === 'kill' && hasOnlyFiles && !(await this.keepsBooksInFiles()))
      return this.onlyMoments(`the books are not in FINALITY_DATA_DIR: ${SHOW_THE_BOOKS}`);
    if (exact.length === 0 && found.includes('moment'))
      return this.onlyMoments(
        this.files?.whyNone ?? `the calls change no file in FINALITY_DATA_DIR: ${SHOW_THE_BOOKS}`,
      );
    const mayRaceElsewhere =
      exact.includes('file write') || (this.driver.fixture.hasFiles && this.driver.sendsRequests);
    return interruption === 'concurrent call' && mayRaceElsewhere ? found : exact;
  }

  private onlyMoments(why: string): readonly PointKind[] {
    this.notTested.add(betweenWrites(why));
    return ['moment'];
  }

  /** Starts the hooks anew under the supervisor, unless all their books are behind a relay. */
  private async watchFiles(): Promise<FilePoints> {
    const { fixture, sendsRequests } = this.driver;
    /** The hooks may still be creating their tables, which a restart must not break off. */
    await this.waitUntilResponsive();
    if (fixture.stores.length > 0) return { whyNone: `some calls write nothing to the database: ${SHOW_THE_BOOKS}` };
    if (sendsRequests && !(await this.writesFiles()))
      return { whyNone: `some calls send no request: ${SHOW_THE_BOOKS}` };
    const watched = await this.supervise();
    /** Otherwise the points at the requests would hide this gap. */
    if (sendsRequests && watched.whyNone !== undefined) this.notTested.add(betweenWrites(watched.whyNone));
    return watched;
  }

  /** Restarts the hooks under the supervisor, and returns their writes as pause points, or the reason why that is impossible. */
  private async supervise(): Promise<FilePoints> {
    const { fixture } = this.driver;
    if (!this.canKill) return { whyNone: 'the hooks run already: use hooks:COMMAND' };
    if (fixture.isFunction)
      return { whyNone: `the hooks are a function${fixture.hasFiles ? ': use hooks:module:FILE' : ''}` };
    const supervisor = supervisorProgram();
    if ('whyNot' in supervisor) return { whyNone: `the supervisor cannot run: ${supervisor.whyNot}` };
    const watch = await fixture.watchFileWrites(supervisor.path);
    if (await this.waitUntilResponsive()) return { points: fileWrites(watch) };
    await fixture.unwatchFileWrites();
    return {
      whyNone: 'lookup gave no clear answer under the supervisor: let lookup respond within three seconds of a start',
    };
  }

  /** Returns whether the hooks write to their data folder. They may make their first file only for their first order, so this makes one. */
  private async writesFiles(): Promise<boolean> {
    const { driver } = this;
    if (driver.fixture.hasFiles) return true;
    const order = driver.newOrder();
    for (const hook of driver.fixture.canReserve ? (['reserve', 'release'] as const) : (['post'] as const))
      driver.advancePhase(await driver.call(hook, order));
    return driver.fixture.hasFiles;
  }

  /** Returns whether the hooks respond. Afterwards their start is over, so its writes are not taken for those of a call. */
  private async waitUntilResponsive(): Promise<boolean> {
    const order = this.driver.newOrder();
    const answers = async (): Promise<boolean> => isDefinite((await this.driver.call('lookUp', order)).outcome);
    return (await unlessUnusable(waitUntil(answers, STARTING_MS))) === true;
  }

  /** Returns false if the files are a mere log. That is so if hooks that start in an empty folder still find a payment of this trial. */
  private async keepsBooksInFiles(): Promise<boolean> {
    const posted = this.driver.history.orders.find(({ phase }) => phase === 'posted');
    if (this.areFilesTheBooks === undefined && posted !== undefined) {
      this.areFilesTheBooks = (await unlessUnusable(lookUpInEmptyFolder(this.driver, posted))) !== 'done';
      await this.waitUntilResponsive();
    }
    return this.areFilesTheBooks !== false;
  }
}
