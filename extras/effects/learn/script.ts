/**
 * `finality learn` for a script, which is a program that calls services and exits. The `Learner` runs it until all its providers are known, and declines each
 * call once to find the undos. One more run shows whether the script makes the same calls each time. Whatever the user should check goes under `guessed`.
 */

import { FORMAT } from '../../../conformance/harness/effects-file/schema.ts';
import type { EffectsFile } from '../../../conformance/harness/effects-file/system-schema.ts';
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import type { RunSummary } from '../search/run.ts';
import { withClock } from './clock.ts';
import { commandOf, Learner, type LearnOptions, problemsIn, SCRIPT, settingsOf } from './learner.ts';

export async function learnScript(options: LearnOptions): Promise<Parsed<EffectsFile>> {
  const learner = new Learner(options, false);
  const draft = (): EffectsFile => {
    const { guessed, services, effects } = learner.providers;
    return {
      format: FORMAT,
      version: 3,
      guessed,
      services: { [SCRIPT]: { run: commandOf(options) }, ...services },
      ...settingsOf(options),
      outcome: { done: [0], failed: [1] },
      effects,
    };
  };
  const { root, notes } = await learner.runWithRefusals(draft);
  const again = await learner.runUntilStable(draft);
  const file = draft();
  if (Object.keys(file.effects).length === 0)
    return refused(
      '',
      `${root?.unjudged ?? 'the program made no call that writes'}`,
      'If it takes the URL of a service from a variable, name that: --url SEATS_URL. Other variables: --env, --pass-env. If it is a server, give it as --serve COMMAND.',
    );
  const callsOf = (run: RunSummary | undefined) => String(run?.points.map(({ call }) => call).sort());
  const guessed = [
    ...(file.guessed ?? []),
    'exit code 0 means done and 1 failed with nothing left; after any other the program is run again',
    ...notes,
    ...(callsOf(again) === callsOf(root)
      ? []
      : ['two runs without faults made different calls, so some faults may never be reached']),
    ...problemsIn(file),
  ];
  return parsed(await withClock(options, { ...file, guessed }));
}
