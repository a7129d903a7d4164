// Asks again under the same reservationId when a reply was lost, and answers a silent log with an error, never with HOLD.
import { build } from '../core.mjs';
export const createSink = build({ ways: { asksAgain: 3, onSilence: 'error' } });
