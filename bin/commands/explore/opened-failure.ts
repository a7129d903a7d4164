/**
 * Opens a saved failure in `finality explore`: it builds the exploration, and the steps that lead to the violation. A path of the model checker (a *walk*) is
 * simply taken again. A simulated run has other steps than the model checker, so a path that gives the same trace is searched for.
 */

import { type Parsed, parsed, refused } from '../../../model/input.ts';
import { isSavedPathFile, readSavedPathWithModel, type SystemFinder } from '../../../runs/inputs/read-walk.ts';
import { readAnyFailure } from '../../../runs/kinds/engines.ts';
import type { Act } from '../../../sims/composite/act.ts';
import type { CompositeScenario } from '../../../sims/composite/scenario.ts';
import { StepChoices } from '../../../sims/model-checker/explorer/choices.ts';
import type { ExplorerInput } from '../../../sims/model-checker/explorer/explorable.ts';
import { retakeSteps } from '../../../sims/model-checker/explorer/replay.ts';
import { matchTrace } from '../../../sims/model-checker/no-return/trace-matching.ts';
import type { Successor } from '../../../sims/model-checker/successors/successors.ts';
import type { SavedRunFailure } from '../../../sims/run/failures/failure.ts';
import { compositeExplorable } from '../../../sims/systems/composite/model-checked/explorable.ts';
import { simulatedRunForModelChecker } from '../../../sims/systems/composite/model-checked/simulated-run.ts';
import { CompositeSystem } from '../../../sims/systems/composite/system.ts';
import { askAdaptersOfExtras } from '../adapters.ts';
import { specialisedExploration } from './exploration.ts';
import {
  introductionOfSavedPath,
  introductionOfSimulatedRun,
  type OpenedFailure,
  replaySavedRun,
} from './failure-origin.ts';

/** The search for a path that matches a trace looks at this many steps at most. */
const MAX_MATCHING_STEPS = 200_000;

/** `named` loads the model whose name the failure file has. */
export async function openSavedFailure(value: unknown, named: SystemFinder): Promise<Parsed<OpenedFailure>> {
  const cannotOpen = (): Parsed<never> =>
    refused('/format', `a failure of the format ${Object(value).format} cannot be walked through`, 'replay it instead');
  if (isSavedPathFile(value)) {
    const read = await readSavedPathWithModel(value, named);
    if (!read.ok) return read;
    const walk = read.value;
    /** `open` is a model that needs the generic engine, which the extras supply. */
    if ('open' in walk) {
      const opened = await askAdaptersOfExtras('explore', (explorer) => explorer.openSavedPath(walk.open, walk.saved));
      return opened === undefined ? cannotOpen() : parsed(opened);
    }
    const { steps, diverged } = retakeSteps(walk.explorable, walk.saved.schedule);
    return parsed({
      ...explorationAlong(walk.explorable, steps),
      origin: introductionOfSavedPath(walk.saved, diverged?.step),
    });
  }
  const read = readAnyFailure(value, named);
  if (!read.ok) return read;
  const { failure, system } = read.value;
  if (system instanceof CompositeSystem)
    return openSimulatedRun(failure as SavedRunFailure<Act, CompositeScenario>, system);
  const opened = await askAdaptersOfExtras('explore', (explorer) => explorer.openSavedRun(system, failure));
  return opened === undefined ? cannotOpen() : parsed(opened);
}

function explorationAlong(explorable: ExplorerInput, steps: readonly Successor[]): Omit<OpenedFailure, 'origin'> {
  const exploration = specialisedExploration(explorable);
  return { exploration, taken: exploration.places.choices.indexesOf(steps) };
}

function openSimulatedRun(
  failure: SavedRunFailure<Act, CompositeScenario>,
  system: CompositeSystem,
): Parsed<OpenedFailure> {
  const { act, scenario, id } = failure;
  /** `cut` is the trace up to the violation, and `isFixed` says that the run no longer has one. */
  const { cut, isFixed } = replaySavedRun(failure, system);
  const shown = cut.filter(({ composite }) => composite === cut.at(-1)?.composite);
  const { act: issued, bounds, trace } = simulatedRunForModelChecker(system.draft, act, scenario, shown);
  const matchWithReplica = (replica: boolean) => {
    const explorable = compositeExplorable(system.draft, issued, { ...bounds, replica });
    const { successors } = new StepChoices(explorable.context);
    return { explorable, followed: matchTrace(explorable.context, successors, trace, MAX_MATCHING_STEPS) };
  };
  const withoutReplica = matchWithReplica(false);
  /** No observation says which node of the log has answered. */
  const mayNeedReplica = withoutReplica.followed?.matched !== trace.length && scenario.faults.replica > 0;
  const { explorable, followed } = mayNeedReplica ? matchWithReplica(true) : withoutReplica;
  if (followed === undefined)
    return refused('/recorded', 'it would take too many states to find this schedule', 'replay it instead');
  const steps = followed.steps.map(({ step }) => step);
  return parsed({
    ...explorationAlong(explorable, steps),
    origin: introductionOfSimulatedRun(id, isFixed, trace[followed.matched]),
  });
}
