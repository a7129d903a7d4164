/** An edit must not lose an observation of the machine that it starts from. */
import { expect, test } from 'vitest';
import { EVERY_KIND_OF_STEP } from '../../../../extras/sagas/library/settings.ts';
import { SAGA_FAMILY } from '../../../../extras/sagas/model/draft.ts';
import { parseDraft } from '../../../../model/composite/draft.ts';
import { MACHINE_BUILDERS, MACHINE_KINDS } from '../../../../model/composite/machines.ts';
import { MUTATIONS } from '../../../../model/composite/mutations.ts';
import { ALLOWED_OBSERVATIONS } from '../../../../model/composite/observable.ts';
import { GATE_FAMILY } from '../../../../model/delegation/draft.ts';
import { ANY_TASK } from '../../../../model/delegation/machines.ts';
import type { Family } from '../../../../model/family/family.ts';
import {
  type AllowedObservations,
  causeOf,
  withoutDisallowedObservations,
} from '../../../../model/machine/allowed-observations.ts';
import type { RoleMachine } from '../../../../model/machine/setup.ts';
import { MachineTable } from '../../../../model/machine/table.ts';

function notesOn(role: RoleMachine, observable: AllowedObservations) {
  const causes = role.alphabet.map((event) => causeOf(event, role.alphabet, false));
  return withoutDisallowedObservations(new MachineTable(role).toCompleteTable(), observable, causes).notes;
}

const namesOf = (prefix: string, mutations: readonly { id: string }[]) => [
  `${prefix}reference`,
  `${prefix}published`,
  ...mutations.map(({ id }) => `${prefix}reference+${id}`),
];

test.each([...namesOf('', MUTATIONS), 'reference+decision_trust=certificate+coordinator=rogue'])(
  'every observation of %s counts',
  (name) => {
    const draft = parseDraft(name);
    expect(
      draft.ok &&
        MACHINE_KINDS.flatMap((kind) => notesOn(MACHINE_BUILDERS[kind](draft.value.rules), ALLOWED_OBSERVATIONS[kind])),
    ).toEqual([]);
  },
);

const TASK = { ...ANY_TASK, hasCancelAndCompensate: true, effects: { own: 1, approved: 1, byDelegates: 1 } };

for (const [family, act] of [
  [GATE_FAMILY, TASK],
  [SAGA_FAMILY, EVERY_KIND_OF_STEP],
] as [Family, unknown][])
  test.each(namesOf(family.prefix, family.mutations))('every observation of %s counts', (name) => {
    const draft = family.parse(name);
    const parties = Object.entries(family.parties);
    expect(
      draft.ok &&
        parties.flatMap(([machine, { observable }]) =>
          notesOn(family.uneditedMachineOf(draft.value, act, machine), observable),
        ),
    ).toEqual([]);
  });
