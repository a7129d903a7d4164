/**
 * The three independent parts of a trial are chosen here: where a call can be paused, what shows the money, and whether the clocks
 * may be moved. No case asks what kind of hooks it has.
 */

import type { TrialOptions } from '../../harness/trial.ts';
import { preciseTime, sleep, waitUntil } from '../../io/clock.ts';
import { CannotStart, CouldNotRun } from '../../io/could-not-run.ts';
import { supervisorProgram } from '../../io/power/supervisor-program.ts';
import type { Source } from '../file/file.ts';
import { fileWrites } from '../pause-points/file-writes.ts';
import { MOMENTS } from '../pause-points/moments.ts';
import type { PausePoints, PointKind } from '../pause-points/pause-points.ts';
import { requestPoints } from '../provider/request-points.ts';
import { NO_SUCH_ROUTE } from '../provider/test-provider.ts';
import type { HooksDriver } from './driver.ts';
import { type InterruptionKind, isClear, noteAnswer, type Order, type Records, type Sent } from './history.ts';
import { MAX_TRYING_MS, PAUSES_MS } from './retries.ts';

// The money

const meantForOtherProvider = ([first]: readonly Sent[]): CouldNotRun =>
  new CouldNotRun(
    'adapter',
    `the test provider has no route ${first?.path} for this request. To let \`providerUrl\` lead to your own service, give its URL as the option \`provider\`, or as "upstream" in an effects file`,
  );

/**
 * What shows the reservations and the effects of each key. Balances are shown apart from that, by a `ledger` or an invariant. Hooks
 * with neither a file nor a service may call the test provider or keep their own books, and one order shows which they do.
 */
export async function findRecords(
  driver: HooksDriver,
  { file }: Source,
  afterCall: (order: Order) => Promise<void>,
): Promise<Records> {
  if (file?.provided !== undefined) return 'mock';
  if (file?.own !== undefined) return 'list';
  if (file !== undefined || driver.fixture.service !== undefined) return 'answers';
  const order = driver.order();
  const deadline = preciseTime() + MAX_TRYING_MS;
  for (const hook of driver.fixture.canReserve ? (['reserve', 'post'] as const) : (['post'] as const))
    for (const pause of PAUSES_MS) {
      const { outcome, sent } = await driver.ask(hook, order);
      const knowsNoRoute = sent.length > 0 && sent.every(({ status }) => status === NO_SUCH_ROUTE);
      if (knowsNoRoute && outcome !== 'done') throw meantForOtherProvider(sent);
      if (driver.hasSentRequests) return 'test provider';
      await afterCall(order);
      if (isClear(outcome) || preciseTime() > deadline) break;
      await sleep(pause);
    }
  return 'answers';
}

// The clocks

/** Why these hooks get no clock. */
export function whyTimeStands({ target, power }: TrialOptions, { file }: Source): string | undefined {
  if (file?.urlIn !== undefined) return 'the file has no program';
  if (target.isElsewhere === true) return 'the hooks run already';
  return power === undefined ? undefined : 'the run has --power-loss';
}

/**
 * Jobs that run early must not meet books that others may use. So the books must be behind a relay, which the vendor has asked for or
 * which leads to the harness's provider, or else in the data folder. `paying` has just begun to post an order. The hooks may be started anew.
 */
export async function whyJobsMustNotRunEarly(driver: HooksDriver, paying: Promise<Order>): Promise<string | undefined> {
  const { stores, service } = driver.fixture;
  const [order, ...steps] = await Promise.all([paying, ...stores.map((store) => store.stepsOf(paying))]);
  const bypassesStore = driver.fixture.bypassedStore(steps) !== undefined;
  const isRelayed = !bypassesStore && (driver.hasSentRequests || steps.flat().length > 0);
  if (isRelayed || (await driver.lookUpElsewhere(order)) === 'absent') return undefined;
  if (bypassesStore) return 'the hooks do not connect to `databaseUrl`, so their books may be in any database';
  if (service !== undefined) return 'the hooks do not call `providerUrl`, so their books may be at any service';
  return 'the books are not in `dataDir` (FINALITY_DATA_DIR), and the hooks reach them through no relay of the test';
}

// The pause points

/** Hooks that have just started may turn calls away for so long. */
const STARTING_MS = 3_000;

/** The lines for `Not tested` that each kind of point leaves. */
const BETWEEN_POINTS: Readonly<Partial<Record<PointKind, string>>> = {
  statement: 'a short gap between writes outside the database',
  'store write':
    'errors that the store itself responds with, an outage of more than a second or two, and a gap between commands that are sent in one write',
  'file write':
    'a short gap between writes to a mapped file or outside FINALITY_DATA_DIR, and a short race in hooks that have one thread',
};

const betweenWrites = (why: string): string =>
  `a kill or a concurrent call exactly between two writes of one hook, since ${why}`;

/** Undefined if the hooks fail to start or to run. */
const unlessUnusable = <T>(work: Promise<T>): Promise<T | undefined> =>
  work.catch((error: unknown) => {
    if (error instanceof CannotStart || error instanceof CouldNotRun) return undefined;
    throw error;
  });

export class PausePointChoice {
  private readonly driver: HooksDriver;
  private readonly notTested: Set<string>;
  private readonly canKill: boolean;
  /** The writes to files as pause points, or the reason why there are none. */
  private files: PausePoints | string | undefined;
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
    const inFiles = typeof this.files === 'object' ? [this.files] : [];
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
      return this.onlyMoments('the books are not in FINALITY_DATA_DIR');
    if (exact.length === 0 && found.includes('moment'))
      return this.onlyMoments(
        typeof this.files === 'string' ? this.files : 'the calls change no file in FINALITY_DATA_DIR',
      );
    for (const line of exact.flatMap((kind) => BETWEEN_POINTS[kind] ?? [])) this.notTested.add(line);
    const mayRaceElsewhere =
      exact.includes('file write') || (this.driver.fixture.hasFiles && this.driver.sendsRequests);
    return interruption === 'concurrent call' && mayRaceElsewhere ? found : exact;
  }

  private onlyMoments(why: string): readonly PointKind[] {
    this.notTested.add(betweenWrites(why));
    return ['moment'];
  }

  /** Starts the hooks anew under the supervisor, unless all their books are behind a relay. */
  private async watchFiles(): Promise<PausePoints | string> {
    const { fixture, sendsRequests } = this.driver;
    /** The hooks may be setting up their books, which a restart must not break off. */
    await this.comeUp();
    if (fixture.stores.length > 0) return 'some calls write nothing to the database';
    if (sendsRequests && !(await this.writesFiles())) return 'some calls send no request';
    const watched = await this.supervise();
    /** Otherwise the points at the requests would hide this gap. */
    if (sendsRequests && typeof watched === 'string') this.notTested.add(betweenWrites(watched));
    return watched;
  }

  private async supervise(): Promise<PausePoints | string> {
    const { fixture } = this.driver;
    const remedy = fixture.hasFiles || !this.canKill ? '. Give hooks:module:FILE or hooks:COMMAND to test that' : '';
    if (fixture.isFunction || !this.canKill) return `the harness does not start the hooks as a process${remedy}`;
    const supervisor = supervisorProgram();
    if ('whyNot' in supervisor) return `the supervisor cannot run: ${supervisor.whyNot}`;
    const watch = await fixture.watch(supervisor.path);
    if (await this.comeUp()) return fileWrites(watch);
    await fixture.unwatch();
    return 'lookup gave no clear answer under the supervisor';
  }

  /** Hooks may make their first file only for their first order. */
  private async writesFiles(): Promise<boolean> {
    const { driver } = this;
    if (driver.fixture.hasFiles) return true;
    const order = driver.order();
    for (const hook of driver.fixture.canReserve ? (['reserve', 'release'] as const) : (['post'] as const))
      noteAnswer(await driver.ask(hook, order));
    return driver.fixture.hasFiles;
  }

  /** Whether the hooks answer. Afterwards their start is over, so its writes are not taken for those of a call. */
  private async comeUp(): Promise<boolean> {
    const order = this.driver.order();
    const answers = async (): Promise<boolean> => isClear((await this.driver.ask('lookUp', order)).outcome);
    return (await unlessUnusable(waitUntil(answers, STARTING_MS))) === true;
  }

  /** The files may be a mere log. They are not the books if hooks in another folder find a payment of this trial. */
  private async keepsBooksInFiles(): Promise<boolean> {
    const posted = this.driver.history.orders.find(({ phase }) => phase === 'posted');
    if (this.areFilesTheBooks === undefined && posted !== undefined) {
      this.areFilesTheBooks = (await unlessUnusable(this.driver.lookUpElsewhere(posted))) !== 'done';
      await this.comeUp();
    }
    return this.areFilesTheBooks !== false;
  }
}
