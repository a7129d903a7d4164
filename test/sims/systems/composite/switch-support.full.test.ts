/** Holds every engine to the table: a modelled value changes what the engine sees, and an irrelevant one does not. */

import { describe, expect, test } from 'vitest';
import type { Draft } from '../../../../model/composite/draft.ts';
import { type CompositeSwitchName, SWITCH_NAMES, SWITCHES } from '../../../../model/composite/switches.ts';
import { verificationOfComposite } from '../../../../runs/authors/verification/composite.ts';
import { proofOfDraft } from '../../../../runs/authors/verification/proof.ts';
import { inThisThread } from '../../../../runs/workers/jobs.ts';
import type { Act } from '../../../../sims/composite/act.ts';
import { BASE_SCENARIO, SCENARIOS } from '../../../../sims/composite/built-in-scenarios.ts';
import { GENERIC_SCENARIOS } from '../../../../sims/generic/scenario.ts';
import { observationsOf } from '../../../../sims/model-checker/counterexamples/step-words.ts';
import { ALL_FAIRNESS_ASSUMPTIONS } from '../../../../sims/model-checker/liveness/fairness.ts';
import { buildingGraph } from '../../../../sims/model-checker/liveness/graph.ts';
import { runToCompletion } from '../../../../sims/model-checker/slices.ts';
import { StateSpace } from '../../../../sims/model-checker/successors/state-space.ts';
import { Campaign } from '../../../../sims/run/campaign/campaign.ts';
import { searchCampaign } from '../../../../sims/run/campaign/search-campaign.ts';
import type { CompositeBounds } from '../../../../sims/systems/composite/model-checked/bounds.ts';
import { STEP_PROPERTIES } from '../../../../sims/systems/composite/model-checked/observer.ts';
import { plainAct, searchableComposite } from '../../../../sims/systems/composite/model-checked/searchable.ts';
import { provableComposite } from '../../../../sims/systems/composite/proved/provable.ts';
import { timingOf } from '../../../../sims/systems/composite/simulated/timing.ts';
import {
  ENGINES,
  type Engine,
  SWITCH_SUPPORT,
  whyNotJudged,
} from '../../../../sims/systems/composite/switch-support.ts';
import { CompositeSystem } from '../../../../sims/systems/composite/system.ts';
import { GenericCompositeSystem } from '../../../../sims/systems/open-composite/system.ts';
import { verifyingGenericDraft } from '../../../../sims/systems/open-composite/verification.ts';
import { UNINTERRUPTED } from '../../../runs/authors/control.ts';
import { allowing, attemptOn, named } from '../../prover/proofs.ts';

/** Where a switch matters. Without an entry that is the reference with one child and no fault. */
interface Occasion {
  readonly under?: string;
  readonly allow?: string;
  readonly rules?: Partial<Draft['rules']>;
  readonly act?: Act;
  readonly bounds?: Partial<CompositeBounds>;
}

const OCCASIONS: Partial<Record<CompositeSwitchName, Occasion>> = {
  coordinator: { allow: 'rogue' },
  commit_guard: { under: '+coordinator=rogue', allow: 'rogue' },
  abort_writers: { allow: 'refusal' },
  A7: { allow: 'coordinator-crash,refusal' },
  stalled_state: { allow: 'stop' },
  drive_all: { allow: 'stop', act: plainAct(2) },
  optional_when: { act: plainAct(1, 1) },
  quorum_outcome: { under: '+profile=mitigation_cdl', act: { ...plainAct(2), joinRule: 'QUORUM(1)' } },
  ehc_check: { allow: 'revocation', bounds: { logAccess: 'split' } },
  revoke_window: { allow: 'revocation' },
  early_abort: { allow: 'impatience' },
  cannotpost: { allow: 'stop' },
  A6_scope: { allow: 'unreachable' },
  operator_writes: { allow: 'operator' },
  commit_writers: { rules: { onEmptyRead: 'cas_commit' } },
  cdl_key: { bounds: { composites: 2 } },
  log_gc: { allow: 'collect' },
  effect_frozen: { allow: 'attack' },
  restart_policy: { allow: 'coordinator-crash' },
  effect_def: { under: '+decision_trust=relay+coordinator=rogue', allow: 'rogue=2' },
  contained: { allow: 'stop', act: plainAct(3) },
  reissue: { allow: 'stop', act: plainAct(2) },
};

const OPTIONS = {
  order: 'breadth first',
  symmetry: true,
  deadMessages: true,
  packed: true,
  mostStates: 100_000,
  mostGraphStates: 100_000,
  mostBytes: 2 ** 30,
  closure: { kind: 'within the bounds', fairness: ALL_FAIRNESS_ASSUMPTIONS },
  runs: 0,
  oneKindAtATime: false,
} as const;

/** A stop breaks A4, so closure is not claimed then. */
const optionsFor = ({ stops }: CompositeBounds) =>
  stops > 0 ? ({ ...OPTIONS, closure: { kind: 'left out' } } as const) : OPTIONS;

interface Seen {
  readonly properties?: readonly { readonly property: string; readonly verdict: string }[];
  readonly behaviour: unknown;
}

function runsOf(draft: Draft, act: Act) {
  const { delays } = timingOf(act, BASE_SCENARIO, draft.written?.timers);
  return { act, scenarios: GENERIC_SCENARIOS.map((each) => ({ ...each, delays: [...delays] })), seed: '1' };
}

/** Nothing of this has the name of the draft. */
const SEEN_BY: Record<Engine, (draft: Draft, act: Act, bounds: CompositeBounds) => Seen | Promise<Seen>> = {
  sim(draft, act, { rogueActs }) {
    /** Two particular acts of a dishonest coordinator are rare. */
    const count = rogueActs > 1 ? 100_000 : 2_000;
    const system = new CompositeSystem(draft);
    const runs = new Campaign(system, { act, scenarios: SCENARIOS, seed: '1' }).block(0, count, true);
    return {
      behaviour: [
        runs.hashes.join(),
        runs.violations,
        system.compiled.log.keys,
        system.properties.map((each) => system.isRequired(each)),
      ],
    };
  },
  async verify(draft, act, bounds) {
    const { assembly, nameOf } = searchableComposite(draft, act, bounds);
    const rows = new StateSpace(assembly(STEP_PROPERTIES), { deadMessages: true });
    const edges = runToCompletion(buildingGraph(rows, OPTIONS.mostStates))?.edges.flat() ?? [];
    const steps = edges.map(({ step }) =>
      JSON.stringify([observationsOf({ space: rows, nameOf }, step), step.startedTimers, `${step.violated}`]),
    );
    const setting = {
      act,
      bounds: { ...bounds, composites: 1 },
      options: { ...optionsFor(bounds), searchAlone: true },
    } as const;
    const { properties } = (await verificationOfComposite(draft, setting, UNINTERRUPTED)).result;
    return { properties, behaviour: [edges.length, ...new Set(steps)] };
  },
  async prove(draft, act, bounds) {
    const provable = { ...provableComposite(draft, act, [{ ...bounds, composites: 1 }]), searches: [] };
    const { properties, settings } = (await proofOfDraft(provable, { maxViews: 1_000_000 }, UNINTERRUPTED)).result;
    const tables = attemptOn(provable).attempt.tables.flatMap(({ head, child, log }) => [head, child, log]);
    const outputs = new Set(tables.map((table) => JSON.stringify(table?.outputs)));
    return { properties, behaviour: [settings, ...outputs] };
  },
  generic(draft, act, bounds) {
    const { properties, states, edges } = runToCompletion(
      verifyingGenericDraft(draft, act, { ...bounds, composites: 1 }, { ...optionsFor(bounds), searchAlone: true }),
    ).result;
    // Some switches change only what is observed, which the runs of the same parties show.
    const runs = new Campaign(new GenericCompositeSystem(draft), runsOf(draft, act)).block(0, 100, true);
    return { properties, behaviour: [states, edges, runs.hashes.join(), runs.violations] };
  },
};

const NAMES = SWITCH_NAMES.filter((name) => SWITCHES[name].domain === 'composite') as CompositeSwitchName[];

describe.each(NAMES)('%s', (name) => {
  const { under = '', allow = 'none', act = plainAct(1), bounds, rules } = OCCASIONS[name] ?? {};
  const { values } = SWITCHES[name];

  function draftWith(value: string): Draft {
    const draft = named(`reference${under}+${name}=${value}`);
    return { ...draft, rules: { ...draft.rules, ...rules } };
  }

  test.each(ENGINES)('in %s', async (engine) => {
    const seenWith = async (value: string) => SEEN_BY[engine](draftWith(value), act, { ...allowing(allow), ...bounds });
    const support = SWITCH_SUPPORT[name][engine];
    if (support.kind !== 'not judged') {
      const distinct = new Set((await Promise.all(values.map(seenWith))).map((seen) => JSON.stringify(seen)));
      expect(distinct.size).toBe(support.kind === 'modelled' ? values.length : 1);
      return;
    }
    const passedWith = async (value: string) =>
      (await seenWith(value)).properties?.filter(
        ({ property, verdict }) =>
          ['held', 'proved'].includes(verdict) &&
          (support.properties === 'all' || support.properties.includes(property)),
      );
    expect(await passedWith(support.value)).toEqual([]);
    expect((await passedWith(values[0]))?.length).toBeGreaterThan(0);
  });
});

test.each([
  ['reference', true],
  ['reference+A7=off', false],
  ['reference+A7=off+abort_writers=and_rejecting', false],
  ['reference+A7=off+abort_writers=and_sweeper', true],
])('all engines agree whether %s closes', async (name, closes) => {
  const [draft, act] = [named(name), plainAct(2)];
  for (const engine of ['verify', 'prove', 'generic'] as const) {
    const { properties } = await SEEN_BY[engine](draft, act, allowing('coordinator-crash,loss=2'));
    const verdict = properties?.find(({ property }) => property === 'T2')?.verdict;
    expect(verdict, engine).toMatch(closes ? /^(held|proved)$/ : /^(violated|not proved)$/);
  }
  const system = new CompositeSystem(draft);
  const { failing } = new Campaign(system, { act, scenarios: SCENARIOS, seed: '1' }).block(0, 20_000, false);
  expect(failing.some(({ property }) => property === 'T2')).toBe(!closes);
});

test('stored runs of the generic engine do not pass what it cannot judge', async () => {
  const draft = named('reference+A6_scope=global');
  const how = { inFlight: 1, stop: () => false, progress: () => {} };
  const { result } = await searchCampaign(
    inThisThread(),
    new GenericCompositeSystem(draft),
    runsOf(draft, plainAct(2)),
    200,
    1,
    how,
  );
  expect(result.properties.find(({ property }) => property === 'T2')).toMatchObject({
    verdict: 'not judged',
    required: true,
  });
});

test('the generic engine passes no property of a draft in which the decision of one composite ends another', () => {
  const draft = named('reference+PY-01a');
  expect(whyNotJudged('generic', draft, 'T1')).toContain('only one composite');
  expect(whyNotJudged('verify', draft, 'T1')).toBeUndefined();
});
