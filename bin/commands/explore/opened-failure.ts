/** A saved failure as a place in an exploration: one that was explored, or one that was simulated. */

import { followedRun } from '../../../extras/own-models/engine/followed-run.ts';
import { OpenPlaces } from '../../../extras/own-models/engine/places.ts';
import { walkAgain as openWalkAgain } from '../../../extras/own-models/engine/replayed-walk.ts';
import type { OpenScenario } from '../../../extras/own-models/engine/scenario.ts';
import { OpenSystem } from '../../../extras/own-models/engine/system.ts';
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import type { Observation } from '../../../model/observation.ts';
import { eventWords } from '../../../properties/event-words.ts';
import { isWalk, type Named, readWalk } from '../../../runs/inputs/read-walk.ts';
import { readAnyFailure } from '../../../runs/kinds/engines.ts';
import type { Act } from '../../../sims/composite/act.ts';
import type { Scenario } from '../../../sims/composite/scenario.ts';
import type { Explorable } from '../../../sims/model-checker/explorable.ts';
import { follow } from '../../../sims/model-checker/following.ts';
import { walkAgain } from '../../../sims/model-checker/replayed-walk.ts';
import type { Successor } from '../../../sims/model-checker/successors.ts';
import { Walks } from '../../../sims/model-checker/walk.ts';
import type { Failure } from '../../../sims/run/failure.ts';
import { cutAt, runTape } from '../../../sims/run/run.ts';
import type { AnyScenario, System } from '../../../sims/system.ts';
import { compositeExplorable } from '../../../sims/systems/composite/model-checked/explorable.ts';
import { asExploration } from '../../../sims/systems/composite/model-checked/simulated-run.ts';
import { CompositeSystem } from '../../../sims/systems/composite/system.ts';
import { type Exploration, openExploration, tunedExploration } from './exploration.ts';

export interface OpenedFailure {
  readonly exploration: Exploration;
  readonly taken: readonly number[];
  /** Which failure it is, and whether all of it is there. */
  readonly origin: string;
}

/** Steps that are looked at. */
const MOST_FOLLOWED = 200_000;

export function openedFailure(value: unknown, named: Named): Parsed<OpenedFailure> {
  if (isWalk(value)) {
    const read = readWalk(value, named);
    if (!read.ok) return read;
    const { saved } = read.value;
    const origin = (parted: number | undefined): string =>
      `This is the failure ${saved.id}.${parted === undefined ? '' : ` From step ${parted} on it goes another way than it is in the file.`}`;
    if ('open' in read.value) {
      const places = new OpenPlaces(read.value.open, saved.setting);
      const { walk, parted } = openWalkAgain(places.space, saved.schedule);
      return parsed({ exploration: openExploration(places), taken: places.numbersOf(walk), origin: origin(parted) });
    }
    const { explorable } = read.value;
    const { steps, parted } = walkAgain(explorable, saved.schedule);
    return parsed({ ...along(explorable, steps), origin: origin(parted?.step) });
  }
  const read = readAnyFailure(value, named);
  if (!read.ok) return read;
  const { failure, system } = read.value;
  if (system instanceof CompositeSystem) return simulated(failure as Failure<Act, Scenario>, system);
  if (system instanceof OpenSystem) return parsed(simulatedOpen(failure as Failure<object, OpenScenario>, system));
  return refused('/format', `a failure of the format ${failure.format} cannot be walked through`, 'replay it instead');
}

function along(explorable: Explorable, steps: readonly Successor[]): Omit<OpenedFailure, 'origin'> {
  const exploration = tunedExploration(explorable);
  return { exploration, taken: exploration.places.walks.numbersOf(steps) };
}

function simulatedOpen(failure: Failure<object, OpenScenario>, system: OpenSystem): OpenedFailure {
  const { cut, isFixed } = playedAgain(failure, system);
  const places = new OpenPlaces(system);
  const { walk, stray } = followedRun(places, cut);
  return {
    exploration: openExploration(places),
    taken: places.numbersOf(walk),
    origin: originOf(failure.id, isFixed, stray),
  };
}

/** The trace of a failure up to its violation. */
function playedAgain<A, S extends AnyScenario>({ act, scenario, tape, property }: Failure<A, S>, system: System<A, S>) {
  const run = runTape(system, act, scenario, tape);
  const violation = run.violations.find((each) => each.property === property) ?? run.violations[0];
  return { cut: violation === undefined ? run.trace : cutAt(run, violation), isFixed: violation === undefined };
}

function originOf(id: string, isFixed: boolean, stray: Observation | undefined): string {
  const missing =
    stray === undefined
      ? ''
      : ` This is its beginning, because an exploration of one act without a clock does not show "${stray.party}: ${eventWords(stray)}" next.`;
  return `This is the failure ${id}.${isFixed ? ' It violates nothing under this draft.' : ''}${missing}`;
}

function simulated(failure: Failure<Act, Scenario>, system: CompositeSystem): Parsed<OpenedFailure> {
  const { act, scenario, id } = failure;
  const { cut, isFixed } = playedAgain(failure, system);
  const shown = cut.filter(({ composite }) => composite === cut.at(-1)?.composite);
  const { act: issued, bounds, trace } = asExploration(system.draft, act, scenario, shown);
  const followedWith = (replica: boolean) => {
    const explorable = compositeExplorable(system.draft, issued, { ...bounds, replica });
    const { successors } = new Walks(explorable.scene);
    return { explorable, followed: follow(explorable.scene, successors, trace, MOST_FOLLOWED) };
  };
  const alone = followedWith(false);
  /** No observation says which node of the log has answered. */
  const isElsewhere = alone.followed?.upTo !== trace.length && scenario.faults.replica > 0;
  const { explorable, followed } = isElsewhere ? followedWith(true) : alone;
  if (followed === undefined)
    return refused('/recorded', 'it would take too many states to find this schedule', 'replay it instead');
  const steps = followed.steps.map(({ step }) => step);
  return parsed({ ...along(explorable, steps), origin: originOf(id, isFixed, trace[followed.upTo]) });
}
