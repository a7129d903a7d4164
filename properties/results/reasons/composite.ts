/** The reason codes of the properties of a composite, each with the names of its facts. */
export const COMPOSITE_REASONS = {} as const;
