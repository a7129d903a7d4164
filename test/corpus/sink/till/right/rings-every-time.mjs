import { build } from '../core.mjs';

export const createSink = build({
  alertEveryTime: true,
  alertAsks: true,
  alertCode: 'TILL-17'
});
