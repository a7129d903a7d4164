/**
 * Lists the causes and fixes for violations by a child, by a coordinator or by a transaction as a whole. `../diagnosis.ts` takes the first row
 * that applies, so a cause must stand before its symptoms. The constructors of the rows are in `row.ts`, and the README explains them.
 */
import { type AdviceRow, advice, because, certain } from './row.ts';

/** These rows explain why a child has acted without the decision. They come before the rules that the child then breaks. */
// biome-ignore format: a row is its code and cause, then its fix
export const CHILD_ADVICE: readonly AdviceRow[] = [
  advice('OPS', 'an operator acted at a sink', 'let operators write the decision to the log, and let the sinks follow it'),
  certain(because('composite/child-wrote-commit', '{child} wrote COMMIT to the log, without knowing the other votes', 'let a child write only ABORT, and let the log refuse anything else from it')),
  certain(because('composite/lost-write-ignored', 'its write lost, and it did not act on the value that the log returned',
    'after a refused compare-and-swap act on the returned value: post on COMMIT, release on ABORT')),
  certain(because('composite/acted-against-decision', '{child} {did} right after it had read {value}', 'follow the decision that was read: post on COMMIT, release on ABORT')),
  because('composite/revocation-ended-promise', 'a revocation ended the promise of {child}', 'check revocation in the first prepare only: after PREPARED, also in HOLD, only the log ends a promise'),
  because('composite/acted-at-restart', '{child} {did} because of its restart, without asking the log', 'keep each promise on disk, and after a restart go on waiting for the log'),
  certain(because('composite/foreign-decision', '{child} {did} on a decision about another composite', 'follow only the register of the composite id and digest in the promise')),
  because('composite/message-believed', '{child} believed the message {value}: it {did} without having read that in the log',
    'a message is only a reason to read the log: post on COMMIT there, release on ABORT, and otherwise do neither'),
  certain(because('composite/acted-on-added-message', '{child} {did} after the message {message}, without having read the decision in the log',
    'let that message only lead to the log: post on COMMIT there, release on ABORT, and otherwise do neither')),
  because('composite/unclear-answer-acted-on', '{child} took an unclear answer of the log for a decision, and {did}',
    'act only on a clear COMMIT or ABORT from the log; after any other answer keep the reservation, and read the log again'),
  because('composite/acted-on-timer', '{child} {did} because a timer fired, without an answer of the log',
    'let a timer only lead to the log: read it, write ABORT if it is empty, and keep the reservation until it has answered'),
  certain(because('composite/expired-at-provider', 'the authorization of {child} expired at its provider before the log had answered',
    'promise only a reservation that lasts until the decision: renew it before it expires, or decide the composite before then')),
  certain(because('composite/commit-after-revocation', "COMMIT was written although the composite's handle had been revoked",
    'check that handle in one operation with the compare-and-swap; if it is not current, write ABORT')),
];

// biome-ignore format: a row is its rules and cause, then its fix
export const COMPOSITE_ADVICE: readonly AdviceRow[] = [
  advice('SYSTEM-LOG', null, 'give every party the same log, and name its registerId in a promise'),
  advice('SYSTEM-EFFECT', 'a sink changed the act, or lost its effect', 'post the verified act exactly as it came, and keep the effect on disk'),
  advice('WIN', 'a decision was sent that the log had not returned', 'write the decision by compare-and-swap, and send only what the log answered; after a restart read it first'),
  advice('REDRIVE', 'the coordinator turned back after COMMIT', 'after COMMIT repeat the commit until every child has answered: send no ABORT, and compensate only when no child can post'),
  advice('CAUSE', 'the decision does not follow from the votes', 'attempt COMMIT only with every required vote, and ABORT only for a refusal, a missing vote or a revoked handle'),
  advice('EXTRA', 'a child posted on a decision that is not for it, or too early', 'post only for a listed child on the COMMIT of its own list; one that cannot prepare, or is optional, comes last'),
  advice('FENCE', 'CANNOT_POST was not treated as final', 'never post a child that has declared that it cannot'),
  advice('COVER', 'CONTAINED was declared too early', 'declare CONTAINED only when every posted child is compensated and no other can post'),
  advice('T1 NoSplit CEF-THM-T1 CEF-CMP-14', 'the children did not follow one decision', 'let every child keep its reservation until it has read the decision in one linearizable log, and then follow it'),
  advice('CEF-COO-02', 'the state does not follow from the log and the answers', 'derive the state of a composite only from the log and the receipts of its children'),
  advice('RCPT', 'a receipt says something else than the log and the answers of the children confirm', 'issue a receipt only from the decision in the log and the confirmed answers of the children'),
  advice('CEF-COO-10', 'a decision was not carried to its end at every child', 'repeat the decision at every child until it has given a final answer, and then report the final state in the receipt'),
  advice('CLOSE', 'the coordinator stopped before the end', 'repeat the decision until every child has answered, also after a restart, then issue the receipt'),
  certain(because('composite/waits-on-empty-log', '{child} read EMPTY after its reservation timer had fired, and wrote no ABORT', 'when the timer finds the log empty, write ABORT by compare-and-swap, and act on the value that it returns')),
  certain(because('composite/stays-in-hold', '{child} entered HOLD, and never asked the log again', 'in HOLD read the log again and again, and follow its first answer')),
  because('composite/promise-repeated', 'a repeated prepare began the wait of {child} anew', 'count the time of a promise from its first PREPARED: a repeat leaves the timer alone'),
  advice('TB', null, 'let every wait end within its bound: by a timer that survives a restart and leads to a decision, and behind no other composite'),
  because('composite/promise-left-open', 'nothing leads {child} from its promise to the log and on to a post or release',
    'give every promise a timer of ttlMs; when it fires, read the log, write ABORT if it is empty, and post or release until that is confirmed'),
  because('composite/never-decided', 'only a prepared child has a timer, so no party is left to write ABORT',
    'let the coordinator or a successor decide in the end (assumption A7), or let a sweeper write ABORT'),
  advice('T2 CEF-THM-T2', 'no party drives the transaction to its end', 'let a waiting child read the log and write ABORT if it is empty, and retry every post and release until it is confirmed'),
  advice('SYSTEM-PROGRESS', 'a transaction without faults did not go through', 'look in the logs of the programs for the first refusal or error, and check their addresses and keys'),
];
