/** Two-phase commit without a log whose coordinator forgets its decision in a crash, and then declares the act aborted. */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference+profile=mitigation_nocdl',
  claims: ['atomicity', 'closure', 'decision', 'promises', 'effects', 'receipts'],
  rules: { onRestart: 'declare_aborted' },
});
