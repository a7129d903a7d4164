/**
 * This table shows that the checks can fail. For a clause with the level MUST, each row gives one way to violate it, and names in `by` the
 * check that notices the violation. `model/registry/` already lists many such ways as mutations (M-nn), so this table has only the clauses
 * that those leave uncovered. In the names of omissions, `casing` is the state in which a child waits for its CAS, FOLD is a condition on all children, and
 * DRIVE sends the decision. `runs/review/clause-witnesses.ts` joins both for the coverage page, and tests compare each row with what that check really
 * finds.
 */
import type { ClauseId } from '../../model/registry/clauses.ts';
import type { PropertyId } from '../property.ts';

/** The violation is an example composite document with one value changed, or removed if `value` is absent. */
export interface DocumentViolation {
  readonly kind: 'document';
  readonly example: 'invoice-strict' | 'invoice-mail-mitigation';
  /** This is a JSON Pointer to the value. */
  readonly at: string;
  readonly value?: string | number | boolean | readonly string[];
  /** This names a lint rule, or is `schema` if the document is refused when it is read. */
  readonly by: string;
}

export type KnownViolation =
  /** The violation is a mutation of the registry that violates more clauses than the registry lists for it. */
  | { readonly kind: 'mutation'; readonly id: `M-${string}`; readonly by: string }
  /**
   * The violation is a transition or an output that is left out of one of the model's state machines. Its name has the form
   * `MACHINE.STATE.EVENT:GUARD/OUTPUT`, in which the guard and the output are optional. `head` is the coordinator's main machine. So
   * `head.COLLECTING.TIMER.deadline` is a coordinator that ignores its deadline while it collects votes, and `child.HOLD.entry/alert` is a
   * child that enters HOLD without an alert.
   */
  | { readonly kind: 'omission'; readonly omission: string; readonly by: PropertyId }
  /** The violation is a bug (`habit`) that can be switched on in our built-in sink, and the conformance case that then fails. */
  | { readonly kind: 'sink'; readonly habit: string; readonly by: string }
  | DocumentViolation
  /** The violation is a recorded trace, by its name in the tests of the properties. */
  | { readonly kind: 'trace'; readonly trace: string; readonly by: PropertyId }
  /** The violation is a composite receipt that a verifier must refuse, by the name of its case in `properties/vectors/`. */
  | { readonly kind: 'receipt'; readonly receipt: string; readonly by: 'settlement' };

const mutation = (id: `M-${string}`, by: string): KnownViolation => ({ kind: 'mutation', id, by });
const omission = (name: string, by: PropertyId): KnownViolation => ({ kind: 'omission', omission: name, by });
const sink = (habit: string, by: string): KnownViolation => ({ kind: 'sink', habit, by });
const trace = (name: string, by: PropertyId): KnownViolation => ({ kind: 'trace', trace: name, by });
/** Returns an edit of the example with the strict profile. */
const strict = (at: string, by: string, value?: DocumentViolation['value']): KnownViolation => ({
  kind: 'document',
  example: 'invoice-strict',
  at,
  by,
  ...(value === undefined ? {} : { value }),
});
/** Returns an edit of the example with the mitigation profile. */
const mitigation = (at: string, by: string, value?: DocumentViolation['value']): KnownViolation => ({
  ...(strict(at, by, value) as DocumentViolation),
  example: 'invoice-mail-mitigation',
});

/** This is the strict example's own id. No composite may be its own parent. */
const OWN_ID = 'C16';
/** This is the id of the first child's handle in the strict example. No other child may have it. */
const FIRST_HANDLE_ID = 'C16-pay-1';

export const KNOWN_VIOLATIONS: Readonly<Partial<Record<ClauseId, readonly KnownViolation[]>>> = {
  'CEF-DIG-03': [
    strict('/consequence_class', 'schema', 'FINANCIAL'),
    strict('/coordinator/sink_type', 'schema', 'TOOL'),
  ],
  'CEF-DIG-04': [strict('/children/2', 'known-generations')],
  'CEF-DIG-05': [strict('/expires_at', 'schema'), strict('/join_rule', 'schema')],
  'CEF-DIG-10': [strict('/children/0/handle', 'required-handles')],
  'CEF-DIG-11': [
    sink('postsTheLastActOfTheComposite', 'two-lists-under-one-id'),
    strict('/children/0/handle/actDigest', 'handle-verification', 'sha256:0'),
  ],
  'CEF-DIG-12': [sink('checksNoSinkId', 'handle-for-another-sink')],
  'CEF-DIG-13': [sink('checksNoCompositeId', 'handle-for-another-composite')],
  'CEF-DIG-15': [sink('takesASecondHandle', 'second-handle-for-a-child')],
  'CEF-DIG-18': [sink('checksNoChildId', 'handle-for-another-child')],
  'CEF-DIG-22': [strict('/parent', 'compensation-parent', OWN_ID)],
  'CEF-DIG-25': [strict('/children/1/handle/handleId', 'handle-served-once', FIRST_HANDLE_ID)],
  'CEF-PRE-03': [omission('child.NEVER_PREPARED.PREPARE:failed_EF-023', 'CODES')],
  'CEF-PRE-05': [sink('acceptsAlgNone', 'alg-none'), sink('burnsWhatItRefuses', 'pending-effect-differs')],
  'CEF-PRE-07': [sink('promisesWhatMayBeReserved', 'provider-does-not-answer-to-reserve')],
  'CEF-PRE-09': [sink('trustsWebhooks', 'webhook-without-an-effect')],
  'CEF-PRE-16': [sink('readsTheListItIsTold', 'decision-for-another-list')],
  'CEF-PRE-18': [strict('/children/1/sink/hidden_fields', 'hidden-fields', ['/entry'])],
  'CEF-PRE-21': [mutation('M-08', 'I3')],
  'CEF-COO-02': [mutation('M-37', 'RCPT')],
  'CEF-COO-04': [omission('head.COLLECTING.TIMER.deadline', 'TB')],
  'CEF-COO-07': [omission('head.CHECKING.always:otherwise/note_reason_EF-041', 'CAUSE')],
  'CEF-COO-08': [omission('head.COMMITTING.CAS.refused.ABORT', 'CLOSE')],
  'CEF-COO-10': [omission('head.COMMITTED.TIMER.redrive', 'CLOSE')],
  'CEF-COO-13': [omission('head.SPLIT.entry/receipt', 'CLOSE')],
  'CEF-COO-16': [omission('head.ABORTED.entry/DRIVE.ABORT', 'CLOSE')],
  'CEF-COO-18': [omission('head.reading.READ.COMMIT', 'CLOSE')],
  'CEF-COO-21': [mutation('M-50', 'settlement')],
  'CEF-COO-22': [omission('head.reading.entry/read', 'CLOSE')],
  'CEF-COO-24': [strict('/log/durable', 'strict-log', false)],
  'CEF-COO-25': [omission('head.COLLECTING.FOLD.refused/note_refusal', 'CAUSE')],
  'CEF-COO-26': [{ kind: 'receipt', receipt: 'without a recorded consume nothing is settled', by: 'settlement' }],
  'CEF-LOG-04': [strict('/log/access', 'log-access', ['pay', 'book', 'notify'])],
  'CEF-LOG-05': [mutation('M-40', 'LIN'), strict('/log/linearizable', 'strict-log', false)],
  'CEF-LOG-07': [strict('/log/linearizable', 'strict-log', false)],
  'CEF-LOG-08': [trace('a split without a log is never reported (CEF-LOG-08)', 'CLOSE')],
  'CEF-TIM-02': [
    omission('child.PREPARED.reading.READ.COMMIT', 'T2'),
    sink('givesUpPostsAfterDays', 'post-refused-for-days'),
  ],
  'CEF-TIM-03': [omission('child.PREPARED.reading.READ.ABORT', 'T2'), sink('givesUpReleases', 'release-lost-for-long')],
  'CEF-TIM-05': [omission('child.PREPARED.casing.CAS.won', 'T2')],
  'CEF-HLD-05': [
    omission('child.HOLD.entry/REPORT', 'HOLD'),
    omission('child.HOLD.waiting.TIMER.retry', 'T2'),
    omission('child.HOLD.entry/alert', 'HOLD'),
  ],
  'CEF-OPS-02': [omission('operator.IDLE.INTERVENE:otherwise/cas_ABORT', 'OPS')],
  'CEF-OPS-04': [omission('head.UNKNOWN.entry/alert', 'CLOSE'), mutation('M-57', 'RCPT')],
  'CEF-CMP-04': [
    sink('reversesAnyAct', 'compensation-pending-effect-differs'),
    trace("C' runs through a handle that was not verified", 'BIND'),
  ],
  'CEF-CMP-06': [mutation('M-57', 'RCPT')],
  'CEF-CMP-10': [omission('head.UNKNOWN.entry/receipt', 'CLOSE'), omission('head.UNKNOWN.entry/alert', 'CLOSE')],
  'CEF-CMP-12': [mutation('M-56', 'RCPT')],
  'CEF-CMP-13': [trace('ABORTED although an operator has posted by hand (CEF-LOG-08)', 'RCPT')],
  'CEF-CMP-14': [mutation('M-08', 'NoSplit')],
  'CEF-CMP-15': [strict('/parent', 'compensation-parent', OWN_ID)],
  'CEF-JOIN-07': [mutation('M-37', 'RCPT')],
  'CEF-JOIN-09': [strict('/children/2/required', 'optional-children', false)],
  'CEF-JOIN-12': [mutation('M-37', 'RCPT')],
  'CEF-JOIN-13': [mitigation('/claim/provides', 'mitigation-claim', ['safety'])],
  'CEF-PRF-02': [mutation('M-53', 'strict-join-rule')],
  'CEF-PRF-03': [strict('/log/write_once', 'strict-log', false), mutation('M-54', 'strict-no-prepare')],
  'CEF-PRF-04': [mitigation('/claim/provides', 'mitigation-claim', ['safety'])],
  'CEF-PRF-05': [
    mutation('M-53', 'strict-join-rule'),
    mutation('M-54', 'strict-no-prepare'),
    strict('/log/write_once', 'strict-log', false),
    mutation('M-17', 'NoSplit'),
  ],
  'CEF-PRF-06': [mutation('M-50', 'settlement'), mutation('M-55', 'BIND')],
  'CEF-PRF-08': [mitigation('/claim/escape_window', 'mitigation-claim')],
  'CEF-PRF-09': [mitigation('/claim/provides', 'mitigation-claim', ['safety'])],
  'CEF-PRF-10': [mutation('M-54', 'strict-no-prepare')],
  'CEF-PRF-12': [mutation('M-50', 'settlement'), mutation('M-55', 'BIND')],
  'CEF-PRF-14': [strict('/claim/provides', 'claim-stated')],
  'CEF-PRF-15': [mutation('M-17', 'NoSplit')],
  'CEF-PRF-17': [mutation('M-54', 'strict-no-prepare'), mutation('M-56', 'RCPT')],
  'CEF-THM-05': [omission('head.SPLIT.entry/receipt', 'CLOSE')],
  'CEF-THM-07': [mutation('M-36', 'RCPT')],
  'CEF-THM-08': [mutation('M-39', 'T1')],
  'GATE-08': [omission('delegator.open.TIMER.retry/ask_for_compensation', 'GATE-ASK')],
  'GATE-09': [mutation('M-62', 'GATE-LEAK')],
  'GATE-18': [mutation('M-62', 'GATE-LEAK')],
  'GATE-19': [mutation('M-63', 'GATE-LEAK')],
  'GATE-23': [mutation('M-62', 'GATE-LEAK')],
  'GATE-30': [mutation('M-62', 'GATE-LEAK')],
  'GATE-34': [mutation('M-62', 'GATE-LEAK')],
  'GATE-38': [mutation('M-71', 'GATE-LEAK')],
  'GATE-39': [omission('delegator.held.always', 'GATE-CLOSE')],
};
