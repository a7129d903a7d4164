/** A sweeper writes ABORT for composites that are left behind. */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  switches: { abort_writers: 'and_sweeper' },
});
