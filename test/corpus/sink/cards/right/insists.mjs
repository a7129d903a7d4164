// Asks again under the same reservationId when the reply of a reserve was lost; verifies Ed25519 handles.
import { build } from '../core.mjs';

export const createSink = build({ ways: { askAgain: true, ed25519: true } });
