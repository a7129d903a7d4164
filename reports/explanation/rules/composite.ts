/** Causes and fixes for the properties of a coordinator and of the transaction as a whole. */
import { type Advice, advice, adviceIf } from './row.ts';

// biome-ignore format: a row is its rules and cause, then its fix
export const COMPOSITE_ADVICE: readonly Advice[] = [
  advice('SYSTEM-EFFECT', 'a sink changed the act, or lost its effect', 'post the verified act exactly as it came, and keep the effect on disk'),
  advice('WIN', 'a decision was sent before the log had confirmed it', 'write the decision by compare-and-swap, and send only what the log answered; after a restart read it first'),
  advice('REDRIVE', 'the coordinator turned back after COMMIT', 'after COMMIT repeat the commit until every child has answered: send no ABORT, and compensate only when no child can post'),
  advice('CAUSE', 'the decision does not follow from the votes', 'attempt COMMIT only with every required vote, and ABORT only for a refusal, a missing vote or a revoked handle'),
  advice('EXTRA', 'a child posted on a decision that is not for it, or too early', 'post only for a listed child on the COMMIT of its own list; one that cannot prepare, or is optional, comes last'),
  advice('FENCE', 'CANNOT_POST was not treated as final', 'never post a child that has declared that it cannot'),
  advice('OPS', 'an operator acted at a sink', 'let operators write the decision to the log, and let the sinks follow it'),
  advice('COVER', 'CONTAINED was declared too early', 'declare CONTAINED only when every posted child is compensated and no other can post'),
  advice('T1 NoSplit CEF-THM-T1 CEF-CMP-14', 'the children did not follow one decision', 'let every child keep its reservation until it has read the decision in one linearizable log, and then follow it'),
  advice('CEF-COO-02', 'the state does not follow from the log and the answers', 'derive the state of a composite only from the log and the receipts of its children'),
  advice('RCPT', 'a receipt was issued before its facts were confirmed', 'issue a receipt only from the decision in the log and the confirmed answers of the children'),
  adviceIf('CEF-COO-10', /log holds ABORT/, 'the coordinator did not carry the abort to its end',
    'once the log holds a decision, repeat it until every child has answered, and then report the final state in the receipt'),
  advice('CEF-COO-10', 'a commit was not repeated until it was answered', 'repeat sink.commit at every required child, without a limit, until it says EFFECTUATED or CANNOT_POST; likewise sink.abort'),
  advice('CLOSE', 'the coordinator stopped before the end', 'repeat the decision until every child has answered, also after a restart, then issue the receipt'),
  adviceIf('TB', /promises again/, 'a repeated prepare began the wait anew', 'count the time of a promise from its first PREPARED: a repeat leaves the timer alone'),
  advice('TB', 'a wait has no timer, or too long a one', 'bound every wait by a timer that survives a restart and leads to the log'),
  adviceIf('T2 CEF-THM-T2', /still holds its reservation/, 'a sink kept its promise open, and did not follow the log',
    'give every promise a timer of ttlMs; when it fires, read the log, write ABORT if it is empty, and post or release until that is confirmed'),
  advice('T2 CEF-THM-T2', 'no party drives the transaction to its end', 'let a waiting child read the log and write ABORT if it is empty, and retry every post and release until it is confirmed'),
  advice('SYSTEM-PROGRESS', 'a transaction without faults did not go through', 'look in the logs of the programs for the first refusal or error, and check their addresses and keys'),
];
