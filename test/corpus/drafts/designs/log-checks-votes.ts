/** The log itself refuses a COMMIT without every vote. */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  switches: { commit_guard: 'log_checks_votes' },
});
