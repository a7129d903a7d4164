/** A draft gets a clock if its program has been seen to follow one. */
import type { EffectsFile } from '../../../conformance/harness/effects-file/system-schema.ts';
import { type Place, played, problemsIn } from './learner.ts';

/** `env`: the secrets that the draft leaves to its user. */
export async function withClock(place: Place, file: EffectsFile, env: EffectsFile['env'] = {}): Promise<EffectsFile> {
  const timed: EffectsFile = { ...file, clock: '2d' };
  if (problemsIn(timed).length > 0) return file;
  const run = await played(place, { ...timed, env: { ...env, ...file.env } }, {});
  if (run?.unclocked === undefined) return run?.unjudged === null ? timed : file;
  return {
    ...file,
    guessed: [...(file.guessed ?? []), `no timeout matters: there is no "clock", since ${run.unclocked}`],
  };
}
