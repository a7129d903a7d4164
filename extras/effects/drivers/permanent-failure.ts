/**
 * Shortens the run that confirms a failure. Such a run (its `grain` is `exact`) lets each sleep of the program pass one by one, in case more time
 * repairs the failure, and that takes thousands of steps. Once every violation that it would report is permanent, this file stores the ids of those cases in
 * `lostCases`, and the clock may skip sleeps again.
 */
import { isReverting } from '../../../conformance/harness/effects-file/spec.ts';
import { changesIn } from '../../../conformance/harness/events/events.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import type { Violation } from '../check/check.ts';
import { caseId } from '../check/rules/index.ts';
import type { RecordsSnapshot } from '../history/history.ts';
import { type DriverObserver, readRecordsDuringRun, verdictAt, violationsWithoutRecords } from './readings.ts';
import type { RunContext } from './run-context.ts';

/**
 * Whether the violation is a duplicate effect at a provider that cannot be undone. The `account` has the changes of one effect for one order. A program may
 * still take a duplicate back if its provider has a route for that.
 */
const isIrreversibleDuplicate = ({ rule, account }: Violation): boolean =>
  rule === 'SAGA-DOUBLE' &&
  account?.isAtProvider === true &&
  !account.effect.routes.some(({ verb }) => isReverting(verb));

/** `reading` has the program's records at this moment. `isFinal` says which violations no wait can repair. */
export function skipSleepsIfFailed(
  reading: RecordsSnapshot,
  context: RunContext,
  observer: DriverObserver,
  isFinal: (violation: Violation) => boolean,
): void {
  if (context.grain !== 'exact') return;
  const { violations } = verdictAt(reading, context, observer);
  if (violations.length > 0 && violations.every(isFinal))
    context.scheduler.sleepLoops.lostCases ??= violations.map(({ rule, name }) => caseId(rule, name));
}

/** Looks for a duplicate at a provider. `record-watch.ts` looks at the program's own records. */
export class PermanentFailureWatch {
  private readonly context: RunContext;
  private readonly observer: DriverObserver;
  private checkedEventCount = 0;

  constructor(context: RunContext, observer: DriverObserver) {
    this.context = context;
    this.observer = observer;
  }

  /** Is called whenever the program is idle. `log.significantEvents` has the events without the statements and other internal calls that got no fault. */
  async atRest(): Promise<void> {
    const { context, observer } = this;
    const { grain, scheduler, log } = context;
    if (grain !== 'exact' || scheduler.sleepLoops.lostCases !== undefined) return;
    const newEvents = log.significantEvents.slice(this.checkedEventCount);
    this.checkedEventCount = log.significantEvents.length;
    const hasProviderChanged = newEvents.flatMap(changesIn).length > 0;
    if (!hasProviderChanged || !violationsWithoutRecords(context, observer).some(isIrreversibleDuplicate)) return;
    const reading = await readRecordsDuringRun(context, observer);
    if (!(reading instanceof CouldNotRun)) skipSleepsIfFailed(reading, context, observer, isIrreversibleDuplicate);
  }
}
