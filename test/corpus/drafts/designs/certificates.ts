/** Children act on a decision that carries a certificate of the log. */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  switches: { decision_trust: 'certificate' },
});
