/** What an effects file or a test says of a program's own books: how they are set up, and how they are read. */

import { needsId } from '../../../../effects/drivers/client-order.ts';
import { itemsOfOrder } from '../../../../effects/drivers/items.ts';
import { databasesOf, isFirst, type Route, routeOf } from '../../../../effects/file/spec.ts';
import { isNothing, oneLine } from '../../../../effects/history/records.ts';
import type { BooksSetting, Ledger, LedgerBalance } from '../../../../harness/hooks-options.ts';
import { timeoutSignal, within } from '../../../../io/clock.ts';
import { CouldNotRun } from '../../../../io/could-not-run.ts';
import { filledCommand } from '../../../../io/launch/filled-command.ts';
import { MAX_OUTPUT, Process } from '../../../../io/launch/process.ts';
import { stateIn } from '../../../../io/listing.ts';
import { Disk } from '../../../../io/power/disk.ts';
import { asText, filled, filledText, jsonIn, PLACEHOLDER, type Values } from '../../../../io/values.ts';
import type { Connection } from '../../../../kit/hooks/open.ts';
import { Routes } from '../../../../kit/hooks/routes.ts';
import type { HookCall } from '../../../../kit/sink/hooks.ts';
import { keyOf } from '../../../../kit/sink/provider-key.ts';
import { excerpt } from '../../../../model/excerpt.ts';
import type { Source } from '../file.ts';
import type { HooksDatabase } from './database/database.ts';
import { MIGRATION_MS } from './database/sources.ts';
import type { Count } from './history.ts';
import { type AccountId, type BoundLedger, CURRENCY } from './money/accounts.ts';

export type Listing = (call: HookCall) => Promise<Count>;

/** What the first invariant that is broken has found. */
export type Audit = () => Promise<string | undefined>;

const LIMIT_MS = 30_000;
const LEDGER_PLACEHOLDERS = ['account', 'amount', 'currency', 'funds'];

async function outputOf(
  command: string,
  { launchOf }: Connection,
  { isQuery = true, limitMs = LIMIT_MS } = {},
): Promise<string> {
  const launch = launchOf(command);
  /** Only a cut of the power must know what these commands write. */
  const isObserver = Disk.at(launch.dataDir ?? '') === undefined;
  const process = new Process({ ...launch, answers: true, isQuery, isObserver });
  const exit = await within(process.exited, limitMs);
  await process.kill();
  if (process.output.stdout.length >= MAX_OUTPUT)
    throw new CouldNotRun('target', `"${command}" printed 64 MiB or more`);
  if (exit?.code === 0) return process.output.stdout;
  const printed = process.output.stderr.trim() || process.output.stdout.trim();
  throw new CouldNotRun(
    'target',
    `"${command}" must exit with 0, and ${exit?.text ?? 'hangs'}: ${printed.slice(-200)}`,
  );
}

export async function setUp({ file }: Source, connection: Connection): Promise<void> {
  if (file?.spec.setup !== undefined) await outputOf(file.spec.setup, connection, { isQuery: false });
}

/** `connection` must lead to the template of the database. */
export async function setUpDatabase({ file }: Source, connection: Connection): Promise<void> {
  const command = file && databasesOf(file.spec)[0]?.setup;
  if (command !== undefined) await outputOf(command, connection, { isQuery: false, limitMs: MIGRATION_MS });
}

/** What a command prints, or the rows of a query as JSON. */
async function responseTo(
  { run = '', sql }: Partial<Route>,
  values: Values,
  connection: Connection,
  database: HooksDatabase | undefined,
): Promise<string> {
  if (sql === undefined || database === undefined) return outputOf(filledText(run, values), connection);
  return JSON.stringify(await database.rows(sql, values));
}

export function auditing({ file }: Source, connection: Connection, database?: HooksDatabase): Audit | undefined {
  if (file === undefined || file.spec.always.length === 0) return undefined;
  return async () => {
    await connection.start();
    for (const invariant of file.spec.always) {
      const text = await responseTo(routeOf(invariant, 'list') ?? {}, () => undefined, connection, database);
      const json = jsonIn(text);
      const found = json === undefined ? text.trim() : json;
      if (!isNothing(found)) return `"${invariant.name}" finds: ${excerpt(oneLine(found))}`;
    }
    return undefined;
  };
}

/** The option `always` of a test, which throws or returns false if the books are wrong. */
export const invariantOf =
  (always: () => unknown): Audit =>
  async () => {
    try {
      return (await always()) === false ? '"always" returns false' : undefined;
    } catch (error) {
      return `"always" throws: ${Object(error).message ?? error}`;
    }
  };

/** The `ledger` of a file, in the form of the option. */
export function ledgerOfFile({ file }: Source, connection: Connection, database?: HooksDatabase): Ledger | undefined {
  if (file?.spec.ledger === undefined) return undefined;
  const { open, balance, act } = file.spec.ledger;
  const valuesOf =
    (fields: object): Values =>
    (name) =>
      LEDGER_PLACEHOLDERS.includes(name) ? Reflect.get(fields, name) : undefined;
  const resultOf = async (query: typeof open, fields: object): Promise<unknown> => {
    const values = valuesOf(fields);
    if (query.sql !== undefined) return (await database?.rows(query.sql, values))?.[0];
    const command = filledCommand(query.run ?? '', PLACEHOLDER, values);
    return [jsonIn(await outputOf(command, connection, { isQuery: query === balance }))].flat()[0];
  };
  return {
    async open(fields) {
      const { id } = Object(await resultOf(open, fields));
      return typeof id === 'number' ? id : asText(id);
    },
    balance: (fields) => resultOf(balance, fields) as Promise<LedgerBalance>,
    ...(act && { act: (fields) => ({ ...file.sample, ...Object(filled(act, valuesOf(fields))) }) }),
  };
}

/** `onClock` runs the vendor's functions. `sample` has the further fields that the act of a file needs. */
export function boundLedger(
  ledger: Ledger,
  setting: BooksSetting,
  onClock: <Result>(work: () => Result) => Result,
  sample?: object,
): BoundLedger {
  /** An id that `open` has returned as a number is given back as it was. */
  const fieldsOf = (account: AccountId) => ({ currency: CURRENCY, account: account as string });
  return {
    open: async (account, funds) => onClock(() => ledger.open({ ...setting, ...fieldsOf(account), funds })),
    balance: async (account) => onClock(() => ledger.balance({ ...setting, ...fieldsOf(account) })),
    act(account, amount) {
      const fields = { amount, ...fieldsOf(account) };
      return ledger.act === undefined ? { ...sample, ...fields } : ledger.act(fields);
    },
  };
}

const LIST_BY_ID = '"list" needs the id from a response, which may be lost: let it find the holds of {order}';

export function listing({ file }: Source, connection: Connection, database?: HooksDatabase): Listing | undefined {
  const list = file?.own && routeOf(file.own, 'list');
  if (list === undefined) return undefined;
  const isIdFromResponse = file?.own?.routes.some((route) => isFirst(route.verb) && !needsId(route)) === true;
  const isOnlyRecord = file?.binding !== undefined && file.spec.services.length === 0;
  if (isOnlyRecord && needsId(list) && isIdFromResponse)
    return () => Promise.reject(new CouldNotRun('adapter', LIST_BY_ID));
  const itemsOf = async (call: HookCall): Promise<readonly unknown[]> => {
    const base = await connection.start();
    if (file?.binding !== undefined) return new Routes(file.binding, base, call, timeoutSignal(LIMIT_MS)).items();
    const values = (name: string) => (name === 'order' ? keyOf(call) : undefined);
    const text = await responseTo(list, values, connection, database);
    return itemsOfOrder(list, { text, json: jsonIn(text) }, values);
  };
  return async (call) => {
    const items = await itemsOf(call).catch((error: Error) => {
      throw new CouldNotRun('target', `"list" failed: ${error.message}`);
    });
    const count = (state: string): number => items.filter((item) => stateIn(list, item) === state).length;
    return {
      held: list.held === undefined ? undefined : count('held'),
      posted: count('stands'),
      gone: count('gone'),
      items: items.filter((item) => stateIn(list, item) !== 'gone'),
    };
  };
}
