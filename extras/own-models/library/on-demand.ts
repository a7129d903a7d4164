/** The library functions of this extra, whose engines are loaded at their first call. */

import { onDemand } from '../../../runs/library/on-demand.ts';

/**
 * Checks that the logs of real parties show a run that your own model allows, as `finality check --system` does.
 *
 * @example
 * const { ok, text } = await checkPartyLog({ logs: ['shop.ndjson', 'bank.ndjson'] }, { system: 'payment.ts' });
 * expect(ok, text).toBe(true);
 */
export const checkPartyLog = onDemand(async () => (await import('./party-log.ts')).checkPartyLog);

/**
 * Tests a program against one role of your own model, as `finality test party` does.
 *
 * @example
 * const { ok, text } = await testParty('module:./bank.ts', { system: 'payment.ts', as: 'bank' });
 * expect(ok, text).toBe(true);
 */
export const testParty = onDemand(async () => (await import('./party.ts')).testParty);
