/**
 * The last step of `finality learn`. It runs the draft once with `"clock": "2d"`, and keeps that field if the program follows the virtual clock and the run
 * gets a verdict. If the run had to do without the clock, its `unclocked` says why, and the draft gets a line under `guessed`. A run's `unjudged` is null if it
 * has a verdict.
 */
import type { EffectsFile } from '../../../conformance/harness/effects-file/system-schema.ts';
import { type DraftRunSettings, problemsIn, runDraft } from './learner.ts';

/** `env` has the secrets that the draft leaves to its user. They are used for this run, and are not written into the result. */
export async function withClock(
  place: DraftRunSettings,
  file: EffectsFile,
  env: EffectsFile['env'] = {},
): Promise<EffectsFile> {
  const timed: EffectsFile = { ...file, clock: '2d' };
  if (problemsIn(timed).length > 0) return file;
  const run = await runDraft(place, { ...timed, env: { ...env, ...file.env } }, {});
  if (run?.unclocked === undefined) return run?.unjudged === null ? timed : file;
  return {
    ...file,
    guessed: [...(file.guessed ?? []), `no timeout matters: there is no "clock", since ${run.unclocked}`],
  };
}
