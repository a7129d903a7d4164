/** The reason codes of sinks, each with the names of its facts. */
export const SINK_REASONS = {} as const;
