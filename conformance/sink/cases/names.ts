/**
 * Cases with ids that a buggy sink confuses or cannot store. An id is a string of up to 128 characters of any kind, and two ids are the same only if
 * every character is (CEF-PRE-19).
 */

import { excerpt } from '../../../model/excerpt.ts';
import { reason } from '../../../properties/results/reasons/index.ts';
import type { CompositeOptions, IssuedChild } from '../../harness/simulated/issuer.ts';
import { all } from './steps/flow.ts';
import { is, must, send } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import { decisionOrErrorOf, type TestContext } from './test-context.ts';

/** The ids of a composite with one child. `called` is the end of the composite's id. */
type CompositeIds = Required<Pick<CompositeOptions, 'called' | 'childId'>>;

/** Pairs whose ids are equal once those of composite and child are joined with a separator, and one pair that differs only in case. */
const ALIKE: readonly (readonly [CompositeIds, CompositeIds])[] = [
  ...['', '-', '.', ':', '_', '/'].map((between, index): readonly [CompositeIds, CompositeIds] => [
    { called: `${index}${between}a`, childId: 'b' },
    { called: `${index}`, childId: `a${between}b` },
  ]),
  [
    { called: 'order', childId: 'pay' },
    { called: 'ORDER', childId: 'Pay' },
  ],
];

/** Each pair looks alike on a screen. The ids are written as escapes, because editors and version control may normalise them. */
const LOOK_ALIKE: readonly (readonly [CompositeIds, CompositeIds])[] = [
  [
    { called: 'caf\u00e9', childId: 'pay' },
    { called: 'cafe\u0301', childId: 'pay' },
  ],
  [
    { called: '\ufb33', childId: 'pay' },
    { called: '\u05d3\u05bc', childId: 'pay' },
  ],
];
const LOOK_ALIKE_CHILDREN = ['caf\u00e9', 'cafe\u0301'];

/** Prepares all composites, and commits the first of each pair and aborts the second. Each must end as its own decision says. */
async function checkKeptApart(
  context: TestContext,
  named: readonly (readonly [CompositeIds, CompositeIds])[],
): Promise<void> {
  const { trial } = context;
  const pairs = named.map((pair) => pair.map((wanted) => trial.driver.issue(wanted).children[0] as IssuedChild));
  for (const child of pairs.flat()) {
    await trial.driver.stage(child);
    const answer = decisionOrErrorOf(await trial.driver.prepare(child));
    const name = `${child.childId} of ${child.compositeId}`;
    context.check(
      'CEF-PRE-19',
      answer === 'PREPARED',
      `${name} gets ${answer}`,
      reason('sink/alike-name-refused', { name: excerpt(name) }),
    );
    if (answer !== 'PREPARED') return;
  }
  for (const [committed, aborted] of pairs as [IssuedChild, IssuedChild][]) {
    trial.driver.decide(committed, 'COMMIT');
    trial.driver.decide(aborted, 'ABORT');
    await trial.driver.abort(aborted);
    await trial.driver.commit(committed);
  }
  for (const [committed, aborted] of pairs as [IssuedChild, IssuedChild][]) {
    await context.checkFinalState(committed, 'CEF-PRE-19', 'EFFECTUATED');
    await context.checkFinalState(aborted, 'CEF-PRE-19', 'RELEASED');
  }
}

/** Ids that have a special meaning in a file name, a path, a query, or as the key of an object. */
const ODD_NAMES = [
  '__proto__',
  'constructor',
  '..',
  'a/../b',
  'o\'clock "x"',
  'two\nlines',
  '%00 %2F',
  ' blank ',
  '\u{1f9fe}',
];
const ODD_PAIRS = ODD_NAMES.map((name, index): readonly [CompositeIds, CompositeIds] => [
  { called: `${index}${name}`, childId: name },
  { called: `${index}${name}.`, childId: name },
]);
const MAX_ID_LENGTH = 128;

/** Returns pairs of ids of the greatest length, which differ only in their last character. */
function longestPairs({ trial }: TestContext): readonly (readonly [CompositeIds, CompositeIds])[] {
  // The issuer puts a prefix before `called`, whose length a composite with an empty name shows.
  const maxNameLength =
    MAX_ID_LENGTH - (trial.driver.issue({ called: '' }).children[0] as IssuedChild).compositeId.length;
  const called = (end: string) => end.padStart(maxNameLength, 'c');
  const childId = (end: string) => end.padStart(MAX_ID_LENGTH, 'x');
  return [
    [
      { called: called('1'), childId: childId('1') },
      { called: called('2'), childId: childId('1') },
    ],
    [
      { called: called('3'), childId: childId('1') },
      { called: called('4'), childId: childId('2') },
    ],
  ];
}

export const NAME_CASES: readonly SinkCase[] = [
  {
    id: 'names-nearly-alike',
    title:
      'pairs of composites whose names differ in case only, or only in where the name of the composite ends and that of the child begins; one of each pair is committed, the other aborted',
    clauses: ['CEF-PRE-19'],
    hint: 'store composite and child name as two columns, not as one joined text, and compare them character by character',
    steps: (runner) => checkKeptApart(runner, ALIKE),
  },
  {
    id: 'names-alike-but-for-normalisation',
    title:
      'pairs of composites whose names are the same text in two Unicode normalisations; one of each pair is committed, the other aborted; then a composite that has two such children is committed',
    clauses: ['CEF-PRE-19'],
    hint: 'compare ids as they arrive: no normalisation, also not by a database column or a file system',
    steps: (runner) => checkKeptApart(runner, LOOK_ALIKE),
    ends: [
      is.decided('COMMIT', { children: 2, childIds: LOOK_ALIKE_CHILDREN }),
      all(send.commit),
      all(must.post('CEF-PRE-19')),
    ],
  },
  {
    id: 'names-of-any-kind',
    title:
      'names of 128 characters that differ in the last one, and names with quotes, line ends, slashes and words that programs know; one of each pair is committed, the other aborted',
    clauses: ['CEF-PRE-19'],
    hint: 'store names of up to 128 characters, and do not build paths, queries or object fields from them unescaped',
    steps: [(runner) => checkKeptApart(runner, longestPairs(runner)), (runner) => checkKeptApart(runner, ODD_PAIRS)],
  },
];
