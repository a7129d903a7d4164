/** A draft with a role or a property of its own gets the seeded runs of any other draft. */
import { expect, test } from 'vitest';
import { createMachine } from 'xstate';
import { always, leadsTo, messages, outputs } from '../../../../index.ts';
import { tablesForProof } from '../../../../model/composite/tables-for-proof.ts';
import { compositeClaimsOf } from '../../../../runs/authors/claims/composite-claims.ts';
import { acceptedFrom } from '../../../../runs/inputs/accepted.ts';
import { draftFrom } from '../../../../runs/inputs/documents.ts';
import { MAIN_SCENARIOS } from '../../../../sims/composite/built-in-scenarios.ts';
import { scenariosFor } from '../../../../sims/systems/open-composite/scenarios.ts';
import { type AnyStates, edited, isIn } from '../../../drafts/edited.ts';
import { simulated } from '../../../drafts/verdicts.ts';
import { actOf } from '../../model-checker/acts.ts';

const PROPERTIES = {
  noOperator: always<AnyStates>(({ operator }) => !isIn(operator, 'WRITING')),
  recorded: always<AnyStates>(({ child, log }) => isIn(log, 'COMMIT') || !isIn(child, 'EFFECTUATED')),
  commits: leadsTo<AnyStates>(
    ({ child }) => isIn(child, 'PREPARED'),
    ({ log }) => isIn(log, 'COMMIT'),
  ),
};
const ROLE = { roles: { bystander: { machine: createMachine({}) } } };

test.each([
  ['properties', {}],
  ['a role too', ROLE],
])('the runs of a draft with %s have an operator, and break only what is false', (_name, more) => {
  const draft = draftFrom('own.ts', edited({}, { properties: PROPERTIES, ...more }));
  expect(simulated(draft, 400).violated).toEqual(['noOperator', 'commits']);
});

test('a draft with a role has each scenario of one composite, under its name', () => {
  const names = scenariosFor(draftFrom('role.ts', edited({}, ROLE)), actOf(2), MAIN_SCENARIOS).map(({ name }) => name);
  expect(names).toEqual(MAIN_SCENARIOS.filter(({ composites }) => composites === 1).map(({ name }) => name));
});

test('--accept does not take a property of the draft', () => {
  const claims = compositeClaimsOf(draftFrom('own.ts', edited({}, { properties: PROPERTIES })));
  expect(() => acceptedFrom('recorded', ['recorded'], claims)).toThrow('a claim of the draft itself');
});

test('the prover names the role whose reply it cannot take, and does not say that the reply never comes', () => {
  const { reply } = messages<{ inner: { type: 'ASK' }; child: { type: 'READY' } }>();
  const asking = edited(
    {
      lastChild({ PREPARING }) {
        PREPARING.on.READY = { actions: PREPARING.entry };
        PREPARING.entry = [outputs.sendTo('inner', { type: 'ASK' })];
      },
    },
    {
      roles: { inner: { machine: createMachine({ on: { ASK: { actions: reply('READY') as never } } }) } },
      network: { calls: ['inner'] },
    },
  );
  expect(tablesForProof(draftFrom('nested.ts', asking))).toMatchObject({
    message: expect.stringContaining('a reply of the role inner'),
  });
});
