/**
 * Fills in variables as Compose and Dockerfiles write them: `$NAME`, `${NAME}`, `${NAME:-default}`, `${NAME:+other}`, `${NAME:?error}`. The result is a list
 * of parts and not a string, so that `variables.ts` can see which parts came from a variable, and can hide those that may be secret.
 */

/** A part of an interpolated string. One with a `variable` is that variable's value, and any other was written in the template. */
export interface InterpolatedPart {
  readonly text: string;
  readonly variable?: string;
  readonly isUnset?: boolean;
}

export type Lookup = (name: string) => string | undefined;

/** A reference with deeper defaults is taken as plain text. */
const MAX_NESTING = 32;
const REFERENCE = /\$(?:\$|([A-Za-z_]\w*)|\{([A-Za-z_]\w*)(:?[-+?]|(?=\})))/;

export function interpolateToParts(template: string, lookup: Lookup): readonly InterpolatedPart[] {
  const parts: InterpolatedPart[] = [];
  let rest = template;
  for (let match = REFERENCE.exec(rest); match !== null; match = REFERENCE.exec(rest)) {
    const [whole, bareName, bracedName, operator = ''] = match;
    const after = rest.slice(match.index + whole.length);
    const end = bracedName === undefined ? -1 : closingBraceIn(after);
    const name = end < 0 ? bareName : bracedName;
    parts.push({ text: rest.slice(0, match.index) });
    if (name === undefined) parts.push({ text: whole === '$$' ? '$' : whole });
    else parts.push(...substituted(name, operator, after.slice(0, end), lookup));
    rest = after.slice(end + 1);
  }
  return [...parts, { text: rest }];
}

function substituted(
  variable: string,
  operator: string,
  argument: string,
  lookup: Lookup,
): readonly InterpolatedPart[] {
  const value = lookup(variable);
  const isMissing = value === undefined || (value === '' && operator.startsWith(':'));
  if (operator.endsWith('+')) return isMissing ? [] : interpolateToParts(argument, lookup);
  if (operator.endsWith('-') && isMissing) return interpolateToParts(argument, lookup);
  return [{ text: value ?? '', variable, isUnset: value === undefined }];
}

/** Returns the index of the brace that ends a reference, or -1. A default may have references of its own, so braces are counted. */
function closingBraceIn(text: string): number {
  let depth = 1;
  for (const { 0: brace, index } of text.matchAll(/[{}]/g)) {
    depth += brace === '{' ? 1 : -1;
    if (depth === 0) return index;
    if (depth > MAX_NESTING) break;
  }
  return -1;
}

export const textOfParts = (parts: readonly InterpolatedPart[]): string => parts.map(({ text }) => text).join('');
