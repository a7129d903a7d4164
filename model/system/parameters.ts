/**
 * Implements `withParameters({ nodes: 3 }, ({ nodes }) => defineSystem(…))`. The definition is built with the default
 * values, and remembers the author's function. So it can be built again with the *settings* of the command line, such
 * as `--set nodes=4`.
 */
import { isObject, type Parsed, parsed, refused } from '../input.ts';
import { nearestNameAdvice } from '../nearest-name.ts';

export type ParameterValues = Readonly<Record<string, number | boolean>>;

type Builder = (values: ParameterValues) => object;

interface Parameterised {
  readonly values: ParameterValues;
  readonly build: Builder;
}

/** A file may import another copy of this package than the command, so the symbol is a registered one. */
const PARAMETERISED = Symbol.for('composite-finality/parameters');

const NAME = /^[A-Za-z]\w{0,31}$/;
const WHOLE_NUMBER = /^\d{1,9}$/;

function checkDeclaration(values: ParameterValues): void {
  for (const [name, value] of Object.entries(values)) {
    /** `FILE+omit=PIECE` names a mutant. */
    if (!NAME.test(name) || name === 'omit')
      throw new TypeError(
        `a parameter cannot be called "${name}": use up to 32 letters, digits and "_", and not "omit"`,
      );
    const isWholeNumber = typeof value === 'number' && WHOLE_NUMBER.test(String(value));
    if (!isWholeNumber && typeof value !== 'boolean')
      throw new TypeError(`the default of the parameter "${name}" must be a whole number from 0, or true or false`);
  }
}

/**
 * Makes the read of an undeclared parameter throw. A misspelt one would be undefined, and `count: undefined` means one
 * party.
 */
const declaredOnly = (values: ParameterValues): ParameterValues =>
  new Proxy(Object.freeze({ ...values }), {
    get(target, name): unknown {
      if (typeof name === 'symbol' || name in target || name === 'toJSON') return Reflect.get(target, name);
      throw new TypeError(`there is no parameter "${name}": ${nearestNameAdvice(name, Object.keys(target))}`);
    },
  });

/**
 * Builds the definition for these values. The values and `build` are kept in a field that is not enumerable. So a copy
 * made by spreading loses them, as it must: building that copy again would undo what was changed in it.
 */
export function buildWithParameters(values: ParameterValues, build: Builder): object {
  if (!isObject(values) || typeof build !== 'function')
    throw new TypeError('write withParameters({ nodes: 3 }, ({ nodes }) => defineSystem({ … }))');
  checkDeclaration(values);
  const definition = build(declaredOnly(values));
  if (!isObject(definition) || !('roles' in definition) || 'extends' in definition)
    throw new TypeError('the function in withParameters() must return what defineSystem() returns');
  const parameterised: Parameterised = { values, build };
  return Object.defineProperty({ ...definition }, PARAMETERISED, { value: parameterised });
}

const parameterisedOf = (definition: unknown): Parameterised | undefined => Object(definition)[PARAMETERISED];

/** The values with which a definition was built. It is undefined if the system declares no parameters. */
export const parametersOf = (definition: unknown): ParameterValues | undefined => parameterisedOf(definition)?.values;

/** One setting for each parameter, in the order of their declaration. */
export const settingsOf = (definition: unknown): readonly string[] =>
  Object.entries(parametersOf(definition) ?? {}).map(([name, value]) => `${name}=${value}`);

export const nameInSetting = (setting: string): string => setting.replace(/=.*/s, '');

/** The values of all parameters after these settings. */
export function parameterValuesAfter(settings: readonly string[], defaults: ParameterValues): Parsed<ParameterValues> {
  const values = { ...defaults };
  const names = settings.map(nameInSetting);
  for (const [index, setting] of settings.entries()) {
    const name = nameInSetting(setting);
    const text = setting.slice(name.length + 1);
    if (Object.keys(defaults).length === 0)
      return refused(
        setting,
        'the system declares no parameters',
        'see "Parameters" in docs/extras/own-models/own-systems.md',
      );
    if (!Object.hasOwn(defaults, name))
      return refused(setting, `the system has no parameter "${name}"`, nearestNameAdvice(name, Object.keys(defaults)));
    if (names.indexOf(name) < index) return refused(setting, `"${name}" is set twice`, 'leave one of them out');
    const isFlag = typeof defaults[name] === 'boolean';
    const isValid = isFlag ? text === 'true' || text === 'false' : WHOLE_NUMBER.test(text);
    if (!isValid)
      return refused(
        setting,
        `"${name}" takes ${isFlag ? 'true or false' : 'a whole number'}`,
        `write it like ${name}=${defaults[name]}`,
      );
    values[name] = isFlag ? text === 'true' : Number(text);
  }
  return parsed(values);
}

/** The same system with other values. It throws what the author's function throws. */
export function rebuildWithParameters(definition: unknown, values: ParameterValues): unknown {
  const parameterised = parameterisedOf(definition);
  return parameterised === undefined ? definition : buildWithParameters(values, parameterised.build);
}
