/** An author pastes the report of `compare` into a mail to the working group. */
import { expect, test } from 'vitest';
import { CLAUSES } from '../../../model/registry/index.ts';
import { COMPOSITE_THEOREMS } from '../../../properties/theorems.ts';
import { NO_COLOURS } from '../../../reports/colours.ts';
import { changeLines, claimLine } from '../../../reports/text/claims.ts';
import { clauseWithSection } from '../../../reports/text/sections.ts';

const FOR_MAIL = { ...NO_COLOURS, columns: 72 };
const LONG = 'for any number of children, under the usual faults + revocation + operator, with an atomic log';

test('a change and an answer wrap at the width, and lose no word', () => {
  const theorems = Object.values(COMPOSITE_THEOREMS);
  const answer = {
    claim: 'Theorem 1',
    statement: '',
    property: 'T1',
    required: true,
    verdict: 'proved',
    detail: LONG,
  } as const;
  const change = changeLines(
    [{ name: 'a rule', about: '', clauses: [], value: LONG, formerValue: 'off' }],
    [],
    false,
    FOR_MAIL,
  ).join('\n');
  for (const text of [claimLine(answer, theorems, FOR_MAIL), change]) {
    expect(text.split('\n').filter(({ length }) => length > 72)).toEqual([]);
    expect(text.replaceAll(/\s+/g, ' ')).toContain(LONG);
  }
});

test('Section 13 is cited for exactly the clauses that have a passage in it', () => {
  const hasPassageInSection = (lines: string): boolean =>
    lines.matchAll(/L(\d+)/g).some(([, first]) => Number(first) >= 206 && Number(first) <= 217);
  const cited = CLAUSES.filter(({ id }) => clauseWithSection(id) === `${id} (Section 13)`);
  expect(cited).toEqual(CLAUSES.filter(({ lines }) => hasPassageInSection(lines)));
});
