/**
 * Lists the causes and fixes for a sink by the broken rule alone, for a failure that has no reason code. The sink may be a real program or a
 * machine of a draft, so a row says no more than its rule implies. The first row that applies is taken. If a row's fix is null, the cases of
 * its rule have better fixes as their hints.
 */
import { type AdviceRow, advice, adviceFor, certain } from './row.ts';

// biome-ignore format: a row is its rules and cause, then its fix
export const SINK_ADVICE: readonly AdviceRow[] = [
  advice('CONTRACT-CLOCK', 'clock.advance is answered with another time, or before the timers that are due have fired',
    'take the time from initialize at every start, add each clock.advance to it, act on every timer that is due, and then answer with the sum'),
  advice('CONTRACT-FOLDER', 'state is kept outside the data folder', null),
  advice('CONTRACT-STAGING', 'the staged act is not on disk', null),
  certain(advice('CONTRACT-CAPABILITIES', 'a capability that initialize claims does not work as the contract says', null)),

  // Two effects, or another act than the authorized one.
  advice('DUP CONTRACT-KEYS', 'the post was sent again, and the provider could not tell that it was a repeat',
    'use one idempotency key for all attempts, and look the key up before you repeat a post that may have been sent'),
  advice('CEF-PRE-02', "the coordinator's hint is used in place of the staged act", 'ignore the hint: digest, store and post the act that was staged with you'),
  advice('CEF-DIG-08 CEF-DIG-09', 'the digest that is compared is not that of the whole act that was staged last',
    'keep the latest staged act unchanged, and at prepare compare the digest of all its fields with handle.actDigest'),

  // Posts and releases without the decision.
  advice('CEF-PRE-04', 'the prepare makes the effect', 'prepare only verifies, reserves and records; post after you have read COMMIT in the log'),
  advice('I1 I1w CEF-THM-I1 CEF-HLD-02', 'it posted without having read COMMIT', 'post only after you have read COMMIT in the log yourself'),
  advice('CEF-THM-I3 I3', 'it promised or posted for a child that had no promise when the log was decided',
    'promise only if a read of the log after the reservation says EMPTY, and post only for a recorded promise'),
  advice('CEF-PRE-08 DURA', 'a promise does not come through a restart unchanged', 'write each promise to disk before you answer PREPARED, and let no start or shutdown end it'),
  advice('I2 I2w I4 NO-TIMEOUT-RELEASE CEF-THM-I2 CEF-THM-08 CEF-HLD-03', 'a promise ended although it had not read ABORT',
    'keep the reservation until you have read ABORT in the log or written it there, or the post has ended it'),
  advice('CEF-PRE-20', 'a handle that is over is not treated as used up',
    'record a handle as used up when it is released, refused for good, or decided before its prepare, and answer its prepare with REJECTED'),
  advice('CEF-DIG-23', 'a finished child is not answered from its record', 'keep the record of every finished child; answer its repeated commit from it, and refuse its prepare'),

  // Handles.
  advice('CEF-DIG-21', "the composite's handle is taken for a child's", 'refuse a handle whose handleType is COMPOSITE, whatever other fields it has'),
  advice('CEF-DIG-10 CEF-DIG-24', 'the signature of the handle is not fully verified',
    'verify the signature of every handle, each time: only with the announced key that its kid names, whose use is ped, and with the algorithm of that key'),
  advice('CEF-DIG-15', 'another handle is taken for the one that the child has promised with', 'a child that has promised has one valid handle: refuse any other, at prepare, commit and abort'),
  advice('CEF-DIG-12 CEF-DIG-13 CEF-DIG-14 CEF-DIG-16 CEF-DIG-17 CEF-DIG-18 BIND', 'sink, composite id, composite digest and child are not all compared and kept apart',
    'compare each of them with the handle at prepare, and key your records by composite id, composite digest and child id'),
  advice('CEF-PRE-11 CUR', 'a handle counted although it was expired, revoked or of another generation', 'check expiry (now >= expiresAt), revocation and generation right before you rely on a handle'),
  advice('CEF-PRE-01 CEF-PRE-03 CEF-PRE-16 CEF-DIG-11', 'the handle is not held against the act as it was staged',
    'compare the digest of the whole staged act with handle.actDigest; if it differs refuse with EF-023, and leave the handle usable'),
  advice('CEF-PRE-06', 'it promised what it could not record', 'while the consume store is down refuse every prepare with EF-081, and reserve nothing'),
  advice('CEF-PRE-12', 'a sink that cannot reserve took part in the prepare', 'answer prepare with the error NO_PREPARE or with REJECTED, and do nothing'),
  advice('CEF-PRE-19', 'different children share a lock, a queue, a pool, a record or a state',
    'keep locks, state, retries and HOLD per composite and child, and hold no shared lock, queue, worker or connection while you wait for an answer'),
  certain(adviceFor('CEF-PRE-05 CONTRACT-PREPARE', 'sink/good-handle-refused', 'it answered the first prepare of a good handle with {answer}',
    'answer PREPARED if the handle verifies, the provider reserves and the log is empty; compare ids exactly as they come')),
  advice('CEF-PRE-05', 'a prepare without a promise left a reservation behind, or spoilt the handle', 'verify before you reserve; if you make no promise, release what you reserved, and leave a good handle usable'),

  advice('CEF-CMP-03 CEF-CMP-04 CONTRACT-COMPENSATION', null, 'compare the steps with "Compensate" in docs/adapter.md'),

  // Posts and releases that are owed.
  advice('CEF-THM-A4', 'CANNOT_POST and its alert do not go with a final refusal of the provider',
    'say CANNOT_POST, and alert an operator, exactly when the provider has refused the post for good or ended the reservation'),
  advice('CEF-COO-12 CEF-PRE-09', 'it reported more than it knew: an effect, or the end of a promise',
    'in every answer, status, receipt and list report an effect only once the provider has confirmed it'),
  advice('CEF-HLD-04', 'it acted on an old answer of the log', 'when a read ends, look at the state of the child again: what is posting or over stays so'),
  advice('CEF-HLD-01', 'a post that is owed depends on the log', 'record the COMMIT that you have read, and retry the post without asking the log again'),
  advice('CEF-TIM-04 CEF-TIM-05', 'its timer did not lead to ABORT on an empty log', 'when the timer finds the log empty, write ABORT by compare-and-swap, and release if that won'),
  advice('CEF-HLD-06', 'it stayed in HOLD although the log would have answered', 'in HOLD read the log every retryMs, and follow its first usable answer'),
  advice('CEF-BND-01 CEF-TIM-01', 'the reservation timer does not fire ttlMs after the first PREPARED', 'store the deadline (first PREPARED + the ttlMs of that prepare) on disk, and ask the log exactly then'),
  advice('CEF-TIM-03', 'ABORT was not carried out to its end', 'on ABORT record the release as owed, and retry it until the provider confirms'),
  advice('CEF-TIM-02 CEF-PRE-14', 'COMMIT was not carried out, or not reported as it stands', 'on COMMIT post until the provider confirms, and answer every commit from the present state of the child'),
  advice('CEF-PRE-10 CEF-TIM-09', 'a promise did not last until the log decided', 'keep every promise until you have read a decision in the log, and then carry that out'),
  advice('CEF-TIM-06 CEF-TIM-07', 'its state does not follow from what the log answered', null),
  advice('CEF-HLD-05 CEF-HLD-07', 'HOLD lacks its alert or its reads of the log', 'each time a child enters HOLD, send an alert that names its composite, and read the log every retryMs'),
  advice('HOLD', 'HOLD was entered although the log answered, or without all that belongs to it',
    'enter HOLD only if the log gives no answer (on EMPTY write ABORT); then alert, report EF-048, and keep reading the log'),
  advice('CEF-PRE-07 LIFE', 'a handle did not go through reserve, promise and end exactly once',
    'reserve once per handle before PREPARED, answer repeats from the record, and release what you reserved'),

  // What it says.
  certain(advice('CEF-COD-05', 'the code EF-048 is missing in HOLD, or is reported in another state', 'put the code EF-048 into every answer in HOLD, and into no other')),
  certain(advice('CEF-COD-01 CEF-COD-02 CODES', 'the code of a refusal does not name its reason', 'refuse a wrong act digest with EF-023, a used or misplaced handle with EF-040, an expired or revoked one with EF-041')),
  advice('CEF-SEC-09', 'a receipt has fields of the act, or a token counted as a handle', 'put only ids and digests into receipts, never the act; accept only a verified handle as authority'),
  advice('CONTRACT-ISSUED', 'it has reserved or posted under ids that no handle has', 'reserve and post only under the compositeId, childId and handleId of the handle that you were given'),
  certain(advice('CONTRACT-WRITER', 'it wrote to the log under another name than its sinkId', 'write to the log under your own sinkId')),
  advice('CONTRACT-RECEIPT', 'the receipt is not made from the state and the time of its answer', 'build each receipt anew, from the same state as the answer, with the time of the driven clock'),
  certain(advice('CONTRACT-REPORTS', 'its lists differ from what the provider has', 'list in sink.effects what the provider has confirmed, and in sink.reservations every reservation that stands, also in HOLD and POSTING')),
  advice('CONTRACT-PREPARE', null, 'answer PREPARED if the handle verifies, the provider reserves and the log is empty'),
  advice('CONTRACT-STATES', 'its answer does not follow from what happened to this child', 'answer from the recorded state of the child, and change that only on what the log and the provider confirm'),
  advice('CONTRACT-ERRORS', 'an error is read as more definite than it is', 'take only a definite error to mean that nothing happened; after any other, the call may have taken effect'),
  certain(adviceFor('CONTRACT-ANSWERS', 'target/ended', 'the program has ended: it {how}', 'look at the end of its stderr, and catch the error that ends it')),
  advice('CONTRACT-ANSWERS ANSWER', 'the call waits for something that an earlier one has not given back, or the program has died', 'answer every call with a result or an error, and give back its lock or slot however it ends'),
  advice('CONTRACT-WIRE', 'it does not read messages as the contract says', null),
  certain(advice('CONTRACT-SHUTDOWN', 'it did not end when asked', 'answer shutdown, then exit within two seconds')),
];
