/** Whether a customer was told that one hold was both committed and aborted. */
import { decisionsOn } from '../file/decisions.ts';
import type { Action } from '../file/spec.ts';
import { isBefore, stateOf } from './claims.ts';
import { changesIn } from './events.ts';
import type { ActionsRun, Attempt, CustomerRun } from './runs.ts';

export function conflictOn(effect: string, run: ActionsRun, customer: CustomerRun): readonly Attempt[] | undefined {
  const decisions = decisionsOn(effect, run.spec);
  const successes = run.attempts.filter(
    (each) => each.name === customer.name && each.heard.do === 'ok' && !each.isUnpaid,
  );
  const firstOf = (actions: readonly Action[] = []) => successes.find((each) => actions.includes(each.effect));
  const [commit, abort] = [firstOf(decisions?.commits), firstOf(decisions?.aborts)];
  if (commit === undefined || abort === undefined) return undefined;
  if (decisions?.abortMayUndo && isBefore(commit, abort)) return undefined;
  if (run.spec.effects.some(({ name }) => name === effect)) {
    const changes = run.events
      .flatMap(changesIn)
      .filter((each) => each.effect === effect && each.subject === customer.name);
    const reached = new Set(changes.map(({ to }) => to));
    const hasDoneBoth = reached.has('stands') && reached.has('gone');
    return run.isAmbiguous || hasDoneBoth ? undefined : [commit, abort];
  }
  const book = customer.books.get(effect);
  const mayHaveUndone = book === undefined || (stateOf(book.changes) === 'gone' && !isBefore(abort, commit));
  return mayHaveUndone ? undefined : [commit, abort];
}
