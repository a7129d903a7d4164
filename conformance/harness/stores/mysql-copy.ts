/** MySQL has no templates, so each object of a database is made again, under the settings with which it was made. */
import { isObject } from '../../io/values.ts';
import type { Link } from './engine.ts';

export const UNCHECKED =
  "set foreign_key_checks = 0, sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES', time_zone = '+00:00'";
const REMEMBERED = ['sql_mode', 'time_zone', 'character_set_client', 'collation_connection'];

export const quoted = (name: unknown): string => `\`${String(name).replaceAll('`', '``')}\``;

/** Triggers come after the rows, which must not fire them, and in the order in which they fire. */
const OBJECTS = `
  select field(table_type, 'VIEW') - field(table_type, 'SEQUENCE') as turn, table_type as kind, table_name as name
    from information_schema.tables where table_schema = database()
  union all select -2, routine_type, routine_name from information_schema.routines where routine_schema = database()
  union all select 2, 'EVENT', event_name from information_schema.events where event_schema = database()
  union all select 2 + action_order, 'TRIGGER', trigger_name from information_schema.triggers where trigger_schema = database()
  order by turn, kind, name`;

export async function copyRows(link: Link, from: string, to: string, period: readonly string[] = []): Promise<void> {
  const columns = await link.rows(`show columns from ${to}`);
  const stored = columns.filter(({ Extra }) => !/VIRTUAL|STORED/.test(String(Extra))).map(({ Field }) => quoted(Field));
  await link.rows(`insert into ${to} (${[...stored, ...period]}) select ${[...stored, ...period]} from ${from}`);
}

/** A server before MariaDB 10.11 lets nobody write history, and gets the present rows. */
async function copyHistory(link: Link, from: string, to: string, definition: string): Promise<void> {
  const [, period = 'row_start, row_end'] = /PERIOD FOR SYSTEM_TIME \((.*)\)/.exec(definition) ?? [];
  await link
    .rows('set system_versioning_insert_history = 1')
    .then(() => copyRows(link, `${from} for system_time all`, to, [period]))
    .catch(() => copyRows(link, from, to));
}

/** `link` is in the template, and of no use afterwards. */
export async function copyDatabase(link: Link, template: string, copy: string): Promise<void> {
  const described = async (kind: string, name: string) => {
    const [shown = {}] = await link.rows(`show create ${/TABLE|VERSIONED/.test(kind) ? 'table' : kind} ${name}`);
    const [, text] = Object.entries(shown).find(([column]) => /^(Create |SQL Original)/.test(column)) ?? [];
    return { kind, name, shown, text: String(text).replaceAll(template, copy) };
  };
  await link.rows(UNCHECKED);
  const database = await described('database', template);
  const [{ collation } = {}] = await link.rows('select @@collation_database as collation');
  const left: (typeof database)[] = [];
  for (const { kind, name } of await link.rows(OBJECTS)) left.push(await described(String(kind), quoted(name)));
  await link.rows(database.text);
  await link.rows(`use ${copy}`);
  const make = async ({ kind, name, shown, text }: typeof database) => {
    const settings = REMEMBERED.filter((each) => each in shown).map((each) => `${each} = '${shown[each]}'`);
    const { 'Database Collation': then = collation } = shown;
    await link.rows([UNCHECKED, 'names utf8mb4', ...settings].join(', '));
    if (then !== collation) await link.rows(`alter database ${copy} collate ${then}`);
    await link.rows(text);
    if (then !== collation) await link.rows(`alter database ${copy} collate ${collation}`);
    if (/TABLE|SEQUENCE/.test(kind)) await copyRows(link, `${template}.${name}`, name);
    if (/VERSIONED/.test(kind)) await copyHistory(link, `${template}.${name}`, name, text);
  };
  /** A view that needs another one goes to the end of the line. */
  for (let [next, failures] = [left.shift(), 0]; next !== undefined; next = left.shift()) {
    try {
      await make(next);
      failures = 0;
    } catch (error) {
      if (next.kind !== 'VIEW' || ++failures > left.length)
        throw new Error(`${next.name} cannot be copied: ${isObject(error) ? error.message : error}`);
      left.push(next);
    }
  }
}
