/**
 * Turns the first violation of a case into the failed check of its report, and ends the case by throwing. Later violations do not
 * count, since calls that were open beside the first may fail because of it.
 *
 * A failed check also says what came before the violation, such as `{ after: 'lost reply' }`, and the report chooses its advice by that.
 * An interruption is named only after a *control run* (`../causes/`) has shown that the same calls go well without it. Until then the
 * check says `{ after: 'unknown' }`, and the violation waits in `unexplained`.
 *
 * A verdict serves one trial, so nothing is ever reset. Its methods are called in three stages:
 *
 * 1. The case runs, and calls `pass`, `report`, `reportBalance`, `blaming` and `noteNotDone` in any order. The first violation ends this stage.
 * 2. If `unexplained` is set, `causes/control-run.ts` calls `runControl`, and then `blameInterruption` or `showSimpler` or neither.
 *    If the service has replicas, `causes/replica-control.ts` then calls `runControl`, and perhaps `blameReplicas`.
 *    After a kill of the service, `causes/start-up-control.ts` may call `runControl` and `addStartUp`.
 * 3. If `failedWithoutFault` is set, `causes/relay-control.ts` calls `runControl` with hooks that go past the relay.
 *
 * In stages 2 and 3, the methods of stage 1 still throw, but only fill the result of `runControl`.
 */
import type { Circumstances } from '../../../properties/results/reasons/hooks.ts';
import type { Trial } from '../../harness/trial.ts';
import { preciseTime } from '../../io/clock.ts';
import { type HookName, hookFor, type Outcome } from '../../kit/sink/hooks.ts';
import {
  hasInterruption,
  hasWaited,
  interruptedBy,
  interruptedJobOf,
  isKillOfService,
  type StartUpEvidence,
  withoutInterruption,
} from '../record/circumstances.ts';
import { type Counterexample, checkOf, type FailedCall, snapshotOf, withPauseText } from '../record/counterexample.ts';
import type { CallRecord, History, Order } from '../record/history.ts';
import { eventsShowing } from '../record/narration.ts';
import { haveRivalsLocked, type TransactionRecord, transactionLeftOpen } from '../record/transactions.ts';
import { isFailureOfCall, type Suspect, type Violation, withBlame } from '../record/violation.ts';
import type { HooksDriver } from './driver.ts';

export interface ControlResult {
  /** The control run has ended without a violation or an error. */
  readonly hasPassed: boolean;
  readonly counterexamples: readonly Counterexample[];
}

interface Explained {
  readonly counterexample: Counterexample;
  readonly circumstances: Circumstances;
}

/** The part of a trial that keeps its checks. */
type Checks = Pick<Trial, 'check' | 'failures' | 'options'>;

export class Verdict {
  private readonly driver: HooksDriver;
  private readonly checks: Checks;
  private awaitsControl: Counterexample | undefined;
  private firstFailedCall: FailedCall | undefined;
  /** Set while the work of `blaming` runs. */
  private suspect: Suspect | undefined;
  /** The history up to the violation that the report shows. */
  private failedHistory: History | undefined;
  /** The violation that the report shows, with its circumstances as far as they are known. */
  private reported: Explained | undefined;
  /** Collects the violations from the start of a control run on. */
  private foundByControl: Counterexample[] | undefined;
  /** The SQL transactions up to the first violation. */
  private transactions: readonly TransactionRecord[] = [];

  constructor(driver: HooksDriver, checks: Checks) {
    this.driver = driver;
    this.checks = checks;
  }

  /** The first violation, if only a control run can show its cause. */
  get unexplained(): Counterexample | undefined {
    return this.awaitsControl;
  }

  /** The first call that has not done its work although nothing interrupted it. A control run must show that the relay is not to blame. */
  get failedWithoutFault(): FailedCall | undefined {
    return this.firstFailedCall;
  }

  get shown(): Counterexample | undefined {
    return this.checks.failures.length > 0 ? this.reported?.counterexample : undefined;
  }

  /** What is known so far of the cause of the violation that the report shows. */
  get circumstances(): Circumstances | undefined {
    return this.reported?.circumstances;
  }

  get historyToShow(): History {
    return this.failedHistory ?? this.driver.history;
  }

  /** True from the start of the first control run on. No check counts for the verdict then. */
  get isInControlRun(): boolean {
    return this.foundByControl !== undefined;
  }

  /** Records that the hooks have kept a rule, such as HOOK-POST. A case passes only if it has at least one such check. */
  pass(clause: string, saw: string): void {
    this.checks.check({ clause, ok: true, saw });
  }

  /**
   * Fails the case and throws if there is a violation, and otherwise does nothing. `seenAt` is the call or the order that has shown it.
   * With `mayBeLate`, the hooks may only have been slow, so the runner plays the case again with more time.
   */
  report(violation: Violation | undefined, seenAt?: CallRecord | Order, mayBeLate = false): void {
    if (violation === undefined) return;
    const order = seenAt !== undefined && 'order' in seenAt ? seenAt.order : seenAt;
    this.fail(withPauseText(withBlame(violation, order, this.suspect), order), order, seenAt, mayBeLate);
  }

  /** Fails the case for a wrong balance. Any order of the trace may have moved that balance, so the report shows all of them. */
  reportBalance(violation: Violation, order: Order): never {
    this.fail(withPauseText(violation, order), order);
  }

  /**
   * Runs calls that are known to work by themselves, and blames the suspect for any violation in them. For example, if a `lookup` misses a
   * payment only after a late `reserve`, then `reserve` is to blame.
   */
  blaming<T>(suspect: Suspect | undefined, work: () => Promise<T>): Promise<T> {
    this.suspect = suspect;
    return work().finally(() => {
      this.suspect = undefined;
    });
  }

  /** Call this if a case ends without a verdict because this call was not done. A control run then shows whether the relay is the reason. */
  noteNotDone(hook: HookName, order: Order, outcome: Outcome): void {
    const { history } = this.driver;
    const saw = `${hookFor(hook, order.call).toLowerCase()}(${order.name}) returned "${outcome}".`;
    if (!hasInterruption(history)) this.firstFailedCall ??= { saw, order, history: snapshotOf(history) };
  }

  /** Call this if the case will be played again. Its violation then needs no explanation. */
  dropControlRuns(): void {
    this.awaitsControl = undefined;
    this.firstFailedCall = undefined;
  }

  /** Runs the work as a control run, and returns what it has found. It never rejects. */
  async runControl(work: () => Promise<void>): Promise<ControlResult> {
    const counterexamples: Counterexample[] = [];
    this.foundByControl = counterexamples;
    this.suspect = undefined;
    const hasPassed = await work().then(
      () => true,
      () => false,
    );
    return { hasPassed, counterexamples };
  }

  /** The control run has passed, so the failed check now names the interruption as the cause. */
  blameInterruption(original: Counterexample): void {
    const { history, violation, order } = original;
    const locks = haveRivalsLocked(history, order, this.transactions) && ({ locks: 'taken' } as const);
    this.replaceFailedCheck(original, { ...interruptedBy(history, violation.hook, order), ...locks });
  }

  /** The control run has failed too, so the report shows that simpler run. `foundAs` names the original, which the user may have listed as a known failure. */
  showSimpler(original: Counterexample, simpler: Counterexample): void {
    const { hook, code } = original.violation;
    const isSameBug = simpler.violation.hook === hook && simpler.violation.code === code;
    const circumstances = withoutInterruption(simpler.history, simpler.violation.hook, simpler.order);
    this.replaceFailedCheck(simpler, { ...circumstances, ...(!isSameBug && { foundAs: `${hook} ${code}` }) });
    this.failedHistory = simpler.history;
    this.noteIfCallHasFailed(simpler);
  }

  /** The same calls have gone well through the relay at one replica of the service, so the relay is not to blame either. */
  blameReplicas(): void {
    if (this.reported === undefined) return;
    const { counterexample, circumstances } = this.reported;
    this.replaceFailedCheck(counterexample, { ...circumstances, needs: 'another replica' });
    this.firstFailedCall = undefined;
  }

  /** Adds what the service has done at its start after the kill. */
  addStartUp({ startUp, statement }: StartUpEvidence): void {
    if (this.reported === undefined) return;
    const { counterexample, circumstances } = this.reported;
    const { violation } = counterexample;
    const change = `At its start, the service ${startUp} by "${statement}", which no call and no job has sent.`;
    const saw = statement === undefined ? violation.saw : `${violation.saw} ${change}`;
    this.replaceFailedCheck({ ...counterexample, violation: { ...violation, saw } }, { ...circumstances, startUp });
  }

  private replaceFailedCheck(counterexample: Counterexample, circumstances: Circumstances): void {
    const [failed] = this.checks.failures;
    this.reported = { counterexample, circumstances };
    if (failed !== undefined) Object.assign(failed, checkOf(counterexample, circumstances));
  }

  private noteIfCallHasFailed({ violation, order, history }: Counterexample): void {
    if (isFailureOfCall(violation)) this.firstFailedCall ??= { saw: violation.saw, order, history };
  }

  private fail(found: Violation, order: Order | undefined, seenAt?: CallRecord | Order, mayBeLate = false): never {
    const violation = { ...found, saw: this.driver.fixture.withoutSecrets(found.saw) };
    const history = snapshotOf(this.driver.history);
    const counterexample = { violation, order, history, events: eventsShowing(history, violation.hook, seenAt) };
    this.foundByControl?.push(counterexample);
    const isFirst = this.failedHistory === undefined;
    if (isFirst) {
      this.failedHistory = history;
      this.transactions = this.driver.fixture.stores.flatMap(({ transactions = [] }) => transactions);
      this.reported = this.explainedBeforeControl(counterexample);
      this.checks.check({ ...checkOf(this.reported.counterexample, this.reported.circumstances), mayBeLate });
    }
    throw new Error(violation.saw);
  }

  /** A transaction that a call has left open is a cause that the relay has seen, so it needs no control run. */
  private explainedBeforeControl(counterexample: Counterexample): Explained {
    const { violation: found, history, order } = counterexample;
    const violation = transactionLeftOpen(found, order, history, this.transactions, preciseTime());
    if (violation === undefined)
      return { counterexample, circumstances: this.circumstancesBeforeControl(counterexample) };
    const foundAs = `${found.hook} ${found.code}`;
    return { counterexample: { ...counterexample, violation }, circumstances: { after: 'open transaction', foundAs } };
  }

  /** Returns what is known of the cause without a control run, and notes which control run must follow. */
  private circumstancesBeforeControl(counterexample: Counterexample): Circumstances {
    const { violation, history, order } = counterexample;
    /** The books were found right just before the case has placed its many orders, or has let time pass, which serves as the control. */
    if (history.hasManyOrders) return { after: 'many orders' };
    /** Before its first fault, the same job has run three times without one. */
    const ofJob = interruptedJobOf(history, order);
    if (ofJob !== undefined) return ofJob;
    if (hasWaited(history))
      return { after: 'wait', ...(isKillOfService(history.events.at(-1)) && { killed: 'service' }) };
    if (!hasInterruption(history)) {
      this.noteIfCallHasFailed(counterexample);
      return withoutInterruption(history, violation.hook, order);
    }
    /** With `--power-loss`, the runner makes control runs of its own. */
    if (this.checks.options.power !== undefined) return interruptedBy(history, violation.hook, order);
    if (violation.isOfInvariant !== true) this.awaitsControl = counterexample;
    return { after: 'unknown' };
  }
}
