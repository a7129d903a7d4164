/** The library functions of the extras whose engines are loaded at their first call. */

import { onDemand } from '../library/on-demand.ts';

/**
 * Checks that the logs of real parties show a run that your own model allows, as `finality check --system` does.
 *
 * @example
 * const { ok, text } = await checkPartyLog({ logs: ['shop.ndjson', 'bank.ndjson'] }, { system: 'payment.ts' });
 * expect(ok, text).toBe(true);
 */
export const checkPartyLog = onDemand(async () => (await import('./own-models/party-log.ts')).checkPartyLog);

/**
 * Injects faults into the application that an effects file describes, and counts its effects, as `finality test effects` does.
 *
 * @example
 * const { ok, text } = await testEffects('checkout.effects.json', { depth: 1 });
 * expect(ok, text).toBe(true);
 */
export const testEffects = onDemand(async () => (await import('./effects.ts')).testEffects);

/**
 * Tests a program against one role of your own model, as `finality test party` does.
 *
 * @example
 * const { ok, text } = await testParty('module:./bank.ts', { system: 'payment.ts', as: 'bank' });
 * expect(ok, text).toBe(true);
 */
export const testParty = onDemand(async () => (await import('./own-models/party.ts')).testParty);
