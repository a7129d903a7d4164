/**
 * Validates messages against the schemas of the contract. Nearly all messages are valid, so a fast check comes first: a
 * predicate that is built once from the schema's definition, and makes none of zod's copies and lists. If it cannot say
 * yes for certain, zod decides.
 */
import type * as z from 'zod';
import { isObjectPrototype } from '../../../model/json/plain-object.ts';

type FastCheck = (value: unknown) => boolean;

const fastChecks = new WeakMap<z.core.$ZodType, FastCheck>();

/** A valid message is returned as it is and not copied, so its sender must not change it any more. */
export function readAs<T>(schema: z.ZodType<T>, value: unknown): z.ZodSafeParseResult<T> {
  return fastCheckOf(schema)(value) ? { success: true, data: value as T } : schema.safeParse(value);
}

/** Like `readAs`, but a field that is `null` may count as missing. Inside an act, `null` is a value like any other. */
export function readMessage<T>(schema: z.ZodType<T>, value: unknown): z.ZodSafeParseResult<T> {
  const read = readAs(schema, value);
  if (read.success) return read;
  const again = schema.safeParse(withoutNulls(value));
  return again.success ? again : read;
}

function withoutNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutNulls);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, field]) => field !== null)
      .map(([name, field]) => [name, name === 'act' ? field : withoutNulls(field)]),
  );
}

/**
 * Whether a value is what the schema wants, and would come out of it as it went in. A refinement (`.refine`) of a boolean, an enum, an
 * optional or a union is not looked at, so the contract must have none.
 */
function fastCheckOf(schema: z.core.$ZodType): FastCheck {
  const known = fastChecks.get(schema);
  if (known !== undefined) return known;
  const made = buildFastCheck(schema as z.core.$ZodTypes);
  fastChecks.set(schema, made);
  return made;
}

const isUncertain: FastCheck = () => false;

function buildFastCheck({ _zod: { def } }: z.core.$ZodTypes): FastCheck {
  switch (def.type) {
    case 'unknown':
      return checked(() => true, def.checks);
    case 'boolean':
      return (value) => typeof value === 'boolean';
    case 'string':
      return 'format' in def ? isUncertain : checked((value) => typeof value === 'string', def.checks);
    case 'number':
      return 'format' in def && def.format === 'safeint' ? checked(Number.isSafeInteger, def.checks) : isUncertain;
    case 'enum': {
      const values = new Set<unknown>(Object.values(def.entries));
      return (value) => values.has(value);
    }
    case 'optional': {
      const inner = fastCheckOf(def.innerType);
      return (value) => value === undefined || inner(value);
    }
    case 'union': {
      const options = def.options.map(fastCheckOf);
      return (value) => options.some((isRight) => isRight(value));
    }
    case 'array': {
      const element = fastCheckOf(def.element);
      return checked((value) => Array.isArray(value) && value.every(element), def.checks);
    }
    case 'record':
      return isText(def.keyType) && def.valueType._zod.def.type === 'unknown'
        ? checked(isPlain, def.checks)
        : isUncertain;
    case 'object':
      return def.catchall?._zod.def.type === 'unknown' ? checked(hasMembers(def.shape), def.checks) : isUncertain;
    default:
      return isUncertain;
  }
}

const isText = ({ _zod: { def } }: z.core.$ZodType): boolean => def.type === 'string' && def.checks === undefined;

/** A field `__proto__` is one that zod leaves out. */
const isPlain: FastCheck = (value) =>
  typeof value === 'object' &&
  value !== null &&
  isObjectPrototype(Object.getPrototypeOf(value)) &&
  !Object.hasOwn(value, '__proto__');

function hasMembers(shape: Readonly<Record<string, z.core.$ZodType>>): FastCheck {
  const fields = Object.entries(shape).map(([name, schema]) => ({
    name,
    isRight: fastCheckOf(schema),
    mayBeAbsent: schema._zod.def.type === 'optional',
  }));
  return (value) => {
    if (!isPlain(value)) return false;
    for (const { name, isRight, mayBeAbsent } of fields) {
      const field = (value as Readonly<Record<string, unknown>>)[name];
      if (field === undefined ? !mayBeAbsent : !isRight(field)) return false;
    }
    return true;
  };
}

/** Those that the contract uses. */
type Check =
  | z.core.$ZodCheckMinLengthDef
  | z.core.$ZodCheckMaxLengthDef
  | z.core.$ZodCheckGreaterThanDef
  | z.core.$ZodCheckLessThanDef
  | z.core.$ZodCustomDef<never>;

function checked(isRight: FastCheck, checks: readonly z.core.$ZodCheck<never>[] = []): FastCheck {
  const all = checks.map(({ _zod: { def } }) => checkFor(def as Check));
  return all.length === 0 ? isRight : (value) => isRight(value) && all.every((check) => check(value as never));
}

function checkFor(def: Check): (value: never) => boolean {
  switch (def.check) {
    case 'min_length':
      return ({ length }: { readonly length: number }) => length >= def.minimum;
    case 'max_length':
      return ({ length }: { readonly length: number }) => length <= def.maximum;
    case 'greater_than':
      return (value: number) => value > Number(def.value) || (def.inclusive && value === Number(def.value));
    case 'less_than':
      return (value: number) => value < Number(def.value) || (def.inclusive && value === Number(def.value));
    case 'custom':
      return (value) => def.fn(value) === true;
    default:
      return isUncertain;
  }
}
