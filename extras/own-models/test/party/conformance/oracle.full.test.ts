/**
 * Each role of each example system, run by real XState as the target, passes. Each mutant of it that changes its reachable behaviour
 * fails. `oracle.txt` has the outcomes of all roles. `.ci/full` compares a sample with it, and `.ci/search` all.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { TestedRole } from '../../../../../extras/own-models/party/tested-role.ts';
import type { RoleDefinition, SystemDefinition } from '../../../../../model/system/definition.ts';
import { sampleOf } from '../../../../../test/search.ts';
import { isEquivalent, mutantsOf, resultUnderXState, rolesIn, testedRole } from './oracle.ts';

const roles = await rolesIn('systems');
const GOLDEN = readFileSync(new URL('oracle.txt', import.meta.url), 'utf8');
/** After the summary, each role has a line, and an indented one for each mutant that passes. */
const [SUMMARY, ...OUTCOMES] = GOLDEN.trimEnd().split(/\n(?! )/);

function systemStatesWith({ system, name }: TestedRole, mutant: RoleDefinition): number {
  const changed = { ...system, roles: { ...system.roles, [name]: mutant } } as SystemDefinition;
  return testedRole({ system: changed, role: name }).searched.graph.size;
}

test.each(sampleOf(roles, 4).map((each) => [each.file, each.role, each] as const))(
  '%s: %s',
  async (file, role, example) => {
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
    const outcome = [`${file}, ${role}: ${mutants.size - unchanged.length} caught`, ...unchanged].join('\n');
    expect(outcome).toBe(OUTCOMES.find((each) => each.startsWith(`${file}, ${role}:`)));
  },
);

test('oracle.txt has each role, and its summary adds up', () => {
  expect(OUTCOMES.map((each) => each.split(':')[0])).toEqual(roles.map(({ file, role }) => `${file}, ${role}`));
  const caught = OUTCOMES.reduce((sum, each) => sum + Number(/: (\d+) caught/.exec(each)?.[1]), 0);
  const unchanged = GOLDEN.match(/^ {2}unchanged: /gm)?.length;
  expect(SUMMARY).toBe(
    `${roles.length} roles: ${caught} mutants are caught, and ${unchanged} change nothing that is reachable`,
  );
});
