/**
 * Presumed commit: a participant that no longer knows the act has committed it. This is true, because participants keep
 * their promises after a crash.
 */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  claims: ['atomicity', 'receipts'],
  rules: { onNeverPrepared: 'presume_effectuated' },
  /** No participant forgets a promise, so the presumption is never needed. `presumed-commit-volatile.ts` needs it. */
  acceptWarnings: ['never-ran'],
});
