/** What the prover, the search and the simulator each say of a drawn draft, and where they contradict each other. */

import type { Draft } from '../../../../model/composite/draft.ts';
import { MachineRefused } from '../../../../model/machine/table.ts';
import { property } from '../../../../properties/registry.ts';
import { InputError } from '../../../../runs/input-error.ts';
import { draftFrom } from '../../../../runs/inputs/documents.ts';
import type { Act } from '../../../../sims/composite/act.ts';
import { checkingClosure } from '../../../../sims/model-checker/liveness/closure.ts';
import { PLAIN_SEARCH } from '../../../../sims/model-checker/search/options.ts';
import { searchingStates } from '../../../../sims/model-checker/search/search.ts';
import { runToCompletion } from '../../../../sims/model-checker/slices.ts';
import { StateSpace } from '../../../../sims/model-checker/successors/state-space.ts';
import { Campaign, scenarioOf } from '../../../../sims/run/campaign/campaign.ts';
import { traceUntilViolation } from '../../../../sims/run/run.ts';
import { shrink } from '../../../../sims/run/shrinking/shrink.ts';
import type { CompositeBounds } from '../../../../sims/systems/composite/model-checked/bounds.ts';
import { STEP_PROPERTIES } from '../../../../sims/systems/composite/model-checked/observer.ts';
import { plainAct, searchableComposite } from '../../../../sims/systems/composite/model-checked/searchable.ts';
import { simulatedRunForModelChecker } from '../../../../sims/systems/composite/model-checked/simulated-run.ts';
import { provableComposite } from '../../../../sims/systems/composite/proved/provable.ts';
import { scenariosWithin } from '../../../../sims/systems/composite/proved/scenarios.ts';
import { isRequired } from '../../../../sims/systems/composite/required.ts';
import { CompositeSystem } from '../../../../sims/systems/composite/system.ts';
import { allowing, attemptOn } from '../proofs.ts';
import type { DrawnDraft } from './drafts.ts';
import { draftWith } from './edits.ts';

const MOST_VIEWS = 60_000;
const MOST_STATES = 20_000;
const MOST_GRAPH_STATES = 8_000;
const RUNS = 600;

export interface Opinions {
  /** `proved`: every property that a proof is tried for. `refuted`: some property, by the search or the simulator. */
  readonly outcome: 'proved' | 'refuted' | 'neither' | 'refused';
  readonly contradictions: readonly string[];
}

type Verdicts = ReadonlyMap<string, 'held' | 'violated'>;

/** A property is absent if the search was too large to decide it. */
function searched(draft: Draft, act: Act, bounds: CompositeBounds, ids: readonly string[]): Verdicts {
  const searchable = searchableComposite(draft, act, bounds);
  const safety = STEP_PROPERTIES.filter(({ id }) => ids.includes(id));
  const verdicts = new Map<string, 'held' | 'violated'>();
  if (safety.length > 0) {
    const rows = new StateSpace(searchable.assembly(safety), { deadMessages: true });
    const { violated, ended } = runToCompletion(
      searchingStates(rows, { ...PLAIN_SEARCH, symmetry: true, mostStates: MOST_STATES }),
    );
    if (ended === 'complete') for (const { id } of safety) verdicts.set(id, 'held');
    for (const { id } of violated) verdicts.set(id, 'violated');
  }
  if (ids.includes('T2') && bounds.stops === 0) {
    const { verdict } = runToCompletion(checkingClosure([searchable], property('T2'), MOST_GRAPH_STATES));
    if (verdict === 'held' || verdict === 'violated') verdicts.set('T2', verdict);
  }
  return verdicts;
}

function opinionsOf(draft: Draft, bounds: CompositeBounds): Opinions {
  const provable = { ...provableComposite(draft, plainAct(1), [bounds]), searches: [] };
  const all = attemptOn(provable, undefined, MOST_VIEWS);
  const { proved } = all;
  const tried = all.tried.filter((id) => proved.includes(id) || isRequired(property(id), draft));

  /** Messages that a partition swallows are not observed, so no bounds could be read from such a run. */
  const scenarios = scenariosWithin(bounds).map((each) => ({ ...each, faults: { ...each.faults, partition: 0 } }));
  const plan = { act: plainAct(2), scenarios, seed: '1' };
  const system = new CompositeSystem(draft);
  const isClaimed = (id: string): boolean => isRequired(property(id), draft);
  const failing = new Campaign(system, plan)
    .block(0, RUNS, false)
    .failing.filter((each) => isClaimed(each.property))
    .filter((each, index, all) => all.findIndex((other) => other.property === each.property) === index);

  const searchable = [...STEP_PROPERTIES.map(({ id }) => id), 'T2'].filter(isClaimed);
  const asSimulated = { ...bounds, logAccess: bounds.logAccess === 'split' ? 'split' : 'late' } as const;
  const bySearch = new Map([
    ...searched(draft, plainAct(1), asSimulated, searchable),
    ...[...searched(draft, plainAct(2), bounds, ['T1', 'NoSplit'])].filter(([, verdict]) => verdict === 'violated'),
  ]);
  const refutedBySearch = [...bySearch].flatMap(([id, verdict]) => (verdict === 'violated' ? [id] : []));

  /** The simulator has no budgets, so the search is repeated with the children and the faults that the run has used. */
  const isMissedBySearch = ({ property: id, run, tape }: (typeof failing)[number]): boolean => {
    if (!searchable.includes(id) || refutedBySearch.includes(id)) return false;
    const short = shrink(system, { act: plan.act, scenario: scenarioOf(plan, run), tape }, id, false, 200);
    if (short === undefined) throw new Error(`a run violated ${id} once and not again`);
    const trace = traceUntilViolation(short.run, short.violation);
    const used = simulatedRunForModelChecker(draft, short.run.act, short.run.scenario, trace);
    const losses = trace.filter((each) => each.type === 'fault' && each.fault === 'message lost').length;
    const unseen = {
      replica: bounds.replica,
      logCollections: 2 * bounds.logCollections,
      attacks: 2 * bounds.attacks,
      impatience: 2 * bounds.impatience,
    };
    return searched(draft, used.act, { ...used.bounds, ...unseen, losses }, [id]).get(id) === 'held';
  };

  const contradictions = [
    ...failing.flatMap(({ property: id }) => (proved.includes(id) ? [`${id} is proved, and a run violates it`] : [])),
    ...refutedBySearch.flatMap((id) => (proved.includes(id) ? [`${id} is proved, and the search violates it`] : [])),
    ...failing.filter(isMissedBySearch).map(({ property: id }) => `${id} passes the search, and a run violates it`),
  ];
  const isTried = (id: string): boolean => tried.includes(id);
  const isRefuted = [...failing.map((each) => each.property), ...refutedBySearch].some(isTried);
  return { outcome: isRefuted ? 'refuted' : proved.length === tried.length ? 'proved' : 'neither', contradictions };
}

export function opinionsOn({ edits, faults, logAccess }: DrawnDraft): Opinions {
  try {
    return opinionsOf(draftFrom('drawn.ts', draftWith(edits)), allowing(faults, logAccess));
  } catch (error) {
    if (error instanceof InputError || error instanceof MachineRefused)
      return { outcome: 'refused', contradictions: [] };
    throw error;
  }
}
