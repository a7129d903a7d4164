/** A quorum variant: all votes but one are enough, though every effect is required. */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  rules: { commitRequires: 'all_votes_but_one' },
});
