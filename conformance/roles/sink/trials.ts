/** Trials of a sink: what its observations are held to, and how fast time goes by in them. */
import { REFERENCE_SWITCHES } from '../../../model/composite/switches.ts';
import { judgementFor, type PropertyId } from '../../../properties/property.ts';
import { property } from '../../../properties/registry.ts';
import { FIRST_PACE } from '../../process/clock.ts';
import type { AttemptOptions, TrialSettings } from '../../runner/attempt.ts';
import { Trial } from './trial.ts';

/** Properties of a sink by itself. Those that need an honest coordinator are left out. */
const SINK_PROPERTIES: readonly PropertyId[] = ['I1', 'I2', 'I3', 'I4', 'DUP', 'DURA', 'LIFE', 'NO-TIMEOUT-RELEASE'];
const OF_A_SINK = SINK_PROPERTIES.map(property);

/** A sink that cannot prepare posts without a promise, and must do so once. */
const OF_MITIGATION = [property('DUP')];
const JUDGEMENT = judgementFor(REFERENCE_SWITCHES, 'harness');

interface Variant extends Partial<AttemptOptions> {
  readonly profile?: 'mitigation';
  readonly unwatched?: true;
  /** With which difficulty its payments begin (`played/acts.ts`); absent: they have none. */
  readonly firstTurn?: number;
}

export function trialOf(
  { target, version, patienceMs, dataDir, probe, nonce, known }: TrialSettings,
  name: string,
  { now = 0, slower = 1, transcript, profile, unwatched, isReal = false, firstTurn }: Variant = {},
): Trial {
  return new Trial({
    target,
    dataDir: dataDir(),
    fresh: dataDir,
    properties: unwatched === true ? [] : profile === 'mitigation' ? OF_MITIGATION : OF_A_SINK,
    judgement: JUDGEMENT,
    patienceMs,
    version,
    name: nonce === undefined ? name : `${nonce}.${name}`,
    now,
    pace: {
      ttlMs: slower * FIRST_PACE.ttlMs,
      slackMs: slower * FIRST_PACE.slackMs,
      quietMs: slower * FIRST_PACE.quietMs,
    },
    isReal,
    ...(firstTurn === undefined ? {} : { firstTurn }),
    ...(probe === undefined ? {} : { probe }),
    ...(transcript === undefined ? {} : { transcript }),
    ...(known === undefined ? {} : { known }),
  });
}

/** Trials outside the cases, each in a folder of its own. Their ids differ only if the sink outlives a trial. */
export function trialsOf(settings: TrialSettings): () => Trial {
  let trials = 0;
  const all = { known: new Map(), ...settings };
  return () => trialOf(all, settings.target.cannotCrash === null ? 'run' : `run-${++trials}`);
}
