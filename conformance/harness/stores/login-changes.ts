/**
 * Finds the SQL statements that change a login which the user's server already had. Each `reachOf…` returns the *reach* of such a statement, such as
 * `the login app, which was there before`, or undefined if the statement is allowed. The patterns match the form of `NormalizedSql`, in
 * which commas have spaces around them, and `§N` stands for the quoted name or string number N:
 *
 *   text   DROP USER 'Bob'@'%',ann
 *   code   drop user §0@§1 , ann
 */
import type { DatabaseKind } from '../effects-file/flow-schema.ts';
import { firstFound, type NormalizedSql, resolveQuotedName } from './sql-code.ts';

/** What a statement is checked against. */
export interface GuardScope {
  readonly kind: DatabaseKind;
  /** The name of the program's copy. */
  readonly copy: string;
  /** The logins that must stay as they are. `all` if the server does not list them. */
  readonly protectedLogins: readonly string[] | 'all';
}

export type ScopedStatement = GuardScope & NormalizedSql;

/** Words that stand for logins without naming one. */
const LOGIN_KEYWORD = /^(all|public|user|(current|session|system)_(user|role))$/;
/** PostgreSQL cuts a longer name off. */
const MAX_NAME_LENGTH = 63;

const printable = (name: string): string => name.replace(/[^\w-]/g, '?');

/** `list` is such as `§0@§1 identified by §2 , ann`. Each of its logins must be named outright, and must not be protected. */
export function reachOfLogins(list: string, statement: ScopedStatement): string | undefined {
  const { protectedLogins } = statement;
  const firstWords = list.split(' , ').map((item) => item.split(/[ @]/, 1)[0] ?? '');
  return firstFound(firstWords, (word) => {
    const name = resolveQuotedName(statement, word);
    const isIdentifier = /^(§\d+|[a-z_][\w$]*)$/.test(word);
    /** In a string that is run as SQL, `%s` or `%I` stands for a part that is filled in later: `format('drop role %I', name)`. */
    const isComputed = name === '' || name.includes('%');
    if (!isIdentifier || isComputed || LOGIN_KEYWORD.test(name)) return `logins that exist (${printable(name) || '?'})`;
    const spellings = [name, name.slice(0, MAX_NAME_LENGTH)];
    const isProtected =
      protectedLogins === 'all' || protectedLogins.some((login) => spellings.includes(login.toLowerCase()));
    return isProtected ? `the login ${printable(name)}, which was there before` : undefined;
  });
}

/** In `create role staff admin ann , bob`, ann and bob gain a membership. With `in role ann`, only the new role does. */
const MEMBERS = /(?<! in) (?:role|admin|user) (\S+(?: , \S+)*)/g;

/** Gives `ann , bob` for `ann , bob cascade`, and `ann` for `ann set search_path = a , b`. */
const leadingListOf = (code: string): string => /^\S*( , \S+)*/.exec(code)?.[0] ?? '';

/** For a statement that creates, alters, drops or renames a role or a user. `rest` is its code from the login's name on. */
export function reachOfLoginDefinition(statement: ScopedStatement, verb: string, rest: string): string | undefined {
  /** `alter role ann in database shop set …` holds in one database, whose name `reach-beyond-copy.ts` checks. */
  if (verb === 'alter' && /^\S+ in database /.test(rest)) return undefined;
  const isNewLogin = verb === 'create' && !statement.code.startsWith('create or replace');
  if (statement.kind === 'mysql') return isNewLogin ? undefined : reachOfLogins(rest, statement);
  const members = [...rest.matchAll(MEMBERS)].map(([, names = '']) => names);
  const changed = isNewLogin ? members : [rest, ...members];
  return firstFound(changed, (names) => reachOfLogins(leadingListOf(names), statement));
}

/** `grant select on orders to ann` has the rights `select on orders` and the grantees `ann`. */
export interface Grant {
  readonly rights: string;
  readonly grantees: string;
}

/** Also reads a `revoke`. Undefined if the code has neither form. */
export function parseGrant(code: string): Grant | undefined {
  const [, granted, revoked, grantees = ''] = /^(?:grant (.*?) to|revoke (.*?) from) (.*)/.exec(code) ?? [];
  const rights = granted ?? revoked;
  return rights === undefined ? undefined : { rights, grantees };
}

/** Rights on an object in the copy vanish with the copy. Any other right, and a membership (which has no `on`), changes the grantees. */
export function reachOfGrant(statement: ScopedStatement, { rights, grantees }: Grant): string | undefined {
  /** MySQL's `grant … to ann identified by 'x'` also sets a password. */
  const changesAccount = statement.kind === 'mysql' && / (identified|require|max_\w+)\b/.test(grantees);
  if (areRightsInCopy(statement, rights) && !changesAccount) return undefined;
  return reachOfLogins(grantees.replace(/^group /, ''), statement);
}

function areRightsInCopy(statement: ScopedStatement, rights: string): boolean {
  const [, object] = /(?:^| )on (?:(?:table|function|procedure) )?(\S+)/.exec(rights) ?? [];
  if (object === undefined) return false;
  const [beforeDot = '', afterDot] = object.split('.');
  /**
   * In PostgreSQL a statement can name only objects of its own database, apart from tablespaces, parameters and databases.
   * `on database shop` passes here, because `reach-beyond-copy.ts` checks the name of the database.
   */
  if (statement.kind === 'postgres') return !/^(tablespace|parameter)$/.test(beforeDot);
  /** `grant proxy on ann to bob` lets bob act as ann, so its object is a login. */
  if (rights.startsWith('proxy ')) return false;
  /** In MySQL the object is `table` or `database.table`, and a grant may write the database `a_b` as `a\_b`. */
  return afterDot === undefined || resolveQuotedName(statement, beforeDot).replaceAll('\\', '') === statement.copy;
}
