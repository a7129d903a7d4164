import { describe, expect, it } from 'vitest';
import { CLAUSES } from '../../../../model/registry/index.ts';
import { CLAUSES_WITHOUT_CHECK } from '../../../../properties/clauses-without-check.ts';
import { type Coverage, coverageOf } from '../../../../runs/review/clause-coverage.ts';

const isChecked = ({ properties, assumedBy, lint, vectors }: Coverage): boolean =>
  properties.length + assumedBy.length + lint.length + vectors.length > 0;

describe('every clause', () => {
  it('is checked by something, or says why not, and never both', () => {
    const wrong = CLAUSES.filter(({ id }) => isChecked(coverageOf(id)) === (coverageOf(id).withoutCheck !== undefined));
    expect(wrong.map(({ id }) => id)).toEqual([]);
  });

  it('that obliges somebody and is not checked needs a real party, cannot be read in, is said once more, is about tests, or is what `finality saga` does', () => {
    const obliging = CLAUSES.filter(({ level }) => /^(MUST|SHOULD)/.test(level));
    const excuses = obliging.flatMap(({ id }) => coverageOf(id).withoutCheck?.kind ?? []);
    expect(excuses.filter((kind) => !['wire', 'reader', 'code', 'testing', 'shown'].includes(kind))).toEqual([]);
  });
});

it('reasons are given for clauses that exist', () => {
  const ids: readonly string[] = CLAUSES.map(({ id }) => id);
  expect(Object.keys(CLAUSES_WITHOUT_CHECK).filter((id) => !ids.includes(id))).toEqual([]);
});

it('knows a property, an assumption, a lint rule and a vector when it sees one', () => {
  expect(coverageOf('CEF-TIM-09').properties).toContain('NO-TIMEOUT-RELEASE');
  expect(coverageOf('CEF-THM-A6').assumedBy).toContain('T2');
  expect(coverageOf('CEF-PRE-13').lint).toEqual(['strict-no-prepare']);
  expect(coverageOf('CEF-DIG-06').vectors).toContain('digest');
});
