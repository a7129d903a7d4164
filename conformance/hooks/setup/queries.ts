/**
 * A user without JavaScript reads the books by *queries*, each of which is a command or a statement in SQL. This file turns queries into
 * the functions that a test would pass. For example, this becomes `ledger.balance({ account })`, which returns the first row:
 *
 *     balance: { sql: "SELECT free, held, paid FROM accounts WHERE id = '{account}'" }
 *
 * | The query of | has the placeholders                          | and its result is                                    |
 * | ------------ | --------------------------------------------- | ---------------------------------------------------- |
 * | a ledger     | {account}, {amount}, {currency} and {funds}   | the first row, or the JSON that the command prints   |
 * | an invariant | none                                          | what is wrong, so it must be empty                   |
 * | `list`       | {order}, which is the key of the call         | the holds and effects of that key                    |
 */

import { excerpt } from '../../../model/excerpt.ts';
import { itemsOfOrder } from '../../harness/effects-file/items.ts';
import type { RouteSpec, Spec } from '../../harness/effects-file/spec.ts';
import { isEmptyResult, oneLine } from '../../harness/events/records.ts';
import type { Ledger, LedgerAmount, LedgerBalance } from '../../harness/hooks-options.ts';
import { timeoutSignal, within } from '../../io/clock.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { errorLineOf } from '../../io/launch/error-line.ts';
import { filledCommand } from '../../io/launch/filled-command.ts';
import { type Launch, MAX_OUTPUT, Process } from '../../io/launch/process.ts';
import { stateOfListedItem } from '../../io/listing.ts';
import { Disk } from '../../io/power/disk.ts';
import {
  asText,
  isObject,
  PLACEHOLDER,
  type PlaceholderLookup,
  parseUntrustedJson,
  withPlaceholdersFilled,
} from '../../io/values.ts';
import type { Binding } from '../../kit/hooks/binding.ts';
import type { Connection } from '../../kit/hooks/open.ts';
import { RoutesClient } from '../../kit/hooks/routes.ts';
import type { HookCall } from '../../kit/sink/hooks.ts';
import { providerKeyOf } from '../../kit/sink/provider-key.ts';
import type { HoldsAndEffects } from '../record/count.ts';
import type { StoreOfHooks } from '../stores/store.ts';

/** A command (`run`), or a statement (`sql`) for the store that `at` names. By default, that is the first SQL database. */
type Query = Partial<Pick<RouteSpec, 'run' | 'sql' | 'at'>>;

export type LedgerOfQueries = NonNullable<Spec['ledger']>;
export type SlowInvariant = Query & { readonly name: string };

export interface ListQuery {
  /** The query, with the states that mean `held` (a hold), `stands` (a payment) and `gone` (a hold that has ended). */
  readonly route: RouteSpec;
  /** Present if the route is a request to the API that serves as the hooks, and so no query. */
  readonly binding: Binding | undefined;
  /** The route needs an id that only a response has, so a hold whose response was lost could never be found. */
  readonly missesLostHolds: boolean;
}

/** Where the queries of one running copy of the hooks (a *fixture*) run: in the environment of its hooks, and on its stores. */
export interface QuerySite {
  readonly connection: Connection;
  readonly stores: ReadonlyMap<string, StoreOfHooks>;
}

/** Counts the holds and effects that exist for the key of a call. */
export type Listing = (call: HookCall) => Promise<HoldsAndEffects>;

/** Checks invariants. Resolves with what the first broken one has found, or with undefined if all hold. */
export type BooksCheck = () => Promise<string | undefined>;

const LIMIT_MS = 30_000;
const LONGEST_ERROR_LINE = 300;
const LEDGER_PLACEHOLDERS = ['account', 'amount', 'currency', 'funds'];

/**
 * Runs a command, and returns what it has printed. It throws if the command fails or hangs. `isQuery` says that the command only reads. `launchOf` adds its
 * folder and its variables.
 */
export async function outputOfCommand(
  command: string,
  launchOf: (command: string) => Launch,
  { isQuery = true, limitMs = LIMIT_MS } = {},
): Promise<string> {
  const launch = launchOf(command);
  /** With `isObserver`, the command's writes to files are not recorded. Only a simulated loss of power, which has a `Disk`, must know what a command writes. */
  const isObserver = Disk.at(launch.dataDir ?? '') === undefined;
  const process = new Process({ ...launch, isStdoutResponse: true, isQuery, isObserver });
  const exit = await within(process.exited, limitMs);
  await process.kill();
  const { stdout, stderr } = process.output;
  if (stdout.length >= MAX_OUTPUT) throw new CouldNotRun('target', `"${command}" printed 64 MiB or more`);
  if (exit?.code === 0) return stdout;
  const said = errorLineOf(stderr.trim() || stdout).slice(0, LONGEST_ERROR_LINE);
  const error = new CouldNotRun('target', `"${command}" must exit with 0, and ${exit?.text ?? 'hangs'}: ${said}`);
  throw Object.assign(error, { output: stdout + stderr });
}

/** Runs a query with these values in its placeholders. Returns what the command has printed, or the rows of the statement as JSON. */
async function responseTo(
  { run = '', sql, at }: Query,
  values: PlaceholderLookup,
  site: QuerySite,
  isQuery = true,
): Promise<string> {
  if (sql !== undefined) return JSON.stringify((await databaseAt(site, at)?.rows?.(sql, values)) ?? []);
  return outputOfCommand(filledCommand(run, PLACEHOLDER, values), site.connection.launchOf, { isQuery });
}

const databaseAt = ({ stores }: QuerySite, name?: string): StoreOfHooks | undefined =>
  name === undefined ? [...stores.values()].find(({ rows }) => rows !== undefined) : stores.get(name);

/** Returns the function that runs the query of each invariant. An invariant is broken if its query returns anything. */
export const auditFromQueries =
  (invariants: readonly SlowInvariant[], site: QuerySite): BooksCheck =>
  async () => {
    await site.connection.start();
    for (const invariant of invariants) {
      const text = await responseTo(invariant, () => undefined, site);
      const json = parseUntrustedJson(text);
      const found = json === undefined ? text.trim() : json;
      if (!isEmptyResult(found)) return `"${invariant.name}" finds: ${excerpt(oneLine(found))}`;
    }
    return undefined;
  };

/** A statement returns a row with one column, and a command prints a number. */
function onlyValueOf(result: unknown): LedgerAmount {
  const values = isObject(result) ? Object.values(result) : [result];
  if (values.length !== 1) throw new Error(`its result has ${values.length} columns: select only the sum`);
  return values[0] as LedgerAmount;
}

/** `sampleAct` has the further fields that each act needs. */
export function ledgerFromQueries(queries: LedgerOfQueries, sampleAct: object | undefined, site: QuerySite): Ledger {
  const { open, balance, deposit, received, act, ...sizes } = queries;
  const valuesOf =
    (fields: object): PlaceholderLookup =>
    (name) =>
      LEDGER_PLACEHOLDERS.includes(name) ? Reflect.get(fields, name) : undefined;
  /** Returns the first row of a statement, or the JSON that a command has printed. Of a JSON list it returns the first item. */
  const resultOf = async (query: Query, fields: object): Promise<unknown> => {
    const result = parseUntrustedJson(
      await responseTo(query, valuesOf(fields), site, query === balance || query === received),
    );
    return Array.isArray(result) ? result[0] : result;
  };
  return {
    ...sizes,
    async open(fields) {
      const { id } = Object(await resultOf(open, fields));
      return typeof id === 'number' ? id : asText(id);
    },
    balance: (fields) => resultOf(balance, fields) as Promise<LedgerBalance>,
    ...(deposit && { deposit: (fields) => resultOf(deposit, fields) }),
    ...(received && { received: (fields) => resultOf(received, fields).then(onlyValueOf) }),
    ...(act && { act: (fields) => ({ ...sampleAct, ...Object(withPlaceholdersFilled(act, valuesOf(fields))) }) }),
  };
}

const LIST_BY_ID = '"list" needs the id from a response, which may be lost: let it find the holds of {order}';

/** Returns the function that counts the holds and payments of a key, by the route or the query `list` of an effects file. */
export function listingFromQuery({ route, binding, missesLostHolds }: ListQuery, site: QuerySite): Listing {
  if (missesLostHolds) return () => Promise.reject(new CouldNotRun('adapter', LIST_BY_ID));
  const itemsOf = async (call: HookCall): Promise<readonly unknown[]> => {
    const baseUrl = await site.connection.start();
    if (binding !== undefined) return new RoutesClient(binding, baseUrl, call, timeoutSignal(LIMIT_MS)).items();
    const values = (name: string) => (name === 'order' ? providerKeyOf(call) : undefined);
    const text = await responseTo(route, values, site);
    return itemsOfOrder(route, { text, json: parseUntrustedJson(text) }, values);
  };
  return async (call) => {
    const items = await itemsOf(call).catch((error: Error) => {
      throw new CouldNotRun('target', `"list" failed: ${error.message}`);
    });
    const count = (state: string): number => items.filter((item) => stateOfListedItem(route, item) === state).length;
    return {
      held: route.held === undefined ? undefined : count('held'),
      posted: count('stands'),
      endedHolds: count('gone'),
      items: items.filter((item) => stateOfListedItem(route, item) !== 'gone'),
    };
  };
}
