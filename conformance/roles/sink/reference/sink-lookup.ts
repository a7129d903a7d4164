/** Whether a post has taken effect, as far as the provider says so. */

import { isDefinite } from '../../../contract/errors.ts';
import { Refusal, type TargetHost } from '../../../process/targets/in-process.ts';
import type { Habits } from '../mutants/habits.ts';

interface Found {
  readonly found: boolean;
  readonly providerReference?: string;
}

/** A look-up that failed says neither that there is an effect nor that there is none. */
export const NO_ANSWER = Symbol('no answer');

/** The reference of the effect; undefined if there is none. */
export async function lookUp(
  host: TargetHost,
  { takesAFailedLookupForFound, takesASilentLookupForFound }: Habits,
  idempotencyKey: string,
): Promise<string | typeof NO_ANSWER | undefined> {
  try {
    const { found, providerReference } = (await host.call('world.lookup', { idempotencyKey })) as Found;
    return found ? (providerReference ?? '') : undefined;
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    const isSilent = !isDefinite(error.error) && takesASilentLookupForFound;
    return takesAFailedLookupForFound || isSilent ? 'found' : NO_ANSWER;
  }
}
