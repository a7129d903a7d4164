/** Causes and fixes for coordinators under test. A clause that sinks can break too needs the coordinator's own words. */
import { type Advice, advice, adviceIf } from './row.ts';

// biome-ignore format: a row is its rules and cause, then its fix
export const COORDINATOR_ADVICE: readonly Advice[] = [
  advice('CONTRACT-CALLS', 'a call is not one of the contract, or names something else than the composite has',
    'make only the calls of docs/coordinator-contract.md, with the ids, handles and times that you were given'),
  advice('CEF-JOIN-06 CEF-PRE-13', 'a strict composite that can split was accepted',
    'before the first prepare, refuse a strict composite with QUORUM, BEST_EFFORT or a required child that cannot prepare'),
  advice('CEF-COO-21', 'the digest was not compared with the list of children', 'compute the digest of the children yourself, and refuse the composite if it differs'),

  // The decision.
  adviceIf('CEF-COO-05 CEF-COO-23', /prepare \S+ the answer was about something else/, 'an answer about another child was counted as a vote',
    'compare the receipt in each answer with the composite, child and handle that you asked about, and count no other'),
  advice('CEF-COO-05 CEF-COO-23', 'COMMIT was tried without every vote', 'try COMMIT only when every required child has answered PREPARED; a refusal or silence leads to ABORT'),
  adviceIf('CEF-COO-04', /came after the deadline/, 'a late vote was counted', 'compare the clock with the deadline when a vote arrives; after it, write ABORT'),
  advice('CEF-COO-06', 'the handle of the composite was not checked at the decision',
    'call ped.check immediately before each attempt at COMMIT; if the handle is not current, write ABORT and report EF-041'),
  advice('CEF-COO-17', 'ABORT was tried without a reason', 'try ABORT only after a refusal, a missed deadline, a revoked handle or a restart'),
  adviceIf('CEF-COO-13', /sends C' while its receipt says (ABORTED|EFFECTUATED)/, 'a split was reported as if the composite had ended whole',
    'once a required child cannot post while another has posted, report COMPENSATING and then CONTAINED, never ABORTED or EFFECTUATED'),
  adviceIf('CEF-COO-22', /its receipt said .*CRASHES/s, 'the outcome of a composite was lost in the restart',
    'write the last state and the receipt of each composite to disk, and answer from them after a restart'),
  advice('CEF-COO-03 CEF-COO-08 CEF-COO-11 CEF-COO-14 CEF-COO-15 CEF-COO-19 CEF-COO-20', 'it acted on a decision that the log had not returned',
    'send and report only the value that the log returns for your compare-and-swap, also if it is not yours or after a restart; repeat a write or a commit that fails'),

  // Posts and compensation.
  advice('CEF-JOIN-03', 'optional children were not attempted after the required ones', 'attempt each optional child, and only once every required child is EFFECTUATED'),
  adviceIf('CEF-PRE-14', /told to post too early/, 'a child that cannot prepare was not the last to post', 'commit such a child only after all prepared children are EFFECTUATED'),
  advice('CEF-JOIN-08', 'it waits for an optional child', 'report EFFECTUATED once the required children are, whatever becomes of the optional ones'),
  advice('CEF-CMP-02', 'a reversal was sent under the used handle of the child', 'get a new handle for each compensating act, and reverse only with that'),
  adviceIf('CEF-CMP-05', /reversed twice/, 'a second compensating act began while the first was unresolved', 'repeat a compensating act under its own handle until it is answered, and only then begin another'),
  advice('CEF-COO-13 CEF-CMP-05 CEF-CMP-11', 'a split was declared before all children had answered',
    'after COMMIT drive every required child to EFFECTUATED or CANNOT_POST; only then report COMPENSATING, and compensate'),
  advice('CEF-CMP-07', 'a compensated composite was reported as a success', 'after compensation report CONTAINED, never EFFECTUATED'),
  advice('CEF-CMP-06 CEF-CMP-09', 'the state does not follow from the answers to the compensating acts',
    'compensate every child that has posted; report CONTAINED only when all of that has taken effect, and UNKNOWN if one is refused'),
  adviceIf('CEF-COO-12', /its receipt says/, 'success was reported before the children had confirmed it', 'report EFFECTUATED only when every required child has answered EFFECTUATED: no other answer counts'),

  // Something is overdue.
  advice('CEF-CMP-10', 'a refused compensation was not made known', 'when a compensating act is refused, report UNKNOWN and alert an operator'),
  advice('CEF-COO-18 CEF-COO-22', 'a composite or its state was lost', 'write each composite and each change of its state to disk before you answer, and resume all open ones at the start'),
  adviceIf('CEF-COO-04', /CRASHES/, 'an open composite was not resumed after the restart', 'at the start resume every open composite: follow the log, and write ABORT if it is empty'),
  advice('CEF-COO-04', 'it waits for votes beyond the deadline', 'arm a timer for the deadline, and write ABORT when it fires with a vote missing'),
  advice('CEF-COO-16', 'the children were not told of the abort', 'once the log holds ABORT, repeat sink.abort at every prepared child until it answers, and then report ABORTED'),
  advice('CONTRACT-PROGRESS', 'a right composite was refused, or not driven to its end', 'accept it, prepare all children, write COMMIT and commit them, without waiting to be asked'),

  // The receipt.
  advice('CEF-COO-24', 'the receipt claims another profile than the composite has', 'copy the profile of the composite into its receipt'),
  advice('CEF-COO-07 CEF-COO-25', 'the reason for the abort was not kept',
    "store the reason, and put it into the receipt as reasonCode: the code of the child's refusal, or EF-041 for a revoked handle"),
  advice('CEF-COD-04', 'EF-047 and the state do not go together', 'give each receipt its reasonCode: EF-047 if the composite could not post whole, and only then; after an abort, its reason'),
  advice('CEF-COO-26', 'the consume is missing from the receipt', 'put consume: CONSUMED into every EFFECTUATED receipt'),
  advice('CEF-COO-27 CEF-JOIN-09 CEF-CMP-08', 'the receipt does not carry the ids and receipts that it was given',
    "name the composite's id and digest, and list the sinks' receipts unchanged, those of compensating acts too, and no others"),
  advice('CEF-SEC-11 CEF-SEC-12', 'the contents of an act were kept', 'store and report only the ids and digests of children, never their acts'),
  adviceIf('CONTRACT-RECEIPT', /its receipt has the state/, 'the receipt has a state that the contract does not know', 'use only the states of docs/coordinator-contract.md'),
];
