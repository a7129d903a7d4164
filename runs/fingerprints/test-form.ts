/** The normal forms of files that describe a test. A member is in the form unless it is named here, so a new one is too. */
import { hash } from 'node:crypto';
import { isObject } from '../../model/input.ts';
import { pathsLike, type TestForm } from '../../properties/results/test-form.ts';

/** What a user sends or expects: its names may be secret too, and the order of its lists counts. */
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

/** Layout, the order of members and of a set of words, and a list of one in place of its item make no difference. */
export function formOf(members: object, leftOut?: RegExp): TestForm {
  function entriesOf(path: string, value: unknown): readonly (readonly [string, TestForm[string]])[] {
    if (value === undefined || leftOut?.test(path)) return [];
    const whole = (all: unknown) => [[path, shortDigest([path, all])] as const];
    if (DATA.test(path)) return whole(value);
    if (typeof value === 'number' || typeof value === 'boolean') return [[path, value]];
    if (typeof value !== 'object' || value === null)
      return ROUTE.test(path) ? entriesOf(`${path}.call`, value) : whole(value);
    if (Array.isArray(value)) {
      if (/^services\.[^.]+\.has$/.test(path)) return value.map((name) => [`${path}.${name}`, true]);
      if (value.length === 1 && path !== 'given') return entriesOf(path, value[0]);
      if (!value.some(isObject) && path !== 'given') return whole(path.endsWith('.after') ? value : value.toSorted());
    }
    const inner = Object.entries(value);
    /** An empty section says nothing, but an empty `reply` or `sign` does. */
    const isWhole = inner.length === 0 ? path.includes('.') : !inner.every(([name]) => PLAIN_NAME.test(name));
    return isWhole ? whole(value) : inner.flatMap(([name, each]) => entriesOf(`${path}.${name}`, each));
  }
  return Object.fromEntries(
    Object.entries(members)
      .flatMap(([name, value]) => entriesOf(name, value))
      .sort(byName),
  );
}

const REMARKS = ['\\$schema', 'format', 'guessed'];

/** By role: remarks, and what the effort of a plan bounds in words of its own. */
const LEFT_OUT: Readonly<Record<string, RegExp>> = {
  effects: pathsLike(
    ...REMARKS,
    '(limits|without|allOrNone|clock)',
    '(effects|actions).*.without',
    '(effects|books).*.atLeastOnce',
    '(database|redis).ignore',
    'serve.fresh',
    'services.*.(fresh|ignore)',
  ),
  hooks: pathsLike(...REMARKS, 'without'),
  system: pathsLike(...REMARKS, 'parallel', 'limits', 'stores.*.calls'),
};

export const formOfFile = (role: string, file: object): TestForm => formOf(file, LEFT_OUT[role]);
