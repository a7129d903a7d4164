/**
 * Makes up to three attempts at a case, so that a busy machine causes no false alarm. The last one counts, but a violation in an earlier one
 * is a warning unless lateness alone explains it. `one-case.ts` describes the layers around this one.
 *
 * | The first trial | The retry, with longer timeouts and a fresh process |
 * | --- | --- |
 * | The target did not work, although it has passed other cases. | It runs alone, with no other trial beside it. |
 * | The trial may have gone wrong only for lack of time. | It runs beside other trials. If it may be late too, and the harness itself has stalled meanwhile, a third trial runs alone. |
 * | anything else | There is none. |
 */
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import type { CaseResult } from '../../../properties/results/result.ts';
import { watchEventLoopStalls } from '../../io/clock.ts';
import type { ReadWriteLock } from '../../io/read-write-lock.ts';
import { MAX_HARNESS_STALL_MS } from '../process/pace.ts';
import { rulesBrokenIn } from './case-result.ts';
import type { CaseContext, TrialOutcome } from './one-trial.ts';
import { type CaseSource, runWithReruns } from './reruns.ts';
import { mergeFacts, type TargetFacts } from './target-facts.ts';

/** What a case can see of the other cases, which run side by side with it. */
export interface OtherCases {
  /** Each trial holds this lock. A retry that must have the machine to itself holds it exclusively. */
  readonly lock: ReadWriteLock;
  /**
   * The facts as they are now. While this case has waited for the lock or for a response, another one may have passed, or found out
   * something that a trial must allow for, such as a background job.
   */
  readonly facts: Pick<TargetFacts, 'hasPassedCase' | 'learnt'>;
}

export async function runWithRetries(
  source: CaseSource,
  context: CaseContext,
  others: OtherCases,
): Promise<TrialOutcome> {
  const { lock } = others;
  const { reuse, ...settings } = context.settings;
  const withFactsOfOthers = (facts: TargetFacts): TargetFacts =>
    mergeFacts(facts, { hasPassedCase: others.facts.hasPassedCase, learnt: others.facts.learnt });
  const retryAfter = async (previous: TrialOutcome): Promise<TrialOutcome> => {
    await reuse?.end();
    const facts = withFactsOfOthers(previous.facts);
    // `runSetup` is the set-up of the last trial, which the retry keeps.
    const { runSetup } = previous.trial.options;
    const again = { first: source.again(), again: () => source.again() };
    return runWithReruns(again, { ...context, settings, facts, previous, hasMoreTime: true, runSetup });
  };

  const first = await lock.shared(() => runWithReruns(source, { ...context, facts: withFactsOfOthers(context.facts) }));
  if (others.facts.hasPassedCase && hasBrokenDown(first.result)) return lock.exclusive(() => retryAfter(first));
  if (!first.mayBeLate) return first;

  const { outcome: second, hasStalled } = await lock.shared(() => watchForStall(() => retryAfter(first)));
  const last = hasStalled && second.mayBeLate ? await lock.exclusive(() => retryAfter(second)) : second;
  const isAborted = context.settings.signal?.aborted === true;
  const failures = [first, second].filter((each) => each !== last && each.result.verdict.verdict === 'failed');
  return accountForFailures(failures, last, isAborted);
}

/** True if the target did not start or respond. */
const hasBrokenDown = ({ verdict }: CaseResult): boolean =>
  verdict.verdict === 'could not run' && verdict.fault === 'target';

/** The harness has stalled if its event loop was kept from running for so long that a timeout of the target may have passed. */
async function watchForStall(
  work: () => Promise<TrialOutcome>,
): Promise<{ readonly outcome: TrialOutcome; readonly hasStalled: boolean }> {
  const eventLoopDelay = watchEventLoopStalls();
  const outcome = await work();
  return { outcome, hasStalled: eventLoopDelay.end() > MAX_HARNESS_STALL_MS };
}

/** Returns the remark about a failure that a retry has not shown again. Its id says whether lateness explains the failure. */
function remarkOn({ trial, result }: TrialOutcome): Remark {
  const unexplained = trial.failures.find((check) => !trial.isExplainedByLateness(check));
  if (unexplained === undefined) {
    const text = `${result.id} failed in real time, and did not with more time: ${describeFailure(result)}`;
    return remark('passed-with-more-time', text);
  }
  const text = `${result.id} failed in a way that lateness does not explain, and passed when it was repeated: ${describeFailure(result)}`;
  return remark('violated-once', text, { subject: unexplained.clause, rules: rulesBrokenIn(result) });
}

/**
 * After a retry that passes, the report has a remark about each earlier failure. After a retry that has never come to its checks, the case
 * counts as one that the target could not run.
 */
function accountForFailures(failures: readonly TrialOutcome[], last: TrialOutcome, isAborted: boolean): TrialOutcome {
  const failure = failures[0]?.result;
  if (failure === undefined) return last;
  const { verdict } = last.result;
  if (verdict.verdict === 'passed')
    return { ...last, facts: mergeFacts(last.facts, { remarks: failures.map(remarkOn) }) };
  const hasMissedItsChecks =
    verdict.verdict === 'not applicable' ||
    (verdict.verdict === 'could not run' && verdict.fault === 'limit' && !isAborted);
  if (!hasMissedItsChecks) return last;
  const why = `it failed, and could not be tried again: ${verdict.why} (${describeFailure(failure)})`;
  return { ...last, result: { ...last.result, verdict: { verdict: 'could not run', fault: 'target', why } } };
}

/** Lists the failed checks and the violated properties of a result in one line. */
function describeFailure({ failed, violated }: CaseResult): string {
  const checks = failed.map(({ clause, saw }) => `${clause}: ${saw}`);
  const properties = violated.map(({ property }) => property);
  return [...checks, ...properties].join('; ');
}
