/** The lists of cases and of faulty implementations fit together: for delegators and for agents. */
import { describe, expect, it } from 'vitest';
import { CASES as AGENT_CASES } from '../../../../extras/a2a/agent/cases/index.ts';
import { AGENT_RULES, DELEGATOR_RULES } from '../../../../extras/a2a/compensation-rules.ts';
import { CASES } from '../../../../extras/a2a/delegator/cases/index.ts';
import { isClauseId } from '../../../../model/registry/index.ts';
import { EXPECTED as AGENT_MUTANTS } from '../agent/expected.ts';
import { EXPECTED as DELEGATOR_MUTANTS } from './expected.ts';

describe.each([
  ['delegators', CASES, DELEGATOR_RULES, DELEGATOR_MUTANTS],
  ['agents', AGENT_CASES, AGENT_RULES, AGENT_MUTANTS],
] as const)('cases of %s', (_, cases, rules, mutants) => {
  const judged = new Set(cases.flatMap(({ clauses }) => clauses));

  it('have ids of their own, and judge clauses that exist', () => {
    expect(new Set(cases.map(({ id }) => id)).size).toBe(cases.length);
    expect([...judged].filter((id) => !isClauseId(id) && !Object.hasOwn(rules, id))).toEqual([]);
    /** This one is judged only on demand, and agent/plain-agents.full.test.ts has its mutant. */
    expect(Object.keys(rules).filter((id) => !judged.has(id) && id !== 'A2A-UNDONE')).toEqual([]);
  });

  it('judge nothing that no faulty one breaks, and all that one breaks', () => {
    const broken = new Set(mutants.flatMap(({ breaks }) => breaks));
    expect([...broken].filter((clause) => !judged.has(clause))).toEqual([]);
    expect([...judged].filter((clause) => !broken.has(clause))).toEqual([]);
  });
});
