/** Whatever a run has warned of, every format shows it, and only a warning that is not accepted can fail the run. */
import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { type Remark, remark, textsOf } from '../../properties/results/remarks/index.ts';
import type { ConformanceResult } from '../../properties/results/result.ts';
import { NO_COLOURS } from '../../reports/colours.ts';
import { formatted, RUN_FORMATS } from '../../reports/formats/index.ts';
import { policyOf } from '../../reports/policy/policy.ts';
import { runLines } from '../../reports/run/lines.ts';
import { RunReader } from '../../reports/run/reader.ts';
import { conformanceText } from '../../reports/text/conformance.ts';
import { failureMessage } from '../../reports/text/test-failure.ts';
import { exitCode } from '../../runs/exit-code.ts';
import { warningRulesFrom } from '../../runs/library/warning-rules.ts';
import { ASSETS } from './html/assets.ts';
import { record } from './record.ts';

const passed = { verdict: 'passed' } as const;
const PASS: ConformanceResult = {
  target: 'the hooks',
  role: 'hooks',
  sink: null,
  suite: '1',
  requirements: 'draft',
  profile: 'strict',
  level: 'MUST',
  clauses: ['HOOK-POST', 'HOOK-RELEASE'].map((clause) => ({
    clause,
    level: 'MUST',
    rule: '',
    verdict: passed,
    cases: [],
  })),
  cases: [{ id: 'a-case', title: '', verdict: passed, failed: [], kept: [], violated: [], schedule: [], hint: '' }],
  coverage: { paths: [0, 0], states: [0, 0], transitions: [0, 0] },
  random: null,
  oddities: [],
  unseen: [],
};

const RESERVE = remark('no-outcome-after-many-orders', 'reserve refuses', { subject: 'reserve' });
const POST = remark('no-outcome-after-many-orders', 'post refuses', { subject: 'post', rules: ['HOOK-POST'] });
const WARNINGS = [RESERVE, POST, remark('books-not-seen', 'there is no ledger')];
const OTHERS = [
  remark('passed-with-more-time', 'the machine was busy'),
  remark('unknown-capability', 'a typing error'),
];

function reportWith(remarks: readonly Remark[], options: Parameters<typeof warningRulesFrom>[0] = {}) {
  const result = { ...PASS, remarks, oddities: textsOf(remarks), warningRules: warningRulesFrom(options) };
  return { kind: 'conformance', result } as const;
}

const IDS = ['no-outcome-after-many-orders', ...WARNINGS.map(({ id }) => id)];

test.prop([fc.subarray(WARNINGS), fc.subarray(OTHERS), fc.boolean(), fc.subarray(IDS)])(
  'a run exits with 2 exactly if warnings fail it and one of them is not accepted',
  (warnings, others, failOnWarnings, acceptWarnings) => {
    const report = reportWith([...others, ...warnings], { failOnWarnings, acceptWarnings });
    const open = warnings.filter(({ id }) => !acceptWarnings.some((each) => id.startsWith(each)));
    const fails = failOnWarnings && open.length > 0;
    expect(exitCode(report)).toBe(fails ? 2 : 0);
    expect(failureMessage(report.result) !== '').toBe(fails);
    const text = conformanceText(report.result, NO_COLOURS).replace(/\s+/g, ' ');
    for (const each of [...others, ...warnings]) expect(text).toContain(each.text);
    expect(text.includes(`--accept-warnings ${open.map(({ id }) => id).join(' ')}`)).toBe(fails);
    expect(/(\d) warnings?( \(\d accepted\))?$/.exec(text)?.[1] ?? '0').toBe(String(warnings.length));
  },
);

const MEANS = {
  paint: NO_COLOURS,
  clauseText: () => undefined,
  clausesOf: () => [],
  meaningOf: () => undefined,
  pageAssets: () => ASSETS,
};

test.each(RUN_FORMATS)('the format %s shows a warning of a stored run that has passed, with its id', (format) => {
  const reader = new RunReader();
  for (const line of runLines(record(reportWith([POST])))) reader.read(JSON.parse(line));
  const stored = reader.end();
  if (!stored.ok) throw new Error(JSON.stringify(stored.problems));
  const shown = formatted(format, stored.value, null, MEANS).replaceAll('\\', '').replace(/\s+/g, ' ');
  expect(shown).toContain('post refuses');
  expect(shown).toContain('no-outcome-after-many-orders');
});

test('a rule with a warning is not listed as kept, and stays passed in the record', () => {
  const report = reportWith([POST]);
  expect(conformanceText(report.result, NO_COLOURS, true)).toMatch(/with a warning +HOOK-POST\n +kept +HOOK-RELEASE\n/);
  expect(formatted('html', record(report), null, MEANS)).toMatch(/HOOK-POST<\/th>.{0,80}has a warning/);
  expect(record(report).checks.find(({ name }) => name === 'HOOK-POST')?.verdict).toBe('held');
});

test('a warning fails a run by default', () => {
  expect(exitCode(reportWith([POST]))).toBe(2);
  expect(exitCode(reportWith(OTHERS))).toBe(0);
});

test('the id of a note may be accepted, and accepts nothing', () => {
  expect(warningRulesFrom({ acceptWarnings: ['late-hold', 'lower-level:CEF-PRE-01'] }).accepted).toEqual([]);
});

test('a policy that is written from a run with a warning does not require that warning', () => {
  const { evidence } = policyOf([record(reportWith([POST]))]);
  expect(evidence[0]?.checks).toEqual(['HOOK-POST', 'HOOK-RELEASE', 'a-case']);
});

test.each([
  [{ acceptWarnings: ['late-hld'] }, /"late-hld" does not exist.*late-hold/],
  [{ acceptWarnings: 'late-hold' as never }, /no list of ids/],
  [{ failOnWarnings: 'false' as never }, /neither true nor false/],
])('%j is refused', (options, message) => {
  expect(() => warningRulesFrom(options)).toThrow(message);
});
