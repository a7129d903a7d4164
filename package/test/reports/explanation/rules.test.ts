/** Every rule that can be broken has a harm, a cause and a fix, and they follow from that rule and from what was seen. */
import { describe, expect, test } from 'vitest';
import { CLAUSES } from '../../../../model/registry/index.ts';
import { ALL_PROPERTIES } from '../../../../properties/registry.ts';
import { REASONS, type Reason, reason } from '../../../../properties/results/reasons/index.ts';
import type { Check, Evidence } from '../../../../reports/check.ts';
import { NO_COLOURS } from '../../../../reports/colours.ts';
import { causesOf, explain } from '../../../../reports/explanation/index.ts';
import { ADVICE, type ExplanationRow, HARMS } from '../../../../reports/explanation/rules/index.ts';
import { explanationLines } from '../../../../reports/text/failure.ts';
import { allRoles } from '../../../../runs/roles.ts';
import { causeOf, harmOf, pattern } from '../../../../test/sentences.ts';

const RULES = [
  ...allRoles().map(
    ({ name, cases, rules }) => [name, [...cases.flatMap((each) => each.clauses), ...Object.keys(rules)]] as const,
  ),
  ['the properties', ALL_PROPERTIES.map(({ id }) => id)] as const,
];

describe.each([
  ['harms', HARMS],
  ['advice', ADVICE],
] as const)('the table of %s', (_, table: readonly ExplanationRow[]) => {
  test.each(RULES)('has a row without a condition for every rule of %s (see reports/README.md)', (_name, ids) => {
    const covered = new Set(table.flatMap(({ rules, codes, when }) => ((codes ?? when) === undefined ? rules : [])));
    expect([...new Set<string>(ids)].filter((id) => !covered.has(id))).toEqual([]);
  });

  test('names only rules that exist', () => {
    const known = new Set<string>([...RULES.flatMap(([, ids]) => ids), ...CLAUSES.map(({ id }) => id)]);
    expect(table.flatMap(({ rules }) => rules).filter((id) => !known.has(id))).toEqual([]);
  });
});

describe('reason codes', () => {
  const rows = [...HARMS, ...ADVICE];

  test('each have a row', () => {
    expect(
      Object.keys(REASONS).filter((code) => !rows.some((row) => row.codes?.some((each) => each === code))),
    ).toEqual([]);
  });

  test('have every fact that a row names', () => {
    for (const row of rows) {
      const texts = 'harm' in row ? row.harm : `${row.cause} ${row.fix}`;
      const named = [...texts.matchAll(/\{(\w+)\}/g)].map(([, name]) => name);
      const isInterrupted = row.when?.after?.every((after) => /copy|rival|kill|request|reply|error|lag/.test(after));
      const ofCircumstances = [...Object.keys(row.when ?? {}), ...(isInterrupted ? ['interrupted'] : [])];
      for (const facts of row.codes?.map((code) => REASONS[code]) ?? [[]])
        expect([...facts, ...ofCircumstances], texts).toEqual(expect.arrayContaining(named));
    }
  });
});

function failed(name: string, seen: readonly string[], steps: readonly string[] = []): Check & { shows: [Evidence] } {
  const evidence: Evidence = {
    id: null,
    label: name,
    rule: 'the title of the case',
    clauses: seen.map((line) => line.split(':')[0] ?? ''),
    where: { name: 'case', value: name },
    seen,
    schedule: steps.map((text) => ({ text, from: 'program', to: null })),
    fix: 'the hint of the case',
    file: null,
    replay: `finality test --case ${name}`,
  };
  return { suite: 'cases', subject: 'program', name, required: true, verdict: 'violated', why: '', shows: [evidence] };
}

describe('harm, cause and fix', () => {
  test('are the same whatever the title and the hint of the case say', () => {
    const titles = allRoles()
      .flatMap(({ cases }) => cases.map(({ title }) => title))
      .join('\n');
    for (const id of new Set<string>(RULES.flatMap(([, ids]) => ids))) {
      const [evidence] = failed('a-case', [`${id}: something`]).shows;
      const { harm, cause, fix } = explain(evidence);
      expect(explain({ ...evidence, rule: titles, fix: 'another hint' }), id).toMatchObject({ harm, cause, fix });
    }
  });

  test('stand whole in the first ten lines, however long the schedule is', () => {
    const steps = Array.from({ length: 30 }, (_, step) => `${step} ${'word '.repeat(step % 2 === 0 ? 3 : 25)}`);
    for (const id of new Set<string>(RULES.flatMap(([, ids]) => ids))) {
      const explanation = explain(failed('a-case', [`${id}: something`], steps).shows[0]);
      const first = explanationLines(explanation, NO_COLOURS).slice(0, 10).join(' ').replace(/ +/g, ' ');
      for (const text of [explanation.harm, explanation.cause, explanation.fix])
        expect(first, id).toContain(text ?? '');
    }
  });

  test('are not made up for a rule that no table knows; the hint of the case is shown as that', () => {
    const [evidence] = failed('a-case', ['NEW-RULE: it paid twice']).shows;
    const explanation = explain(evidence);
    expect(explanation).toMatchObject({ harm: 'it paid twice', cause: null, fix: null });
    expect(explanation.notes).toContainEqual({ label: 'Hint', text: 'the hint of the case' });
  });

  test('follow from the reason, with its facts; without one, as in an old record, from the rule', () => {
    const [old] = failed('a-case', ['CEF-THM-I2: it released']).shows;
    const given = (code: string): Evidence => ({
      ...old,
      reasons: [{ rule: 'CEF-THM-I2', code, facts: { did: 'released' }, events: [] }],
    });
    const { cause, notes } = explain(given('sink/timer-without-log'));
    expect(cause).toMatch(pattern`^${causeOf('sink/timer-without-log', { did: 'released' })}$`);
    expect(notes.map(({ label }) => label)).not.toContain('Hint');
    expect(explain(old).cause).toMatch(pattern`^likely: ${causeOf('CEF-THM-I2')}$`);
    expect(explain(given('sink/of-a-later-release'))).toEqual(explain(old));
  });

  test('name the worst harm, and the rule that leads to it', () => {
    const [evidence] = failed('a-case', ['SAGA-15: payment takes effect once more', 'SAGA-DOUBLE: a rule']).shows;
    const reasons = [{ rule: 'SAGA-DOUBLE', code: 'saga/second-effect', facts: { call: 'payment' }, events: [] }];
    const { harm, cause } = explain({ ...evidence, reasons });
    expect(harm).toMatch(pattern`^${harmOf('saga/second-effect', { call: 'payment' })}$`);
    expect(cause).toMatch(pattern`^likely: ${causeOf('SAGA-15')}$`);
  });
});

describe('causes', () => {
  const namesOf = (...checks: readonly Check[]) =>
    causesOf(checks).map(({ example, others }) => [example, ...others].map(({ check }) => check.name));

  test('begin with the worst harm, and each with its simplest schedule', () => {
    const twice = ['SAGA-15: payment takes effect once more', 'SAGA-DOUBLE: a rule'];
    expect(
      namesOf(
        failed('quiet', ['SAGA-57: "open" is empty'], ['one']),
        failed('new-key', ['SAGA-15: another key'], ['one']),
        failed('long', twice, ['one', 'two', 'three']),
        failed('short', twice, ['one', 'two']),
      ),
    ).toEqual([['short', 'long', 'new-key'], ['quiet']]);
  });

  test('stay apart if one rule is seen to be broken in two ways', () => {
    const broken = (name: string, { code, facts, events }: Reason): Check => {
      const check = failed(name, ['CEF-PRE-10: it released']);
      return { ...check, shows: [{ ...check.shows[0], reasons: [{ rule: 'CEF-PRE-10', code, facts, events }] }] };
    };
    const revoked = broken('revoked', reason('sink/ended-on-occasion', { did: 'released', occasion: 'a revocation' }));
    const lost = broken('lost', reason('composite/lost-write-ignored', {}));
    expect(namesOf(revoked, lost)).toEqual([['revoked'], ['lost']]);
  });
});
