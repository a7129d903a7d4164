/**
 * Derives the part of a plan that follows from the effects file (`Spec`) alone: its cases, and the lines under "Not seen", which say what a pass does not
 * cover. `notSeenLine(code, facts)` makes such a line, and `history/unseen.ts` has the text of each code. `isContained` means that the program runs in a
 * network namespace of its own, and `cutsPower` that `--power-loss` was given.
 */

import { durationAsText, msOf } from '../../../conformance/harness/effects-file/lengths.ts';
import { longestMessageDelayOf, retryWindowOf } from '../../../conformance/harness/effects-file/lifetimes.ts';
import { PROGRAM_KINDS } from '../../../conformance/harness/effects-file/reader/program-kinds.ts';
import {
  databasesOf,
  formOf,
  hasSomethingToCheck,
  hasWorker,
  isBroker,
  routeOf,
  routeText,
  type Spec,
} from '../../../conformance/harness/effects-file/spec.ts';
import { FAULT_NAMES, SYNC_FAULT_NAMES } from '../../../conformance/harness/search/faults.ts';
import { caseId, RULE, RULES } from '../check/rules/index.ts';
import { scheduledJobsOf } from '../clock/jobs.ts';
import { RACE_FAULTS } from '../drivers/concurrent-requests.ts';
import { MAX_EXCHANGES } from '../drivers/port-messages.ts';
import { faultedPortsOf, hasRedis } from '../file/queries.ts';
import { inOrderOfReport, type NotSeenLine, notSeenLine, unseenText } from '../history/unseen.ts';
import { CAN_IDENTIFY_CALLING_PROCESS } from '../sandbox/callers.ts';
import { effortOf } from './effort.ts';
import type { EffectsPlan } from './plan.ts';
import { allowsProcessReuse } from './reuse.ts';

export function scopeOf(
  spec: Spec,
  isContained: boolean,
  cutsPower = false,
): Pick<EffectsPlan, 'subject' | 'cases' | 'canPrepare' | 'limitations' | 'unseen' | 'effort' | 'lacksCheck'> {
  const cases = RULES.flatMap((rule) => RULE[rule].cases(spec).map((name) => caseId(rule, name)));
  const effort = effortOf(spec);
  const lines = unseenOf(spec, isContained, cutsPower);
  return {
    subject: spec.ownServices.length > 1 ? 'system' : PROGRAM_KINDS[spec.kind].title,
    cases: [...new Set(cases)],
    ...(!hasSomethingToCheck(spec) && { lacksCheck: true }),
    canPrepare: canPrepare(spec),
    limitations: lines.map(unseenText),
    unseen: [...lines],
    effort: cutsPower ? { ...effort, with: [...(effort.with ?? []), '--power-loss'] } : effort,
  };
}

/** Whether each resource of a server has an abort. Null if the program has no resources. */
function canPrepare({ server, effects }: Spec): boolean | null {
  const resources = effects.filter(({ at }) => at === undefined);
  if (server === undefined || resources.length === 0) return null;
  return resources.every((resource) => routeOf(resource, 'abort') !== undefined);
}

/** Returns every line that may apply. After the search, `not-seen.ts` drops those that the runs have refuted. */
function unseenOf(spec: Spec, isContained: boolean, cutsPower: boolean): readonly NotSeenLine[] {
  const { server, installed, actions, services, effects } = spec;
  const [database] = databasesOf(spec);
  const hasStatements = database !== undefined || hasRedis(spec);
  const mocked = services.filter(({ upstream }) => upstream === undefined).map(({ name }) => name);
  const hasUncountedAmounts =
    services.length === 0 || effects.some(({ at, amount }) => at !== undefined && amount === undefined);
  const crashes = hasStatements ? '' : 'crashes between two calls, ';
  const lines = [
    ...limitsOfPorts(spec, isContained),
    ...limitsOfSystem(spec),
    ...limitsOfSandboxes(spec),
    ...excludedFaultsOf(spec, cutsPower),
    ...limitsOfClock(spec),
    notSeenLine('uncounted-writes', { more: cutsPower ? '' : `, ${crashes}and fsync without --power-loss` }),
    notSeenLine('counted-sleeps'),
    notSeenLine('late-work'),
    notSeenLine('strict-profile'),
    notSeenLine('fixed-orders'),
  ];
  const addIf = (applies: boolean, ...line: Parameters<typeof notSeenLine>) => {
    if (applies) lines.push(notSeenLine(...line));
  };
  addIf(hasWorker(spec), CAN_IDENTIFY_CALLING_PROCESS ? 'no-job' : 'unknown-callers');
  addIf(spec.ownServices.some(({ kind }) => kind === 'worker') && hasRedis(spec), 'blocking-pop');
  addIf(formOf(spec) !== 'script', 'only-written-requests');
  addIf(!isContained, 'uncontained');
  addIf((spec.guessed ?? []).length > 0, 'guessed');
  addIf(spec.client !== undefined, 'client', { requests: requestsOfClient(spec) });
  addIf(server?.url !== undefined, 'running-server');
  addIf(
    installed.some(({ ignore }) => ignore !== undefined),
    'ignored-statements',
  );
  addIf(actions.length > 0 && database === undefined, 'between-writes', betweenWrites(spec, isContained, cutsPower));
  addIf(hasStatements && formOf(spec) === 'script', 'script-races');
  addIf(database !== undefined, 'inside-statements', {
    what: `${installed.some(({ kind }) => kind === 'mysql') ? 'one statement, ' : ''}a stored procedure`,
  });
  addIf(actions.length > 1, 'longer-orders');
  addIf(allowsProcessReuse(spec), 'cold-process');
  addIf(mocked.length > 0, 'mocks', { services: mocked.join(', '), are: mocked.length === 1 ? 'is' : 'are' });
  addIf(hasUncountedAmounts, 'amounts');
  addIf(spec.recover === undefined, 'repairs', {
    what: `${services.some(({ webhook }) => webhook) ? '' : 'a webhook or '}a nightly job`,
  });
  return inOrderOfReport(lines);
}

function limitsOfPorts(spec: Spec, isContained: boolean): readonly NotSeenLine[] {
  const why = isContained ? 'the file exempts it' : 'the program was not contained';
  return (spec.allow ?? []).flatMap((port) => {
    if (typeof port === 'string') return notSeenLine('socket', { path: port });
    if (!faultedPortsOf(spec, isContained).includes(port)) return notSeenLine('port-left-out', { port, why });
    const facts = { port, most: MAX_EXCHANGES };
    return [
      notSeenLine('port-without-faults', { port }),
      notSeenLine('port-by-order', facts),
      notSeenLine('port-by-size', facts),
    ];
  });
}

function limitsOfSystem(spec: Spec): readonly NotSeenLine[] {
  const { ownServices, installed } = spec;
  /** An MCP server is the first service, and cannot have replicas. */
  const replicable = spec.kind === 'mcp' ? ownServices.slice(1) : ownServices;
  const single = replicable.filter(
    ({ kind, replicas, hasFaults, run }) => kind !== 'script' && run && hasFaults && replicas === 1,
  );
  const neverRestarted = installed.filter((each) => isBroker(each) && !each.has?.includes('restart'));
  return [
    ...(single.length > 0 ? [notSeenLine('no-replica', { services: single.map(({ name }) => name).join(', ') })] : []),
    ...neverRestarted.map(({ name }) => notSeenLine('broker-restart', { broker: name })),
  ];
}

/**
 * A `sandbox` is a real service in place of a mock. If it returns a known id, the harness assumes that it has deduplicated the request. Only a book can show
 * that.
 */
function limitsOfSandboxes({ services, effects, books }: Spec): readonly NotSeenLine[] {
  return services
    .filter(({ sandbox }) => sandbox !== undefined)
    .flatMap(({ name: service }) => {
      const unbooked = effects.filter(({ at, name }) => at === service && !books.some((book) => book.name === name));
      return [
        ...unbooked.map(({ name }) => notSeenLine('counted-by-responses', { effect: name, service })),
        notSeenLine('never-killed', { service }),
      ];
    });
}

/**
 * With `client`, the harness has watched the user's client, and has derived the steps and actions from its requests. This text shows
 * them. Since it is a part of the plan, it also keeps shards from being merged whose clients differed.
 */
function requestsOfClient({ given, actions, clientNotes = [] }: Spec): string {
  const steps = given.flatMap(({ routes }) => routes.map(routeText));
  const actionTexts = actions.map(({ name, routes, after }) => {
    const details = [...routes.map(routeText), ...after.map((each) => `after ${each}`)];
    return `${name} (${details.join(', ')})`;
  });
  const stepsText = steps.length === 0 ? '' : `without faults ${steps.join(', ')}, and `;
  const sent = `${stepsText}as actions ${actionTexts.join(', ')}`;
  return [sent, ...clientNotes, 'finality learn FILE prints it all'].join('; ').slice(0, 4_000);
}

/** Lists the faults that are excluded, or those that are tried if that list is shorter. */
function excludedFaultsOf(spec: Spec, cutsPower: boolean): readonly NotSeenLine[] {
  const excluded = [...new Set([spec, ...spec.effects].flatMap(({ without = [] }) => without))];
  if (excluded.length === 0) return [];
  const tried = [...FAULT_NAMES, ...(cutsPower ? SYNC_FAULT_NAMES : [])].filter((fault) => !excluded.includes(fault));
  const hasDelays = spec.clock !== undefined && spec.actions.length > 0 && !excluded.includes('time-passes');
  const races = RACE_FAULTS.filter((fault) => excluded.includes(fault));
  return [
    tried.length < excluded.length
      ? notSeenLine('selected-faults', { faults: tried.join(', ') || 'none' })
      : notSeenLine('excluded-faults', { faults: excluded.join(', ') }),
    ...(hasDelays && races.length > 0 ? [notSeenLine('excluded-races', { faults: races.join(', ') })] : []),
  ];
}

function limitsOfClock(spec: Spec): readonly NotSeenLine[] {
  const { clock } = spec;
  if (clock === undefined)
    return [notSeenLine(hasWorker(spec) || scheduledJobsOf(spec).length > 0 ? 'timers' : 'timeouts')];
  const wait = durationAsText(longestMessageDelayOf(spec));
  const repeat = durationAsText(Math.min(retryWindowOf(spec), msOf(clock)));
  return [notSeenLine('long-timers', { clock }), notSeenLine('long-waits', { wait, repeat })];
}

/**
 * Returns the facts for the line `between-writes`. Without `database` the harness does not see the program's writes. `--power-loss` sees enough of them to
 * inject kills.
 */
function betweenWrites(spec: Spec, isContained: boolean, cutsPower: boolean): NotSeenLine['facts'] {
  const [what, faults] = cutsPower ? ['races', 'rivals'] : ['races and kills', 'rivals and kills'];
  const ports = faultedPortsOf(spec, isContained).length > 0 ? ', and at the ports under "allow"' : '';
  return {
    what,
    faults,
    places: `providers${spec.ownServices.length > 1 ? ', other services' : ''}${hasRedis(spec) ? ' and Redis' : ''}${ports}`,
  };
}
