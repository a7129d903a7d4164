/**
 * Lists a `Tester` for every role that `finality test` takes. A tester runs the test of its role, and merges the records of shards (`parts`)
 * into one result. `withContract` makes the tester of a role that has a JSON-RPC contract and a suite of cases.
 */

import type * as z from 'zod';
import type { Role } from '../../conformance/harness/role.ts';
import { targetVersionInRecord } from '../../conformance/harness/runner/case-record.ts';
import { resultOfShards } from '../../conformance/harness/runner/merge-shards.ts';
import { planSchemaOf } from '../../conformance/harness/runner/plan.ts';
import { badInput } from '../input-error.ts';
import { addedByParts } from '../parts.ts';
import { allRoles, defaultRole, roleNamed } from '../roles.ts';
import { roleAsInShards } from '../store/migrations/suite-shards.ts';
import { testRole } from './conformance.ts';
import type { RoleName } from './target.ts';
import { ONLY_FOR_EFFECTS, ONLY_FOR_PARTIES, type Tester } from './tester.ts';

const withContract = (role: Role): Tester<z.infer<ReturnType<typeof planSchemaOf>>> => ({
  name: role.name,
  target: 'TARGET',
  failureKind: `${role.name}-schedule`,
  get planSchema() {
    return planSchemaOf(role);
  },
  acceptsOption: (option) => !ONLY_FOR_EFFECTS.test(option) && !ONLY_FOR_PARTIES.test(option),
  test: (target, options) => testRole(role.name as RoleName, target, options),
  async merged(plan, journal, parts) {
    /** All shards must have tested the same build. If no file tells two builds apart, the version that the target reports may do so. */
    const versions = new Set(
      parts.flatMap(({ units }) => units.flatMap(({ value }) => targetVersionInRecord(value) ?? [])),
    );
    if (versions.size > 1)
      throw badInput(
        `the parts are of several versions of the ${role.name}: ${[...versions].join(', ')}; run all parts with one of them`,
      );
    const sum = resultOfShards(roleAsInShards(role, plan.suite, parts), plan, journal);
    if ('missing' in sum) throw badInput(`${sum.missing} are in none of the files; nothing was judged`);
    return sum;
  },
});

const withoutContract = (): readonly Tester[] => addedByParts('testers');

export const allTesters = (): readonly Tester[] => [...allRoles().map(withContract), ...withoutContract()];

/** Loads only the role that is asked for, if it has a contract. */
export function testerNamed(name: unknown): Tester | undefined {
  const role = typeof name === 'string' ? roleNamed(name) : undefined;
  return role === undefined ? withoutContract().find((each) => each.name === name) : withContract(role);
}

export const defaultTester = (): Tester => withContract(defaultRole());

/** The JSON Schemas of the files that are targets, and of a party's wire and log, by role. */
export const schemasOfRoles = (): Readonly<Record<string, () => object>> =>
  Object.fromEntries(
    [...withoutContract(), ...allRoles().map(({ name, file }) => ({ name, jsonSchema: file?.jsonSchema }))].flatMap(
      ({ name, jsonSchema }) => (jsonSchema === undefined ? [] : [[name, jsonSchema]]),
    ),
  );
