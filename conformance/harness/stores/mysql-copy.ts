/**
 * Copies a MySQL database with its tables, rows, views, routines, events and triggers, so that each run of the program starts from the same data. MySQL has
 * no template databases, so each object is created again, under the settings with which it was first created.
 */
import { isObject } from '../../io/values.ts';
import type { HarnessConnection } from './engine.ts';

/** Under these settings, rows can be copied in any order, and keep their ids of 0, their invalid dates and their timestamps. */
export const DISABLE_ROW_CHECKS_SQL =
  "set foreign_key_checks = 0, sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES', time_zone = '+00:00'";
/** A routine, a view, an event or a trigger keeps some of these from its creation, and `show create` has a column for each. */
const SETTINGS_AT_CREATION = ['sql_mode', 'time_zone', 'character_set_client', 'collation_connection'];

export const quoted = (name: unknown): string => `\`${String(name).replaceAll('`', '``')}\``;

/**
 * The objects of a database, in the order in which they are made. `field(a, b)` is 1 if the two are equal, and otherwise 0.
 *
 *   stage   -2         -1          0                      1       2        3 and more
 *           routines   sequences   tables and their rows  views   events   triggers
 *
 * Triggers come after the rows, which must not fire them, and in the order in which they fire.
 */
const OBJECTS = `
  select field(table_type, 'VIEW') - field(table_type, 'SEQUENCE') as stage, table_type as kind, table_name as name
    from information_schema.tables where table_schema = database()
  union all select -2, routine_type, routine_name from information_schema.routines where routine_schema = database()
  union all select 2, 'EVENT', event_name from information_schema.events where event_schema = database()
  union all select 2 + action_order, 'TRIGGER', trigger_name from information_schema.triggers where trigger_schema = database()
  order by stage, kind, name`;

/** Copies all rows, without generated columns, which the server computes. `period` has the further columns that `copyHistory` needs. */
export async function copyRows(
  link: HarnessConnection,
  from: string,
  to: string,
  period: readonly string[] = [],
): Promise<void> {
  const columns = await link.rows(`show columns from ${to}`);
  const stored = columns.filter(({ Extra }) => !/VIRTUAL|STORED/.test(String(Extra))).map(({ Field }) => quoted(Field));
  const list = [...stored, ...period].join(',');
  await link.rows(`insert into ${to} (${list}) select ${list} from ${from}`);
}

/**
 * A system-versioned table keeps the old versions of its rows (its history), each with two columns that say when it was valid (its
 * period). A server before MariaDB 10.11 lets nobody write history, and gets the present rows.
 */
async function copyHistory(link: HarnessConnection, from: string, to: string, definition: string): Promise<void> {
  const [, period = 'row_start, row_end'] = /PERIOD FOR SYSTEM_TIME \((.*)\)/.exec(definition) ?? [];
  await link
    .rows('set system_versioning_insert_history = 1')
    .then(() => copyRows(link, `${from} for system_time all`, to, [period]))
    .catch(() => copyRows(link, from, to));
}

/** An object of the template. */
interface Definition {
  /** As `OBJECTS` gives it, such as `BASE TABLE`, `SYSTEM VERSIONED` or `VIEW`. */
  readonly kind: string;
  readonly name: string;
  /** The row of `show create`. */
  readonly shown: Readonly<Record<string, unknown>>;
  /** The statement that makes the object in the copy. */
  readonly text: string;
}

/** `link` must be connected to the template. This changes its settings and its database, so close it afterwards. */
export async function copyDatabase(link: HarnessConnection, template: string, copy: string): Promise<void> {
  const readDefinition = async (kind: string, name: string): Promise<Definition> => {
    const [shown = {}] = await link.rows(`show create ${/TABLE|VERSIONED/.test(kind) ? 'table' : kind} ${name}`);
    const [, text] = Object.entries(shown).find(([column]) => /^(Create |SQL Original)/.test(column)) ?? [];
    return { kind, name, shown, text: String(text).replaceAll(template, copy) };
  };
  await link.rows(DISABLE_ROW_CHECKS_SQL);
  const database = await readDefinition('database', template);
  const [{ collation } = {}] = await link.rows('select @@collation_database as collation');
  const objects: Definition[] = [];
  for (const { kind, name } of await link.rows(OBJECTS)) objects.push(await readDefinition(String(kind), quoted(name)));
  await link.rows(database.text);
  await link.rows(`use ${copy}`);
  await makeAll(objects, async ({ kind, name, shown, text }) => {
    const settings = SETTINGS_AT_CREATION.filter((each) => each in shown).map((each) => `${each} = '${shown[each]}'`);
    await link.rows([DISABLE_ROW_CHECKS_SQL, 'names utf8mb4', ...settings].join(', '));
    /** A routine, an event or a trigger also keeps the collation that its database had, so the copy gets that one for a moment. */
    const { 'Database Collation': collationAtCreation = collation } = shown;
    const hasOtherCollation = collationAtCreation !== collation;
    if (hasOtherCollation) await link.rows(`alter database ${copy} collate ${collationAtCreation}`);
    await link.rows(text);
    if (hasOtherCollation) await link.rows(`alter database ${copy} collate ${collation}`);
    if (/TABLE|SEQUENCE/.test(kind)) await copyRows(link, `${template}.${name}`, name);
    if (/VERSIONED/.test(kind)) await copyHistory(link, `${template}.${name}`, name, text);
  });
}

/** A view that fails may need a later one, so it goes to the end of the queue, until all that are left have failed in a row. */
async function makeAll(objects: readonly Definition[], make: (object: Definition) => Promise<void>): Promise<void> {
  const queue = [...objects];
  let failuresInRow = 0;
  for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
    try {
      await make(next);
      failuresInRow = 0;
    } catch (error) {
      failuresInRow++;
      if (next.kind !== 'VIEW' || failuresInRow > queue.length)
        throw new Error(`${next.name} cannot be copied: ${isObject(error) ? error.message : error}`);
      queue.push(next);
    }
  }
}
