/**
 * Fault points as typed values. Schedules store a point by its id, such as `pay/sql(COMMIT) and refund#2`, and only this
 * file takes such an id apart.
 */

export interface FaultPoint {
  /** The action, or the resource with the last verb of its flow. It is empty for a script. */
  readonly scope: string;
  /** The call, statement or request at which the fault is injected: `charge.do`, `sql(COMMIT)`, `request`. */
  readonly place: string;
  /** What happens there, if the fault's name does not say it: which concurrent request is sent, or what waits while time passes. */
  readonly companion: string | undefined;
}

/** A scope has no space and no bracket, which a route or a statement has before its first slash. */
const SCOPE = /^([^/ (]*)\//;
/** A companion follows the last bracket of a statement, whose text may have an "and" of its own. */
const COMPANION = / and ([^()]*)$/;
const STATEMENT = /^(sql|redis)\((.*)\)$/s;

/** Without the number that says which time the call is made. */
export const callOfPoint = (id: string): string => id.replace(/#\d+$/, '');

/** Takes an id, with or without its number. */
export function parsePoint(id: string): FaultPoint {
  const call = callOfPoint(id);
  const [scopePrefix = '', scope = ''] = SCOPE.exec(call) ?? [];
  const [companionSuffix = '', companion] = COMPANION.exec(call) ?? [];
  return { scope, place: call.slice(scopePrefix.length, call.length - companionSuffix.length), companion };
}

export const inScope = (scope: string, place: string): string => (scope === '' ? place : `${scope}/${place}`);

export const withCompanion = (place: string, companion: string): string => `${place} and ${companion}`;

export const placeOfStatement = (store: string, label: string): string =>
  `${store === 'redis' ? 'redis' : 'sql'}(${label})`;

/** Undefined if the place is no statement. */
export function statementAt(place: string): { readonly isSql: boolean; readonly label: string } | undefined {
  const [, store, label] = STATEMENT.exec(place) ?? [];
  return label === undefined ? undefined : { isSql: store === 'sql', label };
}

/** The place of a call to a provider is its effect with its verb. */
export const isProviderWrite = (place: string): boolean => /^[\w-]+\.(do|prepare|commit|abort|undo)$/.test(place);
