import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import type { ConformanceResult } from '../../../properties/results/result.ts';
import { sanitizedLine } from '../../../reports/characters.ts';
import { NO_COLOURS } from '../../../reports/colours.ts';
import { caseCountsAtLevel } from '../../../reports/conformance-checks.ts';
import { conformanceText } from '../../../reports/text/conformance.ts';
import { allRoles } from '../../../runs/roles.ts';
import { anyConformance, anyText } from '../arbitraries.ts';

test.prop([anyConformance])(
  'counts the cases that do not apply as skipped, and names them under --verbose',
  (result) => {
    const inapplicable = result.cases.filter(({ verdict }) => verdict.verdict === 'not applicable');
    const uncounted = result.cases.filter((each) => !caseCountsAtLevel(each, result));
    const last = conformanceText(result, NO_COLOURS).split('\n').at(-1) ?? '';
    expect(Number(/(\d+) skipped/.exec(last)?.[1] ?? 0)).toBe(inapplicable.length + uncounted.length);
    const all = conformanceText(result, NO_COLOURS, true).replace(/\s/g, '');
    for (const { id } of inapplicable) expect(all).toContain(`${sanitizedLine(id)}:`.replace(/\s/g, ''));
  },
);

const anyRole = fc.constantFrom(
  ...[...allRoles(), { name: 'effects' }].map(({ name }) => name as ConformanceResult['role']),
);

test.prop([anyConformance, anyRole, fc.array(anyText, { maxLength: 30 })])(
  'a run of any role that passes without a remark takes at most 12 lines, whatever else it has to say',
  (result, role, unseen) => {
    const cases = result.cases.map((each) => ({
      ...each,
      warning: undefined,
      verdict: { verdict: 'passed' } as const,
    }));
    fc.pre(cases.length > 0);
    const lines = conformanceText(
      { ...result, role, cases, clauses: [], random: null, oddities: [], unseen },
      NO_COLOURS,
    ).split('\n');
    expect(lines.at(-1)).toMatch(/^held: /);
    expect(lines.length).toBeLessThanOrEqual(12);
  },
);
