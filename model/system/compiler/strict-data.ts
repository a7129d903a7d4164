/**
 * Wraps the data that a user's guards, actions and properties get, such as a context or an event, so that reading a field which it lacks throws.
 * Reads of objects are counted, so that a caller can tell whether the code may have depended on the order inside one.
 */
import { nearestNameAdvice } from '../../../model/nearest-name.ts';
import type { ContextFields } from './context-fields.ts';
import { hasObjects } from './object-identity.ts';

let objectReads = 0;

/** How often an array, object, Set or Map has been read from strict data. Code that leaves this unchanged has seen none of them. */
export const countOfObjectReads = (): number => objectReads;

/** Counts one read for fields that code gets without the proxy, whose real reads cannot be counted. */
export function countAsRead(fields: object): void {
  if (hasObjects(fields)) objectReads++;
}

/** A misspelt field would be undefined, and make a guard or a property constant. `fields` knows which fields of a context are optional. */
export const refusingUnknownFields = <Data extends object>(data: Data, name: string, fields?: ContextFields): Data =>
  new Proxy(data, {
    get(target, field): unknown {
      if (field in target || typeof field === 'symbol' || MAY_BE_ABSENT.includes(field)) {
        const value: unknown = Reflect.get(target, field);
        if (typeof value === 'object' && value !== null) objectReads++;
        return value;
      }
      if (fields?.mayLack(field) === true) return undefined;
      if (fields !== undefined) throw new TypeError(`${name} has no field "${field}": ${fields.advice(field)}`);
      if (field === 'output' && 'actorId' in target)
        throw new TypeError(
          'the output of a promise is read: list what it may give, in `invokes: { NAME: { outputs: […] } }` of the role',
        );
      const nearest = nearestNameAdvice(field, Object.keys(target));
      throw new TypeError(`${name} has no field "${field}": ${nearest}; if it may be absent, ask with \`in\` first`);
    },
  });

const MAY_BE_ABSENT = ['from', 'toJSON', 'then'];
