/**
 * The text of our review of the Internet-Draft, which `finality findings` prints. Each issue has the search that shows it, and a repair that is searched too.
 * docs/generated/findings.md is made from this list, and its issues are numbered in this order.
 *
 * A1 to A7 and I1 to I3 are assumptions and invariants, CDL is the decision log, and AMB-… are our ids of ambiguous passages. In an issue, `says` is what the
 * text says, and `checked` is what the repaired model covers.
 */
import type { ReviewIssue } from '../../properties/results/findings.ts';
import type { ReviewSearch } from './evidence.ts';

export interface Issue extends Omit<ReviewIssue, 'evidence' | 'bound'> {
  readonly search: ReviewSearch;
  /** A second search, on a timed model, that checks a bound which the proposal states. */
  readonly timed?: ReviewSearch;
}

const paragraphs = (...texts: readonly string[]): string => texts.join('\n\n');

/** The search for the first issue. `finality main` shows it too. */
export const LOST_ABORT: ReviewSearch = {
  property: 'T1',
  options: { draft: 'reference+M-20', allow: 'none' },
  repair: { draft: 'reference' },
};

export const ISSUES: readonly Issue[] = [
  {
    ambiguity: 'AMB-03',
    severity: 'major',
    title: 'A child whose write of ABORT loses is told to commit',
    where:
      'Section 10 (the figure "Child-local, on reservation timer"), Section 14 (the figure "Required instead") and Section 15 (the rule "Timer").',
    says: 'A prepared child whose timer expires reads the log. If that is empty, it tries to write ABORT. All three places tell it to release if the write wins, and to commit if the write loses.',
    problem:
      'The write can also lose to another ABORT. This run needs only two children and a slow coordinator. Nothing crashes, and no message is lost.',
    consequence:
      'The invoice is booked and not paid, while the log holds ABORT. The last step breaks I1, so Theorem 1 does not protect an implementation that follows these figures. Children that prepare together with the same TTL expire together, so the race is to be expected when a coordinator dies before it decides. `child_on_reservation_timer` in Section 17 tests the returned value and is right, so we take that to be the intent.',
    proposal: paragraphs(
      'In all three places:',
      '```text\nOLD:  won:  release\n      lost: commit\n\nNEW:  won, or lost to ABORT:  release\n      lost to COMMIT:         commit\n      no reply:               HOLD\n```',
      'Add to Section 14, after "never substitute for a decision":',
      '> A child whose CAS does not succeed MUST act on the value that the CDL returns. It MUST NOT infer COMMIT from the failure of its CAS. A child that does not learn the result MUST enter HOLD and read the CDL again. The value that a CAS returns counts as a Read in A2, I1 and I2.',
    ),
    checked: 'The repaired model has the new rule.',
    search: LOST_ABORT,
  },
  {
    ambiguity: 'AMB-05',
    severity: 'major',
    title: '"No split" does need an honest writer of COMMIT',
    where:
      'Section 16 (its first paragraph, at "Safety (no split)", and the remark after the proof of Theorem 1), Section 7 (the definition of the CDL) and Section 23 (at "Coordinator compromise").',
    says: 'Safety, which the text explains as no split, depends only on the log and the children. The coordinator need not be correct or honest. It and every prepared child may write to the log.',
    problem:
      'Theorem 1 excludes a posted child beside a *released* one, and says nothing about a child that never prepared. Only the coordinator checks that all have prepared. In this run a faulty coordinator writes COMMIT without any vote, and `book` rejects the act for an ordinary reason. The outcome is the same if `pay` prepares before the write, and then I3 holds too. The command prints the run as a warning about `NoSplit`, our name for the claim.',
    consequence:
      "The vendor is paid and the invoice is never booked, as in the draft's own example. A1 to A3, I1, I2 and Theorem 1 all hold. Yet the composite is split, since a child that has rejected cannot post. A reader of Section 16 will leave the coordinator out of the trusted computing base. Nothing in Section 7 keeps a compromised prepared child from the same write.",
    proposal: paragraphs(
      'Either of two changes is enough. We suggest the first, because the log need not check any receipt. It must only know who writes, so a child may attempt only ABORT in Section 7, and the SHOULD on authenticating writers in Section 23 becomes a MUST.',
      '*Narrow the claim.* In the first paragraph of Section 16, replace "Safety (no split)" by "Safety (no child posts while another is released)". Add after Theorem 1, and refer to it from Section 23:',
      '> Theorem 1 does not by itself exclude Split(C). That also requires A4, and that COMMIT is written only after every required child is PREPARED. Every party that can write COMMIT is therefore part of the trusted computing base for the prevention claim. The CDL MUST NOT accept COMMIT from a child.',
      '*Or keep the claim*, under A4, and add to Section 7:',
      '> The CDL MUST refuse a CAS of COMMIT unless it carries an authenticated PREPARED receipt, bound to d(C), from every required child.',
    ),
    checked:
      'The repaired model has the first change: only the coordinator can write COMMIT, and it is trusted. Its log checks no receipt. The check of issue 4 shows that Theorem 1, the narrowed claim, needs no such trust.',
    search: {
      property: 'NoSplit',
      options: { draft: 'reference+coordinator=rogue+late_prepare=accept', allow: 'rogue,refusal' },
      repair: { draft: 'reference+late_prepare=accept+commit_writers=ehc_holder', allow: 'refusal' },
    },
  },
  {
    ambiguity: 'AMB-25',
    severity: 'major',
    title: 'An authorization that lapses is called a prepare',
    where: 'Section 21 (at "A PSP capture API"), against Section 7 (the definition of Prepare).',
    says: 'A payment provider that holds an authorization, and voids it on a timeout, already counts as a sink that can prepare. But a prepare promises not to release until the log records ABORT.',
    problem: 'The provider does not read the log, so its void is the release on a timer that Section 14 forbids.',
    consequence:
      'The invoice is booked, and the payment can no longer be captured. The void breaks I2. The normative text is right, but this sentence tells the most likely implementers that they conform already. To forbid expiry would not help them, since card authorizations do expire.',
    proposal: paragraphs(
      'Replace that sentence by:',
      '> A PSP capture API that voids an authorization on timeout is a prepare-capable SETTLEMENT sink only if it meets the condition on lifetime in Section 11.',
      'Add to Section 11, after `S_i.prepare`:',
      '> If the provider of a reservation ends it after a lifetime L_i, the sink MUST NOT answer PREPARED unless L_i > TTL_i + T_max + T_retry + 5 * delta. L_i is the lifetime that remains at the prepare, and a repeated prepare MUST NOT restart TTL_i. T_max is the longest time that the profile allows from the first failed access until the CDL stays reachable, T_retry is the pause between two attempts in HOLD, and delta bounds one round trip to the CDL or to the provider. The profile MUST state these values, and SHOULD add a margin for clock drift and for downtime of the sink and of its provider. The prevention claim holds only within them. A sink whose reservation has lapsed MUST raise an operator alert and attempt a CAS of ABORT. If the CDL holds COMMIT, it MUST report that it cannot post.',
      'The five round trips are a read and a write before an outage, both again after it, and half a trip each to authorize and to capture. For example, an authorization of seven days with a TTL of one minute covers an outage of more than six days.',
    ),
    checked:
      'The first check assumes that no reservation lapses. The second, on a timed model of one child, shows that the inequality ensures this wherever the log holds COMMIT. It has one outage, no crash and no drift, and does not cover what a sink does after a lapse. With TTL_i = 1,000 ms, T_max = 500 ms, T_retry = 250 ms and delta = 20 ms, the bound is 1,850 ms.',
    search: {
      property: 'T1',
      options: { draft: 'reference+provider_autovoid=at_time', allow: 'none' },
      repair: { draft: 'reference' },
    },
    timed: {
      property: 'kept',
      file: 'examples/review/lapsing-hold.ts',
      options: { set: { lifetime: 1850 } },
      repair: { set: { lifetime: 1851 } },
    },
  },
  {
    ambiguity: 'AMB-01',
    severity: 'minor',
    title: 'No rule makes a child read the log when it is told the decision',
    where: 'Section 11 (the calls `S_i.commit` and `S_i.abort`), Section 16 (I1 and I2) and Section 23.',
    says: 'I1 and I2 require that the child itself has read the decision. The security section concludes that a malicious coordinator cannot make a child post without a recorded COMMIT.',
    problem:
      'The two calls have no body, and no MUST demands that read. The text never says that a child may trust the call, but one that is built like an XA participant will. A faulty coordinator can then do this:',
    consequence: 'The composite is split while the log is still empty. Both children break a premise of Theorem 1.',
    proposal: paragraphs(
      'Add to Section 11:',
      '> A commit or abort message is a hint. Before it posts or releases, a child MUST obtain the decision from the CDL, or verify evidence of it that the CDL has signed. Either counts as a Read in I1 and I2.',
    ),
    checked: 'The repaired model has children that read the log, and the same faulty coordinator.',
    search: {
      property: 'T1',
      options: { draft: 'reference+decision_trust=relay+coordinator=rogue', allow: 'rogue=2' },
      repair: { draft: 'reference+coordinator=rogue' },
    },
  },
  {
    ambiguity: 'AMB-07',
    severity: 'minor',
    title: 'Theorem 2 lacks an assumption',
    where: 'Section 16 (Theorem 2 and its sketch).',
    says: 'Under A4 to A6 every composite ends in Effect or Abort. If the log stays empty, the first child whose timer expires writes ABORT.',
    problem:
      'Only a prepared child has a timer, and A5 does not bring a dead coordinator back. Here the coordinator sends its prepares and dies, and both are lost. Nothing happens afterwards. It is the same if every child rejects.',
    consequence:
      'The log stays empty for ever, so the theorem is false as stated. Nothing is reserved, and so no money is lost.',
    proposal: paragraphs(
      'Add to the assumptions of Theorem 2:',
      '> A7 Someone decides: some required child becomes PREPARED, or a CAS of a coordinator eventually reaches the CDL.',
      'A deployment can instead run a sweeper, which writes ABORT for every old composite. Section 7 would have to list it among the writers.',
    ),
    checked: 'The repaired model assumes A7.',
    search: {
      property: 'T2',
      options: { draft: 'reference+A7=off', allow: 'coordinator-crash,loss=2', liveness: true },
      repair: { draft: 'reference' },
    },
  },
  {
    ambiguity: 'AMB-09',
    severity: 'minor',
    title: 'The two listings of commit disagree',
    where: 'Section 11 (`Coordinator.commit`) and Section 17 (the last loop of `effectuate_composite`).',
    says: 'The first listing drives every child, and then reports. The second returns COMPENSATING at the first child that does not post.',
    problem:
      'By Section 15, COMPENSATING means that some child has posted. The second listing reports it when none has:',
    consequence:
      'The receipt is false. `book` will still post on its timer, after an operator may have found nothing to compensate.',
    proposal: paragraphs(
      'In Section 17, move the return out of the loop, and add:',
      '> The coordinator MUST drive every required child to a terminal answer before it reports COMPENSATING.',
      'If no child can post, no final state of Section 15 applies. Our model calls that case STALLED.',
    ),
    checked: 'The repaired model drives every child.',
    search: {
      property: 'RCPT',
      options: { draft: 'reference+drive_all=false', allow: 'stop' },
      repair: { draft: 'reference' },
    },
  },
  {
    ambiguity: 'AMB-14',
    severity: 'minor',
    title: 'EH_C need not be current when COMMIT is recorded',
    where: 'Section 16 (the formula with `Current(EH_C.g, t_dec)`) and Section 11 (`Coordinator.commit`).',
    says: 'If a composite takes effect, its handle was current at the moment of the successful write. The coordinator checks the handle just before that write.',
    problem:
      'The check and the write are two steps. Here the handle is current when the coordinator sends its write, and is revoked while that is on its way:',
    consequence: 'The children will post, so the formula claims more than the procedure gives. Nothing is split.',
    proposal: paragraphs(
      'In the formula, replace `Current(EH_C.g, t_dec)` by `Current(EH_C.g, t_chk)`, and add:',
      '> t_chk is the time of the last check of EH_C before the CAS. A revocation after t_chk is handled like one after t_dec.',
    ),
    checked:
      'The repaired model has the same procedure, and the weaker formula as its property `currentAtCheck`. The command still warns of the stronger one (CUR). To keep that, the log would have to check the handle as part of the write.',
    search: {
      property: 'CUR',
      options: { draft: 'reference+ehc_check=before_cas', allow: 'revocation', logAccess: 'split' },
      repair: { draft: 'examples/review/checked-handle.ts' },
      weakerProperty: 'currentAtCheck',
    },
  },
  {
    ambiguity: 'AMB-32',
    severity: 'minor',
    title: 'One compensation contains a split with two posts',
    where: 'Section 16 (the formula `Contained(C)`) and Section 17 (`compensate`).',
    says: 'A split is contained once a compensation of it has taken effect. Each compensation reverses one child.',
    problem: 'Two children may have posted:',
    consequence: 'The composite is reported as CONTAINED while the booking still stands.',
    proposal: paragraphs(
      'Replace the formula by:',
      "> Contained(C) iff Split(C), no required child can still post, and for every i in Posted(C) there is a C'_i that reverses child i, with Effect(C'_i), C'_i.parent = C.id, and a handle other than any H_j.",
    ),
    checked: 'The repaired model waits for every compensation.',
    search: {
      property: 'COVER',
      options: { draft: 'reference+contained=existential', children: 3, allow: 'stop', verbose: true },
      repair: { draft: 'reference' },
    },
  },
  {
    ambiguity: 'AMB-22',
    severity: 'question',
    title: 'Can two lists of children get handles under one identifier?',
    where: 'Section 7 (the definition of the CDL) and Section 9 (at "Binding only composite_id").',
    says: 'Handles bind the digest because an attacker might change the list of children and keep the identifier. The log has one value for each identifier.',
    problem:
      'If handles can be issued for both lists, the two share a decision. The handle draft may rule that out. This run shows only the second list, whose coordinator has decided nothing. (Our child rejects a prepare that comes after a decision, with a code of our own.)',
    consequence: 'A child posts on the COMMIT of a list that it does not belong to.',
    proposal: paragraphs(
      'If the answer is yes, say in Section 7:',
      '> The CDL holds one value per pair of composite identifier and d(C).',
    ),
    checked: 'The repaired model has that key.',
    search: {
      property: 'NoSplit',
      options: { draft: 'reference+cdl_key=id', allow: 'none', composites: 2 },
      repair: { draft: 'reference' },
    },
  },
  {
    ambiguity: 'AMB-19',
    severity: 'question',
    title: 'Does A6 hold for each party?',
    where: 'Section 16 (A6).',
    says: 'From some moment on the log is reachable. A6 does not say for whom, although `PreventionWellFormed` suggests every party.',
    problem:
      'If it is enough that the coordinator reaches the log, a child may never do so. The draft file of this search leaves out the runs that abort. Here COMMIT is recorded, and both children go on asking for ever:',
    consequence:
      'No child ever posts, so neither `Effect(C)` nor `Abort(C)` comes to hold. After an ABORT, such a child would keep its reservation for ever, and Theorem 2 would still hold, because `Abort(C)` demands no release. If closure is meant to free every reservation, the theorem should say so. Our property T2 does.',
    proposal: paragraphs(
      'If the answer is yes, write:',
      '> A6: for the coordinator and for every required child x, eventually the CDL is always reachable by x.',
    ),
    checked: 'The repaired model assumes that, and has the runs that abort too.',
    search: {
      property: 'T2',
      options: { draft: 'examples/review/after-commit.ts', allow: 'unreachable', liveness: true },
      repair: { draft: 'reference' },
    },
  },
];
