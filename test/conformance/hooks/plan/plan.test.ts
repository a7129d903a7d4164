import { describe, expect, test } from 'vitest';
import type { Abilities } from '../../../../conformance/hooks/interruptions/abilities.ts';
import { ALL_TRANSITIONS, type Transition } from '../../../../conformance/hooks/order/machine.ts';
import { LEFT_OUT } from '../../../../conformance/hooks/plan/left-out.ts';
import { planFor } from '../../../../conformance/hooks/plan/plan.ts';

const OWN_FILES: Abilities = {
  allowsFault: () => true,
  providerHas: () => false,
  canReserve: true,
  canReverse: false,
  canKill: true,
  mayKillService: false,
  cutsPower: false,
  replicas: { ofHooks: 1, ofService: 1 },
  sendsRequests: false,
  hasProviderRecords: false,
  hasServiceWithoutHttp: false,
  hasStore: false,
  hasLedger: false,
  showsFreeFunds: false,
  hasTopUps: false,
  hasInvariant: false,
  seesBalances: true,
  couldMoveAllClocks: true,
  movesAllClocks: true,
};
const LEDGER = { hasLedger: true, showsFreeFunds: true, hasTopUps: true, canReverse: true };
const AT_PROVIDER = { sendsRequests: true, hasProviderRecords: true, seesBalances: false, movesAllClocks: false };

const SET_UPS: Record<string, Abilities> = {
  'own-files': OWN_FILES,
  provider: { ...OWN_FILES, ...AT_PROVIDER, canReverse: true, providerHas: (fault) => fault === 'pending-fails' },
  database: { ...OWN_FILES, ...LEDGER, hasStore: true, replicas: { ofHooks: 2, ofService: 1 } },
  service: {
    ...OWN_FILES,
    ...LEDGER,
    hasStore: true,
    sendsRequests: true,
    mayKillService: true,
    replicas: { ofHooks: 1, ofService: 2 },
  },
};

const KINDS = ['concurrent call', 'kill', 'lost request', 'lost reply', 'error'] as const;
const nameOf = ({ hook, state }: Transition) => `${hook} in ${state}`;

/** Returns each pair that the plan lacks, with its reason. */
function leftOutOf(abilities: Abilities, transitions = ALL_TRANSITIONS) {
  const planned = planFor(abilities).flatMap(({ transition, interruptions }) =>
    interruptions.map(({ kind }) => `${nameOf(transition)}: ${kind}`),
  );
  return transitions.flatMap((transition) =>
    KINDS.filter((kind) => !planned.includes(`${nameOf(transition)}: ${kind}`)).map((kind) => ({
      transition: nameOf(transition),
      kind,
      reason: Object.keys(LEFT_OUT).find((name) => LEFT_OUT[name]?.fits(transition, kind, abilities)),
    })),
  );
}

function planAsText(abilities: Abilities): string {
  const rows = planFor(abilities).map(
    ({ caseId, transition, kinds, mostPoints, rounds, checks, ending, interruptions }) => {
      const how = `at most ${mostPoints} of ${kinds.join(', ')}; rounds: ${rounds}; checks ${checks}; ${ending}`;
      return `${caseId}: ${nameOf(transition)}\n  ${how}\n  ${interruptions.map(({ name }) => name).join('; ')}`;
    },
  );
  const groups = Map.groupBy(leftOutOf(abilities), ({ transition, reason }) => `${transition}: ${reason}`);
  const leftOut = [...groups].map(([group, pairs]) => `${group} (${pairs.map(({ kind }) => kind).join(', ')})`);
  return `${rows.join('\n')}\n\nLeft out:\n${leftOut.join('\n')}\n`;
}

describe.each(Object.entries(SET_UPS))('the plan for %s', (name, abilities) => {
  test('is that of its golden file', () => expect(planAsText(abilities)).toMatchFileSnapshot(`${name}.txt`));

  test('has each pair, or a reason in left-out.ts', () => {
    expect(leftOutOf(abilities).filter(({ reason }) => reason === undefined)).toEqual([]);
  });
});

test('a transition in a new state has no reason to be left out', () => {
  const [first] = ALL_TRANSITIONS;
  const added = { ...first, state: 'frozen', isRare: false } as unknown as Transition;
  expect(leftOutOf(SET_UPS.service as Abilities, [added]).map(({ reason }) => reason)).toEqual(
    KINDS.map(() => undefined),
  );
});

test('hooks that can only post are never asked to reserve or release', () => {
  const hooks = planFor({ ...(SET_UPS.service as Abilities), canReserve: false }).map(
    ({ transition }) => transition.hook,
  );
  expect(new Set(hooks)).toEqual(new Set(['post', 'lookUp', 'reverse']));
});
