/**
 * Makes up a number or a string for a field of an OpenAPI document, for `schemas.ts`. It prefers a value that suits the field's name, such as 900 for `amount`
 * or "EUR" for `currency`, if the schema allows that. Otherwise it asks the library `openapi-sampler`.
 */
import { undefinedIfThrows } from '../../../conformance/io/launch/tree.ts';
import { bundledLibrary } from '../../../conformance/io/libraries/bundled.ts';

type Schema = Readonly<Record<string, unknown>>;

export const AMOUNT = /amount|price|cents/i;
const MAX_LENGTH = 4_096;
/** These replace the sampler's values, whose dates are in the past, and whose hosts exist. */
const BY_FORMAT = new Map<unknown, string>([
  ['email', 'ann@example.test'],
  ['uri', 'https://example.test/'],
  ['date', '2030-01-01'],
  ['date-time', '2030-01-01T12:00:00Z'],
]);

/** Returns the sampler's value, or undefined if the schema is damaged. */
function sampled(schema: object): unknown {
  const { sample } = bundledLibrary('openapi-sampler');
  const options = { quiet: true, enablePatterns: true };
  return undefinedIfThrows(() => sample(schema, options));
}

export function numberFor(schema: Schema, name: string): unknown {
  const { minimum = -Infinity, maximum = Infinity, exclusiveMinimum, exclusiveMaximum, multipleOf } = schema;
  /** Before OpenAPI 3.1 an exclusive bound is a flag of the other one. */
  const [above, below] = [
    exclusiveMinimum === true ? minimum : exclusiveMinimum,
    exclusiveMaximum === true ? maximum : exclusiveMaximum,
  ];
  const fits = (value: number) =>
    value >= Number(minimum) &&
    value <= Number(maximum) &&
    (typeof above !== 'number' || value > above) &&
    (typeof below !== 'number' || value < below);
  const step = (Number.isInteger(multipleOf) && Number(multipleOf)) || 1;
  const any = sampled({ ...schema, type: 'number' });
  const wanted = [...(AMOUNT.test(name) ? [900, 90, 9] : []), 1, Number(any)];
  return wanted.map((each) => Math.ceil(each / step) * step).find(fits) ?? any;
}

export function textFor({ format, pattern, minLength = 0, maxLength }: Schema, name: string): unknown {
  const known = BY_FORMAT.get(/mail/i.test(name) ? 'email' : format) ?? (/currency/i.test(name) ? 'EUR' : undefined);
  const text = known ?? `${name}-1`;
  /** A pattern may take exponential time, so it is tried on short texts only. */
  const usual = (pattern ? [known ?? text.slice(-16), 'eur', '9.00', '900'] : [text]).find(
    (each) =>
      each.length >= Number(minLength) &&
      each.length <= Number(maxLength ?? Infinity) &&
      undefinedIfThrows(() => new RegExp(String(pattern ?? '')).test(each)),
  );
  if (usual && (known !== undefined || (format ?? 'password') === 'password')) return usual;
  /** The sampler does not know the shorthands `\d` and `\w`, so they are replaced by digits. */
  const spelled =
    pattern &&
    String(pattern).replace(/\[[^\]]*\]|\\./g, (part) =>
      /^\\[dw]$/.test(part) ? '[0-9]' : part.replace(/\\[dw]/g, '0-9'),
    );
  return (
    sampled({
      type: 'string',
      format,
      pattern: spelled,
      minLength: Math.min(Number(minLength), MAX_LENGTH),
      maxLength,
    }) || text
  );
}
