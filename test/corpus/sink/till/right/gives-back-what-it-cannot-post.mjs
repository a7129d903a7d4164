import { build } from '../core.mjs';

export const createSink = build({
  freeUnpostable: true
});
