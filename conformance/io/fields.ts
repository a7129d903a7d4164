/** Reads the fields of a value of which nothing is known, such as what a user's code has thrown. */

type Fields = Readonly<Record<string, unknown>>;

const hasFields = (value: unknown): value is Fields =>
  (typeof value === 'object' && value !== null) || typeof value === 'function';

/** Returns an object or a function of any realm as it is, and no fields for any other value. */
export const fieldsOf = (value: unknown): Fields => (hasFields(value) ? value : {});
