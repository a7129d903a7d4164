/**
 * Which statements change the server or one of its logins. A statement passes only if its verb, and the kind of object that it
 * makes or changes, are known to stay in one database. What a routine or a string holds may be prose or a part of a statement, so
 * there only that is refused which is known to reach further.
 */
import type { DatabaseKind } from '../effects-file/flow-schema.ts';
import { TOKEN } from './statements.ts';

export interface Surroundings {
  readonly kind: DatabaseKind;
  /** The copy. */
  readonly own: string;
  /** The logins that must stay as they are. `all` if the server does not list them. */
  readonly logins: readonly string[] | 'all';
}

/**
 * A statement in small letters, with single spaces and without comments. The quoted name or string at place N of `quoted` stands
 * as `§N`, so that nothing in it is taken for a keyword.
 */
interface Statement extends Surroundings {
  readonly code: string;
  readonly quoted: readonly string[];
}

const setOf = (words: string): ReadonlySet<string> => new Set(words.split(/\s+/));

/** With those of MySQL's compound statements, since a semicolon does not end the routine that has them. */
const LOCAL_VERBS =
  setOf(`abort analyse analyze begin call case check checkpoint checksum close cluster commit copy deallocate
  declare delete desc describe discard do else elseif end execute explain fetch for get handler help if import insert iterate kill
  leave listen load lock loop merge move notify open optimize prepare refresh reindex release repair repeat replace resignal return
  rollback savepoint select set show signal start table truncate unlisten unlock until update use vacuum values when while with xa`);

/** `database` is here because `trespass.ts` judges it by its name. */
const LOCAL_KINDS =
  setOf(`access aggregate cast collation column constraint conversion database domain event extension foreign
  function index language large operator package policy prepare privileges procedure publication routine rule schema sequence
  statistics table tables text transform trigger type view`);
const LOGIN_KINDS = setOf('role user group');
const SERVER_KINDS = setOf('system tablespace server subscription instance resource logfile parameter');

/** Verbs that stay in one database, except in these forms. */
const WIDE_FORMS: Readonly<Record<DatabaseKind, RegExp>> = {
  postgres: new RegExp(
    [
      String.raw`\bdatabase \S+ rename\b`,
      String.raw`\bdblink\w*(?= \()`,
      String.raw`^copy(?=.* (to §|(to|from) program\b))`,
      String.raw`\b(update|delete from|into|truncate( table)?)( only)? (pg_catalog\.)?pg_(database|auth\w+|db_role_setting|tablespace|sh(depend|description|seclabel)|parameter_acl|subscription)\b`,
      String.raw`\b(lo_export|pg_(reload_conf|promote|rotate_logfile|wal_replay_\w+|backup_st\w+|stat_reset_shared|stat_statements_reset|file_(write|rename|unlink)|\w*replication_(slot|origin_create|origin_drop)))(?= \()`,
      String.raw`\bpg_terminate_backend(?=.*datname(?!.*current_database))`,
    ].join('|'),
  ),
  mysql: new RegExp(
    [
      String.raw`^set (?:.*, )?(?<named>(global|persist|persist_only) [\w§]+|@@(global|persist|persist_only)\.\S+(?= :?=))`,
      String.raw`^(shutdown|(un)?install (plugin|soname|component)|purge (binary|master)|change (master|replication))\b`,
      String.raw`^(start|stop|reset) (master|slave|replica|all|persist|binary|group_replication)\b`,
      String.raw`^flush(?! (local |no_write_to_binlog )?(privileges|tables?)\b)|^flush(?=.* with read lock)`,
      String.raw`\binto (outfile|dumpfile)\b|\bsoname(?= §)`,
    ].join('|'),
  ),
};
const ALSO_LOCAL: Readonly<Record<DatabaseKind, string>> = { postgres: 'reset', mysql: 'flush' };

/** Words that stand for logins without naming one. */
const NO_NAME = /^(all|public|user|(current|session|system)_(user|role))$/;
/** PostgreSQL cuts a longer name off. */
const MAX_NAME = 63;
/** Its strings may be statements. */
const DYNAMIC = /\b(execute|prepare)\b|(^|; )(do|set @\w+|create (\S+ ){0,8}(function|procedure|trigger|event))\b/;
/** In a routine, a statement may begin after each of these. */
const STATEMENT_START = /;|\b(?:begin(?: not atomic| atomic)?|then|else|loop|repeat|do|each row)\b/;
const MAX_DEPTH = 4;

/** What the statements of the text reach, in a few words; undefined if they stay in the copy. */
export function serverChangeIn(text: string, surroundings: Surroundings, depth = 0): string | undefined {
  const quoted: string[] = [];
  const code = codeOf(text, surroundings.kind, quoted);
  const reachOfEach = (parts: readonly string[], isStrict: boolean) =>
    firstOf(parts, (part) => reachOf({ ...surroundings, code: part.trim(), quoted }, isStrict));
  const reached = depth === 0 ? reachOfEach(code.split(';'), true) : undefined;
  if (reached !== undefined || (depth === 0 && !DYNAMIC.test(code))) return reached;
  const strings = depth === MAX_DEPTH ? [] : stringsIn(code, quoted);
  return (
    reachOfEach(code.split(STATEMENT_START), false) ??
    firstOf(strings, (string) => serverChangeIn(string, surroundings, depth + 1))
  );
}

function firstOf(texts: readonly string[], find: (text: string) => string | undefined): string | undefined {
  for (const text of texts) {
    const found = find(text);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Adds the names and strings of the text to `quoted`. */
function codeOf(text: string, kind: DatabaseKind, quoted: string[]): string {
  const code = text.replaceAll('§', '?').replace(TOKEN[kind], (whole: string, name?: string, value?: string) => {
    /** MySQL runs what a comment with a version holds. A dump of MariaDB begins with one for a version that no server has. */
    if (kind === 'mysql' && /^\/\*M?!(?!999999)/.test(whole))
      return ` ${codeOf(whole.replace(/^\/\*M?!\d*|\*\/$/g, ''), kind, quoted)} `;
    if (name === undefined && value === undefined) return ' ';
    if (/^\$?\d/.test(whole)) return whole;
    /** A quoted name of the catalog is that name. */
    if (name !== undefined && /^.pg_\w+.$/.test(name)) return ` ${name.slice(1, -1)} `;
    return ` §${quoted.push(unquoted(whole)) - 1} `;
  });
  return code
    .toLowerCase()
    .replace(/[(),;]|:?=|\|\|/g, ' $& ')
    .replace(/\s+/g, ' ')
    .replace(/ ?\. ?/g, '.')
    .replace(/ @ (?=§)/g, '@')
    .trim();
}

function unquoted(token: string): string {
  const [opening = '', tag] = /^(\$\w*\$)|^e?./i.exec(token) ?? [];
  if (tag !== undefined) return token.slice(tag.length, -tag.length);
  const quote = opening.slice(-1);
  return token
    .slice(opening.length, -1)
    .replaceAll(quote + quote, quote)
    .replace(/\\(['"])/g, '$1');
}

/** Strings that are joined count as one. What is computed between or behind them stands as `%s`. */
function stringsIn(code: string, quoted: readonly string[]): readonly string[] {
  const joined = /concat \( §\d+(?: , [^ ,()]+)*(?: , (?=\S))?|§\d+(?: \|\| [^ ,();]+(?: \( [^()]*\))?)*/g;
  return (code.match(joined) ?? []).map((expression) =>
    expression
      .replace(/^concat \( /, '')
      .split(expression.startsWith('concat') ? ' , ' : ' || ')
      .map((part) => (/^§\d+$/.test(part) ? quoted[Number(part.slice(1))] : '%s'))
      .join(''),
  );
}

const wholeServer = (words: string): string => `the whole server (${words.replace(/[^\w @.]/g, '?')})`;

/** `pg_stat_activity` lists the sessions of the whole server, unless the statement asks for those of its own database. */
const endsSessionsEverywhere = (code: string): boolean =>
  /\bpg_(terminate|cancel)_backend\b/.test(code) &&
  /\bpg_stat_activity\b/.test(code) &&
  !/\bcurrent_(database|catalog)\b/.test(code);

/** `isStrict`: a statement of an unknown kind is refused. */
function reachOf(statement: Statement, isStrict: boolean): string | undefined {
  const { kind } = statement;
  const code = statement.code.replace(/^(\( |\w+ ?: ?|set statement .*? for )+/, '');
  const wide = WIDE_FORMS[kind].exec(code);
  if (wide !== null) return wholeServer(wide.groups?.named ?? wide[0]);
  if (kind === 'postgres' && endsSessionsEverywhere(code)) return wholeServer('the sessions of all databases');
  const [verb = ''] = /^\w*/.exec(code) ?? [];
  if (verb === 'grant' || verb === 'revoke') return reachOfRights({ ...statement, code }, isStrict);
  if (/^(create|alter|drop|rename|comment|security|reassign)$/.test(verb))
    return reachOfDefinition({ ...statement, code }, verb, isStrict);
  if (kind === 'mysql' && /^set (.* , )?(password|default role)\b/.test(code))
    return firstKept(/ for (.*)/.exec(code)?.[1] ?? 'current_user', statement);
  const isKnown = code === '' || LOCAL_VERBS.has(verb) || verb === ALSO_LOCAL[kind];
  return isKnown || !isStrict ? undefined : wholeServer(`${verb || '?'} is not known to stay in the copy`);
}

function reachOfDefinition(statement: Statement, verb: string, isStrict: boolean): string | undefined {
  const words = statement.code.replace(/ definer = \S+( \( \))?/, '').split(' ');
  const isKind = (word: string) =>
    word === 'owned' || [LOCAL_KINDS, LOGIN_KINDS, SERVER_KINDS].some((kinds) => kinds.has(word));
  const place = words.findIndex(isKind);
  const objectKind = words[place] ?? '';
  const isHead = words.slice(1, place).every((word) => /^(or|replace|on|label|for|undo|§\d+)$/.test(word));
  if (place < 0 || (!isHead && !LOCAL_KINDS.has(objectKind)))
    return isStrict ? wholeServer(`${words.slice(0, 2).join(' ')} is not known to stay in the copy`) : undefined;
  const rest = words
    .slice(place + 1)
    .join(' ')
    .replace(/^if (not )?exists /, '');
  if (LOCAL_KINDS.has(objectKind) || /^mapping (if (not )?exists )?for /.test(rest)) return undefined;
  if (SERVER_KINDS.has(objectKind)) return wholeServer(`${verb} ${objectKind}`);
  if (objectKind === 'owned') return firstKept(rest.replace(/^by /, ''), statement);
  /** The name of that database is judged by `trespass.ts`. */
  if (verb === 'alter' && /^\S+ in database /.test(rest)) return undefined;
  const isNew = verb === 'create' && !statement.code.startsWith('create or replace');
  /** These become members of the role, or cease to be. */
  const members = [...rest.matchAll(/(?<! in) (?:role|admin|user) (\S+(?: , \S+)*)/g)].map(([, names = '']) => names);
  const changed = [...(isNew ? [] : [rest]), ...(statement.kind === 'postgres' ? members : [])];
  return firstOf(changed, (names) => firstKept(statement.kind === 'postgres' ? listAt(names) : names, statement));
}

/** In PostgreSQL a later comma belongs to the value of a setting. */
const listAt = (code: string): string => /^\S*( , \S+)*/.exec(code)?.[0] ?? '';

/** Rights on what is in the copy go with it. All others, and memberships, stay with the login. */
function reachOfRights(statement: Statement, isStrict: boolean): string | undefined {
  const { code, kind, own } = statement;
  const [, rights, grantees = ''] = /^(?:grant (.*?) to|revoke (.*?) from) (.*)/.exec(code)?.filter(Boolean) ?? [];
  if (rights === undefined) return isStrict ? wholeServer('a grant that cannot be read') : undefined;
  const [, target] = /(?:^| )on (?:(?:table|function|procedure) )?(\S+)/.exec(rights) ?? [];
  const [database = '', table] = target?.split('.') ?? [];
  const isLocal =
    kind === 'postgres'
      ? !/^(tablespace|parameter)$/.test(database)
      : !/^proxy /.test(rights) && (table === undefined || nameOf(database, statement).replaceAll('\\', '') === own);
  const changesAccount = kind === 'mysql' && / (identified|require|max_\w+)\b/.test(grantees);
  if (target !== undefined && isLocal && !changesAccount) return undefined;
  return firstKept(grantees.replace(/^group /, ''), statement);
}

const nameOf = (word: string, { quoted }: Statement): string =>
  word.replace(/§(\d+)/, (_, place: string) => quoted[Number(place)] ?? '').toLowerCase();

/** The first login of a list that is not plainly a new one. */
function firstKept(list: string, statement: Statement): string | undefined {
  const { logins } = statement;
  const words = list.split(' , ').map((item) => item.split(/[ @]/, 1)[0] ?? '');
  return firstOf(words, (word) => {
    const name = nameOf(word, statement);
    const isNamed = /^(§\d+|[a-z_][\w$]*)$/.test(word) && !NO_NAME.test(name) && !/^$|%/.test(name);
    if (!isNamed) return `logins that exist (${name.replace(/[^\w-]/g, '?') || '?'})`;
    const isKept =
      logins === 'all' ||
      logins.some((each) => each.toLowerCase() === name.slice(0, MAX_NAME) || each.toLowerCase() === name);
    return isKept ? `the login ${name.replace(/[^\w-]/g, '?')}, which was there before` : undefined;
  });
}
