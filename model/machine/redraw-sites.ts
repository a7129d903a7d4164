/**
 * Where the calls of `redraw` stand in the source of an author's function. At run time a forgotten result looks the same as an
 * alternative that was not chosen, so only the source tells them apart. A result that these patterns miss counts as forgotten.
 */

const COMMENTS = /\/\/.*|\/\*[\s\S]*?\*\//g;
/** The call follows the end of a statement, a brace, the head of an `if`, or an `else`. */
const AS_STATEMENT = /(?:[;{})]|\belse)\s*(?:\w+\.)?redraw\(/;
/** The result is assigned or returned, or it is an item, a field, an argument or a branch of `? :`. */
const AS_VALUE = /(?:[=[(,:?]|\breturn)\s*(?:\w+\.)?redraw(?=\()/g;

export interface RedrawSites {
  /** A call that is a statement cannot be one of two alternatives, so it is meant to apply. */
  readonly hasStatement: boolean;
  /** How many calls have a result that the function keeps. */
  readonly kept: number;
}

export function redrawSitesIn(source: string): RedrawSites {
  const code = source.replace(COMMENTS, '');
  return { hasStatement: AS_STATEMENT.test(code), kept: code.match(AS_VALUE)?.length ?? 0 };
}
