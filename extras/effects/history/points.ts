/**
 * A fault point is a moment of a run at which a fault can be injected. Schedules store it by its id, and only this file takes
 * such an id apart. The id `pay/sql(COMMIT) and refund#2` has the scope `pay`, the place `sql(COMMIT)` and the companion
 * `refund`. It means the second time that the action `pay` sends COMMIT, with `refund` as the concurrent request.
 */
import type { ExchangeKind } from '../../../conformance/harness/events/events.ts';

export interface FaultPoint {
  /** The action, or a resource with the last verb that the client sends for it, as in `pay.abort`. It is empty for a script. */
  readonly scope: string;
  /** The call, statement or request at which the fault is injected: `charge.do`, `sql(COMMIT)`, `request`. */
  readonly place: string;
  /** What happens at the place, if the fault's name does not say it: which concurrent request is sent, or what waits while time passes. */
  readonly companion: string | undefined;
}

/** The scope ends at the first slash. It has no space or bracket, so the slash in `GET /a` or `sql(a/b)` does not end one. */
const SCOPE = /^([^/ (]*)\//;
/** A companion follows the last bracket of a statement, whose text may have an "and" of its own. */
const COMPANION = / and ([^()]*)$/;
/** A place may begin with its *edge*, which names the caller and the callee: `orders>wallet POST /debit`. */
const EDGE = /^([\w-]+)>([\w-]+) /;
const STATEMENT = /^(?:[\w-]+>[\w-]+ )?(sql|redis)\((.*)\)$/s;
/** On an edge, a command of Redis has no `redis(…)` around it. It is in capitals like a method of HTTP, but no path follows it. */
const COMMAND_ON_EDGE = /^[\w-]+>[\w-]+ (?![A-Z]+ [/*])([A-Z].*)$/s;
const EXCHANGE = /^(?:[\w-]+>[\w-]+ )?port\((\d+), (?:(order|shared|push|sequel)|\d+ bytes)\)$/;

/** The id without its number, which is the same for all tries of one call: `charge.do#2` becomes `charge.do`. */
export const pointIdWithoutNumber = (id: string): string => id.replace(/#\d+$/, '');

export const numberOfPoint = (id: string): number => Number(id.slice(pointIdWithoutNumber(id).length + 1));

/** Parses an id, with or without its number. */
export function parsePoint(id: string): FaultPoint {
  const call = pointIdWithoutNumber(id);
  const [scopePrefix = '', scope = ''] = SCOPE.exec(call) ?? [];
  const [companionSuffix = '', companion] = COMPANION.exec(call) ?? [];
  return { scope, place: call.slice(scopePrefix.length, call.length - companionSuffix.length), companion };
}

/** Only the scope of a resource has a dot, before its verb. */
export const isOfResource = (id: string): boolean => parsePoint(id).scope.includes('.');

export const pointNameInScope = (scope: string, place: string): string => (scope === '' ? place : `${scope}/${place}`);

export const placeWithCompanion = (place: string, companion: string): string => `${place} and ${companion}`;

export const placeOfStatement = (protocol: 'sql' | 'redis', label: string): string => `${protocol}(${label})`;

export const placeOnEdge = (from: string, to: string, place: string): string => `${from}>${to} ${place}`;

/** The two services between which a place lies, as `orders>wallet`. Undefined at a provider, and at the client. */
export const edgeAt = (place: string): string | undefined => EDGE.exec(place)?.[0].trimEnd();

/** Returns the statement that the place names, or undefined if it names none. */
export function statementAt(place: string): { readonly isSql: boolean; readonly label: string } | undefined {
  const [, store, label = COMMAND_ON_EDGE.exec(place)?.[1]] = STATEMENT.exec(place) ?? [];
  return label === undefined ? undefined : { isSql: store === 'sql', label };
}

/** The place of a statement without its edge, as `sql(COMMIT)` or `redis(GET a)`. Any other place stays as it is. */
export function withoutEdge(place: string): string {
  const statement = statementAt(place);
  return statement === undefined ? place : placeOfStatement(statement.isSql ? 'sql' : 'redis', statement.label);
}

/** Whether the point with this id is at that statement. The id in an older saved failure has no edge, and then fits every edge. */
export function isAtStatement(id: string, place: string): boolean {
  const ownPlace = parsePoint(id).place;
  return ownPlace === place || ownPlace === withoutEdge(place);
}

/**
 * Names an *exchange*: one burst of bytes in an unknown protocol, as at a port that the effects file lists under `allow`. The name tells its kind,
 * as in `port(5672, order)` for one with the order's id, or else its size, as in `port(5672, 21 bytes)`.
 */
export const placeOfExchange = (port: number, kind: ExchangeKind, size: number): string =>
  `port(${port}, ${kind === 'size' ? `${size} bytes` : kind})`;

/** Returns the port and the kind of the exchange that the place names, or undefined if it names none. */
export function portExchangeAt(place: string): { readonly port: number; readonly kind: ExchangeKind } | undefined {
  const [, port, kind = 'size'] = EXCHANGE.exec(place) ?? [];
  return port === undefined ? undefined : { port: Number(port), kind: kind as ExchangeKind };
}

/** One end of a transaction of SQLite: `sqlite(write to shop.db)`, `sqlite(unlock of shop.db by the worker)`. */
export const placeOfTransaction = (end: 'write' | 'unlock', database: string, isOfWorker: boolean): string =>
  `sqlite(${end === 'write' ? 'write to' : 'unlock of'} ${database}${isOfWorker ? ' by the worker' : ''})`;

/** Whether this id or place is at a transaction of SQLite. */
export const isAtSqliteTransaction = (id: string): boolean => parsePoint(id).place.startsWith('sqlite(');

/** Whether the place is at a database, at Redis, or at a port under `allow`. */
export const isAtStore = (place: string): boolean =>
  statementAt(place) !== undefined || portExchangeAt(place) !== undefined || isAtSqliteTransaction(place);

/** The place of a call to a provider is its effect with its verb. */
export const isProviderWrite = (place: string): boolean => /^[\w-]+\.(do|prepare|commit|abort|undo)$/.test(place);

/** The place between a successful prepare and its commit. */
export const BEFORE_COMMIT = 'reservation';
