/** The settings of a trial that depend on its case, and the properties that are monitored under these settings. */

/** The properties of a sink by itself, without those that need an honest coordinator. `finality list properties` explains each id. */
const SINK_PROPERTIES = ['I1', 'I2', 'I3', 'I4', 'DUP', 'DURA', 'LIFE', 'NO-TIMEOUT-RELEASE'] as const;
/** A sink that cannot prepare posts without a promise. Only DUP, which forbids a second effect, applies to it. */
const POST_ONLY_PROPERTIES = ['DUP'] as const;

/** `SinkCase` (`cases/steps/sink-case.ts`) has the first three fields too, and explains them. */
export interface SinkTrialSettings {
  readonly profile?: 'mitigation' | 'compensation';
  readonly withoutMonitors?: true;
  readonly movesProcessClock?: true;
  /** The index of the JSON edge case with which the payments begin (`harness/simulated/acts.ts`). If absent, they have none. */
  readonly firstEdgeCaseIndex?: number | undefined;
}

export const propertiesOf = ({
  withoutMonitors,
  profile,
}: SinkTrialSettings): readonly (typeof SINK_PROPERTIES)[number][] =>
  withoutMonitors === true ? [] : profile === 'mitigation' ? POST_ONLY_PROPERTIES : SINK_PROPERTIES;
