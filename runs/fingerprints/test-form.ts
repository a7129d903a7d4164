/**
 * Makes the *normal form* of a file that describes a test: a flat map from dotted paths to numbers, booleans and short digests. For example, `{ serve: { port:
 * 80 } }` gives `{ 'serve.port': 80 }`. The patterns below name fields of effects files and system files. Every field is in the form unless it is left out
 * here. Policies store these forms, so their computation must not change.
 */
import { hash } from 'node:crypto';
import { isObject } from '../../model/input.ts';
import { pathsLike, type TestForm } from '../../properties/results/test-form.ts';

/** Matches the data that a user sends or expects. It is digested as one value, since even its names may be secret and the order of its lists counts. */
const DATA = /^.+\..+\.(body|form|with|json|answer|when|where|routes|act|altered)$/;
const PLAIN_NAME = /^\$?[\w -]{1,128}$/;
/** A text in these places is short for `{ call: text }`. */
const ROUTE = /^(books\.[^.]+|effects\.[^.]+\.(do|undo|prepare|commit|abort|read|list))$/;

const byName = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number => (a < b ? -1 : 1);

export function shortDigest(value: unknown): string {
  const text = JSON.stringify(value, (_, each) =>
    isObject(each) ? Object.fromEntries(Object.entries(each).sort(byName)) : each,
  );
  return hash('sha256', String(text)).slice(0, 12);
}

/** The form does not depend on layout, on the order of fields or of a list of words, or on whether a single item is in a list. */
export function normalFormOf(fields: object, leftOut?: RegExp): TestForm {
  function entriesOf(path: string, value: unknown): readonly (readonly [string, TestForm[string]])[] {
    if (value === undefined || leftOut?.test(path)) return [];
    const asOneDigest = (all: unknown) => [[path, shortDigest([path, all])] as const];
    if (DATA.test(path)) return asOneDigest(value);
    if (typeof value === 'number' || typeof value === 'boolean') return [[path, value]];
    if (typeof value !== 'object' || value === null)
      return ROUTE.test(path) ? entriesOf(`${path}.call`, value) : asOneDigest(value);
    if (Array.isArray(value)) {
      if (/^services\.[^.]+\.has$/.test(path)) return value.map((name) => [`${path}.${name}`, true]);
      if (value.length === 1 && path !== 'given') return entriesOf(path, value[0]);
      if (!value.some(isObject) && path !== 'given')
        return asOneDigest(path.endsWith('.after') ? value : value.toSorted());
    }
    const inner = Object.entries(value);
    /** An empty section says nothing, but an empty `reply`, or `sign` (a matcher of responses), does. */
    const isOneDigest = inner.length === 0 ? path.includes('.') : !inner.every(([name]) => PLAIN_NAME.test(name));
    return isOneDigest ? asOneDigest(value) : inner.flatMap(([name, each]) => entriesOf(`${path}.${name}`, each));
  }
  return Object.fromEntries(
    Object.entries(fields)
      .flatMap(([name, value]) => entriesOf(name, value))
      .sort(byName),
  );
}

const ANNOTATIONS = ['\\$schema', 'format', 'guessed'];

/** The paths that are left out, by role: annotations, and the limits that a policy bounds separately. */
const LEFT_OUT: Readonly<Record<string, RegExp>> = {
  effects: pathsLike(
    ...ANNOTATIONS,
    '(limits|without|allOrNone|clock)',
    '(effects|actions).*.without',
    '(effects|books).*.atLeastOnce',
    '(database|redis).ignore',
    'serve.fresh',
    'services.*.(fresh|ignore)',
  ),
  hooks: pathsLike(...ANNOTATIONS, 'without'),
  system: pathsLike(...ANNOTATIONS, 'parallel', 'limits', 'stores.*.calls'),
};

export const normalFormOfFile = (role: string, file: object): TestForm => normalFormOf(file, LEFT_OUT[role]);
