/**
 * Turns zod's issues into problems with pointer, reason and remedy, as every reader reports them. A schema can give its
 * own remedy in `params.remedy` of a refinement.
 */

import type * as z from 'zod';
import { type InputProblem, type Parsed, pointerOf } from '../input.ts';
import { nearestName } from '../nearest-name.ts';
import { schemaKeysAt } from './known-keys.ts';

type Issue = z.core.$ZodIssue;

/**
 * One problem per issue, in the order of the schema. The pointer for an unknown field is that of the field itself, and
 * with the `schema` its remedy has the nearest known name.
 */
export function problemsOfZodIssues(
  issues: readonly Issue[],
  input: unknown,
  schema?: z.ZodType,
): readonly InputProblem[] {
  return issues.flatMap((issue) => {
    if (issue.code === 'unrecognized_keys')
      return issue.keys.map((key) => unknownField([...issue.path, key], key, schemaKeysAt(schema, issue.path)));
    return [
      {
        pointer: pointerOf(issue.path),
        reason: `${reasonOf(issue, input)}.`,
        remedy: quotesRemedy(issue, input) ?? remedyOf(issue),
      },
    ];
  });
}

/** Returns advice if a number or a boolean was written as a string, as in `version: "2"`. */
function quotesRemedy(issue: Issue, input: unknown): string | undefined {
  const written = issue.path.reduce<unknown>((value, name) => Object(value)[name], input);
  const isQuoted = issue.code === 'invalid_value' && issue.values.some((value) => String(value) === written);
  return isQuoted ? `Leave the quotes out: write ${written}.` : undefined;
}

function unknownField(path: readonly PropertyKey[], key: string, known: readonly string[]): InputProblem {
  const nearest = nearestName(key, known);
  const hint = nearest === undefined ? '' : ` The nearest known name is "${nearest}".`;
  return {
    pointer: pointerOf(path),
    reason: `Unknown field "${key}".`,
    remedy: `Correct the spelling or remove the field; this format has no extensions.${hint}`,
  };
}

function reasonOf(issue: Issue, input: unknown): string {
  const field = issue.path.at(-1);
  if (issue.code !== 'custom' && isAbsent(input, issue.path)) return `The field "${String(field)}" is missing`;
  return issue.message.replace(/^Invalid input: /, '').replace(/^./, (first) => first.toUpperCase());
}

/** The bound of a string is a number of characters. */
function amountOf(bound: number | bigint, origin: string): string {
  if (origin !== 'string') return String(bound);
  return `${bound} ${bound === 1 ? 'character' : 'characters'}`;
}

function remedyOf(issue: Issue): string {
  switch (issue.code) {
    case 'invalid_type':
      return `Write ${issue.expected === 'int' ? 'an integer' : `a value of type ${issue.expected}`} here.`;
    case 'invalid_value':
      return `Write one of: ${issue.values.map((value) => JSON.stringify(value)).join(', ')}.`;
    case 'invalid_format':
      return issue.format === 'date' ? 'Write the year, month and day, as in "2027-03-31".' : 'Correct the value.';
    case 'too_small':
      return `Use at least ${amountOf(issue.minimum, issue.origin)}.`;
    case 'too_big':
      return `Use at most ${amountOf(issue.maximum, issue.origin)}.`;
    case 'custom': {
      const remedy: unknown = issue.params?.remedy;
      return typeof remedy === 'string' ? remedy : 'Correct the value.';
    }
    default:
      return 'Correct the value.';
  }
}

function isAbsent(input: unknown, path: readonly PropertyKey[]): boolean {
  let value: unknown = input;
  for (const part of path) {
    if (typeof value !== 'object' || value === null || !Object.hasOwn(value, part)) return true;
    value = (value as Readonly<Record<PropertyKey, unknown>>)[part];
  }
  return false;
}

/**
 * Refuses a file that is code, or that a program has written. The problems keep zod's own messages, and share one
 * `remedy`. `under` is the path of the checked value within the file.
 */
export function refusedWithZodIssues(
  issues: readonly Issue[],
  remedy: string,
  under: readonly string[] = [],
): Parsed<never> {
  const problems = issues.map((issue) => ({
    pointer: pointerOf([...under, ...issue.path]),
    reason: (issue.code === 'invalid_key' ? issue.issues[0]?.message : undefined) ?? issue.message,
    remedy,
  }));
  return { ok: false, problems };
}
