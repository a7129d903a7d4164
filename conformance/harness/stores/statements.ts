/** Statements as fault points: a name that is the same in every run, and the faults that can make a difference there. */
import { createHash } from 'node:crypto';
import type { DatabaseKind } from '../effects-file/flow-schema.ts';
import type { StatementKind } from '../events/events.ts';

const MAX_NAME = 72;
/** A quoted name, a comment, or a value. The two dialects quote differently. */
export const TOKEN: Readonly<Record<DatabaseKind, RegExp>> = {
  postgres:
    /("[^"]*")|--.*|\/\*[\s\S]*?\*\/|(\bE'[^'\\]*(?:(?:''|\\[\s\S])[^'\\]*)*'|(?:'[^']*')+|\$\d+|\$(\w*)\$[\s\S]*?\$\3\$|\b\d+(?:\.\d+)?\b)/gi,
  mysql:
    /(`[^`]*`)|(?:--\s|#).*|\/\*[\s\S]*?\*\/|((?:'[^'\\]*(?:\\[\s\S][^'\\]*)*')+|(?:"[^"\\]*(?:\\[\s\S][^"\\]*)*")+|\b(?:0x[\da-f]+|\d+(?:\.\d+)?)\b)/gi,
};
/** What drivers put before a statement: a time limit, or a cursor whose name is new each time. */
const WRAPPER = /^ ?(set statement .*?|declare .*? cursor\b.*?) for /i;

/** Without its comments and values, which may be secret and differ from run to run. */
export const shapeOf = (text: string, dialect: DatabaseKind = 'postgres'): string =>
  text
    .replace(TOKEN[dialect], (_, name?: string, value?: string) => name ?? (value === undefined ? ' ' : '?'))
    .replace(/\s+/g, ' ')
    .replace(WRAPPER, '')
    .replace(/\?(?: ?, ?\?)+/g, '?')
    .replace(/^ |[ ;]+$/g, '');

/** The list of columns says little, so a long statement loses that first. */
export function nameOf(shape: string): string {
  if (shape.length <= MAX_NAME) return shape;
  const digest = createHash('sha256').update(shape).digest('hex').slice(0, 6);
  return `${shape.replace(/^(select) .*? (?<!extract\(\S+ )(from )/i, '$1 … $2').slice(0, MAX_NAME)}… (${digest})`;
}

export type Kind = StatementKind;

const UPKEEP =
  /^($|(begin(?! not atomic)|start transaction|xa (start|begin|end)|rollback|savepoint|release|set|show|reset|use|discard|deallocate|listen|unlisten|fetch|close)\b|select (\?|(pg_catalog\.)?version\(\)|@@)(?!.*\bfrom\b))/i;
/** A driver looks up types and columns. */
const CATALOG =
  /^(select|with)\b(?!.*\b(insert|update|delete)\b).*\b(from|join) [("`]*(pg_(catalog|type|class|attribute|index)|information_schema)\b/i;
/** A select may call a function that writes, unless it begins with a table. */
const READ = /^select (?!.*\binto [^@]).*? from [\w."`]+(?![\w."`]| ?\()/i;
/** What makes a statement that begins with `with` more than a read. */
const WRITING = /\b(into|(?<!(for|key) )update|delete)\b|\bfrom [\w."`]+ ?\(/i;
const isRead = (part: string): boolean =>
  /^xa recover\b/i.test(part) || READ.test(WRITING.test(part) ? part : part.replace(/^with .*?(?=\bselect )/i, ''));
/** The functions of the server itself that change something. */
const ACTING = /\b(pg_(try_)?advisory\w+|(get|release)_lock|nextval|setval|pg_notify) ?\(/i;

/** The names, in small letters, of the program's own functions that may write. A table with a trigger is there as `trigger on NAME`. */
export type Routines = ReadonlySet<string>;

const partsOf = (shape: string): readonly string[] => shape.split(/ ?; ?/);
const callsRoutine = (shape: string, routines: Routines): boolean =>
  [...shape.matchAll(/\b(\w+)["`]? ?\(/g)].some(([, name = '']) => routines.has(name.toLowerCase()));

export function kindOf(shape: string, routines: Routines = new Set()): Kind {
  const isActing = ACTING.test(shape) || callsRoutine(shape, routines);
  const parts = partsOf(shape).filter((part) => !UPKEEP.test(part) && !CATALOG.test(part));
  if (parts.some((part) => /^(commit|end)\b/i.test(part))) return 'commit';
  return isActing || !parts.every(isRead) ? 'write' : parts.length === 0 ? 'upkeep' : 'read';
}

/** Whether a write may check and act in one, as `insert … where not exists` does. A procedure may commit, so it is left out. */
export const isCompound = (shape: string, routines: Routines): boolean =>
  kindOf(shape, routines) === 'write' &&
  partsOf(shape).every((part) => /^(insert|update|delete|merge|execute|with|select)\b/i.test(part)) &&
  (/;|^(merge|execute)|^(?!select).*\b(select|join)\b|^update .* from /i.test(shape) ||
    callsRoutine(shape, routines) ||
    firesTrigger(shape, routines));

const firesTrigger = (shape: string, routines: Routines): boolean =>
  tablesOf(shape, 'write').names.some((table) => routines.has(`trigger on ${table}`));

/** Only these writes are known to stay inside their transaction. A procedure, a prepared text or DDL may commit it. */
export const staysInTransaction = (shape: string): boolean =>
  partsOf(shape).every((part) => /^\(*(insert|replace|update|delete|select|with|set|savepoint|release)\b/i.test(part));

export interface Tables {
  readonly isRead: boolean;
  /** Of a write, those that it writes; none if its text does not show them, as in the call of a function. */
  readonly names: string[];
}

const NAME = /(?:only |ignore |low_priority )*((?:"[^"]*"|`[^`]*`|[^\s"`(),;])+)/.source;
const NAMED = {
  read: new RegExp(`(?:\\b(?:from|join) |, ?)\\(*(?!\\(|select )${NAME}`, 'gi'),
  write: new RegExp(
    `\\b(?:into|(?<!(?:do|for|key) )update|delete from|^(?:lock|truncate|copy)(?: tables?)?) ${NAME}`,
    'gi',
  ),
};
/** In MySQL an update or a delete may write to every table that it joins. */
const JOINED = /(?:^|[;)] ?)(?:update (.*?) set |delete (?!from ).*? from (.*?)(?: where |$))/gi;
const LOCKING = /\bfor (no key |key )?(update|share)\b|\block in share mode\b/i;

/** A read that takes a lock counts as a write. A column may be taken for a table, which only keeps a fault. */
export function tablesOf(shape: string, kind: 'read' | 'write'): Tables {
  const text = kind === 'read' ? shape.slice(shape.search(/ from /i)) : shape;
  const joined = [...shape.matchAll(JOINED)].map(([, updated, deleted]) => `from ${updated ?? deleted}`).join(' ');
  const names = [...text.matchAll(NAMED[kind]), ...joined.matchAll(NAMED.read)].map(([, name = '']) =>
    name.replace(/.*\.|["`]/g, '').toLowerCase(),
  );
  return { isRead: kind === 'read' && !LOCKING.test(shape), names: [...new Set(names)] };
}

export type StatementFault =
  | 'kill-after'
  | 'reply-lost'
  | 'serialization-failure'
  | 'kill-before'
  | 'request-lost'
  | 'error-before';

/** What it has written outlasts a crash. */
export const isDurable = (kind: Kind, isInTransaction: boolean): boolean =>
  kind === 'commit' || (kind === 'write' && !isInTransaction);

/** A kill after a read, or inside a transaction, leaves the database as a kill at the point before it does. */
export function faultsAt(kind: Kind, isInTransaction: boolean, isPruned: boolean): readonly StatementFault[] {
  const mayConflict = isInTransaction && (kind !== 'read' || !isPruned);
  return [
    ...(isDurable(kind, isInTransaction) || !isPruned ? (['kill-after', 'reply-lost'] as const) : []),
    ...(mayConflict ? (['serialization-failure'] as const) : []),
    ...(isDurable(kind, isInTransaction) ? (['request-lost', 'error-before'] as const) : []),
  ];
}
