/**
 * One case against one implementation, in a data folder of its own: its result, and whose fault it is if there is none.
 */

import { isPropertyId } from '../../../properties/registry.ts';
import type { RuleReason } from '../../../properties/results/reasons/index.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import type { CaseResult } from '../../../properties/results/result.ts';
import type { CheckVerdict } from '../../../properties/results/verdict.ts';
import { SLOWER, TOO_LATE_MS, watchLateness } from '../../io/clock.ts';
import { CouldNotRun, NotApplicable, NotReached, Unanswered, unlessEnded } from '../../io/could-not-run.ts';
import { blamed, unlessInDoubt } from '../power/blame.ts';
import { type Control, PowerSupply } from '../power/supply.ts';
import { CannotStart, type TargetBase } from '../process/targets/target.ts';
import { Transcript } from '../process/transcript.ts';
import type { CaseRow, Role } from '../role.ts';
import type { Injector } from '../search/injector.ts';
import type { Identity, Trial, TrialOptions, TrialSettings } from '../trial.ts';
import { withoutTrial } from './schedule-lines.ts';
import type { Turns } from './turns.ts';

/** Characters of messages in a result. All that were kept are in the transcript. */
const MOST_SHOWN = 50_000;

type CaseSettings = TrialSettings & Pick<TrialOptions, 'spare'> & { readonly control?: Control };

/** That of a generated schedule brings its injector, which also chooses the power cuts. */
export type PlayedCase = CaseRow & { readonly powerFaults?: Injector<string> };

interface Played {
  readonly result: CaseResult;
  readonly mayBeLate: boolean;
  readonly power?: PowerSupply | undefined;
}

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
  /** By their texts, so that each is listed once. */
  readonly remarks: Map<string, Remark>;
  /** See `RoleDefinition.learnt`. */
  readonly learnt: object;
}

export const emptyNotes = (role: Role): Notes => ({
  identity: null,
  isDriven: true,
  hopeless: null,
  answers: false,
  now: 0,
  remarks: new Map(),
  learnt: role.learnt.parse({}),
});

export function noteRemarks({ remarks }: Notes, added: readonly Remark[]): void {
  for (const each of added) remarks.set(each.text, each);
}

/** In the order of their texts, which does not depend on the order in which the cases have ended. */
export const remarksIn = ({ remarks }: Notes): readonly Remark[] =>
  [...remarks.values()].sort((one, other) => (one.text < other.text ? -1 : 1));

export function learn({ learnt }: Notes, more: object = {}): void {
  for (const [name, value] of Object.entries(more)) {
    const old: unknown = Reflect.get(learnt, name);
    if (Array.isArray(old)) Reflect.set(learnt, name, [...new Set(old.concat(value))]);
    else if (old === null || old === false) Reflect.set(learnt, name, value ?? old);
  }
}

/** `caseOf` is asked for each play. A control is a further play of a case that has failed under `--power-loss`. */
export async function runCase(
  caseOf: (isControl?: boolean) => PlayedCase,
  role: Role,
  settings: CaseSettings,
  notes: Notes,
  turns: Turns,
): Promise<CaseResult> {
  const { result, power } = await runPatiently(caseOf, role, settings, notes, turns);
  const { powerLoss, heard: _, ...unheard } = settings;
  if (powerLoss === undefined || power === undefined || result.verdict.verdict !== 'failed') return result;
  let controls = 0;
  return blamed(result, power, powerLoss, async (control) => {
    /** A server that outlives a trial must not meet the same ids again. */
    const again = () => ({ ...caseOf(true), id: `${result.id}-control-${++controls}` });
    const controlled = control === 'unsupervised' ? unheard : { ...unheard, powerLoss, control };
    const ownNotes = { ...notes, learnt: { ...notes.learnt }, remarks: new Map<string, Remark>() };
    return (await runPatiently(again, role, controlled, ownNotes, turns)).result;
  });
}

/**
 * A case is played again with more time if all its failed checks may be late, or if its trigger did not come in real
 * time; only the second result counts. If this machine was too busy for that too, it is played once more with
 * no other case beside it. So is a case with a call that gets no answer, if other cases have passed. Only a repetition
 * that passes excuses a failure: if it does not come to its checks, the case could not run.
 */
async function runPatiently(
  caseOf: () => PlayedCase,
  role: Role,
  settings: CaseSettings,
  notes: Notes,
  turns: Turns,
): Promise<Omit<Played, 'mayBeLate'>> {
  const { spare, ...fresh } = settings;
  const again = async () => {
    await spare?.end();
    return runOnce(caseOf(), role, fresh, notes, SLOWER);
  };
  const { result: first, mayBeLate, power } = await runOnce(caseOf(), role, settings, notes, 1);
  if (notes.answers && first.verdict.verdict === 'could not run' && first.verdict.fault === 'target')
    return turns.alone(again);
  if (!mayBeLate) return { result: first, power };
  const lateness = watchLateness();
  const second = await again();
  const isLate = lateness.end() > TOO_LATE_MS;
  const played = isLate && second.mayBeLate ? await turns.alone(again) : second;
  const last = played.result;
  if (first.verdict.verdict !== 'failed') return played;
  if (last.verdict.verdict === 'not applicable' || isNotReached(last.verdict, settings)) {
    const why = `it failed, and could not be tried again: ${last.verdict.why} (${seenIn(first)})`;
    return { result: { ...last, verdict: { verdict: 'could not run', fault: 'target', why } } };
  }
  if (last.verdict.verdict === 'passed') {
    const text = `${first.id} failed in real time, and did not with more time: ${seenIn(first)}`;
    noteRemarks(notes, [remark('passed-with-more-time', text)]);
  }
  return played;
}

const isNotReached = (verdict: CheckVerdict, { signal }: TrialSettings): verdict is CheckVerdict & { why: string } =>
  verdict.verdict === 'could not run' && verdict.fault === 'limit' && signal?.aborted !== true;

const seenIn = ({ failed, violated }: CaseResult): string =>
  [...failed.map(({ clause, saw }) => `${clause}: ${saw}`), ...violated.map(({ property: id }) => id)].join('; ');

export async function runOnce(
  each: PlayedCase,
  role: Role,
  settings: CaseSettings,
  notes: Notes,
  slower: number,
): Promise<Played> {
  const transcript = new Transcript();
  const name = slower === 1 ? each.id : `${each.id}-${slower}-times-slower`;
  /** An implementation that cannot be started anew has lived through the cases before. */
  const now = settings.target.cannotCrash === null ? 0 : notes.now;
  const power = settings.powerLoss && new PowerSupply(settings.powerLoss, each.powerFaults, settings.control);
  const options = { ...withPower(settings, power), name, transcript, now, slower, isReal: !notes.isDriven };
  const trial = role.open(options, notes.learnt, each);
  let isClean = false;
  let isMissed = false;
  try {
    const verdict = await unlessEnded(played(each, role, trial, notes), settings.signal).catch((error: unknown) => {
      isMissed = error instanceof NotReached;
      return verdictAfter(error, trial, notes.answers && slower > 1);
    });
    isClean = verdict.verdict === 'passed' || verdict.verdict === 'not applicable';
    notes.answers ||= verdict.verdict === 'passed';
    notes.now = trial.now();
    notes.hopeless ??= trial.hopeless;
    noteRemarks(notes, trial.remarks);
    /** Before the trial ends: a case that was cut short goes on until it notices, and what it sees then does not count. */
    const result = resultOf(each, trial, verdict, () => transcript.latest(MOST_SHOWN, settings.nonce));
    const { failures, isExact } = trial;
    const mayBeLate = !isExact && (verdict.verdict === 'failed' ? failures.every((one) => one.mayBeLate) : isMissed);
    return { result: power === undefined ? result : unlessInDoubt(result, power), mayBeLate, power };
  } finally {
    await trial.end().finally(() => power?.end(settings.target.server?.dataDir));
    if (!isClean && settings.signal?.aborted !== true) settings.heard?.(each.id, transcript);
  }
}

/** A process that has served another schedule would bring its unsynced writes along, so none is reused. */
function withPower(settings: CaseSettings, power: PowerSupply | undefined): Omit<TrialOptions<TargetBase>, 'name'> {
  if (power === undefined) return settings;
  const { spare: _, ...fresh } = settings;
  const { needsFolder } = settings.target;
  return { ...fresh, power, dataDir: () => (needsFolder ? power.supervise(settings.dataDir()) : settings.dataDir()) };
}

/** Starts the trial, and notes what the implementation says of itself. */
export async function introduced(role: Role, trial: Trial, notes: Notes): Promise<void> {
  await trial.start();
  const { identity } = trial;
  notes.identity ??= identity;
  /** Also after `--resume`: cases that were passed by two builds prove nothing about either. */
  if (notes.identity.version !== identity.version)
    throw new CouldNotRun(
      'target',
      `it is version ${identity.version} now, and was ${notes.identity.version} in other cases`,
    );
  notes.isDriven = trial.isDriven;
  learn(notes, role.learn?.(trial));
}

async function played(each: CaseRow, role: Role, trial: Trial, notes: Notes): Promise<CheckVerdict> {
  await introduced(role, trial, notes);
  const why = role.notApplicable(each, trial);
  if (why !== null) return { verdict: 'not applicable', why };
  if (trial.options.power !== undefined) trial.options.power.interruption = () => trial.interruption();
  await role.play(each, trial).finally(() => learn(notes, role.learn?.(trial)));
  if (trial.failures.length > 0) return { verdict: 'failed' };
  if (trial.checks.length === 0) throw new NotReached('it never came to a check');
  return { verdict: 'passed' };
}

/**
 * A check that failed before the case broke off still counts. `answers`: the implementation answers in other cases, and
 * did not here twice.
 */
function verdictAfter(error: unknown, trial: Trial, answers: boolean): CheckVerdict {
  if (answers && error instanceof Unanswered)
    trial.check({ clause: 'CONTRACT-ANSWERS', ok: false, saw: error.message, mayBeLate: true });
  const isOfTarget =
    error instanceof CannotStart || (error instanceof CouldNotRun && /target|adapter/.test(error.fault));
  if (isOfTarget && trial.options.power?.hasLost === true && trial.failures.length === 0)
    trial.check({ clause: 'CONTRACT-ANSWERS', ok: false, saw: `after a power cut: ${error.message}`, mayBeLate: true });
  if (trial.failures.length > 0) return { verdict: 'failed' };
  if (error instanceof NotApplicable) return { verdict: 'not applicable', why: error.message };
  if (error instanceof CouldNotRun) return { verdict: 'could not run', fault: error.fault, why: error.message };
  if (error instanceof CannotStart) return { verdict: 'could not run', fault: 'target', why: error.message };
  return { verdict: 'could not run', fault: 'harness', why: error instanceof Error ? error.message : String(error) };
}

/** Of each rule and code, the first. */
function reasonsIn(trial: Trial): readonly RuleReason[] {
  const reasons = new Map<string, RuleReason>();
  for (const check of trial.failures)
    for (const { code, facts, events } of trial.reasonsFor(check)) {
      const key = `${check.clause} ${code}`;
      const shown = Object.entries(facts).map(([name, fact]) => [
        name,
        typeof fact === 'string' ? withoutTrial(fact) : fact,
      ]);
      if (!reasons.has(key)) reasons.set(key, { rule: check.clause, code, facts: Object.fromEntries(shown), events });
    }
  return [...reasons.values()];
}

function resultOf(
  { id, title, hint }: CaseRow,
  trial: Trial,
  verdict: CheckVerdict,
  messages: () => string,
): CaseResult {
  const { checks, failures } = trial;
  const failed = failures
    .filter(({ clause }) => !isPropertyId(clause))
    .sort((one, other) => Number(one.byMonitor === true) - Number(other.byMonitor === true));
  const violated = new Map(
    failures.flatMap(({ clause, saw }) => (isPropertyId(clause) ? [[clause, saw] as const] : [])),
  );
  const counts = verdict.verdict === 'passed' || verdict.verdict === 'failed';
  const warning = verdict.verdict === 'passed' ? trial.caseWarning : undefined;
  const reasons = reasonsIn(trial);
  return {
    id,
    title,
    verdict,
    failed: failed.map(({ clause, saw }) => ({ clause, saw: withoutTrial(saw) })),
    kept: counts ? [...new Set(checks.filter(({ ok }) => ok).map(({ clause }) => clause))] : [],
    violated: [...violated].map(([property, rule]) => ({ property, rule })),
    ...(reasons.length === 0 ? {} : { reasons }),
    schedule: verdict.verdict === 'failed' ? trial.schedule() : [],
    hint: failed.find(({ fix }) => fix !== undefined)?.fix ?? hint,
    ...(verdict.verdict === 'failed' ? { timeline: trial.timeline(), messages: messages() } : {}),
    ...(verdict.verdict === 'passed' && trial.isDrawn ? { timeline: trial.timeline() } : {}),
    ...(warning === undefined ? {} : { warning: warning.text, remarks: [warning], timeline: trial.timeline() }),
  };
}
