/**
 * Finds the mistakes that concern the version of an effects file, and those of an older file that would mean something else once it is migrated. `migrated.ts`
 * runs these checks before it converts a file. `problem(isWrong, path, reason, remedy)` reports only if `isWrong` is true.
 */
import type { InputProblem } from '../../../../model/input.ts';
import { isObject, valueAtJsonPointer } from '../../../io/values.ts';
import type { ReportProblemIf } from '../problem.ts';
import { checkName } from '../reader/flow-checks.ts';
import { hasPort } from '../spec.ts';
import { type OlderFile, PROGRAM_FIELDS } from './older-schema.ts';

/** The fields of version 2 that are services in version 3, each with what to write in its place. */
const REPLACED_FIELDS = {
  run: 'a first service with "run" and without a port',
  serve: 'a service with "run" and "port"',
  mcp: 'a first service with "run" and "mcp": true',
  worker: 'a service with "run" and without a port',
  workers: '"replicas" of that service',
  database: 'a service with "kind": "postgres" or "mysql"',
  redis: 'a service with "kind": "redis"',
} as const;

/** A version in quotes counts too, so that the schema of that version reports the quotes. */
export const isOlder = ({ version }: Readonly<Record<string, unknown>>): boolean => ['1', '2'].includes(`${version}`);

/** A file of version 3 may have a field of version 2, and an older one may describe its services as version 3 does. */
export function checkVersion(file: Readonly<Record<string, unknown>>, problem: ReportProblemIf): void {
  for (const [field, instead] of file.version === 3 ? Object.entries(REPLACED_FIELDS) : [])
    problem(field in file, [field], `Version 3 has no "${field}".`, `Write ${instead}.`);
  const services = isObject(file.services) ? Object.values(file.services) : [];
  problem(
    isOlder(file) && services.some((each) => isObject(each) && ('kind' in each || 'replicas' in each)),
    ['version'],
    'Only version 3 has services with "kind" or "replicas".',
    'Write "version": 3.',
  );
}

export function checkOlderFile(file: OlderFile, problem: ReportProblemIf, isOfHooks: boolean): void {
  const [kind, secondKind] = PROGRAM_FIELDS.filter((field) => file[field] !== undefined);
  const keepOne = 'Keep one of "run" (a program that calls), "serve" (a service) and "mcp" (an MCP server).';
  problem(kind === undefined && file.actions === undefined && !isOfHooks, [], 'The file names no program.', keepOne);
  problem(secondKind !== undefined, [secondKind ?? ''], 'The file names two programs.', keepOne);
  for (const field of isOfHooks ? (['mcp', 'worker'] as const) : [])
    problem(file[field] !== undefined, [field], `Hooks have no use for "${field}".`, 'Remove it.');
  const lacksWorker = file.workers !== undefined && file.worker === undefined;
  problem(lacksWorker, ['workers'], 'The file has no "worker".', 'Add its command, or remove "workers".');
  for (const field of ['serve', 'mcp'] as const) {
    const { run, url } = file[field] ?? {};
    const isUnclear = file[field] !== undefined && (run === undefined) === (url === undefined);
    problem(isUnclear, [field], 'It needs either "run" or "url".', 'Keep one of them.');
  }
  problem(
    file.serve?.run !== undefined && !hasPort(file.serve),
    ['serve'],
    'Nothing says where the service listens.',
    'Add "port": "env:PORT", or a number, or write {port} in the command.',
  );
  const providers = Object.keys(file.services ?? {}).map((name) => ({ name }));
  for (const [index, { at }] of (file.given ?? []).entries()) checkName(problem, at, providers, ['given', index, 'at']);
  if (kind === 'run') checkScript(file, problem);
  checkStores(file, problem);
}

function checkScript({ actions = {}, effects }: OlderFile, problem: ReportProblemIf): void {
  problem(Object.keys(actions).length > 0, ['actions'], 'Only a server has actions.', 'Write "serve" or "mcp".');
  for (const [name, effect] of Object.entries(effects))
    problem(
      effect.at === undefined && (effect.do ?? effect.prepare) !== undefined,
      ['effects', name],
      'Nothing says where this effect happens.',
      'Add "at", or give only "list": { "run": … }.',
    );
}

function checkStores(file: OlderFile, problem: ReportProblemIf): void {
  const isRunning = (file.serve ?? file.mcp)?.url !== undefined;
  for (const store of (['database', 'redis'] as const).filter((each) => file[each] !== undefined)) {
    problem(isRunning, [store], `A server that is running already has its ${store}.`, 'Give "run".');
    problem(Object.hasOwn(file.services ?? {}, store), ['services', store], 'This name is taken.', 'Rename it.');
  }
}

const CALL_OF_URL = /^(?:[A-Z]+ )?(?:https?:\/\/|\{[\w-]+\.url\})/;
const FIELD_OF_SYSTEM = /^\/(?:given|actions|books|always)\/[^/]+\/(?:at|sum)$/;

/** Adds a hint if an older file seems to address a second service, by a whole URL or by `at` or `sum`. */
export function withWayToVersion3(problem: InputProblem, file: unknown): InputProblem {
  const { pointer, reason, remedy } = problem;
  // "no route" is from the message that the schema of a route gives.
  const isUrlAsRoute = reason.includes('no route') && CALL_OF_URL.test(String(valueAtJsonPointer(file, pointer)));
  if (!isUrlAsRoute && !FIELD_OF_SYSTEM.test(pointer)) return problem;
  const way =
    'For a second service or a "sum", write "version": 3, and name the service by "at": see docs/extras/effects/services.md.';
  return { ...problem, remedy: `${remedy} ${way}` };
}
