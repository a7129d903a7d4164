/** Copies a value through JSON, as a network would deliver it. Two parties that run in one process must share no object. */
export const clonedThroughJson = <T>(value: T): T => (value === undefined ? value : JSON.parse(JSON.stringify(value)));
