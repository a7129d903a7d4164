/** What an effects file lets the harness judge, and what it does not. */

import { FAULT_NAMES } from '../../../search/faults.ts';
import { caseId, RULE, RULES } from '../check/rules/index.ts';
import { jobsOf } from '../clock/jobs.ts';
import { MEETINGS } from '../drivers/concurrent-requests.ts';
import { lengthText, msOf } from '../file/lengths.ts';
import { longestHoldOf, retryWindowOf } from '../file/lifetimes.ts';
import { routeOf, routeText, type Spec } from '../file/spec.ts';
import { PROGRAM_KINDS } from '../reader/program-kinds.ts';
import { CAN_TELL_CALLERS } from '../sandbox/callers.ts';
import { effortOf } from './effort.ts';
import type { EffectsPlan } from './plan.ts';
import { isReused } from './reuse.ts';

export function scopeOf(
  spec: Spec,
  isContained: boolean,
  cutsPower = false,
): Pick<EffectsPlan, 'subject' | 'cases' | 'canPrepare' | 'limitations' | 'effort'> {
  const isCaller = spec.server === undefined;
  const served = spec.effects.filter(({ at }) => at === undefined);
  const cases = RULES.flatMap((rule) => RULE[rule].cases(spec).map((name) => caseId(rule, name)));
  const effort = effortOf(spec);
  return {
    subject: PROGRAM_KINDS[spec.kind].title,
    cases: [...new Set(cases)],
    canPrepare:
      isCaller || served.length === 0 ? null : served.every((effect) => routeOf(effect, 'abort') !== undefined),
    limitations: limitationsOf(spec, isContained, cutsPower),
    effort: cutsPower ? { ...effort, with: [...(effort.with ?? []), '--power-loss'] } : effort,
  };
}

/** It shows what was derived. As a part of the plan, it also keeps shards apart whose clients differed. */
function ofClient({ given, actions, clientNotes = [] }: Spec): string {
  const steps = given.flatMap(({ routes }) => routes.map(routeText));
  const played = actions.map(
    ({ name, routes, after }) =>
      `${name} (${[...routes.map(routeText), ...after.map((each) => `after ${each}`)].join(', ')})`,
  );
  const sent = `${steps.length === 0 ? '' : `without faults ${steps.join(', ')}, and `}as actions ${played.join(', ')}`;
  return [
    `the client's own checks and retries: the harness sent ${sent}`,
    ...clientNotes,
    'finality learn FILE prints it all',
  ]
    .join('; ')
    .slice(0, 4_000);
}

export const TIMELESS = 'timeouts, leases and expiry: no time passed, since the file has no "clock"';

export const ONE_CONSUMER =
  'a race between two consumers, which was not tried: the worker took one job at a time. If several instances may run, write "workers": 2';

/** Those that matter most come first, since a text shows only a few. */
function limitationsOf(spec: Spec, isContained: boolean, cutsPower: boolean): string[] {
  const mocked = spec.services.filter(({ upstream }) => upstream === undefined).map(({ name }) => name);
  const left = [...new Set([...(spec.without ?? []), ...spec.effects.flatMap(({ without = [] }) => without)])];
  const tried = FAULT_NAMES.filter((fault) => !left.includes(fault));
  const unmet = MEETINGS.filter((fault) => left.includes(fault));
  const isRunning = spec.server?.url !== undefined;
  const hasJobs = spec.worker !== undefined || jobsOf(spec).length > 0;
  const lines: readonly (readonly [boolean, string])[] = [
    [spec.clock === undefined && hasJobs, TIMELESS],
    [spec.worker !== undefined && (spec.workers ?? 1) < 2 && CAN_TELL_CALLERS, ONE_CONSUMER],
    [spec.worker !== undefined && !CAN_TELL_CALLERS, 'races with the worker: only Linux tells which calls are its own'],
    [!isContained, 'what else the program reached: it was not contained'],
    [(spec.guessed ?? []).length > 0, 'whether the lines of the file under "guessed" are true'],
    [spec.client !== undefined, ofClient(spec)],
    [
      left.length > 0,
      tried.length < left.length
        ? `all faults but ${tried.join(', ') || 'none'}`
        : `the faults that the file leaves out: ${left.join(', ')}`,
    ],
    [
      spec.clock !== undefined && spec.actions.length > 0 && tried.includes('time-passes') && unmet.length > 0,
      `a second request after time has passed, which also needs ${unmet.join(', ')}`,
    ],
    [
      spec.clock !== undefined,
      `timers of more than ${spec.clock}, clocks that differ, a job that misses its turn, and faults at statements that a timer sends`,
    ],
    [
      spec.clock !== undefined,
      `a call that waits for more than ${lengthText(longestHoldOf(spec))}, and a client's repeat after ${lengthText(Math.min(retryWindowOf(spec), msOf(spec.clock ?? '1s')))}`,
    ],
    [isRunning, 'kills: the server was running already'],
    [(spec.database?.ignore ?? spec.redis?.ignore) !== undefined, 'faults at the statements that the file ignores'],
    [
      spec.actions.length > 0 && spec.database === undefined,
      `${cutsPower ? 'races' : 'races and kills'} between two writes of the program: ${cutsPower ? 'rivals' : 'rivals and kills'} are injected only at its calls to providers${spec.redis ? ' and Redis' : ''}`,
    ],
    [
      (spec.database ?? spec.redis) !== undefined && spec.actions.length === 0,
      'races between two statements: rivals need "actions"',
    ],
    [spec.clock === undefined && !hasJobs, TIMELESS],
    [
      spec.worker !== undefined && spec.redis !== undefined,
      "a kill between the worker's blocking pop and its next command to Redis, at which many queues lose the job",
    ],
    [
      spec.database !== undefined,
      `races and kills inside ${spec.database?.kind === 'mysql' ? 'one statement, ' : ''}a stored procedure or a query of several statements`,
    ],
    [spec.actions.length > 1, 'three requests that meet'],
    [isReused(spec), 'faults that need a process which has served nobody yet: "serve": { "fresh": true }'],
    [mocked.length > 0, `whether the real ${mocked.join(', ')} ${mocked.length === 1 ? 'is' : 'are'} like the mock`],
    [
      spec.effects.some(({ at, amount }) => at !== undefined && amount === undefined) || spec.services.length === 0,
      'amounts, except at providers whose effects name their "amount"',
    ],
    [
      true,
      cutsPower
        ? 'writes that the file does not count'
        : `writes that the file does not count, ${(spec.database ?? spec.redis) ? '' : 'crashes between two calls, '}and fsync without --power-loss`,
    ],
    [
      spec.clock === undefined && (spec.server ?? spec.worker) !== undefined,
      `what the program does after a pause of more than ${spec.limits.settleMs} ms: "limits": { "settleMs": … }`,
    ],
    [
      spec.recover === undefined,
      `repairs by ${spec.services.some(({ webhook }) => webhook) ? '' : 'a webhook or '}a nightly job: the file has no "recover"`,
    ],
    [true, "the draft's strict profile, which needs a log and handles"],
  ];
  return lines.flatMap(([applies, text]) => (applies ? [text] : []));
}
