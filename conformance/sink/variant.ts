/** The settings of a trial that depend on its case. */

/** Properties of a sink by itself. Those that need an honest coordinator are left out. */
const OF_A_SINK = ['I1', 'I2', 'I3', 'I4', 'DUP', 'DURA', 'LIFE', 'NO-TIMEOUT-RELEASE'] as const;
/** A sink that cannot prepare posts without a promise, and must do so once. */
const OF_MITIGATION = ['DUP'] as const;

export interface Variant {
  readonly profile?: 'mitigation' | 'compensation';
  readonly withoutMonitors?: true;
  readonly movesProcessClock?: true;
  /** The index of the JSON edge case with which the payments begin (`harness/simulated/acts.ts`). If absent, they have none. */
  readonly firstTurn?: number | undefined;
}

export const propertiesOf = ({ withoutMonitors, profile }: Variant): readonly (typeof OF_A_SINK)[number][] =>
  withoutMonitors === true ? [] : profile === 'mitigation' ? OF_MITIGATION : OF_A_SINK;
