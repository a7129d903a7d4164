/** Lets today's release merge the shards of a test suite (a *role*) that an earlier release has run. */
import type { Role } from '../../../conformance/harness/role.ts';
import { caseKey } from '../../../conformance/harness/runner/case-record.ts';
import type { RunRecord } from '../../../reports/index.ts';
import { VERSION } from '../../version.ts';

/**
 * Narrows a role's test suite to the cases that the shards of an earlier release have run, so that newer cases do not
 * count as missing. That needs each shard to hold as many of today's cases as its record announces under `cases`.
 * Otherwise all cases stay, and the result shows the missing ones.
 */
export function roleAsInShards(role: Role, suite: string, parts: readonly RunRecord[]): Role {
  if (parts.every(({ header }) => header.release === VERSION)) return role;
  const casesIn = ({ units }: RunRecord) => role.cases.filter(({ id }) => units.some(({ key }) => key === caseKey(id)));
  const areShardsComplete = parts.every((part) =>
    part.about.some(({ name, value }) => name === 'cases' && value === casesIn(part).length),
  );
  const ranCases = new Set(parts.flatMap(casesIn));
  return { ...role, suite, cases: areShardsComplete ? role.cases.filter((each) => ranCases.has(each)) : role.cases };
}
