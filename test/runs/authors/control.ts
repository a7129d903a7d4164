/** Lets the judge run to its end. */
export const UNINTERRUPTED = { stop: () => false };
