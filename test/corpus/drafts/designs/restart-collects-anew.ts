/** A coordinator that finds the log empty after a crash asks for all votes again. */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  switches: { restart_policy: 'resume' },
});
