/** Finds the mistakes that a schema cannot: parts of an effects file that do not fit together. `problem` reports if its condition is true. */
import { nearestName } from '../../../../model/nearest-name.ts';
import { valueAtJsonPointer } from '../../../io/values.ts';
import type { ReportProblemIf } from '../problem.ts';
import {
  type EffectSpec,
  flowPartsOf,
  hasSomethingToCheck,
  isCommandOrSql,
  isCreating,
  MCP_TOOL_METHOD,
  providerEffectsBehind,
  type RouteSpec,
  routeOf,
  routeText,
  type Service,
  type Spec,
  type Verb,
} from '../spec.ts';
import { checkFlows } from './flow-checks.ts';
import { PROGRAM_KINDS } from './program-kinds.ts';
import { checkProvider } from './provider-checks.ts';
import { checkSystem } from './system-checks.ts';

export function checkSpec(spec: Spec, problem: ReportProblemIf, isOfHooks: boolean): void {
  checkSystem(spec, spec.written, problem, isOfHooks);
  problem(
    spec.ledger !== undefined && !isOfHooks,
    ['ledger'],
    'Only hooks have a "ledger".',
    'Run `finality test sink hooks:FILE`, or write a "sum" under "always".',
  );
  for (const [index, { name, kills }] of spec.ownServices.entries())
    problem(
      kills === true && (!isOfHooks || index === 0),
      ['services', name, 'kills'],
      'Only the service that hooks call has "kills".',
      'Remove it: this service is killed without that field.',
    );
  problem(
    lacksProgram(spec),
    [],
    'The file names no program.',
    'Give one service "run", and the "port" at which it takes the requests.',
  );
  checkSomethingIsTested(spec, problem, isOfHooks);
  checkClock(spec, problem);
  checkFieldsOfProgram(spec, problem, isOfHooks);
  checkFlows(spec, problem, isOfHooks);
  checkPayloads(spec, problem);
  for (const service of spec.services) checkService(service, spec, problem);
  for (const effect of spec.effects) checkEffect(effect, spec, problem);
  const counted = [...spec.effects, ...spec.books];
  for (const [index, name] of (spec.allOrNone ?? []).entries())
    problem(!hasName(counted, name), ['allOrNone', index], `There is no effect "${name}".`, oneOf(counted, name));
}

const hasName = (all: readonly { readonly name: string }[], wanted: string): boolean =>
  all.some(({ name }) => name === wanted);

function oneOf(all: readonly { readonly name: string }[], written: string): string {
  const names = all.map(({ name }) => name);
  return names.length === 0
    ? 'Add it to the file.'
    : `${nearestNameHint(written, names)}Write one of: ${names.join(', ')}.`;
}

export const nearestNameHint = (written: string, known: readonly string[]): string =>
  known.length < 2 ? '' : `The nearest known name is "${nearestName(written, known)}". `;

const hasProgram = ({ ownServices, server }: Spec): boolean => (ownServices[0].run ?? server?.url) !== undefined;

const lacksProgram = (spec: Spec): boolean => !hasProgram(spec) && !hasOnlyCommands(spec);

function checkSomethingIsTested(spec: Spec, problem: ReportProblemIf, isOfHooks: boolean): void {
  // An action is enough. With nothing to check, it is run once, to show which service calls which.
  const lacksAction =
    !isOfHooks && !hasSomethingToCheck(spec) && spec.actions.length === 0 && spec.client === undefined;
  const example = 'Add the request that begins a transaction, as in: actions: { buy: { call: "POST /orders" } }';
  problem(lacksAction, ['actions'], 'The file has no action.', example);
}

function checkClock(spec: Spec, problem: ReportProblemIf): void {
  const isDelayIdle = spec.clock === undefined && spec.limits.holdMs !== undefined;
  problem(isDelayIdle, ['limits', 'holdMs'], 'No time passes.', 'Add "clock", or remove it.');
}

/** Reports the fields that would do nothing for this kind of program, and runs the checks of that kind. */
function checkFieldsOfProgram(spec: Spec, problem: ReportProblemIf, isOfHooks: boolean): void {
  if (lacksProgram(spec)) return;
  const { idle: ignoredFields, check, description } = PROGRAM_KINDS[spec.kind];
  for (const [field, remedy] of Object.entries(ignoredFields)) {
    const isUsedByActions = field === 'allOrNone' && spec.actions.length > 0;
    const isIgnored = spec[field as keyof Spec] !== undefined && !isUsedByActions;
    problem(isIgnored, [field], `"${field}" would do nothing beside ${description}.`, remedy);
  }
  if (hasProgram(spec)) check(spec, problem, isOfHooks);
}

/** If every action and query is a command or SQL, and no webhook must be delivered, the file needs no server. */
const hasOnlyCommands = (spec: Spec): boolean =>
  spec.actions.length > 0 &&
  spec.services.every(({ webhook }) => webhook === undefined) &&
  flowPartsOf(spec).every(({ at, routes }) => at !== undefined || routes.every(isCommandOrSql));

function checkPayloads(spec: Spec, problem: ReportProblemIf): void {
  for (const { name, place, routes } of [...spec.effects, ...flowPartsOf(spec)])
    for (const { verb, tool, form, graphql, body } of routes) {
      const here = place ?? ['effects', name, verb];
      problem(form !== undefined && (body ?? graphql) !== undefined, here, 'It has two bodies.', 'Keep one.');
      problem(tool !== undefined && (form ?? graphql) !== undefined, here, 'A tool has arguments.', 'Write "with".');
    }
}

function checkService(service: Service, spec: Spec, problem: ReportProblemIf): void {
  const { name, env, host, port, command, upstream } = service;
  const at = ['services', name];
  const isMentioned = JSON.stringify([spec.server, spec.ownServices, spec.setup, spec.env, spec.actions]).includes(
    `{${name}.url}`,
  );
  // Of two services that clash, only the one whose name sorts last reports it.
  const earlierServices = spec.services.filter((other) => other.name < name);
  problem(
    env === undefined && host === undefined && command === undefined && port === undefined && !isMentioned,
    at,
    'Nothing leads the program to this service.',
    `Add "env" (a variable for its base URL) or "host", or write {${name}.url} in the command. If it is your own service, add "run".`,
  );
  problem(
    host !== undefined && earlierServices.some((other) => other.host === host),
    [...at, 'host'],
    'Two services have this host.',
    'Make them one service with several effects.',
  );
  problem(
    host !== undefined && /^(localhost|[\d.]+)$/.test(host),
    [...at, 'host'],
    'Only a name can be led to the harness.',
    'For localhost write "port": 3000 in place of "host"; for another address use "env".',
  );
  const taken = [...(spec.allow ?? []), spec.server?.port, ...earlierServices.map((other) => other.port)];
  problem(
    port !== undefined && taken.includes(port),
    [...at, 'port'],
    'This port has another use in the file.',
    'Give each port one use.',
  );
  problem(upstream !== undefined && !URL.canParse(upstream), [...at, 'upstream'], 'This is no URL.', 'Correct it.');
  const { sandbox, expires } = service;
  // The defaults give a service with `sandbox` an upstream, so only the written file shows whether it has both.
  const named = valueAtJsonPointer(spec.written, `/services/${name}/upstream`);
  problem(sandbox !== undefined && named !== undefined, at, 'It has a command and an "upstream".', 'Keep one of them.');
  problem(
    sandbox?.includes('{port}') === false,
    [...at, 'sandbox'],
    'Nothing says where it listens.',
    'Write {port} in it.',
  );
  problem(expires !== undefined && spec.clock === undefined, [...at, 'expires'], 'No time passes.', 'Add "clock".');
  checkProvider(service, spec, problem);
}

/** Whether an earlier route of the provider has the same method and path, and neither has a `when`. A GET changes nothing, so effects may share one. */
function isAmbiguous(route: RouteSpec, { effects }: Service): boolean {
  if (route.when !== undefined || route.method === 'GET') return false;
  const routes = effects.flatMap((effect) => effect.routes);
  const first = routes.find((other) => routeText(other) === routeText(route) && other.when === undefined);
  return first !== undefined && first !== route;
}

function checkEffect(effect: EffectSpec, spec: Spec, problem: ReportProblemIf): void {
  const { name, at, routes, through = [] } = effect;
  const here = ['effects', name];
  const isThere = (verb: Verb) => routeOf(effect, verb) !== undefined;
  const service = spec.services.find((each) => each.name === at);
  problem(
    at !== undefined && !service,
    [...here, 'at'],
    `There is no service "${at}".`,
    oneOf(spec.services, at ?? ''),
  );
  const providers = spec.effects.filter((each) => each.at !== undefined);
  for (const [index, other] of through.entries())
    problem(
      !hasName(providers, other),
      [...here, 'through', index],
      `No service has "${other}".`,
      oneOf(providers, other),
    );
  for (const route of routes) {
    const place = [...here, route.verb];
    // The message names the two usual ways. `run` and `sql` are the local ways, which only a list has.
    const ways = [route.call, route.tool, route.run, route.sql].filter((way) => way !== undefined);
    problem(ways.length !== 1, place, 'It needs exactly one of "call" and "tool".', 'Keep one; a list may have "run".');
    problem(
      isCommandOrSql(route) && at !== undefined,
      place,
      'The harness counts this effect.',
      'Remove "run" or "sql".',
    );
    const isMcp = at === undefined ? spec.kind === 'mcp' && route.at === undefined : service?.mcp === true;
    problem(
      ways.length === 1 && !isCommandOrSql(route) && isMcp !== (route.method === MCP_TOOL_METHOD),
      place,
      isMcp ? 'An MCP server has tools, not routes.' : 'Only an MCP server has tools.',
      isMcp ? 'Write { "tool": "NAME" }.' : 'Write a route, such as "POST /seats".',
    );
    problem(
      route.state !== undefined && route.stands === undefined,
      place,
      'Nothing says in which state an item stands.',
      'Add "stands": ["captured"], with the words of your service.',
    );
    problem(
      service !== undefined && isAmbiguous(route, service),
      place,
      `${routeText(route)} has two meanings.`,
      'Tell them apart by a field: { "call": "…", "when": { "type": "refund" } }.',
    );
  }
  if (at === undefined && spec.server === undefined) {
    const isCountedByQuery = routes.length === 1 && routes.every(isCommandOrSql);
    problem(
      !isCountedByQuery,
      here,
      'Nothing says where this effect happens.',
      'Add "at", or give only "list": { "run": … }.',
    );
    return;
  }
  problem(
    !routes.some(({ verb }) => isCreating(verb)),
    here,
    'No request begins this effect.',
    'Add "do" or "prepare".',
  );
  if (service?.preset === undefined) {
    problem(isThere('do') && isThere('prepare'), here, 'It has both "do" and "prepare".', 'Make them two effects.');
    problem(isThere('prepare') && !isThere('commit'), here, 'A hold needs a "commit".', 'Add it, or write "do".');
    for (const verb of ['commit', 'abort'] as const)
      problem(
        isThere(verb) && !isThere('prepare'),
        [...here, verb],
        'There is no "prepare".',
        'Add it, or use "undo".',
      );
  }
  problem(
    at === undefined && !isThere('list') && providerEffectsBehind(effect, spec).length === 0,
    here,
    'Nothing lets the harness count this effect.',
    'Add "list", or name its provider under "services" and the effects there under "through".',
  );
}
