/**
 * One case against one implementation, in a data folder of its own: its result, and whose fault it is if there is none.
 */
import { property } from '../../properties/registry.ts';
import type { CaseResult } from '../../properties/results/result.ts';
import type { CheckVerdict } from '../../properties/results/verdict.ts';
import { SLOWER, TOO_LATE_MS, watchLateness } from '../process/clock.ts';
import { CouldNotRun, NotReached, unlessEnded } from '../process/could-not-run.ts';
import { CannotStart } from '../process/targets/target.ts';
import { Transcript } from '../process/transcript.ts';
import type { CaseRow, Subject } from '../role.ts';
import type { Attempt, Identity, TrialSettings } from './attempt.ts';
import { withoutTrial } from './schedule-lines.ts';
import type { Turns } from './turns.ts';

/** Characters of messages in a result. All that were kept are in the transcript. */
const MOST_SHOWN = 50_000;

/** What the cases so far have shown, whatever the role. */
export interface Notes {
  identity: Identity | null;
  isDriven: boolean;
  /** Why no other case can be judged; null if others can. */
  hopeless: string | null;
  /** It has passed a case, so it is known to answer. */
  answers: boolean;
  /** ms of the trial. */
  now: number;
  readonly oddities: Set<string>;
}

/**
 * In real time, and with a client that waits in real time, a case that fails is played again with more time, and only
 * the second result counts. If this machine was too busy for that too, it is played once more without any other case
 * beside it. So is a case with a call that gets no answer, if other cases have passed. Only a repetition that passes
 * excuses a failure: if it does not come to its checks, the case could not run.
 */
export async function runCase(
  each: CaseRow,
  subject: Subject,
  settings: TrialSettings,
  notes: Notes,
  turns: Turns,
): Promise<CaseResult> {
  const again = async () => (await runOnce(each, subject, settings, notes, SLOWER)).result;
  const { result: first, isExact } = await runOnce(each, subject, settings, notes, 1);
  if (notes.answers && first.verdict.verdict === 'could not run' && first.verdict.fault === 'target')
    return turns.alone(again);
  if (first.verdict.verdict !== 'failed' || isExact || subject.isCertain(first)) return first;
  const lateness = watchLateness();
  let last = await again();
  const isLate = lateness.end() > TOO_LATE_MS;
  if (isLate && last.verdict.verdict === 'failed' && !subject.isCertain(last)) last = await turns.alone(again);
  if (last.verdict.verdict === 'not applicable') {
    const why = `it failed, and could not be tried again: ${last.verdict.why} (${seenIn(first)})`;
    return { ...last, verdict: { verdict: 'could not run', fault: 'target', why } };
  }
  if (last.verdict.verdict === 'passed')
    notes.oddities.add(`${each.id} failed in real time, and did not with more time: ${seenIn(first)}`);
  return last;
}

const seenIn = ({ failed, violated }: CaseResult): string =>
  [...failed.map(({ clause, saw }) => `${clause}: ${saw}`), ...violated.map(({ property: id }) => id)].join('; ');

async function runOnce(
  each: CaseRow,
  subject: Subject,
  settings: TrialSettings,
  notes: Notes,
  slower: number,
): Promise<{ readonly result: CaseResult; readonly isExact: boolean }> {
  const transcript = new Transcript();
  const attempt = subject.attempt(each.id, settings, {
    transcript,
    /** An implementation that cannot be started anew has lived through the cases before. */
    now: settings.target.cannotCrash === null ? 0 : notes.now,
    slower,
    isReal: !notes.isDriven,
  });
  let isClean = false;
  try {
    const verdict = await unlessEnded(played(attempt, notes), settings.signal).catch((error: unknown) =>
      verdictAfter(error, attempt, notes.answers && slower > 1),
    );
    isClean = verdict.verdict === 'passed' || verdict.verdict === 'not applicable';
    notes.answers ||= verdict.verdict === 'passed';
    notes.now = attempt.now();
    notes.hopeless ??= attempt.hopeless;
    for (const oddity of attempt.oddities) notes.oddities.add(oddity);
    /**
     * Before the attempt ends: a case that was cut short goes on until it notices, and what it sees then does not
     * count.
     */
    const result = resultOf(each, attempt, verdict, () => transcript.latest(MOST_SHOWN, settings.nonce));
    return { result, isExact: attempt.isExact };
  } finally {
    await attempt.end();
    if (!isClean && settings.signal?.aborted !== true) settings.heard?.(each.id, transcript);
  }
}

async function played(attempt: Attempt, notes: Notes): Promise<CheckVerdict> {
  const identity = await attempt.start();
  notes.identity ??= identity;
  /** Also after `--resume`: cases that were passed by two builds prove nothing about either. */
  if (notes.identity.version !== identity.version)
    throw new CouldNotRun(
      'target',
      `it is version ${identity.version} now, and was ${notes.identity.version} in other cases`,
    );
  notes.isDriven = attempt.isDriven;
  const why = await attempt.play();
  if (why !== null) return { verdict: 'not applicable', why };
  if (hasFailed(attempt)) return { verdict: 'failed' };
  return attempt.checks.length > 0
    ? { verdict: 'passed' }
    : { verdict: 'not applicable', why: 'it never came to a check' };
}

const hasFailed = ({ checks, findings, violations }: Attempt): boolean =>
  checks.some(({ ok }) => !ok) || findings.length > 0 || violations.length > 0;

/**
 * A check that failed before the case broke off still counts. `answers`: the implementation answers in other cases, and
 * did not here twice.
 */
function verdictAfter(error: unknown, attempt: Attempt, answers: boolean): CheckVerdict {
  if (error instanceof CouldNotRun) attempt.brokeOff(error, answers);
  if (hasFailed(attempt)) return { verdict: 'failed' };
  if (error instanceof NotReached) return { verdict: 'not applicable', why: error.message };
  if (error instanceof CouldNotRun) return { verdict: 'could not run', fault: error.fault, why: error.message };
  if (error instanceof CannotStart) return { verdict: 'could not run', fault: 'target', why: error.message };
  return { verdict: 'could not run', fault: 'harness', why: error instanceof Error ? error.message : String(error) };
}

function resultOf(
  { id, title, hint }: CaseRow,
  attempt: Attempt,
  verdict: CheckVerdict,
  messages: () => string,
): CaseResult {
  const { checks, findings, violations } = attempt;
  const seen = checks.filter(({ ok }) => !ok);
  /** Some cases have checked the answers already. */
  const heard = findings.filter(({ clause, saw }) => !seen.some((each) => each.clause === clause && each.saw === saw));
  const failed = [...seen, ...heard];
  const counts = verdict.verdict === 'passed' || verdict.verdict === 'failed';
  const warning = verdict.verdict === 'passed' ? attempt.warning : undefined;
  return {
    id,
    title,
    verdict,
    failed: failed.map(({ clause, saw }) => ({ clause, saw: withoutTrial(saw) })),
    kept: counts ? [...new Set(checks.filter(({ ok }) => ok).map(({ clause }) => clause))] : [],
    violated: [...new Set(violations.map((each) => each.property))].map((each) => ({
      property: each,
      rule: property(each).rule,
    })),
    schedule: verdict.verdict === 'failed' ? attempt.schedule() : [],
    hint: checks.find(({ ok, fix }) => !ok && fix !== undefined)?.fix ?? hint,
    ...(verdict.verdict === 'failed' ? { timeline: attempt.timeline(), messages: messages() } : {}),
    ...(warning === undefined ? {} : { warning, timeline: attempt.timeline() }),
  };
}
