/** A step of a failure gets the line of the like statements in its repeat, and none if those disagree. */
import { expect, test } from 'vitest';
import { isStatement } from '../../../../conformance/hooks/record/report-step.ts';
import { markedLineOf, tracedSourcesOf } from '../../../../conformance/hooks/record/sources.ts';
import { traceOf, traceSince } from '../../../../conformance/hooks/record/trace.ts';
import type { HookName } from '../../../../conformance/kit/sink/hooks.ts';
import { Script } from './script.ts';

const [A, B, C] = ['UPDATE a SET n = $1', 'UPDATE b SET n = $1', 'UPDATE c SET n = $1'] as const;
type Sample = readonly [text: string, ...lines: number[]];

function call(script: Script, hook: HookName, statements: readonly Sample[]) {
  const order = script.order();
  const end = script.call(hook, order);
  for (const [text, ...lines] of statements) {
    const frames = lines.length === 0 ? undefined : lines.map((line) => ({ file: 'pay.ts', line }));
    script.sql('a', text, { parameters: [order.key], frames });
  }
  end('done');
  return order;
}

/** A post has failed with these statements. Returns their lines, and then the line that the report quotes. */
function linesOf(failed: readonly string[], repeats: readonly [HookName, Sample[]][], hasFailedToo = true) {
  const script = new Script();
  const order = call(
    script,
    'post',
    failed.map((text) => [text]),
  );
  const trace = traceOf(script.history, order);
  const stepList = script.stepList({ hook: 'post', code: 'hooks/half-done' }, order, trace);
  const factsBefore = script.history.facts.length;
  for (const [hook, statements] of repeats) call(script, hook, statements);
  const sources = tracedSourcesOf(stepList, trace, { ...traceSince(script.history, factsBefore), hasFailedToo });
  return [...stepList.steps.filter(isStatement).map((step) => sources.get(step)), markedLineOf(stepList, sources)].map(
    (each) => each?.line,
  );
}

test('one text at two lines is told apart by the statement before it', () => {
  expect(
    linesOf(
      [A, B, A],
      [
        [
          'post',
          [
            [A, 1],
            [B, 2],
            [A, 3],
          ],
        ],
      ],
    ),
  ).toEqual([1, 2, 3, 3]);
});

test('the line of another hook does not count', () => {
  expect(linesOf([A], [['release', [[A, 1]]]])).toEqual([undefined, undefined]);
});

test('a statement that two lines have sent has none', () => {
  expect(
    linesOf(
      [A],
      [
        ['post', [[A, 1]]],
        ['post', [[A, 2]]],
      ],
    ),
  ).toEqual([undefined, undefined]);
});

test.each([
  [true, 2],
  [false, undefined],
])('after another statement, a line counts only if the repeat has failed too: %s', (hasFailedToo, line) => {
  expect(
    linesOf(
      [B],
      [
        [
          'post',
          [
            [A, 1],
            [B, 2],
          ],
        ],
      ],
      hasFailedToo,
    ),
  ).toEqual([line, line]);
});

test('a helper for all statements is passed over', () => {
  expect(
    linesOf(
      [A, B],
      [
        [
          'post',
          [
            [A, 9, 1],
            [B, 9, 2],
            [C, 9, 3],
          ],
        ],
      ],
    ),
  ).toEqual([1, 2, 2]);
});

test('the statement of a job names its caller, and not that of a hook which shares the function', () => {
  const script = new Script();
  const order = call(script, 'reserve', []);
  script.sql('job', A, { parameters: [order.key] });
  const trace = traceOf(script.history, order);
  const stepList = script.stepList({ hook: 'release', code: 'hooks/wrong-balance' }, order, trace);
  const factsBefore = script.history.facts.length;
  const repeated = call(script, 'release', [[A, 10, 20]]);
  script.sql('job', A, { parameters: [repeated.key], frames: [10, 30].map((line) => ({ file: 'pay.ts', line })) });
  const sources = tracedSourcesOf(stepList, trace, { ...traceSince(script.history, factsBefore), hasFailedToo: true });
  expect(markedLineOf(stepList, sources)).toMatchObject({ line: 10, caller: { line: 30 } });
});
