/**
 * Stops a call of a hook just before it writes to its database, or without one before it changes a file in its data folder. So a kill
 * or a second call comes exactly there.
 */
import { waitUntil } from '../../../io/clock.ts';
import { CannotStart, CouldNotRun } from '../../../io/could-not-run.ts';
import { supervisorProgram } from '../../../io/power/supervisor-program.ts';
import { isClear, type Order } from '../trial/history.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { chosenPoints } from './chosen-points.ts';
import { type Change, fileWatch, type Stop, type Watch } from './watch.ts';

/** Hooks that have just started may turn calls away for so long. */
const STARTING_MS = 3_000;

const timedSince = (why: string): string => `a crash exactly between two writes of one hook, since ${why}`;
const someChangesOf = (hook: string): string =>
  `what happens at some of the changes that ${hook} makes in its books: there are more of them than a case has orders`;

/** Undefined if the hooks fail to start or to run. */
const unlessUnusable = <T>(work: Promise<T>): Promise<T | undefined> =>
  work.catch((error: unknown) => {
    if (error instanceof CannotStart || error instanceof CouldNotRun) return undefined;
    throw error;
  });

/** Whether the hooks answer. Afterwards their start is over, so its changes are not taken for those of a call. */
async function comeUp(trial: HooksTrial): Promise<boolean> {
  const order = trial.driver.order();
  const answers = async (): Promise<boolean> => isClear((await trial.driver.ask('lookUp', order)).outcome);
  return (await unlessUnusable(waitUntil(answers, STARTING_MS))) === true;
}

/** Starts the hooks anew under the supervisor. Returns why that cannot be done, if so. */
async function supervise(trial: HooksTrial): Promise<Watch | string> {
  if (trial.driver.fixture.isFunction || trial.options.target.cannotCrash !== null)
    return 'the harness does not start the hooks as a process. Give hooks:module:FILE or hooks:COMMAND to test that, or `database`';
  const supervisor = supervisorProgram();
  if ('whyNot' in supervisor) return `the supervisor cannot run: ${supervisor.whyNot}`;
  /** They may be setting up their books, which the restart must not break off. */
  await comeUp(trial);
  const watch = await trial.driver.fixture.watch(supervisor.path);
  if (await comeUp(trial)) return fileWatch(watch);
  await trial.driver.fixture.unwatch();
  return 'lookup gave no clear answer under the supervisor';
}

async function untilEndedOrBlocked(call: Promise<unknown>, hold: Stop): Promise<void> {
  let hasEnded = false;
  const end = (): void => {
    hasEnded = true;
  };
  call.then(end, end);
  await hold.untilOthersWait(() => hasEnded);
}

/** A *point* is the number of a change within one call, counted from 1. Where a call has none, `Not tested` says why. */
export class Breakpoints {
  private readonly trial: HooksTrial;
  private readonly watch: Watch | undefined;
  private areBooksElsewhere: boolean | undefined;

  private constructor(trial: HooksTrial, watch?: Watch) {
    this.trial = trial;
    this.watch = watch;
  }

  static async open(trial: HooksTrial): Promise<Breakpoints> {
    const { database } = trial.driver.fixture;
    if (database !== undefined) await comeUp(trial);
    const watch = database ?? (await supervise(trial));
    if (typeof watch !== 'string') return new Breakpoints(trial, watch);
    trial.unseen.add(timedSince(watch));
    return new Breakpoints(trial);
  }

  /** Makes the call, and returns the changes that were seen. */
  async changesOf(call: () => Promise<unknown>): Promise<readonly Change[]> {
    await this.trial.driver.prepare();
    if (this.watch !== undefined) return this.watch.during(call);
    await call();
    return [];
  }

  /** At most `most` points of a call of `hook` that makes these changes. */
  pointsAmong(changes: readonly Change[], hook: string, most: number): readonly number[] {
    const { unseen } = this.trial;
    if (this.watch === undefined) return [];
    unseen.add(changes.length > 0 ? this.watch.unseenWithChanges : timedSince(this.watch.whyNoChanges));
    if (changes.length > most) unseen.add(someChangesOf(hook));
    return chosenPoints(changes, most);
  }

  /** Like `pointsAmong`, but there are none if the files are not the books, as a log is not. */
  async killPointsAmong(changes: readonly Change[], hook: string, most: number): Promise<readonly number[]> {
    if (changes.length > 0) this.areBooksElsewhere ??= await this.findsEffectElsewhere();
    if (this.areBooksElsewhere !== true) return this.pointsAmong(changes, hook, most);
    this.trial.unseen.add(timedSince('the books are not in FINALITY_DATA_DIR'));
    return [];
  }

  /** Makes the call, and kills the hooks at the point. A call that ends before it is not killed. */
  async killAt<T>(point: number, call: () => Promise<T>): Promise<T> {
    await this.trial.driver.prepare();
    const open = call();
    const hold = await this.holdAt(point, open);
    if (hold !== undefined) await this.trial.driver.kill().finally(hold.drop);
    return open;
  }

  /**
   * Holds `first` at the point until `second` has ended or is blocked. Hooks with one thread are blocked as a whole, and then
   * find all calls of `second` waiting at once.
   */
  async overlapAt<First, Second>(
    point: number,
    first: () => Promise<First>,
    second: () => Promise<Second>,
  ): Promise<readonly [First, Second]> {
    await this.trial.driver.prepare();
    const open = first();
    const hold = await this.holdAt(point, open);
    const other = second();
    const both = Promise.all([open, other]);
    if (hold === undefined) return both;
    const resumed = untilEndedOrBlocked(other, hold).then(() => {
      this.trial.driver.note('fault', 'the call that was stopped goes on');
      hold.resume();
    });
    return (await Promise.all([both, resumed]))[0];
  }

  private async holdAt(point: number, call: Promise<unknown>): Promise<Stop | undefined> {
    const hold = await this.watch?.holdBefore(point, call);
    if (hold !== undefined)
      this.trial.driver.note('fault', `the call is stopped before its change ${point}, ${hold.subject}`);
    return hold;
  }

  private async findsEffectElsewhere(): Promise<boolean> {
    const { trial } = this;
    const isPosted = ({ phase }: Order): boolean => phase === 'posted';
    const posted = trial.driver.history.orders.find(isPosted);
    if (posted === undefined || trial.driver.fixture.sharesDatabase) return false;
    const outcome = await unlessUnusable(trial.driver.lookUpElsewhere(posted));
    await comeUp(trial);
    return outcome === 'done';
  }
}
