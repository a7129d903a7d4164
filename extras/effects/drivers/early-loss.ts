/**
 * A run that confirms a failure follows each sleep of the program, in case more time mends the failure. That takes thousands of steps.
 * It stops following once all that it would report has failed for good.
 */
import { isReverting } from '../../../conformance/harness/effects-file/spec.ts';
import { changesIn } from '../../../conformance/harness/events/events.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import type { Violation } from '../check/check.ts';
import { caseId } from '../check/rules/index.ts';
import type { Snapshot } from '../history/history.ts';
import { type Observer, readMidway, verdictAt, violationsWithoutRecords } from './readings.ts';
import type { RunContext } from './run-context.ts';

/** A program may still take a duplicate back if its provider has a route for that. */
const isLastingDouble = ({ rule, account }: Violation): boolean =>
  rule === 'SAGA-DOUBLE' &&
  account?.isAtProvider === true &&
  !account.effect.routes.some(({ verb }) => isReverting(verb));

/** `isFinal` says which violations of the reading no wait can mend. */
export function stopFollowingIfLost(
  reading: Snapshot,
  context: RunContext,
  observer: Observer,
  isFinal: (violation: Violation) => boolean,
): void {
  if (context.grain !== 'exact') return;
  const { violations } = verdictAt(reading, context, observer);
  if (violations.length > 0 && violations.every(isFinal))
    context.scheduler.loops.lostCases ??= violations.map(({ rule, name }) => caseId(rule, name));
}

/** Looks for a double at a provider. `record-watch.ts` looks at the program's own records. */
export class EarlyLoss {
  private readonly context: RunContext;
  private readonly observer: Observer;
  private checkedLandmarks = 0;

  constructor(context: RunContext, observer: Observer) {
    this.context = context;
    this.observer = observer;
  }

  async atRest(): Promise<void> {
    const { context, observer } = this;
    const { grain, scheduler, log } = context;
    if (grain !== 'exact' || scheduler.loops.lostCases !== undefined) return;
    const newEvents = log.landmarks.slice(this.checkedLandmarks);
    this.checkedLandmarks = log.landmarks.length;
    const hasProviderChanged = newEvents.flatMap(changesIn).length > 0;
    if (!hasProviderChanged || !violationsWithoutRecords(context, observer).some(isLastingDouble)) return;
    const reading = await readMidway(context, observer);
    if (!(reading instanceof CouldNotRun)) stopFollowingIfLost(reading, context, observer, isLastingDouble);
  }
}
