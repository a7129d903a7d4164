/** Which child steps are about, and whether they are played. */
import { NotApplicable, NotReached } from '../../../io/could-not-run.ts';
import type { Step, Steps } from './player.ts';
import { type Condition, holds, type OneOf, type Sentence, textOf } from './subject.ts';

/** The children that these steps bring in get a name and stand aside: later steps reach them with `of`. */
export function named(name: string, ...steps: Steps[]): Step {
  return async (player) => {
    const before = player.subjects.length;
    await player.playFor([undefined], steps);
    player.names.set(name, [...(player.names.get(name) ?? []), ...player.subjects.slice(before)]);
  };
}

/** Plays the steps for each child of these names in turn. */
export function of(names: OneOf<string>, ...steps: Steps[]): Step {
  return (player) => player.playFor(player.named(names), steps);
}

/** Plays the steps for each child so far in turn. */
export function all(...steps: Steps[]): Step {
  return (player) => player.playFor([...player.subjects], steps);
}

export const repeat = (times: number, ...steps: Steps[]): Steps => Array.from({ length: times }, () => steps);

export function when(condition: Condition, ...steps: Steps[]): Step {
  return (player) => (holds(condition, player.it) ? player.play(steps) : undefined);
}

export function not(condition: Condition): Condition {
  return (it) => !holds(condition, it);
}

export function either(...conditions: Condition[]): Condition {
  return (it) => conditions.some((each) => holds(each, it));
}

/** Ends the case with the checks made so far, where what follows would only repeat a failure. */
export function stopUnless(condition: Condition): Step {
  return when(not(condition), (player) => {
    player.hasStopped = true;
  });
}

/** Ends the case as not applicable: the sink has taken another way, which the contract allows. */
export function skipIf(condition: Condition, why: Sentence): Step {
  return when(condition, ({ it }) => {
    throw new NotApplicable(textOf(why, it));
  });
}

/** Ends the case as not reached: what follows would prove nothing. */
export function giveUpIf(condition: Condition, why: Sentence): Step {
  return when(condition, ({ it }) => {
    throw new NotReached(textOf(why, it));
  });
}
