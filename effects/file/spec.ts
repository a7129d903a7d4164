/** An effects file with its defaults and presets filled in: what the rest of the role works with. */

import type { FaultName } from '../../harness/search/faults.ts';
import type { LineOf } from '../../model/files/document.ts';
import type { WrittenAction, WrittenInvariant, WrittenStep } from './flow-schema.ts';
import type { EffectsFile, SubjectKind, WrittenEffect, WrittenList, WrittenRoute, WrittenService } from './schema.ts';

export const WRITING_VERBS = ['do', 'prepare', 'commit', 'abort', 'undo'] as const;
export const VERBS = [...WRITING_VERBS, 'list', 'read'] as const;
export type WritingVerb = (typeof WRITING_VERBS)[number];
export type Verb = (typeof VERBS)[number];

export const isFirst = (verb: Verb | null): boolean => verb === 'do' || verb === 'prepare';
export const isInverse = (verb: Verb | null): boolean => verb === 'abort' || verb === 'undo';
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
export type Invariant = Effect & Pick<WrittenInvariant, 'unchangedAfter' | 'eventually'>;

export interface Service extends WrittenService {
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

export type ServerSpec = NonNullable<EffectsFile['mcp']>;

/** A part of the user's own code. The reader makes one of each of `run`, `serve`, `mcp`, `worker` and `services.NAME.run`. */
export interface OwnService {
  readonly name: string;
  /** A server listens on a port, a worker takes its jobs from elsewhere, and a script makes its calls and exits. */
  readonly kind: 'server' | 'worker' | 'script';
  /** Undefined if it is running already, or if all actions are commands. */
  readonly run: string | undefined;
  readonly env: Readonly<Record<string, string>>;
  readonly replicas: number;
  /** Otherwise it stands for another machine, which no kill or power cut hits. */
  readonly hasFaults: boolean;
}

/** `run` stays, as the command of a file of hooks. */
type Translated = 'serve' | 'mcp' | 'worker' | 'workers';
type Completed = 'services' | 'effects' | 'limits' | 'given' | 'actions' | 'books' | 'always' | 'allow';

export interface Spec extends Omit<EffectsFile, Translated | Completed> {
  /** The first is the one that the client drives. */
  readonly ownServices: readonly [OwnService, ...OwnService[]];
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
  readonly written: EffectsFile;
  /** What was left out of those requests. */
  readonly clientNotes?: readonly string[];
}

export const hasWorker = ({ ownServices }: Spec): boolean => ownServices.some(({ kind }) => kind === 'worker');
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

/** The effects of version 2, which are requests or queries of the harness. */
export const flowPartsOf = ({ given, actions, books, always }: Spec): readonly Effect[] => [
  ...given,
  ...actions,
  ...books,
  ...always,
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

export function routeFrom(verb: Verb, written: string | WrittenRoute | WrittenList): Route {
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
