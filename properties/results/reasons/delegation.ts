/** The reason codes of both sides of a delegated task, each with the names of its facts. */
export const DELEGATION_REASONS = {} as const;
