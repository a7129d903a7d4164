/**
 * The adapter by which `finality explore` steps through a user's system or protocol, and opens their saved failures (see `kind-adapter.ts`). A system runs on
 * the generic engine, and a protocol on the specialised one. A *walk* is a path of steps through the model, and `taken` has the index of each step among
 * those that were possible. `origin` is the sentence that introduces a failure on the page.
 */

import { type Exploration, specialisedExploration } from '../../../bin/commands/explore/exploration.ts';
import {
  introductionOfSavedPath,
  introductionOfSimulatedRun,
  type OpenedFailure,
  replaySavedRun,
} from '../../../bin/commands/explore/failure-origin.ts';
import { SEARCH_STEP_BUDGETS } from '../../../bin/commands/explore/nearest-violation.ts';
import type { ExploreAdapter } from '../../../bin/commands/kind-adapter.ts';
import { integerFrom } from '../../../runs/inputs/documents.ts';
import { isUserModelFile } from '../../../runs/inputs/drafts/draft-file.ts';
import { refuseOptionsWithoutEffect } from '../../../runs/library/given.ts';
import { GenericExplorer } from '../../../sims/generic/explorer.ts';
import { followedRun } from '../../../sims/generic/followed-run.ts';
import { walkAgain as retakeSavedSteps } from '../../../sims/generic/replayed-walk.ts';
import type { GenericScenario } from '../../../sims/generic/scenario.ts';
import { GenericSystem } from '../../../sims/generic/system.ts';
import type { SavedRunFailure } from '../../../sims/run/failures/failure.ts';
import { loadUserSystem } from '../library/own-system.ts';
import { protocolExplorable } from '../protocol/explorable.ts';
import { ProtocolSystem } from '../protocol/system.ts';

const OWN_OPTIONS = ['children', 'port', 'json'];

export const OWN_EXPLORER: ExploreAdapter = {
  exploration(file, options) {
    if (!isUserModelFile(file)) return undefined;
    refuseOptionsWithoutEffect(options, "a system or protocol of one's own", (option) => !OWN_OPTIONS.includes(option));
    const system = loadUserSystem(file);
    if (!(system instanceof ProtocolSystem)) {
      refuseOptionsWithoutEffect(options, "a system of one's own", (option) => option === 'children');
      return genericExploration(new GenericExplorer(system));
    }
    const { children } = options;
    const count =
      children === undefined ? system.sent.protocol.participants : integerFrom('--children', children, 1, 8);
    return specialisedExploration(protocolExplorable(system, count));
  },
  openSavedPath(system, saved) {
    if (!(system instanceof GenericSystem)) return undefined;
    const explorer = new GenericExplorer(system, saved.setting);
    const { walk, divergedAt } = retakeSavedSteps(explorer.space, saved.schedule);
    return {
      exploration: genericExploration(explorer),
      taken: explorer.numbersOf(walk),
      origin: introductionOfSavedPath(saved, divergedAt),
    };
  },
  openSavedRun: (system, failure) =>
    system instanceof GenericSystem
      ? openSimulatedRun(failure as SavedRunFailure<object, GenericScenario>, system)
      : undefined,
};

export function genericExploration(explorer: GenericExplorer): Exploration {
  const { properties, compiled } = explorer.system;
  const parties = compiled.tables.actors.flatMap(({ id, host }) => (host === undefined ? id : []));
  return {
    placeAfter: (taken) => explorer.at(taken),
    findNearestViolation: (taken, budget) => {
      const ahead = explorer.ahead(taken, budget);
      return ahead.kind === 'unknown' ? { ...ahead, canGoFurther: budget < SEARCH_STEP_BUDGETS.further } : ahead;
    },
    failureFileAfter: (taken) => explorer.saved(taken),
    pageTexts: { meaningOf: (id) => properties.find((each) => each.id === id)?.rule, protocol: { parties } },
  };
}

function openSimulatedRun(failure: SavedRunFailure<object, GenericScenario>, system: GenericSystem): OpenedFailure {
  const { cut, isFixed } = replaySavedRun(failure, system);
  const explorer = new GenericExplorer(system);
  /** `cut` is the trace up to the violation. The walk reproduces that trace up to the first line that no step produces, if there is one. */
  const { walk, stray } = followedRun(explorer, cut);
  return {
    exploration: genericExploration(explorer),
    taken: explorer.numbersOf(walk),
    origin: introductionOfSimulatedRun(failure.id, isFixed, stray),
  };
}
