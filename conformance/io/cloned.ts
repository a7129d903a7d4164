/** A copy as the wire would deliver it: two parties in one process must share nothing. */
export const cloned = <T>(value: T): T => (value === undefined ? value : JSON.parse(JSON.stringify(value)));
