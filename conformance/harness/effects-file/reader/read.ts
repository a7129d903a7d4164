/** Reads an effects file: its schema, then what the parts must have in common. */
import type * as z from 'zod';
import type { DocumentKind, LineOf } from '../../../../model/files/document.ts';
import { type InputProblem, LIMITS, type Parsed, parsed, pointerOf } from '../../../../model/input.ts';
import { problemsOf } from '../../../../model/json/schema-problems.ts';
import { nearestName } from '../../../../model/nearest-name.ts';
import { isObject, pointedAt } from '../../../io/values.ts';
import { checkFlows } from '../flows.ts';
import { horizonOf } from '../horizon.ts';
import type { Problem } from '../problem.ts';
import { effectsFileSchema, SUBJECT_KINDS } from '../schema.ts';
import {
  type Effect,
  flowPartsOf,
  hasCheck,
  isCreating,
  isLocal,
  providersOf,
  routeOf,
  routeText,
  type Service,
  type Spec,
  TOOL,
} from '../spec.ts';
import { REPLACED_FIELDS, systemSchemaFor } from '../system-schema.ts';
import { specOf } from './defaults.ts';
import { PROGRAM_KINDS } from './program-kinds.ts';
import { checkProvider } from './provider-checks.ts';
import { checkSystem } from './system-checks.ts';

export const EFFECTS_FILE: DocumentKind<Spec> = {
  name: 'effects file',
  kind: /^effects$/,
  read: readSpec,
  maxBytes: LIMITS.yamlBytes,
  namesLines: true,
};

/** `isOfHooks`: their calls take the place of actions. */
export function readSpec(value: unknown, lineOf?: LineOf, { isOfHooks = false } = {}): Parsed<Spec> {
  const misplaced = fieldsOfOtherVersion(value);
  if (misplaced.length > 0) return { ok: false, problems: misplaced };
  const schema = pointedAt(value, '/version') === 3 ? systemSchemaFor(value) : effectsFileSchema;
  const read = schema.safeParse(value);
  if (!read.success) {
    const all = read.error.issues.flatMap(specific);
    /** Without a valid version, nothing says which schema the other fields must follow. */
    const lacksVersion = all.some(({ path }) => path[0] === 'version');
    const issues = lacksVersion ? all.filter(({ path }) => path[0] === 'version' || path[0] === 'format') : all;
    const found = issues.flatMap((issue) => problemsWithNearest(issue, value, schema));
    return { ok: false, problems: found.map((problem) => withWayToVersion3(problem, value)) };
  }
  const spec = { ...specOf(read.data), lineOf };
  const problems: InputProblem[] = [];
  const problem: Problem = (isSo, path, reason, remedy) => {
    if (isSo) problems.push({ pointer: pointerOf(path), reason, remedy });
  };
  if (spec.written.version === 3) checkSystem(spec, spec.written, problem, isOfHooks);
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
  checkSubject(spec, problem, isOfHooks);
  checkFlows(spec, problem, isOfHooks);
  checkPayloads(spec, problem);
  for (const service of spec.services) checkService(service, spec, problem);
  for (const effect of spec.effects) checkEffect(effect, spec, problem);
  const counted = [...spec.effects, ...spec.books];
  for (const [index, name] of (spec.allOrNone ?? []).entries())
    problem(!has(counted, name), ['allOrNone', index], `There is no effect "${name}".`, oneOf(counted, name));
  return problems.length === 0 ? parsed(spec) : { ok: false, problems };
}

/** A file of version 3 may still have a field of version 2, and one of version 2 may describe its services as version 3 does. */
function fieldsOfOtherVersion(file: unknown): readonly InputProblem[] {
  if (!isObject(file)) return [];
  if (file.version === 3)
    return Object.entries(REPLACED_FIELDS)
      .filter(([field]) => field in file)
      .map(([field, instead]) => ({
        pointer: `/${field}`,
        reason: `Version 3 has no "${field}".`,
        remedy: `Write ${instead}.`,
      }));
  const services = isObject(file.services) ? Object.values(file.services) : [];
  const isSystem = services.some((each) => isObject(each) && ('kind' in each || 'replicas' in each));
  const reason = 'Only version 3 has services with "kind" or "replicas".';
  return isSystem ? [{ pointer: '/version', reason, remedy: 'Write "version": 3.' }] : [];
}

const CALL_OF_URL = /^(?:[A-Z]+ )?(?:https?:\/\/|\{[\w-]+\.url\})/;
const FIELD_OF_SYSTEM = /^\/(?:given|actions|books|always)\/[^/]+\/(?:at|sum)$/;

/** What an older version refuses may have been meant for a second service. */
function withWayToVersion3(problem: InputProblem, file: unknown): InputProblem {
  const { pointer, reason, remedy } = problem;
  const isUrlAsRoute = reason.includes('no route') && CALL_OF_URL.test(String(pointedAt(file, pointer)));
  if (pointedAt(file, '/version') === 3 || !(isUrlAsRoute || FIELD_OF_SYSTEM.test(pointer))) return problem;
  const way =
    'For a second service or a "sum", write "version": 3, and name the service by "at": see docs/extras/effects/services.md.';
  return { ...problem, remedy: `${remedy} ${way}` };
}

/** Of a union, the issues of the alternative that has the right type; of a bad member name, what is wrong with it. */
function specific(issue: z.core.$ZodIssue): z.core.$ZodIssue[] {
  const isOtherType = (issues: readonly z.core.$ZodIssue[]) =>
    issues.some(({ code, path }) => code === 'invalid_type' && path.length === 0);
  const inner =
    issue.code === 'invalid_key'
      ? issue.issues
      : issue.code === 'invalid_union'
        ? (issue.errors.find((issues) => !isOtherType(issues)) ?? issue.errors[0])
        : undefined;
  return inner?.flatMap((each) => specific({ ...each, path: [...issue.path, ...each.path] })) ?? [issue];
}

const has = (all: readonly { readonly name: string }[], wanted: string): boolean =>
  all.some(({ name }) => name === wanted);

function oneOf(all: readonly { readonly name: string }[], written: string): string {
  const names = all.map(({ name }) => name);
  return names.length === 0 ? 'Add it to the file.' : `${nearest(written, names)}Write one of: ${names.join(', ')}.`;
}

const nearest = (written: string, known: readonly string[]): string =>
  known.length < 2 ? '' : `The nearest known name is "${nearestName(written, known)}". `;

/** An unknown word of a list, such as a fault, comes with the nearest one of that list. */
function problemsWithNearest(issue: z.core.$ZodIssue, file: unknown, schema: z.ZodType): readonly InputProblem[] {
  if (issue.code === 'invalid_value' && pointerOf(issue.path) === '/version')
    return problemsOf([{ ...issue, values: [1, 2, 3], message: 'Expected one of 1, 2 and 3' }], file);
  const known = issue.code === 'invalid_value' ? issue.values.filter((value) => typeof value === 'string') : [];
  return problemsOf([issue], file, schema).map((problem) => ({
    ...problem,
    remedy: `${nearest(String(pointedAt(file, problem.pointer)), known)}${problem.remedy}`,
  }));
}

function checkSubject(spec: Spec, problem: Problem, isOfHooks: boolean): void {
  const { written, ownServices } = spec;
  const hasFront = (ownServices[0].run ?? spec.server?.url) !== undefined;
  const kinds = SUBJECT_KINDS.filter((kind) =>
    written.version === 3 ? hasFront && kind === spec.kind : written[kind] !== undefined,
  );
  const known = SUBJECT_KINDS.map((kind) => `"${kind}" (${PROGRAM_KINDS[kind].description})`);
  problem(
    kinds.length !== 1 && !(kinds.length === 0 && hasOnlyCommands(spec)),
    kinds.slice(1, 2),
    kinds.length === 0 ? 'The file names no program.' : 'The file names two programs.',
    spec.isSystem
      ? 'Give one service "run", and the "port" at which it takes the requests.'
      : `Keep one of ${known.slice(0, -1).join(', ')} and ${known.at(-1)}.`,
  );
  /** A system without a check is run once, to show its edges. */
  const lacksAction = spec.isSystem && !isOfHooks && !hasCheck(spec) && spec.actions.length === 0;
  const example = 'Add the request that begins a transaction, as in: actions: { buy: { call: "POST /orders" } }';
  problem(lacksAction, ['actions'], 'The file has no action.', example);
  const lacksEffect = !spec.isSystem && !hasCheck(spec);
  problem(
    lacksEffect,
    ['effects'],
    'There is no effect to count.',
    'Name one; see docs/extras/effects/applications.md.',
  );
  problem(
    spec.clock !== undefined && spec.version === 1,
    ['clock'],
    'Version 1 has no "clock".',
    'Write "version": 2.',
  );
  const isHoldIdle = spec.clock === undefined && (spec.limits.holdMs ?? 0) > (spec.isSystem ? horizonOf(spec) : 0);
  const whyIdle = spec.isSystem ? 'It is longer than the horizon.' : 'No time passes.';
  problem(isHoldIdle, ['limits', 'holdMs'], whyIdle, 'Add "clock", or remove it.');
  const { kind } = spec;
  if (kinds.length === 0 && !hasOnlyCommands(spec)) return;
  const { idle, check } = PROGRAM_KINDS[kind];
  for (const [member, remedy] of Object.entries(idle))
    problem(
      spec[member as keyof Spec] !== undefined && !(member === 'allOrNone' && spec.actions.length > 0),
      [member],
      `"${member}" would do nothing beside ${spec.isSystem ? PROGRAM_KINDS[kind].description : `"${kinds[0] ?? 'actions'}"`}.`,
      remedy,
    );
  if (kinds.length > 0) check(spec, problem, isOfHooks);
}

const hasOnlyCommands = (spec: Spec): boolean =>
  spec.actions.length > 0 &&
  spec.services.every(({ webhook }) => webhook === undefined) &&
  flowPartsOf(spec).every(({ at, routes }) => at !== undefined || routes.every(isLocal));

function checkPayloads(spec: Spec, problem: Problem): void {
  for (const { name, place, routes } of [...spec.effects, ...flowPartsOf(spec)])
    for (const { verb, tool, form, graphql, body } of routes) {
      const here = place ?? ['effects', name, verb];
      problem(form !== undefined && (body ?? graphql) !== undefined, here, 'It has two bodies.', 'Keep one.');
      problem(tool !== undefined && (form ?? graphql) !== undefined, here, 'A tool has arguments.', 'Write "with".');
    }
}

function checkService(service: Service, spec: Spec, problem: Problem): void {
  const { name, env, host, port, command, upstream } = service;
  const at = ['services', name];
  const isMentioned = JSON.stringify([
    spec.server,
    spec.ownServices.filter(({ hasFaults }) => hasFaults || spec.isSystem),
    spec.setup,
    spec.env,
    spec.actions,
  ]).includes(`{${name}.url}`);
  const ifOwn = spec.isSystem ? ' If it is your own service, add "run".' : '';
  problem(
    env === undefined && host === undefined && command === undefined && port === undefined && !isMentioned,
    at,
    'Nothing leads the program to this service.',
    `Add "env" (a variable for its base URL) or "host", or write {${name}.url} in the command.${ifOwn}`,
  );
  problem(
    host !== undefined && spec.services.some((other) => other.host === host && other.name < name),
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
  const taken = [
    ...(spec.allow ?? []),
    spec.server?.port,
    ...spec.services.flatMap((other) => (other.name < name ? other.port : [])),
  ];
  problem(
    port !== undefined && taken.includes(port),
    [...at, 'port'],
    'This port has another use in the file.',
    'Give each port one use.',
  );
  problem(upstream !== undefined && !URL.canParse(upstream), [...at, 'upstream'], 'This is no URL.', 'Correct it.');
  const { run, expires } = service;
  const named = pointedAt(spec.written, `/services/${name}/upstream`);
  problem(run !== undefined && named !== undefined, at, 'It has "run" and "upstream".', 'Keep one of them.');
  problem(run?.includes('{port}') === false, [...at, 'run'], 'Nothing says where it listens.', 'Write {port} in it.');
  problem(expires !== undefined && spec.clock === undefined, [...at, 'expires'], 'No time passes.', 'Add "clock".');
  checkProvider(service, spec, problem);
}

function checkEffect(effect: Effect, spec: Spec, problem: Problem): void {
  const { name, at, routes, through = [] } = effect;
  const here = ['effects', name];
  const isThere = (verb: Parameters<typeof routeOf>[1]) => routeOf(effect, verb) !== undefined;
  const service = spec.services.find((each) => each.name === at);
  problem(
    at !== undefined && !service,
    [...here, 'at'],
    `There is no service "${at}".`,
    oneOf(spec.services, at ?? ''),
  );
  const providers = spec.effects.filter((each) => each.at !== undefined);
  for (const [index, other] of through.entries())
    problem(!has(providers, other), [...here, 'through', index], `No service has "${other}".`, oneOf(providers, other));
  for (const route of routes) {
    const place = [...here, route.verb];
    const ways = [route.call, route.tool, route.run, route.sql].filter((way) => way !== undefined);
    problem(ways.length !== 1, place, 'It needs exactly one of "call" and "tool".', 'Keep one; a list may have "run".');
    problem(isLocal(route) && at !== undefined, place, 'The harness counts this effect.', 'Remove "run" or "sql".');
    const isMcp = at === undefined ? spec.kind === 'mcp' && route.at === undefined : service?.mcp === true;
    problem(
      ways.length === 1 && !isLocal(route) && isMcp !== (route.method === TOOL),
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
    const isTaken = (service?.effects ?? [])
      .flatMap((other) => other.routes)
      .find((other) => routeText(other) === routeText(route) && other.when === undefined);
    problem(
      isTaken !== undefined && isTaken !== route && route.when === undefined && route.method !== 'GET',
      place,
      `${routeText(route)} has two meanings.`,
      'Tell them apart by a field: { "call": "…", "when": { "type": "refund" } }.',
    );
  }
  if (at === undefined && spec.server === undefined) {
    const isProbe = routes.length === 1 && routes.every(isLocal);
    problem(!isProbe, here, 'Nothing says where this effect happens.', 'Add "at", or give only "list": { "run": … }.');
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
    at === undefined && !isThere('list') && providersOf(effect, spec).length === 0,
    here,
    'Nothing lets the harness count this effect.',
    'Add "list", or name its provider under "services" and the effects there under "through".',
  );
}
