/**
 * The checks of `finality verify` for a composite within its bounds, in their order:
 * 1. Seeded runs check what needs a clock, and show early whether the draft is wrong.
 * 2. The prover takes the properties whose monitors would multiply the states. A proof covers any number of children and of each
 *    allowed fault, so it covers the search that it replaces.
 * 3. The main search checks all other safety properties.
 * 4. Theorem 2, closure, is proved or checked on a graph.
 */
import type { TablesAfterRun } from '../../../model/composite/changed-transitions.ts';
import type { Draft } from '../../../model/composite/draft.ts';
import { property } from '../../../properties/registry.ts';
import { type Act, groupOf } from '../../../sims/composite/act.ts';
import { sampledFailure } from '../../../sims/model-checker/counterexamples/sampled-failure.ts';
import { type ClosureCheckResult, checkingClosure } from '../../../sims/model-checker/liveness/closure.ts';
import { type InterruptibleWork, withCountAsProgress } from '../../../sims/model-checker/slices.ts';
import {
  failuresOfClosure,
  whyClosureIsNotJudged,
  whySearchStoppedEarly,
} from '../../../sims/model-checker/verification-result.ts';
import { fairnessOf } from '../../../sims/systems/composite/fairness.ts';
import type { CompositeBounds } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { STEP_PROPERTIES } from '../../../sims/systems/composite/model-checked/observer.ts';
import { searchableComposite } from '../../../sims/systems/composite/model-checked/searchable.ts';
import { inSeededRuns } from '../../../sims/systems/composite/model-checked/seeded-runs.ts';
import {
  checkingClosureWithoutProof,
  checkingSmallSettings,
  countChildrenWithOwnMachine,
  faultsOfSmallSettings,
  smallerAct,
} from '../../../sims/systems/composite/model-checked/small-closure.ts';
import { withEveryBudgetSetTo } from '../../../sims/systems/composite/proved/faults.ts';
import { problemsOf } from '../../../sims/systems/composite/proved/problems.ts';
import { isRequired } from '../../../sims/systems/composite/required.ts';
import { CompositeSystem } from '../../../sims/systems/composite/system.ts';
import {
  type CheckFindings,
  type ChecksSoFar,
  type PlannedCheck,
  type Question,
  runUnlessStopped,
} from '../judge/plan.ts';
import { asShownFailure, type ProofFindings, proofCheck, type ShownFailure } from '../judge/proof-checks.ts';
import { type MainSearch, mainSearch, type OutcomeOfRuns, type VerifySetting, withMonitors } from './main-search.ts';

export type CompositeCheck<More = object> = PlannedCheck<Draft, ShownFailure, CheckFindings<ShownFailure> & More>;

export interface BoundedChecks {
  readonly seededRuns: CompositeCheck<{ readonly runs: number; readonly compiled: TablesAfterRun }>;
  readonly proofOfMonitors: CompositeCheck<ProofFindings>;
  readonly search: CompositeCheck<MainSearch>;
  readonly proofOfClosure: CompositeCheck<ProofFindings>;
  readonly searchOfClosure: CompositeCheck<{ readonly closure: ClosureCheckResult }>;
}

/** The memories of these monitors multiply the states of a search. Theorem 1, NoSplit and NO-TIMEOUT-RELEASE are always searched. */
const COSTLY_MONITORS: readonly string[] = ['I3', 'I4', 'A1', 'A3', 'DURA', 'LIFE', 'HOLD'];

/** A proof that needs more of the prover's abstract states would cost more than it saves. */
const MAX_VIEWS = 20_000;

const CLOSURE = property('T2');

const countPreparing = ({ children }: Act): number => children.filter((child) => groupOf(child) === 'preparing').length;

const proofFor = (acts: readonly Act[], faults: CompositeBounds) =>
  proofCheck<Draft, ShownFailure>(
    (draft) => ({
      settings: [
        { name: 'proof', problems: acts.flatMap((act) => problemsOf(draft, act, withEveryBudgetSetTo(faults, 1))) },
      ],
    }),
    MAX_VIEWS,
  );

/** The properties that a proof has shown. One that never comes up is left out, so that the search says why it was not exercised. */
export const provedIn = (proof: ProofFindings | undefined): readonly string[] =>
  proof?.exercised?.filter((id) => !proof.attempt.unproved.has(id)) ?? [];

export function boundedChecks(verified: Draft, setting: VerifySetting): BoundedChecks {
  const { act, bounds, options } = setting;
  const isClaimed = (question: Question): boolean => isRequired(property(question.property), verified);
  const failsInRuns = (soFar: ChecksSoFar<ShownFailure>): boolean =>
    (soFar.findingsOf(seededRuns)?.counterexamples ?? []).length > 0;
  function outcomeOfRuns(soFar: ChecksSoFar<ShownFailure>): OutcomeOfRuns {
    if (options.runs === 0) return 'not run';
    return failsInRuns(soFar) ? 'failed' : 'passed';
  }

  const seededRuns: BoundedChecks['seededRuns'] = {
    role: 'extra search',
    takes: (question) => options.runs > 0 && isClaimed(question),
    async run(draft, _properties, control) {
      const system = new CompositeSystem(draft);
      const { runs, exercised, violated } = await runUnlessStopped(
        withCountAsProgress('seeded runs', inSeededRuns(system, act, bounds, options.runs)),
        control,
      );
      const counterexamples = [...violated.values()].map((run) => asShownFailure(sampledFailure(system, run, draft)));
      // A transition that only a seeded run has taken is not covered, so the judge is not given these tables.
      return { runs, exercised, counterexamples, compiled: system.compiled };
    },
  };

  // The search of one child is cheaper than a proof, and the prover knows only one composite.
  const isWorthProving =
    options.searchAlone !== true && act.children.length > 1 && countPreparing(act) > 0 && bounds.composites === 1;
  const proofOfMonitors: BoundedChecks['proofOfMonitors'] = {
    ...proofFor([act], bounds),
    takes: ({ property: id }) => isWorthProving && COSTLY_MONITORS.includes(id),
    // The search of a wrong draft stops early anyway.
    isSkipped: failsInRuns,
  };

  /** It takes every question, because nothing passes unless this search ends, and because its counterexamples are the shortest. */
  const search: BoundedChecks['search'] = {
    role: 'search',
    takes: () => true,
    isIndispensable: true,
    async run(draft, properties, control, soFar) {
      const proved = provedIn(soFar.findingsOf(proofOfMonitors));
      const monitors = STEP_PROPERTIES.filter(({ id }) => !proved.includes(id));
      const found = await runUnlessStopped(mainSearch(draft, setting, monitors, outcomeOfRuns(soFar)), control);
      const { ended, unjudged, exercised } = found.search;
      const unsettled = ended === 'complete' ? unjudged : properties;
      const why = whySearchStoppedEarly(found.search, options) ?? 'some run allows both verdicts';
      const gaps = new Map(unsettled.map((id) => [id, why]));
      return {
        ...found,
        exercised,
        gaps,
        counterexamples: found.failures.map(asShownFailure),
        tables: [found.space.machines],
      };
    },
  };
  return { seededRuns, proofOfMonitors, search, ...closureChecks(verified, setting) };
}

function closureChecks(
  verified: Draft,
  setting: VerifySetting,
): Pick<BoundedChecks, 'proofOfClosure' | 'searchOfClosure'> {
  const { act, options } = setting;
  const special = countChildrenWithOwnMachine(verified);
  const sizes = special === 0 ? [2] : [special + 1, special];
  const triesProof = options.searchAlone !== true && options.closure.kind === 'small';
  const proofOfClosure: BoundedChecks['proofOfClosure'] = {
    ...proofFor(
      sizes.map((size) => smallerAct(act, size)),
      faultsOfSmallSettings(verified),
    ),
    // The proof of liveness follows one required child that prepares, and it needs one child for each machine that children run.
    takes: ({ property: id }, status) =>
      id === CLOSURE.id && status === 'open' && triesProof && countPreparing(act) > special,
  };
  const searchOfClosure: BoundedChecks['searchOfClosure'] = {
    role: 'search',
    takes: ({ property: id }, status) => id === CLOSURE.id && status !== 'proved',
    async run(draft, _properties, control, soFar) {
      // Only in the strict profile is a proof expected, so only there is its failure a reason to search further.
      const missesProof = soFar.findingsOf(proofOfClosure) !== undefined && draft.switches.profile === 'strict';
      const closure = await runUnlessStopped(checkingTheorem2(draft, setting, missesProof), control);
      const gap = whyClosureIsNotJudged(closure);
      return {
        closure,
        counterexamples: failuresOfClosure(withMonitors(draft), CLOSURE, closure).map(asShownFailure),
        exercised: closure.verdict === 'held' ? [CLOSURE.id] : [],
        gaps: new Map(gap === null ? [] : [[CLOSURE.id, gap]]),
        tables: closure.tables,
      };
    },
  };
  return { proofOfClosure, searchOfClosure };
}

function checkingTheorem2(
  draft: Draft,
  { act, bounds, options }: VerifySetting,
  missesProof: boolean,
): InterruptibleWork<ClosureCheckResult> {
  const { closure: scope, mostGraphStates, mostStates } = options;
  if (scope.kind !== 'within the bounds')
    return (missesProof ? checkingClosureWithoutProof : checkingSmallSettings)(draft, act, mostStates);
  const searchable = searchableComposite(draft, act, bounds);
  const settings = [{ ...searchable, stored: { ...searchable.stored, assumed: scope.fairness } }];
  return checkingClosure(settings, CLOSURE, Math.min(mostGraphStates, mostStates), fairnessOf(draft, scope.fairness));
}
