/**
 * Finds the statements that change the whole server or one of its logins. Each function returns the reach of such a statement,
 * such as `the whole server (alter system)`, or undefined if it is allowed. The patterns match the form of `NormalizedSql`, in which
 * brackets and commas have spaces around them, and `§N` stands for the quoted name or string number N:
 *
 *   text   COPY t(a,b) TO '/a/file'
 *   code   copy t ( a , b ) to §0
 *
 * test/conformance/harness/stores/trespass.test.ts has many allowed and refused statements.
 */
import type { DatabaseKind } from '../effects-file/flow-schema.ts';
import {
  type GuardScope,
  parseGrant,
  reachOfGrant,
  reachOfLoginDefinition,
  reachOfLogins,
  type ScopedStatement,
} from './login-changes.ts';
import { firstFound, type NormalizedSql, normalizeSql, stringsIn } from './sql-code.ts';

/**
 * A statement of the text itself must be known to stay in the copy. The body of a routine or a string may hold a fragment, or no
 * SQL at all, so there only a statement that is known to reach further is refused.
 */
type UnknownStatements = 'refuse' | 'allow';

const setOf = (words: string): ReadonlySet<string> => new Set(words.split(/\s+/));

/** Verbs that stay in one database. They include `if`, `while` and the like, which follow a semicolon in a routine of MySQL. */
const LOCAL_VERBS =
  setOf(`abort analyse analyze begin call case check checkpoint checksum close cluster commit copy deallocate
  declare delete desc describe discard do else elseif end execute explain fetch for get handler help if import insert iterate kill
  leave listen load lock loop merge move notify open optimize prepare refresh reindex release repair repeat replace resignal return
  rollback savepoint select set show signal start table truncate unlisten unlock until update use vacuum values when while with xa`);

/** Kinds of objects that lie in one database. `database` itself is here because `reach-beyond-copy.ts` checks its name. */
const LOCAL_KINDS =
  setOf(`access aggregate cast collation column constraint conversion database domain event extension foreign
  function index language large operator package policy prepare privileges procedure publication routine rule schema sequence
  statistics table tables text transform trigger type view`);
const LOGIN_KINDS = setOf('role user group');
const SERVER_KINDS = setOf('system tablespace server subscription instance resource logfile parameter');

/** Statements that reach the whole server, whatever their verb. The refusal quotes the match, or its group `named`. */
const SERVER_WIDE_FORMS: Readonly<Record<DatabaseKind, RegExp>> = {
  postgres: new RegExp(
    [
      // alter database a rename to b
      String.raw`\bdatabase \S+ rename\b`,
      // select dblink_exec ( … )
      String.raw`\bdblink\w*(?= \()`,
      // copy t to '/a/file', copy t from program '…'
      String.raw`^copy(?=.* (to §|(to|from) program\b))`,
      // update pg_database set …: a catalog that all databases share
      String.raw`\b(update|delete from|into|truncate( table)?)( only)? (pg_catalog\.)?pg_(database|auth\w+|db_role_setting|tablespace|sh(depend|description|seclabel)|parameter_acl|subscription)\b`,
      // select pg_reload_conf ( ): a function that administers the server
      String.raw`\b(lo_export|pg_(reload_conf|promote|rotate_logfile|wal_replay_\w+|backup_st\w+|stat_reset_shared|stat_statements_reset|file_(write|rename|unlink)|\w*replication_(slot|origin_create|origin_drop)))(?= \()`,
      // select pg_terminate_backend ( pid ) … where datname = 'shop'
      String.raw`\bpg_terminate_backend(?=.*datname(?!.*current_database))`,
    ].join('|'),
  ),
  mysql: new RegExp(
    [
      // set global max_connections = 1, set @@global.max_connections = 1
      String.raw`^set (?:.*, )?(?<named>(global|persist|persist_only) [\w§]+|@@(global|persist|persist_only)\.\S+(?= :?=))`,
      // install plugin …, purge binary logs …
      String.raw`^(shutdown|(un)?install (plugin|soname|component)|purge (binary|master)|change (master|replication))\b`,
      // stop replica, reset master
      String.raw`^(start|stop|reset) (master|slave|replica|all|persist|binary|group_replication)\b`,
      // flush logs, flush tables with read lock; but not flush privileges or flush tables
      String.raw`^flush(?! (local |no_write_to_binlog )?(privileges|tables?)\b)|^flush(?=.* with read lock)`,
      // select … into outfile '…', create function … soname '…'
      String.raw`\binto (outfile|dumpfile)\b|\bsoname(?= §)`,
    ].join('|'),
  ),
};
const LOCAL_VERB_OF_DIALECT: Readonly<Record<DatabaseKind, string>> = { postgres: 'reset', mysql: 'flush' };
const DEFINING_VERBS = setOf('create alter drop rename comment security reassign');

/** Code that has statements inside: `execute '…'`, `do $$ … $$`, `set @sql = '…'`, `create function …`. */
const EMBEDS_STATEMENTS =
  /\b(execute|prepare)\b|(^|; )(do|set @\w+|create (\S+ ){0,8}(function|procedure|trigger|event))\b/;
/** In a routine, a statement may begin after each of these. */
const BEFORE_EMBEDDED_STATEMENT = /;|\b(?:begin(?: not atomic| atomic)?|then|else|loop|repeat|do|each row)\b/;
/** Strings within strings are followed to this depth. */
const MAX_DEPTH = 4;
/** What may stand before the verb: a bracket, a label such as `again:`, or MariaDB's `set statement … for`. */
const BEFORE_VERB = /^(\( |\w+ ?: ?|set statement .*? for )+/;
/** What may stand between the verb and the kind of object: `create or replace user`, `security label for 'x' on role`. */
const BEFORE_KIND = /^(or|replace|on|label|for|undo|§\d+)$/;

/** Returns the reach of the first statement in the text that is not allowed, or undefined if all are. */
export function serverChangeIn(text: string, scope: GuardScope): string | undefined {
  const sql = normalizeSql(text, scope.kind);
  const reach = reachOfParts(sql, ';', scope, 'refuse');
  return reach ?? (EMBEDS_STATEMENTS.test(sql.code) ? reachOfEmbedded(sql, scope, 0) : undefined);
}

/** Checks the statements in the bodies of routines, and then each string as if it were SQL. */
function reachOfEmbedded(sql: NormalizedSql, scope: GuardScope, depth: number): string | undefined {
  const strings = depth === MAX_DEPTH ? [] : stringsIn(sql);
  return (
    reachOfParts(sql, BEFORE_EMBEDDED_STATEMENT, scope, 'allow') ??
    firstFound(strings, (string) => reachOfEmbedded(normalizeSql(string, scope.kind), scope, depth + 1))
  );
}

function reachOfParts(
  { code, quoted }: NormalizedSql,
  separator: string | RegExp,
  scope: GuardScope,
  unknown: UnknownStatements,
): string | undefined {
  return firstFound(code.split(separator), (part) =>
    reachOf({ ...scope, code: part.trim().replace(BEFORE_VERB, ''), quoted }, unknown),
  );
}

const wholeServer = (cause: string): string => `the whole server (${cause.replace(/[^\w @.]/g, '?')})`;

const reachOfUnknown = (cause: string, unknown: UnknownStatements): string | undefined =>
  unknown === 'refuse' ? wholeServer(cause) : undefined;

/** `pg_stat_activity` lists the sessions of the whole server, unless the statement asks for those of its own database. */
const endsSessionsEverywhere = (code: string): boolean =>
  /\bpg_(terminate|cancel)_backend\b/.test(code) &&
  /\bpg_stat_activity\b/.test(code) &&
  !/\bcurrent_(database|catalog)\b/.test(code);

function reachOf(statement: ScopedStatement, unknown: UnknownStatements): string | undefined {
  const { kind, code } = statement;
  const serverWide = SERVER_WIDE_FORMS[kind].exec(code);
  if (serverWide !== null) return wholeServer(serverWide.groups?.named ?? serverWide[0]);
  if (kind === 'postgres' && endsSessionsEverywhere(code)) return wholeServer('the sessions of all databases');
  const [verb = ''] = /^\w*/.exec(code) ?? [];
  if (verb === 'grant' || verb === 'revoke') {
    const grant = parseGrant(code);
    return grant ? reachOfGrant(statement, grant) : reachOfUnknown('a grant that cannot be read', unknown);
  }
  if (DEFINING_VERBS.has(verb)) return reachOfDefinition(statement, verb, unknown);
  /** `set password for ann = '…'` changes ann. Without `for`, it changes the login of the connection. */
  if (kind === 'mysql' && /^set (.* , )?(password|default role)\b/.test(code))
    return reachOfLogins(/ for (.*)/.exec(code)?.[1] ?? 'current_user', statement);
  const isLocal = code === '' || LOCAL_VERBS.has(verb) || verb === LOCAL_VERB_OF_DIALECT[kind];
  return isLocal ? undefined : reachOfUnknown(`${verb || '?'} is not known to stay in the copy`, unknown);
}

/** `owned` is that of `drop owned by ann` and `reassign owned by ann to bob`. */
const isObjectKind = (word: string): boolean =>
  word === 'owned' || [LOCAL_KINDS, LOGIN_KINDS, SERVER_KINDS].some((kinds) => kinds.has(word));

/** The first word that names a kind of object decides: `index` in `create unique index …`, `role` in `drop role if exists ann`. */
function reachOfDefinition(statement: ScopedStatement, verb: string, unknown: UnknownStatements): string | undefined {
  const words = statement.code.replace(/ definer = \S+( \( \))?/, '').split(' ');
  const kindIndex = words.findIndex(isObjectKind);
  const objectKind = words[kindIndex] ?? '';
  /** Any words may precede a local kind, since it has many modifiers: `unique`, `temporary`, `materialized` and so on. */
  if (LOCAL_KINDS.has(objectKind)) return undefined;
  /** The other kinds have few. After an unknown word, `role` or `server` may be only the name of an object of an unknown kind. */
  const isKindKnown = kindIndex >= 0 && words.slice(1, kindIndex).every((word) => BEFORE_KIND.test(word));
  if (!isKindKnown) return reachOfUnknown(`${words.slice(0, 2).join(' ')} is not known to stay in the copy`, unknown);
  const rest = words
    .slice(kindIndex + 1)
    .join(' ')
    .replace(/^if (not )?exists /, '');
  /** `create user mapping for ann …` makes an object in one database, and no user. */
  if (/^mapping (if (not )?exists )?for /.test(rest)) return undefined;
  if (SERVER_KINDS.has(objectKind)) return wholeServer(`${verb} ${objectKind}`);
  if (objectKind === 'owned') return reachOfLogins(rest.replace(/^by /, ''), statement);
  return reachOfLoginDefinition(statement, verb, rest);
}
