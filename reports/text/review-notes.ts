/**
 * Holds the model-written prose of our review of the Internet-Draft, which `finality findings` prints as Markdown: its basis, open questions,
 * small corrections, and pitfalls for implementers. No run checks these texts. "The draft" in them is the Internet-Draft, and section numbers
 * and formulas are its own.
 */

export const BASIS: readonly string[] = [
  'This review and its models are model-written, and the author of the draft has not seen them. `finality findings` computes every run, and checks every repair, anew.',
  'Our copy of the draft lacks its headings, three lists and the beginnings of three rules. So we have reconstructed the section numbers, of which the text confirms only Section 13. Each place also has words to search for.',
  'We have not seen the companion drafts on handles and on code points. They may answer some of this.',
  'A run is a shortest one in our repaired model, `reference`, with the rule in question changed back. Its children `pay`, `book` and `notify` are those of the example in the draft. "The log" is the CDL, a write is a CAS, and `>` marks the steps that conflict, or the last ones of a run that is stuck. Prepare requests are not shown.',
  'Ids such as AMB-03 and RCPT (a receipt must be true) are ours, and `finality explain` takes them. The commands run in a clone of composite-finality, and nothing here depends on running them.',
];

/** The published text with the repair that each issue recommends, and with no other. */
export const RECOMMENDED_DRAFT = [
  'published',
  'decision_trust=reread',
  'A7=on',
  'drive_all=true',
  'commit_writers=ehc_holder',
  'provider_autovoid=none',
  'contained=covering',
  'cdl_key=id_and_digest',
  'A6_scope=per_party',
].join('+');

export const FURTHER_QUESTIONS: readonly string[] = [
  '**What does a sink do with a late prepare?** Section 11 does not cover one that arrives after the decision, or with a handle that was released. Does the handle draft? (AMB-04)',
  '**What happens if the handle of a child is revoked between its prepare and the decision?** The text checks H_i at the prepare, and covers a revocation after COMMIT, but not one in between. We suggest: "The child SHOULD attempt a CAS of ABORT, and MUST then follow the value of the CDL." Our model has both this reading and the one that ignores the revocation, as the switch `revoke_window`. (AMB-16)',
  '**Who declares `CannotPost`?** Section 15 treats it as permanent, but a legal stop can be lifted. We suggest: "A sink that has reported that it cannot post MUST NOT post under that handle." (AMB-17)',
];

export const NITS: readonly string[] = [
  'Sections 11 and 17 have no rule for a write of the coordinator whose reply is lost. Add: "A coordinator that does not learn the result of its CAS MUST NOT send or report a decision until it has read one." (AMB-02)',
  'The table in Section 12 lets ALL_THEN_OPTIONAL claim prevention over its required children, but `PreventionWellFormed` demands ALL_REQUIRED. Change one of the two. (AMB-10)',
  'EF-048 means that the log is unreachable, but `effectuate_composite` also returns it when the timer of a child has won. Give that case its own code. (AMB-12)',
  '`T_abort` in Section 16 leaves out the read before the write, and its minimum should range over prepared children only. (AMB-26)',
  '`T_hold` needs the retry period in place of the TTL. In `T_close`, k retries are k + 1 attempts. The timed models in `examples/systems/time-bounds/` check all three bounds. (AMB-27)',
  'By the formula "Failed containment", every split is UNKNOWN from its first moment. Say that a compensation has failed, as Section 13 does. (AMB-33)',
  'A1 makes the log keep every decision for ever. A paragraph on retention and tombstones would help operators. (AMB-23)',
  'Section 22 still calls this revision "Individual -00".',
];

/** Mistakes that an implementer may make. The key is the name of the draft that has the mistake, and the value is [mistake, harm, remedy]. */
export const PITFALLS: ReadonlyMap<string, readonly [string, string, string]> = new Map([
  [
    'reference+late_prepare=accept+coordinator=rogue',
    [
      'A sink accepts a prepare after the decision.',
      'Under a faulty coordinator it posts, against I3.',
      'Reserve, then read the log, then answer. A read before the reservation is not enough.',
    ],
  ],
  [
    'reference+cannotpost=unfenced',
    [
      'A sink reports that it cannot post, and tries again later.',
      'It posts while the others are compensated.',
      'Bar the handle for good.',
    ],
  ],
  [
    'reference+M-23',
    [
      'A child writes COMMIT into an empty log.',
      'It posts although another child never prepares.',
      'Let the log take only ABORT from a child.',
    ],
  ],
  [
    'reference+log_gc=forget',
    ['The log deletes old decisions, which A1 forbids.', 'One composite gets both decisions.', 'Keep a tombstone.'],
  ],
  [
    'reference+reissue=anytime',
    [
      'A second compensation is issued while the first is open.',
      'One post can be reversed twice.',
      'Resolve the first one before.',
    ],
  ],
]);
