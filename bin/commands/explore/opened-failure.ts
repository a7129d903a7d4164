/** A saved failure as a place in an exploration: one that was explored, or one that was simulated. */
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import { eventWords } from '../../../properties/event-words.ts';
import { isWalk, type Named, readWalk } from '../../../runs/inputs/read-walk.ts';
import type { Explorable } from '../../../sims/explorer/explorable.ts';
import { follow } from '../../../sims/explorer/following.ts';
import { walkAgain } from '../../../sims/explorer/replayed-walk.ts';
import type { Successor } from '../../../sims/explorer/successors.ts';
import { Walks } from '../../../sims/explorer/walk.ts';
import type { Failure } from '../../../sims/run/failure.ts';
import { cutAt, runTape } from '../../../sims/run/run.ts';
import type { Act } from '../../../sims/systems/composite/act.ts';
import { compositeExplorable } from '../../../sims/systems/composite/explored/explorable.ts';
import { asExploration } from '../../../sims/systems/composite/explored/simulated-run.ts';
import type { Scenario } from '../../../sims/systems/composite/scenario.ts';
import { CompositeSystem } from '../../../sims/systems/composite/system.ts';
import { readAnyFailure } from '../../../sims/systems/index.ts';

export interface OpenedFailure {
  readonly explorable: Explorable;
  readonly steps: readonly Successor[];
  /** Which failure it is, and whether all of it is there. */
  readonly origin: string;
}

/** Steps that are looked at. */
const MOST_FOLLOWED = 200_000;

export function openedFailure(value: unknown, named: Named): Parsed<OpenedFailure> {
  if (isWalk(value)) {
    const read = readWalk(value, named);
    if (!read.ok) return read;
    if ('open' in read.value) return refused('/setting', 'it is a failure of a system', 'replay it instead');
    const { saved, explorable } = read.value;
    const { steps, parted } = walkAgain(explorable, saved.schedule);
    const other =
      parted === undefined ? '' : ` From step ${parted.step} on it goes another way than it is in the file.`;
    return parsed({ explorable, steps, origin: `This is the failure ${saved.id}.${other}` });
  }
  const read = readAnyFailure(value, named);
  if (!read.ok) return read;
  const { failure, system } = read.value;
  if (system instanceof CompositeSystem) return simulated(failure as Failure<Act, Scenario>, system);
  return refused('/format', `a failure of the format ${failure.format} cannot be walked through`, 'replay it instead');
}

function simulated(failure: Failure<Act, Scenario>, system: CompositeSystem): Parsed<OpenedFailure> {
  const { act, scenario, tape, property, id } = failure;
  const run = runTape(system, act, scenario, tape);
  const violation = run.violations.find((each) => each.property === property) ?? run.violations[0];
  const cut = violation === undefined ? run.trace : cutAt(run, violation);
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
  const stray = trace[followed.upTo];
  const missing =
    stray === undefined
      ? ''
      : ` This is its beginning, because an exploration of one act without a clock does not show "${stray.party}: ${eventWords(stray)}" next.`;
  const fixed = violation === undefined ? ' It violates nothing under this draft.' : '';
  return parsed({
    explorable,
    steps: followed.steps.map(({ step }) => step),
    origin: `This is the failure ${id}.${fixed}${missing}`,
  });
}
