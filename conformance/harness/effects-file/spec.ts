/**
 * A `Spec` is an effects file with its defaults and presets filled in. All other code works with that. The README has an example file.
 *
 * The types here extend the `Written…` types, which are the file as the user writes it. Their schemas describe each inherited field.
 */

import type { LineOf } from '../../../model/files/document.ts';
import type { FaultName } from '../../harness/search/faults.ts';
import type { DatabaseKind, WrittenAction, WrittenInvariant, WrittenStep } from './flow-schema.ts';
import type { WrittenEffect, WrittenList, WrittenRoute, WrittenService } from './schema.ts';
import type {
  EffectsFile,
  WrittenInstalledService,
  WrittenMock,
  WrittenOwnService,
  WrittenTerm,
} from './system-schema.ts';

export const WRITING_VERBS = ['do', 'prepare', 'commit', 'abort', 'undo'] as const;
export const VERBS = [...WRITING_VERBS, 'list', 'read'] as const;
export type WritingVerb = (typeof WRITING_VERBS)[number];
export type Verb = (typeof VERBS)[number];

/** Whether the request creates a resource: `do` applies it at once, and `prepare` puts it on hold. */
export const isCreating = (verb: Verb | null): boolean => verb === 'do' || verb === 'prepare';
/** `abort` releases a hold, and `undo` reverts what was applied. */
export const isReverting = (verb: Verb | null): boolean => verb === 'abort' || verb === 'undo';
export const isRead = (verb: Verb | null): boolean => verb === 'read' || verb === 'list';

/** The method of a route that is an MCP tool; its path is the tool's name. */
export const MCP_TOOL_METHOD = 'tool';

export const WEBHOOK_PATH = /^[^:]*(webhook|\bhooks?\b|\bipn\b|callback)[^:]*$/i;

/** Matches a path such as `/stripe/events`. Such a path is taken for a webhook's. */
export const EVENTS_PATH = /^[^:]*\bevents?$/i;

/** One request or query, such as `commit: POST /payments/:id/capture`. For a command or SQL, `method` and `path` may be empty. */
export interface RouteSpec extends WrittenRoute, WrittenList, Pick<WrittenStep, 'keep'> {
  readonly verb: Verb;
  readonly method: string;
  readonly path: string;
  /** The user's own service, or the database, that gets the request; by default the first one. (An effect's `at` names a provider.) */
  readonly at?: string | undefined;
}

/**
 * A name with its routes. Under `effects`, this is a side effect that the harness counts, such as a payment. Steps, actions, books and
 * invariants have the same form, so that the same code can send their requests.
 */
export interface EffectSpec extends Omit<WrittenEffect, Verb> {
  readonly name: string;
  readonly routes: readonly RouteSpec[];
  /** Only of a step, action, book or invariant: its path in the file, such as `['actions', 'buy']`. Each of those has at most one route. */
  readonly place?: readonly (string | number)[];
}

/** A request to the program that is tested under faults. Its one route has the verb `do`. */
export interface Action extends EffectSpec, Pick<WrittenAction, 'atMost' | 'retry' | 'unpaid'> {
  /** The money that the action must move. The file calls this `amount`, but the inherited `amount` is the name of a field. */
  readonly sum?: number | undefined;
  /** The actions that must be done before this one. */
  readonly after: readonly string[];
  /** The effects that this action must not change. */
  readonly leaves?: readonly string[];
  /** The state that each effect has once the action is done. `stands` means applied, and `gone` means reverted. */
  readonly claims: ReadonlyMap<string, 'held' | 'stands' | 'gone'>;
}

/** A request under `given`, which prepares a test. */
export type GivenStep = EffectSpec & Pick<WrittenStep, 'once' | 'before'>;
/** One query of a sum. */
export type Term = EffectSpec & Pick<WrittenTerm, 'value' | 'once'>;

/** A query under `always`, whose result must show no violation. */
export interface Invariant extends EffectSpec, Pick<WrittenInvariant, 'unchangedAfter' | 'eventually'> {
  /** The queries that a `sum` adds up. Such an invariant has no route of its own. */
  readonly terms?: readonly Term[] | undefined;
}

/** A provider, which the harness mocks. */
export interface Service extends Omit<WrittenService, 'webhook'>, Pick<WrittenMock, 'webhook'> {
  readonly name: string;
  readonly effects: readonly EffectSpec[];
}

/** The defaults of the file's `limits`. `schema.ts` describes each. */
export const LIMITS = {
  runMs: 30_000,
  restarts: 3,
  calls: 500,
  outageTries: 25,
  outageMs: 10_000,
  slowMs: 2_000,
  /** By default a late request arrives when everything else is over. */
  lateMs: Number.POSITIVE_INFINITY,
  settleMs: 500,
  rivalMs: 1_000,
  repairMs: 10_000,
};

export type ServerSpec = Pick<
  WrittenOwnService,
  'run' | 'port' | 'url' | 'ready' | 'sign' | 'headers' | 'env' | 'fresh' | 'path'
>;

/** The program under test is a script (`run`), an HTTP server (`serve`) or an MCP server (`mcp`). */
export type ProgramKindName = 'run' | 'serve' | 'mcp';

export const hasPort = ({ port, url, run }: ServerSpec = {}): boolean =>
  (port ?? url) !== undefined || run?.includes('{port}') === true;

/** A part of the user's own code. */
export interface OwnService extends Pick<ServerSpec, 'ready' | 'headers'> {
  readonly name: string;
  /** A server listens on a port, a worker takes its jobs from elsewhere, and a script makes its calls and exits. */
  readonly kind: 'server' | 'worker' | 'script';
  /** The command that starts the service. Undefined if the service is running already, or if all actions are commands. */
  readonly run: string | undefined;
  readonly env: Readonly<Record<string, string>>;
  readonly cwd?: string | undefined;
  /** The service's port, if the file gives a number for it. */
  readonly port?: number | undefined;
  /** The other ports on which it listens. */
  readonly ports?: readonly number[];
  /** The other host names under which it is reached. */
  readonly aliases?: readonly string[];
  readonly replicas: number;
  /** For how long the service promises to keep a reservation. */
  readonly expires?: WrittenOwnService['expires'];
  /** If false, the service represents another party's machine, which no kill or power cut hits. */
  readonly hasFaults: boolean;
  /** The suite for hooks may kill this service, which the hooks call. */
  readonly kills?: boolean;
}

/** A store or a broker, which the harness starts. */
export interface InstalledService extends WrittenInstalledService {
  readonly name: string;
  /** The service's path in the file, such as `['services', 'db']`. */
  readonly place: readonly string[];
}

/** A file whose `services` are only the mocks. */
export interface FileWithOnlyMocks extends Omit<EffectsFile, 'services'> {
  readonly services?: Readonly<Record<string, Omit<Service, 'name' | 'effects'>>> | undefined;
}

/** The file as the user has stored it, before any migration. */
export interface Source {
  readonly file: object;
  /** For each JSON pointer to a field that was moved, the pointer to where the user's file has that field. */
  readonly origins: Readonly<Record<string, string>>;
}

/** Returns the JSON pointer under which the user's own file has this field. */
export function pointerInSource({ origins }: Source, pointer: string): string {
  const moved = Object.keys(origins).filter((each) => `${pointer}/`.startsWith(`${each}/`));
  const [innermost] = moved.toSorted((a, b) => b.length - a.length);
  return innermost === undefined ? pointer : `${origins[innermost]}${pointer.slice(innermost.length)}`;
}

type Completed = 'services' | 'effects' | 'limits' | 'given' | 'actions' | 'books' | 'always' | 'allow';

export interface Spec extends Omit<FileWithOnlyMocks, Completed> {
  /** The user's own services. The first one gets each request that names no other. */
  readonly ownServices: readonly [OwnService, ...OwnService[]];
  /** The stores and brokers, in the order in which they are started. */
  readonly installed: readonly InstalledService[];
  /** The command of a script, or of hooks. */
  readonly run: string | undefined;
  /** True while `finality learn` is still trying the file out, so a missing effect is likely a wrong guess. */
  readonly isDraft?: true;
  /** True if the user has chosen the faults by name. The command then adds all other faults to `without`. */
  readonly isSelected?: boolean;
  /** The faults that are in `without` only because of `--only`, and not because the file lists them. */
  readonly unselected?: readonly string[];
  readonly kind: ProgramKindName;
  /** The ports and sockets of this machine to which the program may connect. */
  readonly allow?: readonly (number | string)[] | undefined;
  /** The allowed ports that get no faults. */
  readonly exemptPorts: readonly number[];
  /** The program, if the harness sends it requests. */
  readonly server: ServerSpec | undefined;
  readonly services: readonly Service[];
  readonly effects: readonly EffectSpec[];
  readonly given: readonly GivenStep[];
  readonly actions: readonly Action[];
  /** The queries that count an effect in the program's own records. A book's one route has the verb `list`, as an invariant's has. */
  readonly books: readonly EffectSpec[];
  readonly always: readonly Invariant[];
  readonly limits: Readonly<typeof LIMITS & { holdMs?: number }>;
  /** The line of a field, by its JSON pointer. Absent if the file was not read from text. */
  readonly lineOf?: LineOf | undefined;
  /** The file without its defaults. If it names a `client` script, the requests that this script was seen to send are added later. */
  readonly written: EffectsFile;
  readonly source: Source;
  /** Notes on what was left out of the client script's requests. */
  readonly clientNotes?: readonly string[];
}

export const isDatabase = (service: InstalledService): service is InstalledService & { readonly kind: DatabaseKind } =>
  service.kind === 'postgres' || service.kind === 'mysql';
export const isBroker = ({ kind }: InstalledService): boolean => kind === 'rabbitmq' || kind === 'nats';
export const databasesOf = ({ installed }: Pick<Spec, 'installed'>) => installed.filter(isDatabase);

/** Some part of the program takes jobs from a queue: a service without a port, or a consumer of a broker. */
export const hasWorker = ({ ownServices, installed }: Spec): boolean =>
  ownServices.some(({ kind }) => kind === 'worker') || installed.some(isBroker);

/** The names of a service's instances. */
export const instanceNamesOf = ({ name, replicas }: OwnService): readonly string[] =>
  replicas === 1 ? [name] : Array.from({ length: replicas }, (_, index) => `${name}-${index + 1}`);

/** The service of this name, or else the first one. */
export const ownServiceAt = (name: string | undefined, { ownServices }: Spec): OwnService =>
  ownServices.find((each) => each.name === name) ?? ownServices[0];

/** How the harness sends requests to that service. */
export function serverAt(name: string | undefined, spec: Spec): ServerSpec {
  const service = ownServiceAt(name, spec);
  return service === spec.ownServices[0] ? (spec.server ?? {}) : { headers: service.headers };
}

/** Whether the file names something by which a run could fail. */
export const hasSomethingToCheck = ({ effects, books, always, actions }: Spec): boolean =>
  effects.length + books.length + always.length > 0 || actions.some(({ atMost }) => atMost !== undefined);

/** The placeholders that the harness fills in itself. A route's `keep`, which names values of its response, cannot use these names. */
export const BUILT_IN_PLACEHOLDERS = ['order', 'schedule', 'key', 'dir', 'here', 'port'];

/** For `{env.NAME}`: only a variable that the file sets or passes on. */
export const variableOf = ({ env = {}, passEnv }: Spec, name: string): string | undefined =>
  Object.hasOwn(env, name) ? env[name] : passEnv?.includes(name) ? process.env[name] : undefined;

export const routeOf = ({ routes }: EffectSpec, verb: Verb): RouteSpec | undefined =>
  routes.find((each) => each.verb === verb);

/** Returns the queries of an invariant. A sum has one for each term. */
export const queriesOf = (record: Invariant): readonly EffectSpec[] => record.terms ?? [record];

/** Returns the steps, actions, books and queries of invariants. */
export const flowPartsOf = ({ given, actions, books, always }: Spec): readonly EffectSpec[] => [
  ...given,
  ...actions,
  ...books,
  ...always.flatMap(queriesOf),
];

export const keptNamesOf = (spec: Spec): readonly string[] =>
  flowPartsOf(spec).flatMap(({ routes }) => routes.flatMap(({ keep = {} }) => Object.keys(keep)));

/** Whether the route is a command or SQL, which the harness runs without asking the program. */
export const isCommandOrSql = ({ run, sql }: RouteSpec): boolean => (run ?? sql) !== undefined;

export const routeText = ({ method, path }: Pick<RouteSpec, 'method' | 'path'>): string => `${method} ${path}`;

/** Returns the faults that neither the file nor the effect lists under `without`. */
export const faultsNotExcluded = <Name extends FaultName>(
  faults: readonly Name[],
  spec: Spec,
  effect?: EffectSpec,
): Name[] =>
  faults.filter((fault) => spec.without?.includes(fault) !== true && effect?.without?.includes(fault) !== true);

/** Whether the file asks the effect to withstand this fault, even if `--only` leaves it out of this search. */
export const isAskedFor = (fault: FaultName, spec: Spec, effect: EffectSpec): boolean =>
  effect.without?.includes(fault) !== true &&
  (spec.without?.includes(fault) !== true || spec.unselected?.includes(fault) === true);

export function routeFrom(
  verb: Verb,
  written: string | ((WrittenRoute | WrittenList) & Pick<RouteSpec, 'at'>),
): RouteSpec {
  const route = typeof written === 'string' ? { call: written } : written;
  const [method = '', path = ''] =
    route.tool === undefined ? (route.call?.split(' ') ?? []) : [MCP_TOOL_METHOD, route.tool];
  return { ...route, verb, method, path };
}

/** The effects at providers that carry out an effect of the program. A program with one effect needs no `through`. */
export function providerEffectsBehind({ through }: EffectSpec, { effects }: Spec): readonly EffectSpec[] {
  const isAlone = effects.filter(({ at }) => at === undefined).length === 1;
  return effects.filter(({ name, at }) => at !== undefined && (through?.includes(name) ?? isAlone));
}

/**
 * How a file describes its program: as a `script` that the harness runs, as a server with a `resource` that has verbs such as
 * prepare and commit, or as an application with `actions`.
 */
export type Form = 'script' | 'resource' | 'actions';

export function formOf({ actions, server }: Spec): Form {
  if (actions.length > 0) return 'actions';
  return server === undefined ? 'script' : 'resource';
}

/** Whether the request contains the id from the response to the creating request. In a GraphQL query, `{id}` only selects a field. */
export const needsId = (route: RouteSpec): boolean =>
  route.graphql === undefined && /\{id\}|:id\b/.test(JSON.stringify(route));
