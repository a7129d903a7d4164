/** The suite passes the reference sinks and each right variant. In `.ci/full` the cases are dealt out among the variants. */
import { describe, expect, test } from 'vitest';
import { mailSink, type SinkMutant } from '../../../conformance/sink/builtin.ts';
import { CASES } from '../../../conformance/sink/cases/index.ts';
import { sizeOf } from '../../search.ts';
import { withoutWorld } from '../capabilities.ts';
import { brokenIn } from '../kills.ts';
import { blamedIn, passedIn, suiteOf, suiteOn, VARIANTS } from './suite.ts';

/** For sinks with a probe (`probe.test.ts`), or that are sent lines (`transports.test.ts`). */
const ELSEWHERE = ['reserved-is-taken', 'crash-anywhere-in-a-post', 'lines-in-pieces', 'lines-that-are-no-message'];

const TOGETHER: readonly (readonly SinkMutant[])[] = [
  ['keepsItsOwnTime', 'keepsItsOwnLedger'],
  ['keepsItsOwnLedger', 'postsInBatches', 'remembersDecisions'],
  ['servesOneCallAtATime', 'postsInBatches', 'triesEverMoreRarely'],
];

const STRICT = CASES.filter(({ profile }) => profile === undefined);
const HANDS = 8;
/** Every eighth case, or all. */
const hand = (index: number): readonly string[] | undefined =>
  sizeOf({ sample: STRICT.filter((_, at) => at % HANDS === index % HANDS).map(({ id }) => id), whole: undefined });

describe('a sink that is right', () => {
  test('is seen to keep every clause that a case names, in that case', async () => {
    /** What the reference has no capability for, the variant has. */
    const others = ['signsWithEd25519', 'hasAProviderThatExpires', 'writesAbortWhenToldAndEmpty'] as const;
    const all = [...(await suiteOn([])).cases, ...(await suiteOn(others)).cases];
    for (const { id, clauses } of STRICT.filter((each) => !ELSEWHERE.includes(each.id))) {
      const kept = all.filter((each) => each.id === id).flatMap((each) => each.kept);
      expect(
        clauses.filter((clause) => !kept.includes(clause)),
        id,
      ).toEqual([]);
    }
    expect(VARIANTS.length).toBeGreaterThanOrEqual(10);
  });

  /** Some of them wait more than they work. */
  test.concurrent.each(VARIANTS)('%s: every clause that applies is kept', async (name) => {
    const { cases, clauses } = await suiteOn([name], hand(VARIANTS.indexOf(name)));
    expect(cases.filter(({ verdict }) => verdict.verdict !== 'passed' && verdict.verdict !== 'not applicable')).toEqual(
      [],
    );
    expect(clauses.filter(({ verdict }) => verdict.verdict === 'passed').length).toBeGreaterThan(
      sizeOf({ sample: 10, whole: 44 }),
    );
  });

  test.concurrent.each(TOGETHER.map((names, index) => [names.join('+'), names, index] as const))(
    '%s',
    async (_, names, index) => {
      const result = await suiteOn(names, hand(index));
      expect(blamedIn(result)).toEqual([]);
      expect(passedIn(result)).toBeGreaterThan(sizeOf({ sample: 80 / HANDS, whole: 80 }));
    },
  );

  test.concurrent('its own ledger hides no fault: a timer that releases is seen', async () => {
    const { cases } = await suiteOn(['keepsItsOwnLedger', 'releasesByTimer']);
    expect(brokenIn(cases, true)).toEqual(expect.arrayContaining(['I2', 'NO-TIMEOUT-RELEASE', 'CEF-TIM-01']));
  });
});

describe('a sink that is right and can do less', () => {
  test('without world, it is judged by its own report', async () => {
    const result = await suiteOf(withoutWorld(), hand(0));
    expect(blamedIn(result)).toEqual([]);
    expect(passedIn(result)).toBeGreaterThan(sizeOf({ sample: 80 / HANDS, whole: 80 }));
    expect(result.unseen).toContain('effects that are not shown by its own report');
  });

  test('without world and without a report nothing can be judged', async () => {
    const { cases } = await suiteOf(withoutWorld('sink.effects'));
    expect(new Set(cases.map(({ verdict }) => verdict.verdict))).toEqual(new Set(['could not run']));
  });

  test('without prepare, it is judged by what mitigation demands, and refused the strict profile', async () => {
    const { profile, cases, clauses } = await suiteOf(mailSink());
    expect(profile).toBe('mitigation');
    expect(cases.filter(({ verdict }) => verdict.verdict !== 'passed')).toEqual([]);
    expect(clauses.map(({ clause }) => clause)).toEqual(
      expect.arrayContaining(['CEF-DIG-11', 'CEF-DIG-12', 'CEF-DIG-23', 'CEF-PRE-12', 'CEF-PRE-14']),
    );
  });
});
