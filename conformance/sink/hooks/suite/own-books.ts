/** What an effects file says of a program's own books: how they are set up, and how they are read. */

import { needsId } from '../../../../effects/drivers/client-order.ts';
import { itemsOfOrder } from '../../../../effects/drivers/items.ts';
import { databasesOf, isFirst, type Route, routeOf } from '../../../../effects/file/spec.ts';
import { isNothing, oneLine } from '../../../../effects/history/records.ts';
import { timeoutSignal, within } from '../../../../io/clock.ts';
import { CouldNotRun } from '../../../../io/could-not-run.ts';
import { MAX_OUTPUT, Process } from '../../../../io/launch/process.ts';
import { stateIn } from '../../../../io/listing.ts';
import { Disk } from '../../../../io/power/disk.ts';
import { filledText, jsonIn, type Values } from '../../../../io/values.ts';
import type { Connection } from '../../../../kit/hooks/open.ts';
import { Routes } from '../../../../kit/hooks/routes.ts';
import type { HookCall } from '../../../../kit/sink/hooks.ts';
import { keyOf } from '../../../../kit/sink/provider-key.ts';
import { excerpt } from '../../../../model/excerpt.ts';
import type { Source } from '../file.ts';
import type { HooksDatabase } from './database.ts';
import type { Count } from './history.ts';

export type Listing = (call: HookCall) => Promise<Count>;

/** What the first invariant that is broken has found. */
export type Audit = () => Promise<string | undefined>;

const LIMIT_MS = 30_000;
/** The migrations of a real application take minutes. */
const MIGRATION_MS = 300_000;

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

/** Adds the option `always` of a test, which throws or returns false if the books are wrong. */
export function withInvariant(audit: Audit | undefined, always: (() => unknown) | undefined): Audit | undefined {
  if (always === undefined) return audit;
  return async () => {
    try {
      if ((await always()) === false) return '"always" returns false';
    } catch (error) {
      return `"always" throws: ${Object(error).message ?? error}`;
    }
    return audit?.();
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
