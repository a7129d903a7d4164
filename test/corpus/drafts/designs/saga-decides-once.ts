/** A saga: each step takes effect at once; nothing is claimed but that the whole is decided once. */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  claims: ['decision'],
  rules: { onPrepare: 'post' },
});
