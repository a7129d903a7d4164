/** The list of rules says what the roles say. */
import { expect, test } from 'vitest';
import { PARTY_RULES } from '../../../extras/own-models/party/difference.ts';
import { roleRules } from '../../../runs/role-rules.ts';
import { allRoles } from '../../../runs/roles.ts';

test('every rule of a role is listed, in the words of the first role that has it', () => {
  const ofRoles = Object.fromEntries(
    allRoles()
      .toReversed()
      .flatMap(({ rules }) => Object.entries(rules)),
  );
  expect(Object.fromEntries([...roleRules()].filter(([id]) => !id.startsWith('EFFECT-')))).toEqual({
    ...PARTY_RULES,
    ...ofRoles,
  });
});
