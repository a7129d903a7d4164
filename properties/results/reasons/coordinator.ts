/** The reason codes of coordinators, each with the names of its facts. */
export const COORDINATOR_REASONS = {} as const;
