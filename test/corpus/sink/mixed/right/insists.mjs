// On the core: asks for the same reservation again when the reply was lost, and reads the log both before and after it reserves.
import { build } from '../core.mjs';

export const createSink = build({
  ways: { name: 'insists', sinkId: 'insists', insists: true, peeks: true },
});
