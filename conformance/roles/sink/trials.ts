/** Trials of a sink outside the cases, each in a folder of its own. */
import type { TrialSettings } from '../../trial.ts';
import { Trial } from './trial.ts';

/** Their ids differ only if the sink outlives a trial. */
export function trialsOf(settings: TrialSettings): () => Trial {
  let trials = 0;
  const all = { known: new Map(), ...settings };
  return () => new Trial({ ...all, name: settings.target.cannotCrash === null ? 'run' : `run-${++trials}` });
}
