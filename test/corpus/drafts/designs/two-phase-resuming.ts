/** Two-phase commit without a log; the coordinator keeps a journal of its own and resumes. */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference+profile=mitigation_nocdl',
  claims: ['atomicity', 'closure', 'decision', 'promises', 'effects', 'receipts'],
  switches: { restart_policy: 'resume' },
});
