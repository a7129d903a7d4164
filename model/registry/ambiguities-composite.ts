/**
 * Ambiguities AMB-01 to AMB-36: the places where the Internet-Draft on composites is unclear or contradicts itself,
 * each with the reading that we recommend. "The text" is that draft. README.md explains its symbols, its assumptions
 * (A1 to A7), its invariants (I1 to I4) and its theorems (T1, T2).
 *
 * A handle that is "burned" can never be used again. A "sweeper" is a job that writes ABORT for old composites that
 * have no decision. "Fenced" means enforced permanently. In AMB-26, t_x is the time at which the coordinator dies, and
 * in AMB-27, k is the number of retries for each child.
 */
import type { Ambiguity } from './types.ts';

export const AMBIGUITIES_COMPOSITE: readonly Ambiguity[] = [
  {
    id: 'AMB-01',
    clauses: ['CEF-THM-I1', 'CEF-THM-I2', 'CEF-SEC-02', 'CEF-COO-08', 'CEF-COO-10', 'CEF-COO-16'],
    clausesText: 'CEF-THM-I1/I2, CEF-SEC-02, CEF-COO-08/10/16',
    tension:
      'I1 and I2 require each child to read the log itself, and the security section relies on that. But the calls that tell a child to commit or abort have no body, and no MUST demands the read.',
    options:
      '(a) child re-reads the log on every commit or abort message, message = hint; (b) child trusts the message; (c) message carries evidence signed by the log',
    safestReading: '(a) or (c)',
    recommendation:
      'A child treats the message as a hint, and reads the log before it posts or releases. A verified certificate of the log counts as a read.',
    switch: '`decision_trust` = reread, certificate, relay',
  },
  {
    id: 'AMB-02',
    clauses: ['CEF-TIM-05', 'CEF-TIM-06', 'CEF-LOG-03', 'CEF-COO-06', 'CEF-COO-07', 'CEF-COO-08', 'CEF-COO-09'],
    clausesText: 'CEF-TIM-05/06, CEF-LOG-03, CEF-COO-06..09',
    tension:
      "The log may apply a write and lose its reply. The text has no rule for that, and the coordinator's procedures have no path for an error of the log.",
    options:
      'child: assume won; assume lost; treat as unreachable and re-read. coordinator: treat as failure; re-CAS; re-read',
    safestReading:
      'unknown = unreachable: child HOLD then re-read; coordinator stays in doubt, sends nothing, emits no receipt, re-reads',
    recommendation:
      'A party that gets no reply assumes nothing. A child enters HOLD and reads again. The coordinator sends nothing and issues no receipt until it has learned the value. Repeating the same write is safe.',
    switch: 'fault budget `cas_reply_loss` = 0..n; the reaction is not a switch (M-21, M-22, M-31)',
  },
  {
    id: 'AMB-03',
    clauses: ['CEF-TIM-06'],
    clausesText: 'CEF-TIM-06',
    tension:
      'In three places, a child whose write of ABORT has lost is told to commit. But that write can lose to another ABORT. Only the pseudocode tests the value that the log returns.',
    options: '(a) lost means commit; (b) act on returned value',
    safestReading: '(b)',
    recommendation: 'A child acts on the value that the log returns, as the pseudocode does.',
    switch: 'no switch; mutation M-20',
  },
  {
    id: 'AMB-04',
    clauses: ['CEF-PRE-05', 'CEF-PRE-07', 'CEF-PRE-15', 'CEF-THM-I3'],
    clausesText: 'CEF-PRE-05/07/15, CEF-THM-I3',
    tension:
      'The text does not say what a sink does with a prepare that arrives after the decision, or whose handle was already released, posted or rejected. The handle draft may.',
    options: 'accept blindly; check log after reserving; check log before reserving; answer by stored handle state',
    safestReading:
      'repeats answer the stored state; a first prepare reserves provisionally, then reads the log, and becomes PREPARED only on empty; RELEASED and REJECTED handles are burned',
    recommendation:
      'A repeated prepare gets the stored answer. On a first prepare the sink reserves provisionally, reads the log, and answers PREPARED only if that is empty. A handle that was released or rejected is used up.',
    switch: '`late_prepare` = reserve_then_read, accept (draft as written), read_then_reserve',
  },
  {
    id: 'AMB-05',
    clauses: ['CEF-THM-I3', 'CEF-THM-14', 'CEF-THM-20', 'CEF-COO-05'],
    clausesText: 'CEF-THM-I3, CEF-THM-14, CEF-THM-20, CEF-COO-05',
    tension:
      'The text equates Theorem 1 with "no split", and says that it needs no honest coordinator. But a faulty coordinator can write COMMIT although a required child has not prepared. The others then post, which is a split, while Theorem 1 holds.',
    options:
      'child may post anyway (I3 broken, effect closes); child must not post (I3 kept, Split/COMPENSATING); log refuses COMMIT without proof of all votes',
    safestReading: 'child must not post',
    recommendation:
      'These are two properties. T1 holds with any coordinator. NoSplit needs A4, and either an honest coordinator or a log that checks the votes. A child that had not prepared before the COMMIT never posts.',
    switch: '`coordinator` = honest, rogue; `commit_guard` = coordinator, log_checks_votes',
  },
  {
    id: 'AMB-06',
    clauses: ['CEF-PRE-10', 'CEF-COO-16', 'CEF-THM-I2'],
    clausesText: 'CEF-PRE-10, CEF-COO-16, CEF-THM-I2',
    tension:
      'The text does not say what an abort does at a child that never prepared. And Theorem 1 counts only the state RELEASED, although a reservation can also end by expiry, in a crash, or under another name.',
    options:
      '(i) no-op ack, tombstone, error; (ii) count only state RELEASED, or every end of reservation without a post',
    safestReading:
      '(i) no-op plus tombstone once the log reads ABORT, so a late prepare is refused; (ii) every end of reservation counts',
    recommendation:
      'Every end of a reservation without a post counts for I2 and T1. A child that never prepared reports NEVER_PREPARED, and refuses later prepares once it has read ABORT.',
    switch: '`abort_tombstone` = on, off',
  },
  {
    id: 'AMB-07',
    clauses: ['CEF-THM-T2', 'CEF-THM-A5', 'CEF-COO-04', 'CEF-COO-17', 'CEF-LOG-04'],
    clausesText: 'CEF-THM-T2, CEF-THM-A5, CEF-COO-04/17, CEF-LOG-04',
    tension:
      'Only the coordinator and prepared children may write to the log. If the coordinator stops before any child has prepared, no timer runs and the log stays empty for ever. So Theorem 2 is false as stated.',
    options:
      'extra assumption (someone PREPARED, or a coordinator or successor eventually decides); let a rejecting child or a sweeper write ABORT; terminal-by-expiry state',
    safestReading: 'add the assumption, do not widen writers silently',
    recommendation:
      'Closure gets the further assumption A7: some required child prepares, or a coordinator attempts a decision in the end. A sweeper that writes ABORT makes A7 unnecessary.',
    switch: '`abort_writers` = coordinator+prepared, +rejecting, +sweeper; `A7` = on, off',
  },
  {
    id: 'AMB-08',
    clauses: ['CEF-THM-04', 'CEF-THM-06', 'CEF-THM-11', 'CEF-THM-12', 'CEF-THM-13', 'CEF-JOIN-12'],
    clausesText: 'CEF-THM-04/06/11/12/13, CEF-JOIN-12',
    tension:
      'The formulas for the states of a composite overlap and leave gaps. COMMIT_DECIDED stays true during a split, PREPARED and NON_EFFECTIVE have no formula, and there is no final state for a COMMIT that no child can post.',
    options: 'free choice per implementation; total function with precedence',
    safestReading: 'total function, most alarming wins',
    recommendation:
      'One function derives the state, and a split takes precedence over COMMIT_DECIDED. A COMMIT that no required child can post is STALLED, with EF-047. If only some cannot post, the others still follow the log.',
    switch: '`stalled_state` = STALLED, COMPENSATING',
  },
  {
    id: 'AMB-09',
    clauses: ['CEF-COO-10', 'CEF-COO-13'],
    clausesText: 'CEF-COO-10/13',
    tension:
      'One listing reports COMPENSATING at the first child that does not post, even if none has posted. The other drives all children first.',
    options: 'stop at first; drive all',
    safestReading: 'drive all to a terminal answer, then judge',
    recommendation: 'The coordinator drives every child to a final answer before it reports.',
    switch: '`drive_all` = true, false',
  },
  {
    id: 'AMB-10',
    clauses: ['CEF-JOIN-03', 'CEF-JOIN-08', 'CEF-JOIN-09', 'CEF-JOIN-10', 'CEF-THM-10', 'CEF-PRF-01'],
    clausesText: 'CEF-JOIN-03/08/09/10, CEF-THM-10, CEF-PRF-01',
    tension:
      'The table of join rules lets ALL_THEN_OPTIONAL claim prevention for its required children, but PreventionWellFormed demands ALL_REQUIRED. Handles, prepare and timers are defined only for required children.',
    options: 'many',
    safestReading:
      'no prevention claim with ALL_THEN_OPTIONAL; optional starts only after Effect on R; its outcome never changes C',
    recommendation:
      'ALL_THEN_OPTIONAL claims no prevention, and only required children determine the state. An optional child has its own handle, and is attempted once, after they have all posted. Under ALL_REQUIRED it is not driven, and the lint says so.',
    switch: '`optional_when` = after_effect, after_commit, any; `ato_claim` = none, required_set',
  },
  {
    id: 'AMB-11',
    clauses: ['CEF-JOIN-04', 'CEF-JOIN-05', 'CEF-JOIN-06', 'CEF-THM-10', 'CEF-PRF-01', 'CEF-PRF-05'],
    clausesText: 'CEF-JOIN-04/05/06, CEF-THM-10, CEF-PRF-01/05',
    tension:
      'QUORUM and BEST_EFFORT are barred from prevention for five classes in one place, and always in another. The table defines EFFECTUATED for them, and the formula excludes it. No field holds the size of a quorum.',
    options: 'class-bound ban; unconditional ban',
    safestReading: 'unconditional',
    recommendation:
      'Prevention admits only ALL_REQUIRED. The other two end as QUORUM_MET or ATTEMPTED. The size of a quorum is part of the join rule, so that the digest covers it.',
    switch: '`quorum_outcome` = separate, effectuated',
  },
  {
    id: 'AMB-12',
    clauses: ['CEF-COD-01', 'CEF-COD-02', 'CEF-COD-05', 'CEF-DIG-18'],
    clausesText: 'CEF-COD-01/02/05, CEF-DIG-18',
    tension:
      "EF-048 means that the log is unreachable, but the pseudocode also uses it when a child's timer has won. For a handle that is used outside its composite, both EF-023 and EF-040 are allowed.",
    options: 'follow pseudocode; restrict EF-048 to HOLD',
    safestReading: 'EF-048 for HOLD only',
    recommendation:
      "EF-048 is only for HOLD, and an abort by a child's timer has the reason CHILD_TIMER_ABORT. EF-023 means another act digest, and EF-040 another composite or sink. Tests of real programs also accept the codes that the text allows.",
    switch: '`abort_by_child_code` = none, EF-048',
  },
  {
    id: 'AMB-13',
    clauses: ['CEF-COO-03', 'CEF-COO-09', 'CEF-CMP-12', 'CEF-CMP-13'],
    clausesText: 'CEF-COO-03/09, CEF-CMP-12/13',
    tension:
      "Some sentences say more than the rules. The coordinator must win the log, although it also passes on a child's ABORT. One posted child is said to rule out EFFECTUATED, although every commit passes through that state.",
    options: 'literal; restricted',
    safestReading: 'restricted',
    recommendation:
      'The coordinator sends only a value that it has written or read. A posted child rules out EFFECTUATED only if another cannot post. Prevention means that no child posts before COMMIT, which follows all promises.',
    switch: 'no switch',
  },
  {
    id: 'AMB-14',
    clauses: ['CEF-COO-06', 'CEF-THM-16', 'CEF-THM-I3'],
    clausesText: 'CEF-COO-06, CEF-THM-16, CEF-THM-I3',
    tension:
      "The text claims that the composite's handle EH_C is current when COMMIT is recorded, but checks it before the write. A revocation can come between the two.",
    options: 'check then CAS; make the generation part of the CAS; weaken the property to check time',
    safestReading: 'generation inside the CAS',
    recommendation:
      'The log checks the handle as part of the write. With a check before the write, the property CUR is not claimed.',
    switch: '`ehc_check` = before_cas (draft), in_cas',
  },
  {
    id: 'AMB-15',
    clauses: ['CEF-DIG-19', 'CEF-COO-06', 'CEF-THM-16'],
    clausesText: 'CEF-DIG-19, CEF-COO-06, CEF-THM-16',
    tension: "The composite's handle EH_C is optional, but a commit requires it to be current.",
    options: 'optional everywhere; required in strict',
    safestReading: 'required in strict',
    recommendation: 'The strict profile requires EH_C. Under mitigation it may be missing.',
    switch: '`ehc_required` = strict_only, never',
  },
  {
    id: 'AMB-16',
    clauses: ['CEF-CMP-11', 'CEF-THM-17', 'CEF-PRE-11', 'CEF-LOG-14'],
    clausesText: 'CEF-CMP-11, CEF-THM-17, CEF-PRE-11, CEF-LOG-14',
    tension:
      'The text does not say what a prepared child does if its handle is revoked before the decision. A profile may also forbid it to write ABORT before its timer expires.',
    options: 'ignore; child attempts CAS(ABORT); coordinator re-checks all',
    safestReading: 'child (or coordinator) attempts CAS(ABORT); result of the log decides',
    recommendation:
      'The child tries to write ABORT and follows the log. If COMMIT has won, it posts, and a compensation follows. A legal stop breaks A4, and is never a release.',
    switch: '`revoke_window` = try_abort, ignore; `early_abort` = allowed, expired_only',
  },
  {
    id: 'AMB-17',
    clauses: ['CEF-THM-04', 'CEF-THM-12', 'CEF-COO-13', 'CEF-THM-A4'],
    clausesText: 'CEF-THM-04/12, CEF-COO-13, CEF-THM-A4',
    tension:
      'The text treats CannotPost as permanent, but does not say who declares it or on what evidence. A legal stop can be lifted.',
    options: 'coordinator guesses by timeout; sink declares; operator attests; reversible or not',
    safestReading: 'stable, evidenced, fenced at the sink',
    recommendation:
      'Only the sink or an operator declares it, never a timeout, and the declaration bars the handle from posting for good.',
    switch: '`cannotpost` = fenced, unfenced',
  },
  {
    id: 'AMB-18',
    clauses: [
      'CEF-HLD-01',
      'CEF-HLD-02',
      'CEF-HLD-03',
      'CEF-HLD-04',
      'CEF-THM-08',
      'CEF-COO-05',
      'CEF-COO-16',
      'CEF-THM-09',
    ],
    clausesText: 'CEF-HLD-01..04, CEF-THM-08, CEF-COO-05/16, CEF-THM-09',
    tension:
      'The text does not say whether the rules for a PREPARED child also cover one in HOLD, or whether a message of the coordinator ends HOLD.',
    options: 'separate state; sub-state',
    safestReading: 'sub-state of PREPARED everywhere',
    recommendation:
      'HOLD is a substate of PREPARED, entered when a read or a write fails. Only an answer or a certificate of the log ends it.',
    switch: 'covered by `decision_trust`',
  },
  {
    id: 'AMB-19',
    clauses: ['CEF-PRF-01', 'CEF-THM-A6', 'CEF-LOG-04'],
    clausesText: 'CEF-PRF-01, CEF-THM-A6, CEF-LOG-04',
    tension:
      'A6 says that the log becomes reachable, and not for whom. PreventionWellFormed also requires a reachable log, although the strict profile allows outages.',
    options: 'dynamic; provisioned',
    safestReading: 'provisioned (static), per party',
    recommendation:
      'A6 holds for the coordinator and for each required child. PreventionWellFormed asks that each has been given access, so an outage does not change the claim.',
    switch: '`A6_scope` = per_party, global',
  },
  {
    id: 'AMB-20',
    clauses: ['CEF-HLD-08', 'CEF-OPS-01', 'CEF-LOG-04'],
    clausesText: 'CEF-HLD-08, CEF-OPS-01, CEF-LOG-04',
    tension:
      'The text does not say what happens after the maximum HOLD duration. An operator must write through the log, but is not among its writers.',
    options: 'forced release; forced post; alert only',
    safestReading: 'alert and escalate only',
    recommendation:
      "The limit raises an alert, and never causes a post or a release. An operator may write ABORT. A profile that lets it write COMMIT must impose the coordinator's preconditions.",
    switch: '`operator_writes` = abort_only, abort_and_guarded_commit',
  },
  {
    id: 'AMB-21',
    clauses: ['CEF-LOG-04', 'CEF-SEC-07'],
    clausesText: 'CEF-LOG-04, CEF-SEC-07',
    tension:
      'Every rule for a child writes ABORT, but the definition of the log does not stop a child from writing COMMIT. The security section considers only an early ABORT.',
    options: 'any value; ABORT only',
    safestReading: 'COMMIT reserved to the EH_C holder',
    recommendation: 'The log takes only ABORT from a child.',
    switch: '`commit_writers` = ehc_holder, any_participant',
  },
  {
    id: 'AMB-22',
    clauses: ['CEF-LOG-01', 'CEF-DIG-13', 'CEF-DIG-14'],
    clausesText: 'CEF-LOG-01, CEF-DIG-13/14',
    tension:
      "The log is keyed by the composite's id alone, although handles must also bind its digest. If two lists of children can get handles under one id, they share a decision.",
    options: 'id; (id, d(C)); id with d(C) stored as value part',
    safestReading: '(id, d(C))',
    recommendation: 'The log is keyed by the id and the digest.',
    switch: '`cdl_key` = id_and_digest, id',
  },
  {
    id: 'AMB-23',
    clauses: ['CEF-THM-A1', 'CEF-LOG-01'],
    clausesText: 'CEF-THM-A1, CEF-LOG-01',
    tension: 'A1 forbids the log ever to forget a decision. The text gives no advice on retention.',
    options: 'keep for ever; delete after close; tombstone',
    safestReading: 'keep until all handles expired and all children terminal, then RETIRED, which is not empty',
    recommendation:
      'The log keeps every decision. One that retires old entries must leave a tombstone, which never reads as empty.',
    switch: '`log_gc` = never, tombstone, forget',
  },
  {
    id: 'AMB-24',
    clauses: ['CEF-DIG-16', 'CEF-PRE-01', 'CEF-PRE-16', 'CEF-THM-02'],
    clausesText: 'CEF-DIG-16, CEF-PRE-01/16, CEF-THM-02',
    tension:
      'A sink must refuse a wrong composite digest, but its prepare gets none to compare with. The text also leaves open whether the pending effect may change between prepare and post.',
    options: 'trust the handle; d(C) in the prepare message; d(C) from the log entry',
    safestReading:
      'reconstruct inside the prepare section; compare with d(C) from message and log key; freeze the effect',
    recommendation:
      'The prepare carries the id and the digest, and the sink reconstructs the act itself. It checks the digest again before it posts. After a change it cannot post, and raises an alert.',
    switch: '`effect_frozen` = true, false',
  },
  {
    id: 'AMB-25',
    clauses: ['CEF-PRE-10', 'CEF-PRE-22', 'CEF-TIM-09'],
    clausesText: 'CEF-PRE-10/22, CEF-TIM-09',
    tension:
      'A payment provider that voids an authorization on a timeout is called able to prepare. But a prepare promises to keep the reservation until the log records ABORT.',
    options: 'accept; treat as no_prepare; wrap so that the void happens only on ABORT',
    safestReading: 'treat unguarded auto-void as not prepare-capable',
    recommendation:
      'A sink declares when its provider voids. Prevention needs an authorization that outlasts the longest wait for a decision; finality findings gives that bound.',
    switch: '`provider_autovoid` = none, at_time',
  },
  {
    id: 'AMB-26',
    clauses: ['CEF-BND-01'],
    clausesText: 'CEF-BND-01',
    tension:
      'The bound on the time to abort has no starting point, counts the timers of children that have not prepared, and leaves out the read before the write.',
    options: 'from first prepare; from last prepare; from coordinator death',
    safestReading: 'coordinator death t_x, i over children PREPARED at t_x',
    recommendation:
      'ABORT is recorded within one read and one write after the first timer of a prepared child expires. The other children may release only at their own timers.',
    switch: '`delta_read` parameter',
  },
  {
    id: 'AMB-27',
    clauses: ['CEF-BND-02', 'CEF-BND-03', 'CEF-BND-04'],
    clausesText: 'CEF-BND-02/03/04',
    tension:
      'The bound on HOLD has the TTL, but not the retry period. The bound on closing counts k retries as k attempts, and ignores a crash of the coordinator.',
    options: 'as printed; corrected',
    safestReading: 'corrected',
    recommendation:
      "HOLD ends within the outage, one retry period and the access. Closing takes at most k + 1 attempts for each child, and without a coordinator it also waits for the last child's timer.",
    switch: '`retry_period`, `attempts` parameters',
  },
  {
    id: 'AMB-28',
    clauses: ['CEF-COO-18', 'CEF-COO-19', 'CEF-COO-22'],
    clausesText: 'CEF-COO-18/19, CEF-COO-22',
    tension:
      'A coordinator that restarts and finds the log empty may abort. The text does not say whether it may also commit. Its votes may be lost, and its earlier write may still arrive.',
    options: 'always abort; resume with durable or re-collected votes; wait',
    safestReading: 'abort via CAS',
    recommendation:
      'It tries to write ABORT. It could commit only after collecting the votes and checking EH_C again. An empty read never proves that no COMMIT will appear.',
    switch: '`restart_policy` = abort, resume, wait',
  },
  {
    id: 'AMB-29',
    clauses: ['CEF-THM-02', 'CEF-THM-03', 'CEF-JOIN-11'],
    clausesText: 'CEF-THM-02/03, CEF-JOIN-11',
    tension:
      'The formula for Effect mentions neither the log nor extra effects, which the prose excludes. Without required children, Effect and Abort are both true.',
    options: 'as printed; strengthened',
    safestReading: 'strengthened',
    recommendation:
      'Effect also needs COMMIT in the log, no duplicate or unlisted post, and at least one required child.',
    switch: '`effect_def` = strengthened, printed',
  },
  {
    id: 'AMB-30',
    clauses: ['CEF-DIG-05', 'CEF-DIG-06', 'CEF-DIG-07', 'CEF-DIG-08', 'CEF-DIG-09'],
    clausesText: 'CEF-DIG-05..09',
    tension:
      "The composite's digest does not cover its id, expiry, generations or class. Reordering is said to change it, although children are sorted. Duplicate child ids leave the order undefined.",
    options: '-',
    safestReading: 'treat uncovered fields as untrusted unless EH_C binds them',
    recommendation:
      'The digest follows the formula, child ids are unique, and reordering means a change of the required set. A field outside the digest affects the decision only if EH_C binds it.',
    switch: 'no switch',
  },
  {
    id: 'AMB-31',
    clauses: ['CEF-COO-04', 'CEF-TIM-01', 'CEF-DIG-05'],
    clausesText: 'CEF-COO-04, CEF-TIM-01, CEF-DIG-05',
    tension:
      "The text does not relate the composite's expiry, the coordinator's deadline, the TTLs and the expiry of handles. It also leaves open whether a repeated prepare restarts the TTL.",
    options: '-',
    safestReading: 'expiry is checked at prepare only; TTL runs once',
    recommendation:
      "After PREPARED only the log counts. A repeated prepare never restarts the timer, or a coordinator could keep a reservation for ever. The lint wants the deadline before every TTL, and each TTL within its handle's life.",
    switch: '`ttl_on_reprepare` = keep, restart',
  },
  {
    id: 'AMB-32',
    clauses: ['CEF-CMP-06', 'CEF-THM-18'],
    clausesText: 'CEF-CMP-06, CEF-THM-18',
    tension:
      'One compensation satisfies the formula for Contained, although each reverses only one child and several may have posted.',
    options: 'existential; covering',
    safestReading: 'covering and closed',
    recommendation:
      'A split is CONTAINED once every posted child is compensated and no other can still post. A composite that took full effect stays EFFECTUATED after a compensation.',
    switch: '`contained` = covering, existential',
  },
  {
    id: 'AMB-33',
    clauses: ['CEF-CMP-05', 'CEF-CMP-06', 'CEF-CMP-09', 'CEF-CMP-10', 'CEF-THM-19'],
    clausesText: 'CEF-CMP-05/06/09/10, CEF-THM-19',
    tension:
      'By its formula a split is UNKNOWN from its first moment, while the prose says so only after a compensation has failed. The text does not speak of a second compensation.',
    options: '-',
    safestReading:
      "COMPENSATING while some C' is open or none issued; UNKNOWN when one failed or is unresolved past its limit",
    recommendation:
      'A split is COMPENSATING until a compensation has failed or is overdue. Another is issued only once the first is known to have had no effect, and all for one child share an idempotency key.',
    switch: '`reissue` = after_resolution, anytime',
  },
  {
    id: 'AMB-34',
    clauses: ['CEF-COO-24', 'CEF-OPS-01', 'CEF-OPS-03', 'CEF-PRE-14'],
    clausesText: 'CEF-COO-24, CEF-OPS-01/03, CEF-PRE-14',
    tension:
      'The mitigation mode is not defined. A deployment without a log may wait for an operator, but operators must write through the log.',
    options: '-',
    safestReading: 'operator rule applies only where a CDL exists',
    recommendation:
      "Mitigation has the same sinks and an optional log, and a child that cannot prepare posts last. Without a log, an operator's decision is journaled and labelled as unproven.",
    switch: '`profile` = strict, mitigation_cdl, mitigation_nocdl',
  },
  {
    id: 'AMB-35',
    clauses: ['CEF-DIG-23', 'CEF-COO-10', 'CEF-PRF-16'],
    clausesText: 'CEF-DIG-23, CEF-COO-10, CEF-PRF-16',
    tension:
      'Repeated commits are normal, but the text does not require a post to be idempotent, or cover a crash between the effect and its record.',
    options: 'atomic; effect first; record first',
    safestReading: 'at most one effect per H_i, recovery by status query with a provider key derived from H_i',
    recommendation:
      'A handle has at most one effect. A sink that cannot post atomically records its intent first, and uses one idempotency key for each handle.',
    switch: '`post_atomic` = atomic, two_step',
  },
  {
    id: 'AMB-36',
    clauses: ['CEF-DIG-05', 'CEF-LOG-03', 'CEF-COO-10'],
    clausesText: 'CEF-DIG-05, CEF-LOG-03, CEF-COO-10',
    tension:
      'A composite has an expiry, but the text does not say who checks it, or what happens if it passes between prepare and post. Each party has its own clock.',
    options: 'the log refuses a late COMMIT; each sink refuses a late post',
    safestReading: 'expiry is decided once, in the CAS; a recorded COMMIT is carried out however late',
    recommendation:
      'The log records no COMMIT after the expiry, and a prepared child ignores it. Sinks that refused a late post would split the composite.',
    switch: 'none: `examples/systems/expiry.ts` has both readings',
  },
];
