/** The reason codes of a vendor's hooks. Each has the fact `hook`: the one to repair. */
const FACTS = ['hook'] as const;

export const HOOKS_REASONS = {
  'hooks/twice': FACTS,
  'hooks/other-act': FACTS,
  /** It changed what belongs to another key. */
  'hooks/wrong-thing': FACTS,
  /** It did what only another hook may do. */
  'hooks/wrong-step': FACTS,
  'hooks/key-shared': FACTS,
  'hooks/unclear-as-done': FACTS,
  'hooks/unclear-as-refusal': FACTS,
  'hooks/unclear-as-not-now': FACTS,
  'hooks/done-without-effect': FACTS,
  'hooks/refused-without-reason': FACTS,
  'hooks/failure-as-absent': FACTS,
  'hooks/look-up-lags': FACTS,
  'hooks/forgotten': FACTS,
  /** A day after its post or release, a key was taken for a new one. */
  'hooks/forgets-key': FACTS,
  'hooks/hold-ends-early': FACTS,
  /** A post failed after a kill or a wait. Nothing shows whether its hold was still there, so `reserve` may be the one. */
  'hooks/hold-not-posted': FACTS,
  'hooks/hold-left': FACTS,
  /** Every released hold can be posted. No books show whether `release` leaves it, or `post` does not look. */
  'hooks/posted-after-release': FACTS,
  /** `stack`: the frames in the vendor's files. */
  'hooks/throws': [...FACTS, 'exception', 'stack'],
  'hooks/overtaken': FACTS,
  /** A late reserve made a new hold for a key whose hold had ended. */
  'hooks/revived': FACTS,
  /** After a late reserve, a payment was no longer found. */
  'hooks/reopened': FACTS,
  /** Its answers were right at first, and wrong after several failures in a row. */
  'hooks/gives-up': FACTS,
  /** It was killed at work, and the calls after that went wrong. */
  'hooks/half-done': FACTS,
  'hooks/wrong-balance': FACTS,
  'hooks/refusal-not-told': FACTS,
  'hooks/never-clear': FACTS,
} as const;
