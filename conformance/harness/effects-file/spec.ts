/** An effects file with its defaults and presets filled in: what the rest of the role works with. */

import type { LineOf } from '../../../model/files/document.ts';
import type { FaultName } from '../../harness/search/faults.ts';
import type { DatabaseKind, WrittenAction, WrittenInvariant, WrittenStep } from './flow-schema.ts';
import type { EffectsFile, SubjectKind, WrittenEffect, WrittenList, WrittenRoute, WrittenService } from './schema.ts';
import type {
  SystemFile,
  WrittenInstalledService,
  WrittenMock,
  WrittenOwnService,
  WrittenTerm,
} from './system-schema.ts';

export const WRITING_VERBS = ['do', 'prepare', 'commit', 'abort', 'undo'] as const;
export const VERBS = [...WRITING_VERBS, 'list', 'read'] as const;
export type WritingVerb = (typeof WRITING_VERBS)[number];
export type Verb = (typeof VERBS)[number];

export const isCreating = (verb: Verb | null): boolean => verb === 'do' || verb === 'prepare';
export const isReverting = (verb: Verb | null): boolean => verb === 'abort' || verb === 'undo';
export const isRead = (verb: Verb | null): boolean => verb === 'read' || verb === 'list';

/** A sign of `outcome` that was likely meant as an exit code. Three digits are likely an HTTP status that is printed. */
export const isQuotedCode = (sign: string | number): boolean => typeof sign === 'string' && /^\d\d?$/.test(sign);

/** The method of a route that is an MCP tool; its path is the tool's name. */
export const TOOL = 'tool';

/** A webhook in version 2. In version 1 it is a route like any other, as of an API that keeps a log of events. */
export const EVENTS_PATH = /^[^:]*\bevents?$/i;

export interface Route extends WrittenRoute, WrittenList, Pick<WrittenStep, 'keep'> {
  readonly verb: Verb;
  readonly method: string;
  readonly path: string;
  /** The user's own service, or the database, that gets it. By default that is the first one. */
  readonly at?: string | undefined;
}

export interface Effect extends Omit<WrittenEffect, Verb> {
  readonly name: string;
  readonly routes: readonly Route[];
  /** Where the file has it, if not under `effects`. Such an effect has one route. */
  readonly place?: readonly (string | number)[];
}

/** A request that is named in version 2. The client sends it like the `do` of an effect. */
export interface Action extends Effect, Pick<WrittenAction, 'atMost' | 'retry' | 'unpaid'> {
  /** Its `amount`. That of an effect is the name of a field. */
  readonly sum?: number | undefined;
  readonly after: readonly string[];
  readonly leaves?: readonly string[];
  /** The state that each effect has once the action is done. */
  readonly claims: ReadonlyMap<string, 'held' | 'stands' | 'gone'>;
}

export type Step = Effect & Pick<WrittenStep, 'once' | 'before'>;
/** One query of a sum. */
export type Term = Effect & Pick<WrittenTerm, 'value' | 'once'>;

export interface Invariant extends Effect, Pick<WrittenInvariant, 'unchangedAfter' | 'eventually'> {
  /** Only of a sum, which has no route of its own. */
  readonly terms?: readonly Term[] | undefined;
}

/** A provider, which the harness mocks. */
export interface Service extends Omit<WrittenService, 'webhook'>, Pick<WrittenMock, 'webhook'> {
  readonly name: string;
  readonly effects: readonly Effect[];
}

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

export type ServerSpec = NonNullable<EffectsFile['mcp']> & NonNullable<EffectsFile['serve']>;

export const hasPort = ({ port, url, run }: ServerSpec = {}): boolean =>
  (port ?? url) !== undefined || run?.includes('{port}') === true;

/** A part of the user's own code. */
export interface OwnService extends Pick<ServerSpec, 'ready' | 'headers'> {
  readonly name: string;
  /** A server listens on a port, a worker takes its jobs from elsewhere, and a script makes its calls and exits. */
  readonly kind: 'server' | 'worker' | 'script';
  /** Undefined if it is running already, or if all actions are commands. */
  readonly run: string | undefined;
  readonly env: Readonly<Record<string, string>>;
  readonly cwd?: string | undefined;
  /** Only if the file gives its number. */
  readonly port?: number | undefined;
  /** Beside `port` and `name`. */
  readonly ports?: readonly number[];
  readonly aliases?: readonly string[];
  readonly replicas: number;
  /** For how long it promises to keep a reservation. */
  readonly expires?: WrittenOwnService['expires'];
  /** Otherwise it stands for another machine, which no kill or power cut hits. */
  readonly hasFaults: boolean;
  /** The suite for hooks may kill this service, which the hooks call. */
  readonly kills?: true;
}

/** A store or a broker, which the harness starts. */
export interface InstalledService extends WrittenInstalledService {
  readonly name: string;
  /** Where the file has it. */
  readonly place: readonly string[];
}

/** What all versions of the file have in common. Its `services` are only the mocks. */
export interface CoreFile extends Omit<SystemFile, 'version' | 'services'>, Pick<EffectsFile, 'client'> {
  readonly version: EffectsFile['version'] | SystemFile['version'];
  readonly services?: Readonly<Record<string, Omit<Service, 'name' | 'effects'>>> | undefined;
}

type Completed = 'services' | 'effects' | 'limits' | 'given' | 'actions' | 'books' | 'always' | 'allow';

export interface Spec extends Omit<CoreFile, Completed> {
  /**
   * The file is of version 3. Each instance then has a host of its own, calls between services pass the harness, and a fault point is
   * named by its edge. Older files keep the names that their saved failures have.
   */
  readonly isSystem: boolean;
  /** The first is the one that the client drives, unless a request says otherwise. */
  readonly ownServices: readonly [OwnService, ...OwnService[]];
  /** In the order in which they are started. */
  readonly installed: readonly InstalledService[];
  /** The command of a script, or of hooks. */
  readonly run: string | undefined;
  /** `finality learn` is still trying the file out, so a missing effect is likely a wrong guess. */
  readonly isDraft?: true;
  /** Each fault that is not left out was asked for by its name. */
  readonly isSelected?: boolean;
  /** The faults that `--only` leaves out, and the file does not. */
  readonly unselected?: readonly string[];
  readonly kind: SubjectKind;
  /** The ports and sockets, and those of the ports that get no faults. */
  readonly allow?: readonly (number | string)[] | undefined;
  readonly exemptPorts: readonly number[];
  /** The program, if the harness sends it requests. */
  readonly server: ServerSpec | undefined;
  readonly services: readonly Service[];
  readonly effects: readonly Effect[];
  readonly given: readonly Step[];
  readonly actions: readonly Action[];
  /** Each has only a `list`, and so has an invariant. */
  readonly books: readonly Effect[];
  readonly always: readonly Invariant[];
  readonly limits: Readonly<typeof LIMITS & { holdMs?: number }>;
  /** The line of a member, by its JSON pointer. Absent if the file was not read from text. */
  readonly lineOf?: LineOf | undefined;
  /** The file as written. Once its client has been watched, it has that one's requests. */
  readonly written: EffectsFile | SystemFile;
  /** What was left out of those requests. */
  readonly clientNotes?: readonly string[];
}

export const isDatabase = (service: InstalledService): service is InstalledService & { readonly kind: DatabaseKind } =>
  service.kind === 'postgres' || service.kind === 'mysql';
export const isBroker = ({ kind }: InstalledService): boolean => kind === 'rabbitmq' || kind === 'nats';
export const databasesOf = ({ installed }: Pick<Spec, 'installed'>) => installed.filter(isDatabase);
export const hasRedis = ({ installed }: Spec): boolean => installed.some(({ kind }) => kind === 'redis');

/** Some part of the program takes jobs from a queue: a service without a port, or a consumer of a broker. */
export const hasWorker = ({ ownServices, installed }: Spec): boolean =>
  ownServices.some(({ kind }) => kind === 'worker') || installed.some(isBroker);

/** In version 3, a server that accepts a job owes it also without a separate worker. */
export const mayHaveJobs = (spec: Spec): boolean => spec.isSystem || hasWorker(spec);

/** The names of a service's instances in a system. */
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

/** A saga may accept a request that it must refuse, and compensate later. Its `pending` response then promises that nothing will stay. */
export const isRefusedLater = ({ name }: Effect, { isSystem, actions }: Spec): boolean =>
  isSystem && actions.some((action) => action.name === name && action.atMost === 0);

/** The file names something by which a run could fail. */
export const hasCheck = ({ effects, books, always, actions }: Spec): boolean =>
  effects.length + books.length + always.length > 0 || actions.some(({ atMost }) => atMost !== undefined);

export const hasReplicas = ({ ownServices }: Spec): boolean => ownServices.some(({ replicas }) => replicas > 1);

/** The ports at which the program's connections get faults. */
export const faultedPortsOf = ({ allow = [], exemptPorts }: Spec, isContained: boolean): readonly number[] =>
  allow.filter((each) => typeof each === 'number').filter((port) => isContained && !exemptPorts.includes(port));

/** The placeholders that no kept value may replace. */
export const BUILT_IN = ['order', 'schedule', 'key', 'dir', 'here', 'port'];

/** For `{env.NAME}`: only a variable that the file sets or passes on. */
export const variableOf = ({ env = {}, passEnv }: Spec, name: string): string | undefined =>
  Object.hasOwn(env, name) ? env[name] : passEnv?.includes(name) ? process.env[name] : undefined;

export const routeOf = ({ routes }: Effect, verb: Verb): Route | undefined => routes.find((each) => each.verb === verb);

/** A sum has one for each term. */
export const queriesOf = (record: Invariant): readonly Effect[] => record.terms ?? [record];

/** The effects of version 2, which are requests or queries of the harness. */
export const flowPartsOf = ({ given, actions, books, always }: Spec): readonly Effect[] => [
  ...given,
  ...actions,
  ...books,
  ...always.flatMap(queriesOf),
];

export const keptNamesOf = (spec: Spec): readonly string[] =>
  flowPartsOf(spec).flatMap(({ routes }) => routes.flatMap(({ keep = {} }) => Object.keys(keep)));

/** A list that the harness reads without asking the program. */
export const isLocal = ({ run, sql }: Route): boolean => (run ?? sql) !== undefined;

export const routeText = ({ method, path }: Pick<Route, 'method' | 'path'>): string => `${method} ${path}`;

/** Those of the faults that neither the file nor the effect leaves out. */
export const allowed = <Name extends FaultName>(faults: readonly Name[], spec: Spec, effect?: Effect): Name[] =>
  faults.filter((fault) => spec.without?.includes(fault) !== true && effect?.without?.includes(fault) !== true);

/** Whether the file asks the effect to withstand this fault, even if `--only` leaves it out of this search. */
export const isAskedFor = (fault: FaultName, spec: Spec, effect: Effect): boolean =>
  effect.without?.includes(fault) !== true &&
  (spec.without?.includes(fault) !== true || spec.unselected?.includes(fault) === true);

export function routeFrom(verb: Verb, written: string | ((WrittenRoute | WrittenList) & Pick<Route, 'at'>)): Route {
  const route = typeof written === 'string' ? { call: written } : written;
  const [method = '', path = ''] = route.tool === undefined ? (route.call?.split(' ') ?? []) : [TOOL, route.tool];
  return { ...route, verb, method, path };
}

/** The effects at providers that carry out an effect of the program. A program with one effect needs no `through`. */
export function providersOf({ through }: Effect, { effects }: Spec): readonly Effect[] {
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

/** Whether the request contains the id that the first response has given. In a GraphQL query, `{id}` only selects a field. */
export const needsId = (route: Route): boolean =>
  route.graphql === undefined && /\{id\}|:id\b/.test(JSON.stringify(route));
