/** The runner of rows, against the reference sink. */
import { describe, expect, test } from 'vitest';
import { inProcessTarget } from '../../../../conformance/harness/process/targets/in-process.ts';
import { runSuite } from '../../../../conformance/harness/runner/suite.ts';
import { referenceSink } from '../../../../conformance/sink/builtin.ts';
import {
  all,
  either,
  leaveUnjudgedIf,
  named,
  not,
  of,
  skipIf,
  stopUnless,
  when,
} from '../../../../conformance/sink/cases/steps/flow.ts';
import { fault, is, log, must, send } from '../../../../conformance/sink/cases/steps/index.ts';
import type { SinkCase } from '../../../../conformance/sink/cases/steps/sink-case.ts';
import type { CaseStep, CaseSteps } from '../../../../conformance/sink/cases/steps/step-runner.ts';
import type { SubjectCondition } from '../../../../conformance/sink/cases/steps/subject.ts';
import { SINK } from '../../../../conformance/sink/role.ts';

async function play(steps: CaseSteps, needs: SinkCase['needs'] = []) {
  const row: SinkCase = { id: 'row', title: 'a row', clauses: ['CEF-PRE-07'], hint: 'none', needs, steps };
  const target = inProcessTarget('the reference', referenceSink());
  const settings = {
    target,
    version: 'test',
    responseTimeoutMs: 5_000,
    level: 'MUST',
    dataDir: () => 'memory',
  } as const;
  const [result] = (await runSuite({ ...SINK, cases: [row] }, settings)).cases;
  return { verdict: result?.verdict, saw: result?.failed.map(({ saw }) => saw) };
}

/** A check that fails, so that the result shows where it was played. */
const tells = (sentence: string): CaseStep => must.have('CEF-PRE-07', () => false, sentence);
const tellsItsName: CaseStep = must.have(
  'CEF-PRE-07',
  () => false,
  ({ child }) => child.childId,
);

describe('steps are about', () => {
  const [a, b, c] = ['a', 'b', 'c'].map((childId) => is.issued({ childId })) as [CaseStep, CaseStep, CaseStep];

  test('the last child that does not stand aside', async () => {
    const { saw } = await play([a, b, named('aside', c), tellsItsName, of('aside', tellsItsName), tellsItsName]);
    expect(saw).toEqual(['b', 'c', 'b']);
  });

  test('each child in turn under `all` and under a name that several have', async () => {
    const { saw } = await play([named('pair', a), b, named('pair', c), all(tellsItsName), of('pair', tellsItsName)]);
    expect(saw).toEqual(['a', 'b', 'c', 'a', 'c']);
  });

  test('the child of a fault when it strikes, whichever child is asked then', async () => {
    const strikes = [fault.once('log.read', 'plain'), fault.onInjection('log.read', log.write('ABORT'))];
    const { saw } = await play([named('first', a, strikes), is.promised(), all(tells('{log}'))]);
    expect(saw).toEqual(['ABORT', 'EMPTY']);
  });
});

test('a sentence has the facts of the moment in which its check is made', async () => {
  const facts = tells('{answer}, {effects}, {reservations}, {log}');
  const { saw } = await play([is.staged(), send.prepare, facts, send.decision('COMMIT'), facts]);
  expect(saw).toEqual(['PREPARED, 0 effects, 1 reservation, EMPTY', 'EFFECTUATED, 1 effect, 0 reservations, COMMIT']);
});

test.each<[string, SubjectCondition, boolean]>([
  ['every fact of a pattern', { effects: 0, log: 'COMMIT' }, false],
  ['one of the values of a fact', { log: ['COMMIT', 'EMPTY'] }, true],
  ['every member of a list', ['revocation', { effects: 1 }], false],
  ['one alternative', either('lines', { effects: 0 }), true],
  ['the opposite', not('virtual clock'), false],
])('a condition asks for %s', async (_, condition, isTrue) => {
  const { saw } = await play([is.promised(), when(condition, tells('true'))]);
  expect(saw).toEqual(isTrue ? ['true'] : []);
});

test('`stopUnless` ends the whole case, also from inside other steps', async () => {
  const { saw } = await play([is.issued({ children: 2 }), all(tells('before'), stopUnless('lines')), tells('after')]);
  expect(saw).toEqual(['before']);
});

test.each<[string, CaseSteps, object]>([
  ['another way', skipIf({ log: 'EMPTY' }, 'it is {log}'), { verdict: 'not applicable', why: 'it is EMPTY' }],
  [
    'a point that is missed',
    leaveUnjudgedIf({ effects: 0 }, 'no effect'),
    { verdict: 'could not run', why: 'no effect' },
  ],
  [
    'a fault that never strikes',
    [fault.once('world.post', 'refused'), fault.requireInjected('world.post')],
    { fault: 'limit' },
  ],
  ['a name that no child has', of('nobody', send.commit), { fault: 'harness', why: 'no child is named "nobody"' }],
  ['a fact that does not exist', tells('{effect}'), { fault: 'harness', why: 'there is no fact "effect": {effect}' }],
  [
    'a fault that was never set',
    fault.requireInjected('log.cas'),
    { fault: 'harness', why: 'no fault is set at log.cas' },
  ],
  ['an answer before any request', must.answer('CEF-PRE-07', 'PREPARED', 'no'), { fault: 'harness' }],
])('%s is no pass', async (_, steps, wanted) => {
  const { verdict } = await play([is.promised(), must.keepReservation('CEF-PRE-07', 'nothing is reserved'), steps]);
  expect(verdict).toMatchObject(wanted);
});

test('a case does not apply for the first need that the sink lacks', async () => {
  const { verdict } = await play(tells('played'), ['revocation', 'lines', 'expiring reservations']);
  expect(verdict).toEqual({ verdict: 'not applicable', why: 'only for stdio targets' });
});
