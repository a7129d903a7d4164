/** Results about drafts: which of them count, and for what exit code. */
import { expect, test } from 'vitest';
import type { FindingResult } from '../../properties/results/findings.ts';
import type { MatrixRow, MutationMatrixResult } from '../../properties/results/matrix-result.ts';
import type { ComparisonResult } from '../../properties/results/result.ts';
import { checksOf } from '../../reports/checks.ts';
import { NO_COLOURS } from '../../reports/colours.ts';
import { comparisonText } from '../../reports/index.ts';
import { exitCode } from '../../runs/exit-code.ts';

type Compared = ComparisonResult['properties'][number];
const comparison = (change: Compared['change'], { claimed = true, upTo = null as number | null } = {}) => {
  const verdict = { verdict: 'violated', claimed, steps: 4, upTo: null, runs: null } as const;
  const result: ComparisonResult = {
    drafts: ['reference', './mine.ts'],
    children: 2,
    settings: [{ name: 'nothing goes wrong', states: [9, 9], upTo: [null, upTo] }],
    properties: [{ property: 'I2w', verdicts: [verdict, verdict], change }],
    schedules: [
      {
        property: 'I2w',
        rule: 'no release without the log',
        clauses: ['CEF-TIM-06'],
        falls: 1,
        setting: 'nothing goes wrong',
        schedule: [{ text: 'child 1 releases its reservation', from: 'child 1', to: null }],
        parting: { common: 0, instead: ['child 1 reads EMPTY'] },
      },
    ],
  };
  return { kind: 'comparison', result } as const;
};

const matrix = (row: Partial<MatrixRow>, control: MutationMatrixResult['controls'][number]['verdict'] = 'held') => {
  const killed: MatrixRow = {
    mutation: 'M-17',
    title: 'timer releases without consulting the log',
    clauses: ['CEF-TIM-06'],
    rules: ['timer'],
    judgedBy: 'explorer',
    states: 9,
    bounded: null,
    outcome: 'killed',
    why: null,
    falls: [{ by: 'I2w', steps: 2 }],
    missed: [],
  };
  const controls = [{ control: 'N-01', schedule: 'a late vote', verdict: control, flagged: [] }];
  const result = { draft: 'reference', properties: [], rows: [{ ...killed, ...row }], controls, necessity: null };
  return { kind: 'matrix', result } as const;
};

const findings = (confirmed: boolean, repaired: FindingResult['repair']['verdict']) => {
  const finding: FindingResult = {
    ambiguity: 'AMB-01',
    clauses: ['CEF-TIM-06'],
    says: 'nothing',
    draft: 'published',
    children: 2,
    isPrinted: true,
    changed: null,
    bounds: [],
    options: ['--allow none'],
    withoutA7: false,
    confirmed,
    missing: confirmed ? [] : ['I1'],
    schedules: [],
    repair: { draft: 'reference', change: ['late_prepare=reject'], states: 9, verdict: repaired },
  };
  const neighbours = { readings: [], searches: 0, states: 0, within: [], found: [] };
  return { kind: 'findings', result: { findings: [finding], neighbours } } as const;
};

test.each([
  ['a draft that breaks a property', comparison('broken'), 1],
  ['a draft that breaks it sooner', comparison('sooner'), 1],
  ['a property that falls as soon in both', comparison('same'), 0],
  ['a property that falls later', comparison('later'), 0],
  ['what the draft does not claim', comparison('broken', { claimed: false }), 2],
  ['schedules that were not all seen', comparison('same', { upTo: 3 }), 2],
  ['a mutation that is noticed', matrix({}), 0],
  ['one that is noticed, and not every schedule was seen', matrix({ bounded: 'every schedule of up to 3 steps' }), 2],
  ['one that survives', matrix({ outcome: 'survived', falls: [] }), 1],
  ['one that changes nothing', matrix({ outcome: 'equivalent', falls: [], why: 'nobody reads it' }), 0],
  ['one that was never put to use', matrix({ outcome: 'not judged', falls: [] }), 2],
  ['a correct schedule that is flagged', matrix({}, 'violated'), 1],
  ['a defect that is shown and repaired', findings(true, 'held'), 0],
  ['a defect that nothing shows any more', findings(false, 'held'), 1],
  ['a repair that does not hold', findings(true, 'violated'), 1],
  ['a repair of which not every schedule was seen', findings(true, 'not judged'), 2],
] as const)('%s', (_, report, code) => {
  expect(exitCode(report)).toBe(code);
});

test('what falls in a draft is shown by the schedule of that draft', () => {
  const [check] = checksOf(comparison('broken'));
  expect(check).toMatchObject({
    subject: './mine.ts',
    shows: [{ label: 'I2w', seen: ['reference, after 0 steps: child 1 reads EMPTY'], schedule: [{ from: 'child 1' }] }],
  });
  expect(checksOf(comparison('repaired'))[0]?.shows).toEqual([]);
});

test('a comparison ends with what the change breaks, and warns of what the baseline hides', () => {
  const [broken, same] = [comparison('broken'), comparison('same')].map(({ result }) =>
    comparisonText(result, NO_COLOURS),
  );
  expect(broken).toMatch(/\n\.\/mine\.ts breaks I2w; it repairs nothing that was seen$/);
  expect(broken).not.toContain('Hidden');
  expect(same).toMatch(/^Hidden +reference already violates I2w/m);
  expect(same).toMatch(/^Unchanged +violated in 4 steps: I2w$/m);
});
