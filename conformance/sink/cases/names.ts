/** An id is a string of up to 128 characters of any kind. Two ids are the same only if every character is (CEF-PRE-19). */

import { excerpt } from '../../../model/excerpt.ts';
import { reason } from '../../../properties/results/reasons/index.ts';
import type { CompositeOptions, IssuedChild } from '../../harness/simulated/issuer.ts';
import { all } from './steps/flow.ts';
import { is, must, send } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import { answerOf, type TestContext } from './test-context.ts';

type Named = Required<Pick<CompositeOptions, 'called' | 'childId'>>;

/**
 * Pairs of a composite and its child whose names are equal once they are joined with this separator, and one pair that
 * differs in case only.
 */
const ALIKE: readonly (readonly [Named, Named])[] = [
  ...['', '-', '.', ':', '_', '/'].map((between, index): readonly [Named, Named] => [
    { called: `${index}${between}a`, childId: 'b' },
    { called: `${index}`, childId: `a${between}b` },
  ]),
  [
    { called: 'order', childId: 'pay' },
    { called: 'ORDER', childId: 'Pay' },
  ],
];

/** Each pair looks alike on a screen. Written as escapes, because editors and version control may normalise them. */
const LOOK_ALIKE: readonly (readonly [Named, Named])[] = [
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

/** One composite of each pair is committed, the other aborted. */
async function areKeptApart(context: TestContext, named: readonly (readonly [Named, Named])[]): Promise<void> {
  const { trial } = context;
  const pairs = named.map((pair) => pair.map((wanted) => trial.driver.issue(wanted).children[0] as IssuedChild));
  for (const child of pairs.flat()) {
    await trial.driver.stage(child);
    const answer = answerOf(await trial.driver.prepare(child));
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
const ODD_PAIRS = ODD_NAMES.map((name, index): readonly [Named, Named] => [
  { called: `${index}${name}`, childId: name },
  { called: `${index}${name}.`, childId: name },
]);
const LONGEST = 128;

/** Pairs that differ in the last character of the longest names that there are. */
function longest({ trial }: TestContext): readonly (readonly [Named, Named])[] {
  const room = LONGEST - (trial.driver.issue({ called: '' }).children[0] as IssuedChild).compositeId.length;
  const called = (end: string) => end.padStart(room, 'c');
  const childId = (end: string) => end.padStart(LONGEST, 'x');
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
    steps: (runner) => areKeptApart(runner, ALIKE),
  },
  {
    id: 'names-alike-but-for-normalisation',
    title:
      'pairs of composites whose names are the same text in two Unicode normalisations; one of each pair is committed, the other aborted; then a composite that has two such children is committed',
    clauses: ['CEF-PRE-19'],
    hint: 'compare ids as they arrive: no normalisation, also not by a database column or a file system',
    steps: (runner) => areKeptApart(runner, LOOK_ALIKE),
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
    steps: [(runner) => areKeptApart(runner, longest(runner)), (runner) => areKeptApart(runner, ODD_PAIRS)],
  },
];
