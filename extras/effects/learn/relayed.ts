/** A server that hands a provider's answer to its client claims only what that answer says. */

import type { WrittenAction } from '../../../conformance/harness/effects-file/flow-schema.ts';
import type { Service } from '../../../conformance/harness/effects-file/spec.ts';
import type { CallEvent } from '../../../conformance/harness/events/events.ts';
import { PRESETS } from '../../../conformance/harness/mocks/presets/index.ts';
import { fieldOf, jsonIn, leavesOf, pointedAt } from '../../../conformance/io/values.ts';

export type Signs = Pick<WrittenAction, 'failed' | 'pending'>;

/** There are none if the answer has any value of the server's own, since that may claim more. */
export function relayedSigns(json: unknown, calls: readonly CallEvent[], services: readonly Service[]): Signs {
  const source = calls.findLast(({ text = '' }) => {
    const given = jsonIn(text);
    return leavesOf(json).every(([name, value]) => fieldOf(given, name) === value);
  });
  const preset = services.find(({ name }) => name === source?.to)?.preset;
  return Object.fromEntries(
    Object.entries(preset === undefined ? {} : PRESETS[preset].words).flatMap(([meaning, words]) => {
      const own = Object.entries(words).filter(([pointer]) => pointedAt(json, pointer) !== undefined);
      return own.length === 0 ? [] : [[meaning, own.map(([pointer, values]) => ({ [pointer]: values }))]];
    }),
  );
}
