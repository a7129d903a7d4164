/** The part of a plan that follows from the effects file alone: the cases that it has, and what a pass says nothing about. */

import { FAULT_NAMES, SYNC_FAULT_NAMES } from '../../harness/search/faults.ts';
import { caseId, RULE, RULES } from '../check/rules/index.ts';
import { jobsOf } from '../clock/jobs.ts';
import { MEETINGS } from '../drivers/concurrent-requests.ts';
import { lengthText, msOf } from '../file/lengths.ts';
import { longestHoldOf, retryWindowOf } from '../file/lifetimes.ts';
import { formOf, hasReplicas, hasWorker, routeOf, routeText, type Spec } from '../file/spec.ts';
import { PROGRAM_KINDS } from '../reader/program-kinds.ts';
import { CAN_TELL_CALLERS } from '../sandbox/callers.ts';
import { effortOf } from './effort.ts';
import type { EffectsPlan } from './plan.ts';
import { portLinesOf } from './ports.ts';
import { isReused } from './reuse.ts';

export function scopeOf(
  spec: Spec,
  isContained: boolean,
  cutsPower = false,
): Pick<EffectsPlan, 'subject' | 'cases' | 'canPrepare' | 'limitations' | 'effort'> {
  const cases = RULES.flatMap((rule) => RULE[rule].cases(spec).map((name) => caseId(rule, name)));
  const effort = effortOf(spec);
  return {
    subject: PROGRAM_KINDS[spec.kind].title,
    cases: [...new Set(cases)],
    canPrepare: canPrepare(spec),
    limitations: limitationsOf(spec, isContained, cutsPower),
    effort: cutsPower ? { ...effort, with: [...(effort.with ?? []), '--power-loss'] } : effort,
  };
}

/** Whether each resource of a server has an abort. Null if the program has no resources. */
function canPrepare({ server, effects }: Spec): boolean | null {
  const resources = effects.filter(({ at }) => at === undefined);
  if (server === undefined || resources.length === 0) return null;
  return resources.every((resource) => routeOf(resource, 'abort') !== undefined);
}

export const TIMELESS =
  'timeouts, leases and keys that run out during a request or a job: that needs "clock" in the file';

/** A result has one of these two, by the way in which time has passed. */
export const COUNTED_SLEEPS =
  'a timeout that the program adds up from many short sleeps: the steps of the clock skip some of them';
export const LATE_WORK =
  'what the program does after a pause of more than limits.settleMs, or of limits.repairMs after a fault in the background';

export const ONE_CONSUMER =
  'a race between two consumers, which was not tried: the worker took one job at a time. If several instances may run, write "workers": 2';

export const NO_JOB = 'faults at the worker: within the horizon, the harness saw only polls of it, or nothing';

/** These lines are untrue once the transactions of SQLite are fault points. */
export const BETWEEN_WRITES: readonly string[] = [false, true].flatMap((hasRedis) =>
  [false, true].map((hasPorts) => betweenWritesText(hasRedis, hasPorts, false)),
);

/** The lines under "Not seen". Those that matter most come first, since a report shows only a few. */
function limitationsOf(spec: Spec, isContained: boolean, cutsPower: boolean): string[] {
  const { clock, server, database, redis, actions, services, effects } = spec;
  const hasClock = clock !== undefined;
  const hasJobs = hasWorker(spec) || jobsOf(spec).length > 0;
  const hasStatements = database !== undefined || redis !== undefined;
  const mocked = services.filter(({ upstream }) => upstream === undefined).map(({ name }) => name);
  const excluded = [...new Set([...(spec.without ?? []), ...effects.flatMap(({ without = [] }) => without)])];
  const excludedRaces = MEETINGS.filter((fault) => excluded.includes(fault));
  const hasUncountedAmounts =
    services.length === 0 || effects.some(({ at, amount }) => at !== undefined && amount === undefined);

  const portLines = portLinesOf(spec, isContained);
  const lines = [...portLines.first];
  const addIf = (applies: boolean, text: string) => {
    if (applies) lines.push(text);
  };
  /** Jobs depend on time, so with them the lack of a clock comes first. Without them it comes further down. */
  addIf(!hasClock && hasJobs, TIMELESS);
  addIf(hasWorker(spec) && CAN_TELL_CALLERS, NO_JOB);
  addIf(hasWorker(spec) && !hasReplicas(spec) && CAN_TELL_CALLERS, ONE_CONSUMER);
  addIf(hasWorker(spec) && !CAN_TELL_CALLERS, 'races with the worker: only Linux tells which calls are its own');
  addIf(!isContained, 'what else the program reached: it was not contained');
  addIf((spec.guessed ?? []).length > 0, 'whether the lines of the file under "guessed" are true');
  addIf(spec.client !== undefined, clientText(spec));
  addIf(excluded.length > 0, excludedFaultsText(excluded, cutsPower));
  addIf(
    hasClock && actions.length > 0 && !excluded.includes('time-passes') && excludedRaces.length > 0,
    `a second request after time has passed, which also needs ${excludedRaces.join(', ')}`,
  );
  if (hasClock) lines.push(...limitsOfClock(clock, spec));
  addIf(server?.url !== undefined, 'kills: the server was running already');
  addIf((database?.ignore ?? redis?.ignore) !== undefined, 'faults at the statements that the file ignores');
  addIf(
    actions.length > 0 && database === undefined,
    betweenWritesText(redis !== undefined, portLines.later.length > 0, cutsPower),
  );
  addIf(hasStatements && formOf(spec) === 'script', 'races between two statements: rivals need "actions"');
  addIf(!hasClock && !hasJobs, TIMELESS);
  addIf(
    hasWorker(spec) && redis !== undefined,
    "a kill between the worker's blocking pop and its next write to Redis, or the loss of that write: many queues lose the job there",
  );
  addIf(
    database !== undefined,
    `races and kills inside ${database?.kind === 'mysql' ? 'one statement, ' : ''}a stored procedure or a query of several statements`,
  );
  lines.push(...portLines.later);
  addIf(
    actions.length > 1,
    'three requests that meet; and the later actions of an order after two faults, or after it has met another request',
  );
  addIf(isReused(spec), 'faults that need a process which has served nobody yet: "serve": { "fresh": true }');
  addIf(mocked.length > 0, `whether the real ${mocked.join(', ')} ${mocked.length === 1 ? 'is' : 'are'} like the mock`);
  addIf(hasUncountedAmounts, 'amounts, except at providers whose effects name their "amount"');
  lines.push(uncountedWritesText(hasStatements, cutsPower));
  lines.push(COUNTED_SLEEPS, LATE_WORK);
  addIf(
    spec.recover === undefined,
    `repairs by ${services.some(({ webhook }) => webhook) ? '' : 'a webhook or '}a nightly job: the file has no "recover"`,
  );
  lines.push("the draft's strict profile, which needs a log and handles");
  return lines;
}

/**
 * With `client`, the harness has watched the user's client, and has derived the steps and actions from its requests. This line shows
 * them. Since it is a part of the plan, it also keeps shards from being merged whose clients differed.
 */
function clientText({ given, actions, clientNotes = [] }: Spec): string {
  const steps = given.flatMap(({ routes }) => routes.map(routeText));
  const actionTexts = actions.map(({ name, routes, after }) => {
    const details = [...routes.map(routeText), ...after.map((each) => `after ${each}`)];
    return `${name} (${details.join(', ')})`;
  });
  const stepsText = steps.length === 0 ? '' : `without faults ${steps.join(', ')}, and `;
  const sent = `the client's own checks and retries: the harness sent ${stepsText}as actions ${actionTexts.join(', ')}`;
  return [sent, ...clientNotes, 'finality learn FILE prints it all'].join('; ').slice(0, 4_000);
}

/** Lists the faults that are excluded, or those that are tried if that list is shorter. */
function excludedFaultsText(excluded: readonly string[], cutsPower: boolean): string {
  const tried = [...FAULT_NAMES, ...(cutsPower ? SYNC_FAULT_NAMES : [])].filter((fault) => !excluded.includes(fault));
  return tried.length < excluded.length
    ? `all faults but ${tried.join(', ') || 'none'}`
    : `the faults that the file leaves out: ${excluded.join(', ')}`;
}

function limitsOfClock(clock: string, spec: Spec): readonly string[] {
  const longestWait = lengthText(longestHoldOf(spec));
  const latestRepeat = lengthText(Math.min(retryWindowOf(spec), msOf(clock)));
  return [
    `timers of more than ${clock}, clocks that differ, a job that misses its turn, and faults at statements that a timer sends`,
    `a call that waits for more than ${longestWait}, and a client's repeat after ${latestRepeat}`,
  ];
}

/** Without `database` the harness does not see the program's writes. `--power-loss` sees enough of them to inject kills. */
function betweenWritesText(hasRedis: boolean, hasPorts: boolean, cutsPower: boolean): string {
  const [unseen, faults] = cutsPower ? ['races', 'rivals'] : ['races and kills', 'rivals and kills'];
  const places = hasRedis ? 'providers and Redis' : 'providers';
  return `${unseen} between two writes of the program: ${faults} are injected only at its calls to ${places}${hasPorts ? ', and at the ports under "allow"' : ''}`;
}

function uncountedWritesText(hasStatements: boolean, cutsPower: boolean): string {
  if (cutsPower) return 'writes that the file does not count';
  const crashes = hasStatements ? '' : 'crashes between two calls, ';
  return `writes that the file does not count, ${crashes}and fsync without --power-loss`;
}
