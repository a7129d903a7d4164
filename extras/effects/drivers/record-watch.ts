/**
 * Reads the program's records while the horizon passes, since a violation may expire unseen. For example, a seat is held twice, and both holds have
 * lapsed five minutes later. So the records are read at the start of the horizon, and after each *turn*: whenever the program becomes idle after a
 * change. A duplicate counts at once. An invariant counts once it has been false for the repair time (`limits.repairMs`), and all else only at the
 * end.
 */

import { SECOND } from '../../../conformance/harness/effects-file/lengths.ts';
import { hasWorker } from '../../../conformance/harness/effects-file/spec.ts';
import { CLIENT } from '../../../conformance/harness/events/events.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import type { Violation } from '../check/check.ts';
import { WorkTurnCounter } from '../clock/turns.ts';
import type { WaitProgress } from '../clock/wait-progress.ts';
import { repairTimeOf } from '../file/queries.ts';
import type { RecordsSnapshot } from '../history/history.ts';
import { hasPolledInVain } from '../history/jobs.ts';
import { skipSleepsIfFailed } from './permanent-failure.ts';
import { booksListsAndInvariantsOf, type DriverObserver, readRecordsDuringRun, violationsAt } from './readings.ts';
import type { RunContext } from './run-context.ts';
import { deliverLateCalls, runRecoverCommand } from './settling.ts';

const isDoubleInRecord = ({ rule, account }: Violation): boolean =>
  rule === 'SAGA-DOUBLE' && account?.isAtProvider === false;

const isBrokenInvariant = ({ rule }: Violation): boolean => rule === 'EFFECT-INVARIANT';

/** One instance watches during one wait. Its times are offsets from the start of that wait. */
export class RecordWatch {
  /** When the records are read next, if no turn ends before. */
  dueAtMs = 0;
  private readonly context: RunContext;
  private readonly observer: DriverObserver;
  private readonly turns: WorkTurnCounter | undefined;
  /** The invariants that every reading has found false. */
  private alwaysFalse: readonly (string | null)[] | undefined;
  private lastTurnAtMs = 0;
  /** Since when every reading has found some invariant false. */
  private falseSinceMs: number | undefined;
  private isDone = false;

  constructor(context: RunContext, observer: DriverObserver) {
    this.context = context;
    this.observer = observer;
    this.turns =
      booksListsAndInvariantsOf(context).length > 0 ? new WorkTurnCounter(context.deployment.dir) : undefined;
  }

  /** The scheduler calls this whenever the program is idle. */
  async atRest(progress: WaitProgress): Promise<void> {
    const { context, observer, turns } = this;
    const { passedMs } = progress;
    /** After the fault `time-passes`, whatever is false may be waiting for a timer that fired too seldom during the jump. */
    if (this.isDone || context.time?.jumpMs !== undefined) return this.stop();
    const hasTurnEnded = turns?.hasEnded(progress) === true;
    if (hasTurnEnded) this.lastTurnAtMs = passedMs;
    else if (passedMs < this.dueAtMs) return;

    /** A false invariant may be one that time alone repairs. */
    if (this.falseSinceMs !== undefined) context.outputs.clearCache();
    const reading = await readRecordsDuringRun(context, observer);
    turns?.ignoreFilesSoFar();
    const repairMs = repairTimeOf(context.spec);
    /** A job that leaves no trace may still be at work after a turn, so the records are then read once more. */
    const readAgainAtMs = this.lastTurnAtMs + repairMs;
    this.dueAtMs = this.lastTurnAtMs > 0 && readAgainAtMs > passedMs ? readAgainAtMs : Infinity;
    if (reading instanceof CouldNotRun) return this.noteUnreadable(reading);
    /** A hold may rightly expire from now on, and this reading shows whether it was there. */
    observer.addSnapshot({ ...reading, moment: 'before-clock' });
    if (turns === undefined) return this.stop();

    const violations = violationsAt(reading, context, observer);
    const broken = violations.filter(isBrokenInvariant).map(({ name }) => name);
    this.alwaysFalse = broken.filter((name) => this.alwaysFalse?.includes(name) ?? true);
    /** The reading may have caught a job halfway, and large steps would keep it there. */
    if (broken.length > 0 && this.falseSinceMs === undefined) progress.noteActivity();
    this.falseSinceMs = broken.length === 0 ? undefined : (this.falseSinceMs ?? passedMs);
    const suspectSinceMs = Math.max(this.lastTurnAtMs, this.falseSinceMs ?? passedMs);
    const countsAtMs = suspectSinceMs + repairMs;
    if (violations.some(isDoubleInRecord))
      return this.confirmAndKeep(reading, broken.length > 0 && passedMs >= countsAtMs);
    if (broken.length === 0) return;
    if (passedMs < countsAtMs) this.dueAtMs = Math.min(countsAtMs, passedMs + 2 * (passedMs - suspectSinceMs) + SECOND);
    else if (broken.every((name) => this.awaitsFirstPoll(name))) this.dueAtMs = 2 * passedMs + 1;
    else await this.confirmAndKeep(reading, true);
  }

  private stop(): void {
    this.isDone = true;
    this.dueAtMs = Infinity;
  }

  /** Late calls and `recover` may still repair what the reading shows. What is wrong after them goes into the history. */
  private async confirmAndKeep(reading: RecordsSnapshot, areInvariantsDue: boolean): Promise<void> {
    const { context, observer } = this;
    const { faults, log, spec } = context;
    const [{ phase }, eventCount] = [log, context.events.length];
    await faults.within(null, async () => {
      await deliverLateCalls(context);
      await runRecoverCommand(context);
    });
    log.phase = phase;
    const hasAnythingHappened = spec.recover !== undefined || context.events.length > eventCount;
    const after = hasAnythingHappened ? await readRecordsDuringRun(context, observer) : reading;
    if (after instanceof CouldNotRun) return this.noteUnreadable(after);
    const counted = areInvariantsDue ? after : { ...after, invariants: [] };
    const isStillWrong = (violation: Violation) => isDoubleInRecord(violation) || isBrokenInvariant(violation);
    if (!violationsAt(counted, context, observer).some(isStillWrong)) return;
    observer.addSnapshot(counted);
    skipSleepsIfFailed(counted, context, observer, isStillWrong);
    this.stop();
  }

  /**
   * If the file has `clock`, a worker may poll very rarely. An invariant that is false from the response until such a poll, even
   * without faults, gets a warning in place of a failure.
   */
  private awaitsFirstPoll(name: string | null): boolean {
    const { spec, events, root, isFaultless, invariantsAwaitingPoll } = this.context;
    if (name === null || spec.clock === undefined || !hasWorker(spec)) return false;
    const isSoWithoutFaults = isFaultless || root?.invariantsAwaitingPoll?.includes(name) === true;
    const latestRequest = events.findLastIndex((event) => event.type === 'call' && event.from === CLIENT);
    if (!isSoWithoutFaults || !this.alwaysFalse?.includes(name) || hasPolledInVain(events, latestRequest)) return false;
    invariantsAwaitingPoll.add(name);
    return true;
  }

  private noteUnreadable({ message }: CouldNotRun): void {
    const text = `the records could not be read before time passed, so a violation that expires is not seen: ${message}`;
    this.context.lookups.noteMissed(['clock'], text, false);
  }
}
