/** The library function of this extra, whose engine is loaded at its first call. */

import { onDemand } from '../../../runs/library/on-demand.ts';

/**
 * Injects faults into the application that an effects file describes, and counts its effects, as `finality test effects` does.
 *
 * @example
 * const { ok, text } = await testEffects('checkout.effects.json', { depth: 1 });
 * expect(ok, text).toBe(true);
 */
export const testEffects = onDemand(async () => (await import('./test-effects.ts')).testEffects);
