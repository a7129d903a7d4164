/**
 * EFFECT-EXCLUSIVE: a client was told that one hold was both committed and aborted, as when the capture and the void of one authorization both get a 200.
 * `../decisions.ts` works out which requests are the commit and the abort (`commitAndAbortMatchersOf`), and whether both have succeeded
 * (`acknowledgedCommitAndAbort`).
 */
import type { Spec } from '../../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, requestsFor } from '../../../../conformance/harness/events/events.ts';
import { type ClientOperation, type CountedOrder, operationsFor, type RunHistory } from '../../history/history.ts';
import { endOf, timeOf } from '../../history/time.ts';
import { namesOf } from '../counting.ts';
import { acknowledgedCommitAndAbort, commitAndAbortMatchersOf, type DecisionPair } from '../decisions.ts';
import type { Rule } from '../rule.ts';

function decidedEffectsOf(spec: Spec): readonly string[] {
  const names = new Set(namesOf([...spec.effects, ...spec.books]));
  return [...names].filter((name) => commitAndAbortMatchersOf(name, spec) !== undefined);
}

export const EXCLUSIVE: Rule = {
  statement: 'Commit and abort of one hold never both succeed.',
  cases: decidedEffectsOf,
  check: ({ spec, history }) =>
    history.orders.flatMap((order) =>
      decidedEffectsOf(spec).flatMap((name) => {
        const conflict = acknowledgedCommitAndAbort(name, order, spec, history);
        return conflict === undefined
          ? []
          : [{ name, text: conflictText(name, conflict), order, operation: conflict.commit }];
      }),
    ),
  situation: {
    otherwise: 'no commit was sent with or after an abort that succeeded, and no abort with or after such a commit',
    faults: ['race', 'opposite', 'followed', 'rival', 'together'],
    aroseFor: ({ spec, history }) =>
      decidedEffectsOf(spec).filter((name) => history.orders.some((order) => isContested(name, order, spec, history))),
  },
};

function conflictText(effect: string, { commit, abort }: DecisionPair): string {
  const both = `commit and abort of ${effect} both succeeded`;
  return commit.name === abort.name ? both : `${both}: ${commit.name} and ${abort.name}`;
}

/** Whether the server had the chance to confirm both decisions: one succeeded, and the other was sent concurrently or later. */
function isContested(effect: string, order: CountedOrder, spec: Spec, history: RunHistory): boolean {
  const decisions = commitAndAbortMatchersOf(effect, spec);
  if (decisions === undefined) return false;
  const operations = operationsFor(order, history);
  const requestsOf = (isDecision: (operation: ClientOperation) => boolean) =>
    requestsFor(order.name, history.events).filter((request) =>
      operations.some((each) => isDecision(each) && each.name === request.effect && each.verb === request.verb),
    );
  const [commits, aborts] = [requestsOf(decisions.isCommit), requestsOf(decisions.isAbort)];
  const isContestedSuccess = (request: CallEvent, opposites: readonly CallEvent[]) =>
    request.outcome === 'ok' && opposites.some((opposite) => endOf(opposite) > timeOf(request));
  return (
    commits.some((commit) => isContestedSuccess(commit, aborts)) ||
    aborts.some((abort) => isContestedSuccess(abort, commits))
  );
}
