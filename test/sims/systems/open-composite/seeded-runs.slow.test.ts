/** A draft with a role or a property of its own gets the seeded runs of any other draft. */
import { expect, test } from 'vitest';
import { createMachine } from 'xstate';
import { always, leadsTo, messages, outputs } from '../../../../index.ts';
import { tablesForProof } from '../../../../model/composite/tables-for-proof.ts';
import type { Observation } from '../../../../model/observation.ts';
import { partiesOf } from '../../../../properties/timeline-parties.ts';
import { compositeClaimsOf } from '../../../../runs/authors/claims/composite-claims.ts';
import { acceptedFrom } from '../../../../runs/inputs/accepted.ts';
import { draftFrom } from '../../../../runs/inputs/documents.ts';
import { STRICT_EXAMPLE_PATH } from '../../../../runs/inputs/examples.ts';
import { faultPlanModelOf } from '../../../../runs/library/fault-plan.ts';
import { simulate } from '../../../../runs/library/simulate.ts';
import { MAIN_SCENARIOS } from '../../../../sims/composite/built-in-scenarios.ts';
import { Campaign } from '../../../../sims/run/campaign/campaign.ts';
import type { System } from '../../../../sims/system.ts';
import { systemOnTables } from '../../../../sims/systems/open-composite/on-tables/simulated.ts';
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

test('a role that does nothing changes no run of any scenario', () => {
  const runsOf = (more: object) => {
    const system = systemOnTables(draftFrom('role.ts', edited({}, more)));
    return MAIN_SCENARIOS.map((scenario) => {
      const { exercised, violations } = new Campaign(system, { act: actOf(2), scenarios: [scenario], seed: '1' }).block(
        0,
        20,
        false,
      );
      return { exercised, violations };
    });
  };
  expect(runsOf(ROLE)).toEqual(runsOf({}));
});

test.each([
  ['a time bound', 'TB', 'reference+ttl_on_reprepare=restart'],
  ['a rule about two composites', 'EXTRA', 'reference+cdl_key=id'],
])('the runs of a draft with a role break %s', (_name, property, base) => {
  expect(simulated(draftFrom('role.ts', { extends: base, ...ROLE }), 2_000).violated).toContain(property);
});

test('a run waits for a role whose timer is longer than any of the composite', () => {
  const slow = createMachine({ initial: 'waiting', states: { waiting: { after: { 200000: 'done' } }, done: {} } });
  const ends = leadsTo<AnyStates>(
    (world) => isIn(world.slow, 'waiting'),
    (world) => isIn(world.slow, 'done'),
  );
  const draft = draftFrom('slow.ts', edited({}, { roles: { slow: { machine: slow } }, properties: { ends } }));
  expect(simulated(draft, 200).violated).toEqual([]);
});

test('a property sees an outage of the log', () => {
  const isUp = always<AnyStates>(({ log }) => log[0].isUp);
  expect(simulated(draftFrom('own.ts', edited({}, { properties: { isUp } })), 400).violated).toEqual(['isUp']);
});

test('the coordinator suffers the revocation of its handle, also if a role has acted before it', () => {
  const trace = [
    { role: 'engine', party: 'engine', type: 'composite.issued', children: [], joinRule: 'ALL_REQUIRED' },
    { role: 'party', party: 'list', type: 'stepped', step: 'start', text: 'starts' },
    { role: 'engine', party: 'engine', type: 'revoked' },
  ].map((line, seq) => ({ seq, at: 0, composite: 'C', ...line }) as Observation);
  expect(partiesOf(trace).nameOf(trace[2] as Observation)).toBe('coordinator');
});

test.each([
  ['a property', { properties: PROPERTIES }],
  ['a role', ROLE],
])('a fault plan refuses a draft with %s, which it would not run', (_name, more) => {
  const system = systemOnTables(draftFrom('own.ts', edited({}, more))) as System;
  expect(() => faultPlanModelOf({ kind: 'composite', system, act: actOf(2), scenarios: [] })).toThrow('no fault plans');
});

test('the runs of a draft with a role name a transition that they never take', async () => {
  const draft = edited(
    { child: ({ RELEASED }) => (RELEASED.on.REVOKED = { guard: () => false, target: 'POST_DUE' }) },
    ROLE,
  );
  const { result } = await simulate(STRICT_EXAMPLE_PATH, { draft, runs: 200, workers: 1 });
  expect(JSON.stringify(result.remarks)).toContain('child in RELEASED on REVOKED');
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
