/** Try, confirm, cancel: participants keep what they have reserved until they are told. */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  claims: ['atomicity', 'decision', 'effects', 'receipts', 'promises'],
  rules: { onReservationTimer: 'ignore' },
});
