/** The reason codes of orchestrators of sagas, each with the names of its facts. */
export const SAGA_REASONS = {} as const;
