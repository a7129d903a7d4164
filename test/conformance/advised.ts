/**
 * The fit of advice. A role's `reasons.json` names for a mutant (`mutants/NAME`) or a model-written fault (`BATCH/NAME`) the reason
 * code whose cause and fix a model has judged to fit it; null if the advice by its rule alone does.
 */
import { existsSync, readFileSync } from 'node:fs';
import { expect } from 'vitest';
import type { CaseResult } from '../../properties/results/result.ts';
import { ADVICE } from '../../reports/explanation/rules/index.ts';
import { fileOfRole } from './role-files.ts';

/** `name` is `ROLE/BATCH/NAME`. The cases are those that have caught the fault. */
export function expectAdvised(name: string, cases: readonly CaseResult[]): void {
  const [role = '', ...rest] = name.split('/');
  const file = fileOfRole(role, 'reasons.json');
  const wanted: string | null | undefined = existsSync(file)
    ? JSON.parse(readFileSync(file, 'utf8'))[rest.join('/')]
    : undefined;
  if (wanted === undefined) return;
  const applies = (rule: string, code: string) =>
    ADVICE.some(
      ({ rules, codes = [] }) => codes.some((each) => each === code) && (rules.length === 0 || rules.includes(rule)),
    );
  const codes = cases.flatMap(({ reasons = [] }) =>
    reasons.filter(({ rule, code }) => applies(rule, code)).map(({ code }) => code),
  );
  expect([...new Set(codes)], `the reason of ${name}`).toEqual(wanted === null ? [] : [wanted]);
}
