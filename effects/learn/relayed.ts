/** A server that hands a provider's answer to its client claims only what that answer says. */

import { fieldOf, jsonIn, leavesOf, pointedAt } from '../../io/values.ts';
import type { WrittenAction } from '../file/flow-schema.ts';
import type { Service } from '../file/spec.ts';
import type { CallEvent } from '../history/events.ts';
import { PRESETS } from '../provider/presets/index.ts';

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
