/**
 * Chooses the pause points of a trial. A relay has the most exact points, so those come first. Hooks without a relay are held at their
 * writes to files, for which they must run under the supervisor. If that fails too, only moments of time are left, and the report says so.
 */

import { waitUntil } from '../../io/clock.ts';
import { CannotStart, CouldNotRun } from '../../io/could-not-run.ts';
import { supervisorProgram } from '../../io/power/supervisor-program.ts';
import { fileWrites } from '../pause-points/file-writes.ts';
import { MOMENTS } from '../pause-points/moments.ts';
import type { PausePoints, PointKind } from '../pause-points/pause-points.ts';
import { requestPoints } from '../provider/request-points.ts';
import { applyResponse, type InterruptionKind, isDefinite } from '../record/history.ts';
import type { HooksDriver } from './driver.ts';
import { lookUpInEmptyFolder } from './empty-folder.ts';

/** Hooks that have just started may turn calls away for so long. */
const STARTING_MS = 3_000;

const SHOW_THE_BOOKS = 'let each write go to the data folder, or through a relay of the test';

const betweenWrites = (why: string): string => `a kill or race exactly between two writes, since ${why}`;

/** Undefined if the hooks fail to start or to run. */
const unlessUnusable = <T>(work: Promise<T>): Promise<T | undefined> =>
  work.catch((error: unknown) => {
    if (error instanceof CannotStart || error instanceof CouldNotRun) return undefined;
    throw error;
  });

/** The writes to files as pause points, or the reason why there are none. */
type FilePoints =
  | { readonly points: PausePoints; readonly whyNone?: never }
  | { readonly points?: never; readonly whyNone: string };

export class PausePointChoice {
  private readonly driver: HooksDriver;
  private readonly notTested: Set<string>;
  private readonly canKill: boolean;
  /** Undefined until a case asks for the writes to files. */
  private files: FilePoints | undefined;
  private areFilesTheBooks: boolean | undefined;

  constructor(driver: HooksDriver, canKill: boolean, notTested: Set<string>) {
    this.driver = driver;
    this.canKill = canKill;
    this.notTested = notTested;
  }

  /** The pause points of these kinds that the hooks have. Asking for the writes to files may start the hooks anew. */
  async among(kinds: readonly PointKind[]): Promise<readonly PausePoints[]> {
    const { fixture, provider, sendsRequests } = this.driver;
    if (kinds.includes('file write')) this.files ??= await this.watchFiles();
    const atProvider = (['request', 'reply'] as const).map((kind) =>
      requestPoints(provider, kind, () => fixture.watchProcesses()),
    );
    const inFiles = this.files?.points === undefined ? [] : [this.files.points];
    const all = [...fixture.stores, ...inFiles, ...(sendsRequests ? atProvider : []), MOMENTS];
    return all.filter(({ kind }) => kinds.includes(kind));
  }

  /**
   * Of the kinds of points that a call has, those at which an interruption is tried. Moments of time are the last resort. They also
   * serve for concurrent calls beside the writes to files, since no second call can run while the only thread of a program is held.
   */
  async bestFor(interruption: InterruptionKind, found: readonly PointKind[]): Promise<readonly PointKind[]> {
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
    /** The hooks may be setting up their books, which a restart must not break off. */
    await this.waitUntilResponsive();
    if (fixture.stores.length > 0) return { whyNone: `some calls write nothing to the database: ${SHOW_THE_BOOKS}` };
    if (sendsRequests && !(await this.writesFiles()))
      return { whyNone: `some calls send no request: ${SHOW_THE_BOOKS}` };
    const watched = await this.supervise();
    /** Otherwise the points at the requests would hide this gap. */
    if (sendsRequests && watched.whyNone !== undefined) this.notTested.add(betweenWrites(watched.whyNone));
    return watched;
  }

  private async supervise(): Promise<FilePoints> {
    const { fixture } = this.driver;
    if (!this.canKill) return { whyNone: 'the hooks run already: use hooks:COMMAND' };
    if (fixture.isFunction)
      return { whyNone: `the hooks are a function${fixture.hasFiles ? ': use hooks:module:FILE' : ''}` };
    const supervisor = supervisorProgram();
    if ('whyNot' in supervisor) return { whyNone: `the supervisor cannot run: ${supervisor.whyNot}` };
    const watch = await fixture.watch(supervisor.path);
    if (await this.waitUntilResponsive()) return { points: fileWrites(watch) };
    await fixture.unwatch();
    return {
      whyNone: 'lookup gave no clear answer under the supervisor: let lookup respond within three seconds of a start',
    };
  }

  /** Hooks may make their first file only for their first order. */
  private async writesFiles(): Promise<boolean> {
    const { driver } = this;
    if (driver.fixture.hasFiles) return true;
    const order = driver.newOrder();
    for (const hook of driver.fixture.canReserve ? (['reserve', 'release'] as const) : (['post'] as const))
      applyResponse(await driver.call(hook, order));
    return driver.fixture.hasFiles;
  }

  /** Whether the hooks answer. Afterwards their start is over, so its writes are not taken for those of a call. */
  private async waitUntilResponsive(): Promise<boolean> {
    const order = this.driver.newOrder();
    const answers = async (): Promise<boolean> => isDefinite((await this.driver.call('lookUp', order)).outcome);
    return (await unlessUnusable(waitUntil(answers, STARTING_MS))) === true;
  }

  /** The files may be a mere log. They are not the books if hooks in another folder find a payment of this trial. */
  private async keepsBooksInFiles(): Promise<boolean> {
    const posted = this.driver.history.orders.find(({ phase }) => phase === 'posted');
    if (this.areFilesTheBooks === undefined && posted !== undefined) {
      this.areFilesTheBooks = (await unlessUnusable(lookUpInEmptyFolder(this.driver, posted))) !== 'done';
      await this.waitUntilResponsive();
    }
    return this.areFilesTheBooks !== false;
  }
}
