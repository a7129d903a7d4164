/** Each role of each example system, run by real XState as the target, passes. Each mutant of it that changes its reachable behaviour fails. */
import { expect, test } from 'vitest';
import type { RoleDefinition, SystemDefinition } from '../../../model/system/definition.ts';
import type { TestedRole } from '../../../sims/party/tested-role.ts';
import { isEquivalent, mutantsOf, resultUnderXState, rolesIn, testedRole } from './oracle.ts';

const roles = await rolesIn('systems');
const outcomes: string[] = [];
const totals = { caught: 0, unchanged: 0 };

function systemStatesWith({ system, name }: TestedRole, mutant: RoleDefinition): number {
  const changed = { ...system, roles: { ...system.roles, [name]: mutant } } as SystemDefinition;
  return testedRole({ system: changed, role: name }).searched.graph.size;
}

test.each(roles.map((each) => [each.file, each.role, each] as const))('%s: %s', async (file, role, example) => {
  const tested = testedRole(example);
  const own = await resultUnderXState(tested, tested.definition);
  expect(own.cases.filter(({ verdict }) => verdict.verdict !== 'passed')).toEqual([]);

  const mutants = mutantsOf(tested);
  const unchanged: string[] = [];
  for (const [name, mutant] of mutants) {
    const { cases } = await resultUnderXState(tested, mutant);
    if (cases.some(({ verdict }) => verdict.verdict === 'failed')) continue;
    expect(isEquivalent(tested, mutant), name).toBe(true);
    /** This does not rest on the party's transitions, which both the suite and `isEquivalent` take from the search. */
    expect(systemStatesWith(tested, mutant), name).toBe(tested.searched.graph.size);
    unchanged.push(`  unchanged: ${name}`);
  }
  totals.caught += mutants.size - unchanged.length;
  totals.unchanged += unchanged.length;
  outcomes.push(`${file}, ${role}: ${mutants.size - unchanged.length} caught`, ...unchanged);
});

test('the mutants that pass are the known ones', async () => {
  const summary = `${roles.length} roles: ${totals.caught} mutants are caught, and ${totals.unchanged} change nothing that is reachable`;
  await expect(`${[summary, ...outcomes].join('\n')}\n`).toMatchFileSnapshot('oracle.txt');
});
