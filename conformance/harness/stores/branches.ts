/**
 * Reads the statements of two-phase commit in SQL, so that the harness can match a prepare with its later commit. A *branch* is what `PREPARE TRANSACTION` or
 * `XA PREPARE` has made durable, and what a later statement, perhaps on another connection, commits or rolls back. The branch is named by its *xid*, as
 * `'tx-7'` in `XA COMMIT 'tx-7'`.
 */
import { hash } from 'node:crypto';
import type { Branch } from '../events/events.ts';

/** Its groups are `prepare`, the `commit` or `rollback` of PostgreSQL, and the verb of XA. `VERB_AND_XID` adds the xid as group 4. */
const VERB = /\b(?:(prepare)\s+transaction|(commit|rollback)\s+prepared|xa\s+(start|begin|prepare|commit|rollback))\b/i;
const LITERAL = /[xe]?(?:'(?:[^'\\]|\\.)*')+|"(?:[^"\\]|\\.)*"|0x[\da-f]*|\d+/gi;
/** An xid of XA has up to three parts: the global id, the branch qualifier and a format. */
const VERB_AND_XID = new RegExp(
  `${VERB.source}\\s*((?:${LITERAL.source})(?:\\s*,\\s*(?:${LITERAL.source})){0,2})`,
  'i',
);

/** Returns what the statement does to a branch. Of several such statements in one text, the last counts. `shape` is the SQL without comments and strings. */
export function branchStepOf(shape: string): Branch['step'] | undefined {
  const [, prepare, decision, ofXa] = [...shape.matchAll(new RegExp(VERB, 'gi'))].at(-1) ?? [];
  return (prepare ?? decision ?? ofXa)?.toLowerCase().replace('begin', 'start') as Branch['step'] | undefined;
}

/** Returns the xid as the statement spells it, if the xid consists only of literals. */
export const xidIn = (text: string): string | undefined => VERB_AND_XID.exec(text)?.[4];

// The escapes of a string in MySQL, by the character after the backslash.
const ESCAPED: Readonly<Record<string, string>> = { 0: '\0', b: '\b', n: '\n', r: '\r', t: '\t', Z: '\x1a' };
const QUOTED = /(x?)((?:'(?:[^'\\]|\\.)*')+)/gis;
const XA_WITH_STRINGS = new RegExp(`\\bxa\\s+\\w+(?:[\\s,]*(?:_binary\\s*)?${QUOTED.source}){1,2}`, 'gis');

/** Decodes a query of MySQL. An xid may be any bytes, which UTF-8 would garble, so its strings are rewritten in hexadecimal. */
export function textWithExactXids(query: Buffer): string {
  const inHex = (literal: string, hexPrefix: string, quoted: string) => {
    if (hexPrefix !== '' || /^'[\w .:-]*'$/.test(quoted)) return literal;
    const bytes = quoted.slice(1, -1).replace(/''|\\(.)/gs, (_, escaped = "'") => ESCAPED[escaped] ?? escaped);
    return `0x${Buffer.from(bytes, 'latin1').toString('hex')}`;
  };
  const raw = query.toString('latin1');
  if (!/^\s*(\/\*.*?\*\/\s*)?xa\s/i.test(raw)) return query.toString();
  const exact = raw.replace(XA_WITH_STRINGS, (step) =>
    step.replace(QUOTED, inHex).replace(/_binary\s*(?=0x|x?')/gi, ''),
  );
  return Buffer.from(exact, 'latin1').toString();
}

function bytesOf(literal: string): Buffer {
  const [, hex] = /^(?:0x|x')([\da-f]*)'?$/i.exec(literal) ?? [];
  return hex === undefined ? Buffer.from(literal.replace(/^e?['"]|['"]$/gi, '')) : Buffer.from(hex, 'hex');
}

/** Hashes the first `partCount` parts of the xid. */
function digestOf(xid: string, partCount: number): string {
  const parts = (xid.match(LITERAL) ?? []).slice(0, partCount).map(bytesOf);
  return hash('sha256', Buffer.concat(parts)).slice(0, 16);
}

/** Returns an id that is equal for two spellings of one xid, since a recovery may write in hexadecimal what was prepared as text. */
export const branchIdOf = (xid: string): string => digestOf(xid, 2);

/** Returns an id that is equal for all branches of one XA transaction. */
export const transactionIdOf = (xid: string): string => digestOf(xid, 1);
