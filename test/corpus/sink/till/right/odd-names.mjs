import { build } from '../core.mjs';

export const createSink = build({
  sinkId: 'Kasse #4 / "Nord" (100%)',
  prefix: 'Größe ✓ & /?#\n'
});
