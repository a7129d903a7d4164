/**
 * Normalises SQL text for the guard that keeps a program inside its copy of the database. The patterns of `server-statements.ts` and `login-changes.ts` are
 * written for exactly this form, so a change here can silently make them miss a statement.
 */
import type { DatabaseKind } from '../effects-file/flow-schema.ts';
import { SQL_TOKEN } from './statements.ts';

/**
 * `code` is in lower case, without comments, with one space between words and around each of `( ) , ; = := ||`, and with none
 * around a dot. Each quoted name or string stands as `§N`, its index in `quoted`, so that nothing in it is taken for a keyword.
 *
 *   text     GRANT ALL ON `shop` . * TO 'Bob'@'%',ann -- note
 *   code     grant all on §0.* to §1@§2 , ann
 *   quoted   shop, Bob, %
 */
export interface NormalizedSql {
  readonly code: string;
  readonly quoted: readonly string[];
}

/** MySQL runs the contents of a comment that begins with `/*!`. A dump of MariaDB has one for version 999999, which no server runs. */
const EXECUTABLE_COMMENT = /^\/\*M?!(?!999999)/;
const NUMBER_OR_PARAMETER = /^\$?\d/;
/** `"pg_authid"`, with its quotes. */
const QUOTED_CATALOG_NAME = /^.pg_\w+.$/;

/** The statement inside an executable comment of MySQL. */
export const contentsOfComment = (comment: string): string => comment.replace(/^\/\*M?!\d*|\*\/$/g, '');

export function normalizeSql(text: string, kind: DatabaseKind): NormalizedSql {
  const quoted: string[] = [];
  const normalize = (part: string): string =>
    part
      .replaceAll('§', '?')
      .replace(SQL_TOKEN[kind], replaceToken)
      .toLowerCase()
      .replace(/[(),;]|:?=|\|\|/g, ' $& ')
      .replace(/\s+/g, ' ')
      .replace(/ ?\. ?/g, '.')
      .replace(/ @ (?=§)/g, '@')
      .trim();
  const replaceToken = (token: string, name?: string, value?: string): string => {
    if (kind === 'mysql' && EXECUTABLE_COMMENT.test(token)) return ` ${normalize(contentsOfComment(token))} `;
    const isComment = name === undefined && value === undefined;
    if (isComment) return ' ';
    if (NUMBER_OR_PARAMETER.test(token)) return token;
    if (name !== undefined && QUOTED_CATALOG_NAME.test(name)) return ` ${name.slice(1, -1)} `;
    return ` §${quoted.push(unquoted(token)) - 1} `;
  };
  return { code: normalize(text), quoted };
}

/** `'it''s'`, `E'it\'s'` and `$tag$it's$tag$` all give `it's`. */
function unquoted(token: string): string {
  const [opening = '', dollarTag] = /^(\$\w*\$)|^e?./i.exec(token) ?? [];
  if (dollarTag !== undefined) return token.slice(dollarTag.length, -dollarTag.length);
  const quote = opening.slice(-1);
  return token
    .slice(opening.length, -1)
    .replaceAll(quote + quote, quote)
    .replace(/\\(['"])/g, '$1');
}

/** The name that a word of the code stands for, in lower case: `bob` for `§1` in the example above. */
export const resolveQuotedName = ({ quoted }: NormalizedSql, word: string): string =>
  word.replace(/§(\d+)/, (_, index: string) => quoted[Number(index)] ?? '').toLowerCase();

/** `concat ( §0 , name , §1`, up to the first argument that has brackets. */
const CONCAT_CALL = /concat \( §\d+(?: , [^ ,()]+)*(?: , (?=\S))?/;
/** `§0` alone, or `§0 || quote_ident ( name ) || §1`. */
const JOINED_BY_BARS = /§\d+(?: \|\| [^ ,();]+(?: \( [^()]*\))?)*/;
const STRING_EXPRESSION = new RegExp(`${CONCAT_CALL.source}|${JOINED_BY_BARS.source}`, 'g');

/** The strings of the code. Joined strings count as one, with `%s` for a computed part: `'drop role ' || name` gives `drop role %s`. */
export const stringsIn = ({ code, quoted }: NormalizedSql): readonly string[] =>
  (code.match(STRING_EXPRESSION) ?? []).map((expression) =>
    expression
      .replace(/^concat \( /, '')
      .split(expression.startsWith('concat') ? ' , ' : ' || ')
      .map((part) => (/^§\d+$/.test(part) ? quoted[Number(part.slice(1))] : '%s'))
      .join(''),
  );

/** The first result of `find` that is not undefined. */
export function firstFound(texts: readonly string[], find: (text: string) => string | undefined): string | undefined {
  for (const text of texts) {
    const found = find(text);
    if (found !== undefined) return found;
  }
  return undefined;
}
