/**
 * Reads JSON text with jsonc-parser, because `JSON.parse` hides two problems: a key that occurs twice (two readers may
 * then see two different acts), and digits that a double cannot hold.
 */

import { type JSONVisitor, printParseErrorCode, visit } from 'jsonc-parser';
import { excerpt } from '../excerpt.ts';
import { type InputProblem, LIMITS, type Parsed, parsed, pointerOf } from '../input.ts';
import { type JsonValue, unicodeProblem } from './canonical-json.ts';

export interface JsonRules {
  /** Maximum depth of arrays and objects; LIMITS.nesting by default. */
  readonly nesting?: number;
  /**
   * `exact` (default) refuses a plain integer that a double would change, because two order numbers must not have the
   * same digest. `rounded` reads it like JSON.parse, for logs that are never hashed.
   */
  readonly integers?: 'exact' | 'rounded';
  /** `with comments` also allows trailing commas, for files that people edit. Wire messages are `strict` (default). */
  readonly syntax?: 'strict' | 'with comments';
  /**
   * `any` allows lone surrogates, noncharacters and the `FORBIDDEN_KEYS`, which a record may quote from a program under
   * test.
   */
  readonly characters?: 'whole' | 'any';
}

/** Ends a visit of the parser, which would otherwise go on after an error. */
export class JsonRefusal extends Error {
  readonly problem: InputProblem;

  constructor(problem: InputProblem) {
    super(problem.reason);
    this.problem = problem;
  }
}

/** These keys are refused because JavaScript code may mistake them for the built-in properties of an object. */
export const FORBIDDEN_KEYS: readonly string[] = ['__proto__', 'constructor', 'prototype'];

type ErrorName = ReturnType<typeof printParseErrorCode>;
type Explanation = readonly [reason: string, remedy: string];

const CORRECT_IT = 'Correct the JSON syntax at this place.';
const BAD_ESCAPE: Explanation = ['a string has an escape that JSON lacks', 'Write a backslash as \\\\.'];

/** The errors inside one string, number or comment. */
const BAD_TOKENS: Partial<Record<ErrorName, Explanation>> = {
  InvalidCommentToken: ['a comment stands here', 'Remove it.'],
  UnexpectedEndOfComment: ['a comment is not closed', 'End it with */.'],
  UnexpectedEndOfString: ['a string is not closed on its line', 'Check that the file was written completely.'],
  UnexpectedEndOfNumber: ['a number is incomplete', CORRECT_IT],
  InvalidUnicode: BAD_ESCAPE,
  InvalidEscapeCharacter: BAD_ESCAPE,
  InvalidCharacter: ['a control character inside a string', 'Escape it, for example as \\n or \\u001f.'],
  EndOfFileExpected: ['text after the end of the value', 'Keep one JSON value per document.'],
};

/** The errors between two tokens. */
const EXPECTED_TOKENS: Partial<Record<ErrorName, string>> = {
  PropertyNameExpected: 'a member name in double quotes',
  ValueExpected: 'a value',
  ColonExpected: '":" after the member name',
  CommaExpected: 'a comma or a closing bracket',
  CloseBraceExpected: '"," or "}"',
  CloseBracketExpected: '"," or "]"',
};

function syntaxError(name: ErrorName, token: string): Explanation {
  const wanted = EXPECTED_TOKENS[name];
  const [first] = token;
  const ofToken = BAD_TOKENS[name];
  if (ofToken !== undefined) return ofToken;
  if (first === undefined)
    return [`the text ends where ${wanted} should stand`, 'Check that the file was written completely.'];
  const found = excerpt(JSON.stringify(token));
  const reason = wanted === undefined ? `${found} is not JSON` : `${found} stands where ${wanted} should stand`;
  if (/['‘’“”„]/.test(first)) return [reason, 'JSON needs straight double quotes.'];
  if (/[ -~]/.test(first))
    return [reason, wanted === undefined ? 'Write names and texts in double quotes.' : CORRECT_IT];
  const codePoint = (first.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0');
  return [reason, `Remove the character U+${codePoint}.`];
}

/**
 * Whether a double changes this integer. Only plain integers count: a fraction may be rounded, an order number may not.
 */
function losesDigits(literal: string, value: number): boolean {
  if (Number.isSafeInteger(value) || !/^-?[0-9]+$/.test(literal)) return false;
  return String(value) !== literal && BigInt(value) !== BigInt(literal);
}

function stringError(value: string, { characters }: JsonRules): Explanation | undefined {
  const problem = characters === 'any' ? undefined : unicodeProblem(value);
  if (problem === undefined) return undefined;
  return [`a string contains ${problem}`, 'Write whole characters; I-JSON (RFC 7493) allows nothing else.'];
}

function nameError(name: string, isRepeated: boolean, rules: JsonRules): Explanation | undefined {
  if (rules.characters !== 'any' && FORBIDDEN_KEYS.includes(name))
    return [`the member name "${name}" is not allowed`, 'Rename the member: readers in JavaScript misread it.'];
  if (!isRepeated) return stringError(name, rules);
  return [`the member name ${excerpt(JSON.stringify(name))} stands twice in one object`, 'Remove one of the two.'];
}

function numberError(value: number, literal: string, { integers }: JsonRules): Explanation | undefined {
  if (!Number.isFinite(value)) return ['a number beyond the range of a double', 'Write it as a string.'];
  if (integers === 'rounded' || !losesDigits(literal, value)) return undefined;
  return [`the integer ${literal} would be read as ${String(value)}`, 'Write large integers as strings.'];
}

/** An array or an object that is being read. An array has no names. */
interface Container {
  readonly names: Set<string> | undefined;
  readonly values: JsonValue[];
}

/**
 * Returns the index or key of the value that is being read, as a list of one. Between two fields of an object the list
 * is empty.
 */
const currentKeyOf = ({ names, values }: Container): readonly PropertyKey[] =>
  names === undefined ? [values.length] : [...names].slice(values.length);

/** Builds the value from the parser's callbacks, and throws `JsonRefusal` at the first problem. */
function valueIn(text: string, rules: JsonRules): JsonValue {
  const { nesting = LIMITS.nesting, syntax } = rules;
  const document: JsonValue[] = [];
  const containers: Container[] = [];
  /** The parser counts lines and columns from 0. */
  const refuse = (line: number, column: number, [reason, remedy]: Explanation, ...name: readonly string[]): never => {
    const pointer = pointerOf([...containers.flatMap(currentKeyOf), ...name]);
    throw new JsonRefusal({ pointer, reason: `line ${line + 1}, column ${column + 1}: ${reason}.`, remedy });
  };
  const begin = (names: Container['names'], line: number, column: number): void => {
    if (containers.length === nesting)
      refuse(line, column, [`nested deeper than ${nesting} levels`, 'Flatten the document.']);
    containers.push({ names, values: [] });
  };
  const add = (value: JsonValue): void => void (containers.at(-1)?.values ?? document).push(value);
  const end = (): void => {
    const { names, values = [] } = containers.pop() ?? {};
    add(names === undefined ? values : Object.fromEntries([...names].map((name, at) => [name, values[at] ?? null])));
  };
  const visitor: JSONVisitor = {
    onObjectBegin: (_offset, _length, line, column) => begin(new Set(), line, column),
    onArrayBegin: (_offset, _length, line, column) => begin(undefined, line, column),
    onObjectEnd: end,
    onArrayEnd: end,
    onObjectProperty(name, _offset, _length, line, column) {
      const names = containers.at(-1)?.names;
      const error = nameError(name, names?.has(name) === true, rules);
      if (error !== undefined) refuse(line, column, error, name);
      names?.add(name);
    },
    onLiteralValue(value: JsonValue, offset, length, line, column) {
      let error: Explanation | undefined;
      if (typeof value === 'string') error = stringError(value, rules);
      if (typeof value === 'number') error = numberError(value, text.slice(offset, offset + length), rules);
      if (error !== undefined) refuse(line, column, error);
      add(value);
    },
    onError(code, offset, length, line, column) {
      refuse(line, column, syntaxError(printParseErrorCode(code), text.slice(offset, offset + length)));
    },
  };
  const isEdited = syntax === 'with comments';
  visit(text, visitor, { disallowComments: !isEdited, allowTrailingComma: isEdited });
  return document[0] ?? null;
}

export function readJsonText(text: string, rules: JsonRules): Parsed<JsonValue> {
  try {
    return parsed(valueIn(text, rules));
  } catch (refusal) {
    if (refusal instanceof JsonRefusal) return { ok: false, problems: [refusal.problem] };
    throw refusal;
  }
}
