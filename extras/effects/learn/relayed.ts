/**
 * Drafts `failed` and `pending` for an action whose server hands a provider's response on to its client. If Stripe's `{ "status": "processing" }` comes back
 * with a 200, the server has claimed no success. So the action gets the response matchers of that provider's preset, whose `nonSuccessStatuses` list the
 * values for each meaning.
 */

import type { WrittenAction } from '../../../conformance/harness/effects-file/flow-schema.ts';
import type { Service } from '../../../conformance/harness/effects-file/spec.ts';
import type { CallEvent } from '../../../conformance/harness/events/events.ts';
import { PRESETS } from '../../../conformance/harness/mocks/presets/index.ts';
import { leavesOf, parseUntrustedJson, valueAtDottedName, valueAtJsonPointer } from '../../../conformance/io/values.ts';

export type RelayedMatchers = Pick<WrittenAction, 'failed' | 'pending'>;

/**
 * Returns the matchers for the response `json`, given the `calls` that the server made meanwhile. There are none if the response has any value of the server's
 * own, since that may claim more.
 */
export function relayedMatchers(
  json: unknown,
  calls: readonly CallEvent[],
  services: readonly Service[],
): RelayedMatchers {
  const source = calls.findLast(({ text = '' }) => {
    const given = parseUntrustedJson(text);
    return leavesOf(json).every(([name, value]) => valueAtDottedName(given, name) === value);
  });
  const preset = services.find(({ name }) => name === source?.to)?.preset;
  return Object.fromEntries(
    Object.entries(preset === undefined ? {} : PRESETS[preset].nonSuccessStatuses).flatMap(([meaning, words]) => {
      const own = Object.entries(words).filter(([pointer]) => valueAtJsonPointer(json, pointer) !== undefined);
      return own.length === 0 ? [] : [[meaning, own.map(([pointer, values]) => ({ [pointer]: values }))]];
    }),
  );
}
