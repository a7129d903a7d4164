/** Three-phase commit: whoever has been told to get ready commits when nothing more is heard. */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  rules: { onReservationTimer: 'post' },
});
