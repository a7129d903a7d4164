/** Statements as fault points: a name that is the same in every run, and the faults that can make a difference there. */
import { createHash } from 'node:crypto';

const MAX_NAME = 72;
const TOKEN = /("[^"]*"|`[^`]*`)|--.*|\/\*[\s\S]*?\*\/|('(?:[^']|'')*'|\$\d+|\b\d+(?:\.\d+)?\b)/g;

/** Without its comments and values, which may be secret and differ from run to run. */
export const shapeOf = (text: string): string =>
  text
    .replace(TOKEN, (_, name?: string, value?: string) => name ?? (value === undefined ? ' ' : '?'))
    .replace(/\s+/g, ' ')
    .replace(/\?(?: ?, ?\?)+/g, '?')
    .replace(/^ |[ ;]+$/g, '');

/** The list of columns says little, so a long statement loses that first. */
export function nameOf(shape: string): string {
  if (shape.length <= MAX_NAME) return shape;
  const digest = createHash('sha256').update(shape).digest('hex').slice(0, 6);
  return `${shape.replace(/^(select) .*? (?<!extract\(\S+ )(from )/i, '$1 … $2').slice(0, MAX_NAME)}… (${digest})`;
}

/** `upkeep`: drivers and pools send it when they like, and it changes no data. */
export type Kind = 'upkeep' | 'read' | 'write' | 'commit';

const UPKEEP =
  /^($|(begin|start transaction|rollback|savepoint|release|set|show|reset|use|discard|deallocate|listen|unlisten)\b|select (\?|version\(\)|@@)(?!.* from )|select .*\b(pg_catalog|pg_type|information_schema)\b)/i;
/** A select may call a function that writes, unless it begins with a table. */
const READ = /^select .*? from [\w."`]+(?![\w."`]| ?\()/i;

export function kindOf(shape: string): Kind {
  const parts = shape.split(/ ?; ?/).filter((part) => !UPKEEP.test(part));
  if (parts.some((part) => /^(commit|end)\b/i.test(part))) return 'commit';
  return parts.length === 0 ? 'upkeep' : parts.every((part) => READ.test(part)) ? 'read' : 'write';
}

export interface Tables {
  readonly isRead: boolean;
  /** Of a write, those that it writes; none if its text does not show them, as in the call of a function. */
  readonly names: string[];
}

const NAMED = {
  read: /(?:\b(?:from|join) |, ?)([\w."`]+)/gi,
  write: /\b(?:into|(?<!(?:do|for|key) )update|delete from|^lock(?: tables?)?) ([\w."`]+)/gi,
};
const LOCKING = /\bfor (no key |key )?(update|share)\b|\block in share mode\b/i;

/** A read that takes a lock counts as a write. A column may be taken for a table, which only keeps a fault. */
export function tablesOf(shape: string, kind: 'read' | 'write'): Tables {
  const text = kind === 'read' ? shape.slice(shape.search(/ from /i)) : shape;
  const names = [...text.matchAll(NAMED[kind])].map(([, name = '']) => name.replace(/.*\.|["`]/g, '').toLowerCase());
  return { isRead: kind === 'read' && !LOCKING.test(shape), names: [...new Set(names)] };
}

export type StatementFault = 'kill-after' | 'reply-lost' | 'serialization-failure';

/** A kill after a read, or inside a transaction, leaves the database as a kill at the point before it does. */
export function faultsAt(kind: Kind, isInTransaction: boolean, isPruned: boolean): readonly StatementFault[] {
  const isDurable = kind === 'commit' || (kind === 'write' && !isInTransaction);
  const mayConflict = isInTransaction && (kind !== 'read' || !isPruned);
  return [
    ...(isDurable || !isPruned ? (['kill-after', 'reply-lost'] as const) : []),
    ...(mayConflict ? (['serialization-failure'] as const) : []),
  ];
}
