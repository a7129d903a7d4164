/**
 * EFFECT-ACK: a server has acknowledged a write, and its own records do not have it. This is the count of SAGA-SUCCESS, made in
 * a book or a list instead of at a provider. The lost write may also be an undo, in which case the effect is left over.
 */

import { isReverting } from '../../../../conformance/harness/effects-file/spec.ts';
import { isCrash } from '../../../../conformance/harness/events/events.ts';
import { faultNamed } from '../../../../conformance/harness/search/faults.ts';
import { hasSucceeded, operationsFor, type RunHistory } from '../../history/history.ts';
import type { Account } from '../accounts.ts';
import { isRecordOfServer, leftOverText, missingText, namesOf, requiredEffectsOf, violationOf } from '../counting.ts';
import { violatesSagaRule } from '../monitors.ts';
import type { Rule } from '../rule.ts';

export const ACK: Rule = {
  statement: 'A write that was acknowledged stays.',
  cases: (spec) => namesOf(requiredEffectsOf(spec).filter((effect) => isRecordOfServer(effect, spec))),
  check: ({ spec, history, accounts }) =>
    accounts
      .filter(({ effect }) => isRecordOfServer(effect, spec))
      .flatMap((account) => {
        if (violatesSagaRule('SAGA-SUCCESS', account)) return [violationOf(account, missingText(account))];
        const isUndoLost = violatesSagaRule('SAGA-LEAK', account) && mayHaveLostUndo(account, history);
        return isUndoLost ? [violationOf(account, leftOverText(account))] : [];
      }),
  mayResolveLater: true,
  reportedBefore: 'SAGA-LEAK',
};

/** Whether an acknowledged `abort` or `undo` counts as a lost write. It does only if a kill or a concurrent request can have wiped it out. */
function mayHaveLostUndo({ order }: Account, history: RunHistory): boolean {
  const { events, clientFault } = history;
  const isUndoAcknowledged = operationsFor(order, history).some((each) => isReverting(each.verb) && hasSucceeded(each));
  const hadConcurrentRequests = clientFault !== null && faultNamed(clientFault).isConcurrent === true;
  /** A late duplicate makes the effect anew, and loses nothing. */
  const mayBeRemade = clientFault === 'repeat-late';
  return isUndoAcknowledged && (events.some(isCrash) || hadConcurrentRequests) && !mayBeRemade;
}
