/**
 * Reports deadlocks for `verify`. `deadlocks.ts` finds the states in which nothing more happens although a party still waits. This file builds the
 * schedule to the nearest one, and makes a verdict of it under `--deadlock` (`isRequired`), or else a warning. A role's `ends` are the states in
 * which it may rest.
 *
 * `runAbandoningIfInterrupted` runs a long pass, and gives no result if an interruption has made it abandon that pass. `ends.isKnown` is false for a role that
 * lists no ends, and whose machine never changes its state.
 */

import { eventText } from '../../model/system/data.ts';
import { type Remark, remark } from '../../properties/results/remarks/index.ts';
import type { Deadlock } from '../../properties/results/result.ts';
import { scheduleOf } from '../../properties/sentences.ts';
import { runAbandoningIfInterrupted } from '../model-checker/pace.ts';
import { type InterruptibleWork, withReportsConverted } from '../model-checker/slices.ts';
import { whySearchStoppedEarly } from '../model-checker/verification-result.ts';
import { counterexampleOf } from './counterexamples.ts';
import { deadlocksIn, EndStates } from './deadlocks.ts';
import type { PropertyVerdictOfSearch } from './liveness-verdicts.ts';
import { NO_DEADLOCK } from './no-deadlock.ts';
import { GenericSearch, type Limits } from './search.ts';
import { Space } from './space.ts';
import type { GenericSystem } from './system.ts';
import { Walk } from './walk.ts';

export interface DeadlockCheck {
  readonly found?: Deadlock & { readonly walk: Walk };
  /** Why the check may have missed some end states, or null if it has seen all. */
  readonly incomplete: string | null;
  readonly isInterrupted: boolean;
}

/** Takes the walk to the deadlock with this state number, and adds a last line that says who waits. */
export function walkToDeadlock(walk: Walk, search: GenericSearch, state: number): Walk {
  walk.follow(search, search.statesOnPathTo(state));
  walk.reportUndeliveredAsLost([]);
  const { space } = walk;
  const { tables } = space.compiled;
  const ends = new EndStates(space);
  const textOf = (party: number): string => {
    const { id, name } = tables.view(party, space.partyStatesOf(walk.state)[party] as number);
    const unread = ends.unreadBy(party, walk.state).map((message) => {
      const { from, event } = tables.messages.at(message);
      return `${eventText(tables.events.at(event))} from ${tables.idOf(from)}`;
    });
    return `${id} waits in ${name}${unread.length === 0 ? '' : `, and never takes ${unread.join(' and ')}`}`;
  };
  walk.endWith(NO_DEADLOCK.id, `Nothing more happens: ${ends.waitersIn(walk.state).map(textOf).join('; ')}`);
  return walk;
}

function* checkingStatesOf(search: GenericSearch, limits: Limits): InterruptibleWork<DeadlockCheck> {
  const states = search.visited.size;
  const progress = { phase: 'deadlocks', states, waiting: 0, depth: 0, bytes: 0 };
  const { result, isInterrupted } = yield* runAbandoningIfInterrupted(
    deadlocksIn(search),
    progress,
    search.ended === 'interrupted',
  );
  const incomplete = whySearchStoppedEarly({ ended: isInterrupted ? 'interrupted' : search.ended, states }, limits);
  if (result === undefined) return { incomplete, isInterrupted };
  const walk = walkToDeadlock(new Walk(search.space), search, result.nearest);
  const trace = walk.traceTo(walk.trace.length - 1);
  const last = trace.at(-1);
  const steps = scheduleOf(trace).map(({ text }) => text);
  const schedule = last?.type === 'stepped' ? [...steps, last.text] : steps;
  return { found: { waiting: result.waiting, schedule, walk }, incomplete, isInterrupted };
}

/**
 * Looks for a deadlock in the states of the safety search. On an unordered network that repeats and never loses, that search keeps each message for
 * ever, so it misses a deadlock from which only a duplicate leads out. A verdict therefore needs a second, exact search there. A warning does without
 * one.
 */
export function* checkingDeadlocks(
  search: GenericSearch,
  isRequired: boolean,
  limits: Limits,
): InterruptibleWork<DeadlockCheck> {
  const { compiled, isExact, capacity, symmetry } = search.space;
  const { order, repeats, loses } = compiled.model.network;
  const first = yield* checkingStatesOf(search, limits);
  const keepsMessages = order === 'none' && repeats && !loses && !isExact;
  if (!isRequired || !keepsMessages || first.found !== undefined || first.incomplete !== null) return first;
  const exact = new Space(compiled, { isExact: true, symmetry: symmetry !== undefined, capacity });
  const second = yield* withReportsConverted(new GenericSearch(exact, limits).run(), (progress) => ({
    ...progress,
    phase: 'deadlocks',
  }));
  return yield* checkingStatesOf(second, limits);
}

const rolesWithoutEnds = ({ compiled }: GenericSystem): readonly string[] => [
  ...new Set(compiled.tables.actors.flatMap(({ role, ends }) => (ends?.isKnown === true ? [] : role))),
];

export function deadlockVerdict(system: GenericSystem, { found, incomplete }: DeadlockCheck): PropertyVerdictOfSearch {
  if (found !== undefined)
    return { verdict: 'violated', excuse: null, counterexample: counterexampleOf(system, found.walk, NO_DEADLOCK) };
  if (incomplete !== null) return { verdict: 'not judged', excuse: `not violated so far, and ${incomplete}` };
  if (system.compiled.model.parties.some(({ ends }) => ends?.isKnown === true))
    return { verdict: 'held', excuse: null };
  return { verdict: 'not exercised', excuse: 'no machine has a state in which it waits: give the roles their `ends`' };
}

export function deadlockWarnings(
  system: GenericSystem,
  { found }: DeadlockCheck,
  isRequired: boolean,
): readonly Remark[] {
  if (isRequired)
    return rolesWithoutEnds(system).map((role) =>
      remark(
        'ends-unknown',
        `${role} never changes its state, so only a message that it lets wait shows a deadlock: give it \`ends\``,
      ),
    );
  if (found === undefined) return [];
  return [
    remark(
      'deadlock',
      `there is a deadlock, in which these wait for ever: ${found.waiting.join(', ')}. If a state is a proper end, list it in \`ends\` of its role. --deadlock makes this a failure`,
    ),
  ];
}
