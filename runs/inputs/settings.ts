/**
 * Handles `--set nodes=4`, which sets a parameter of a user's system. A setting becomes part of the system's name, as in `ring.ts+nodes=4`, and that is how
 * records, saved failures and queued campaigns store it.
 */
import { type Parsed, parsed } from '../../model/input.ts';
import { wrapClockAndRandom } from '../../model/machine/ambient.ts';
import { OMIT_PREFIX } from '../../model/machine/omissions.ts';
import {
  nameInSetting,
  type ParameterValues,
  parametersOf,
  parameterValuesAfter,
  rebuildWithParameters,
} from '../../model/system/parameters.ts';
import { usageError } from '../input-error.ts';
import { problemOfThrownError } from './drafts/closing.ts';
import { isUserModelFile, suffixesOf } from './drafts/draft-file.ts';

export interface SettingOptions {
  /** Values for the parameters of a system, as `{ nodes: 4 }` or as `['nodes=4']`. */
  readonly set?: ParameterValues | readonly string[];
}

/** Whether a suffix of a name sets a parameter. The only other kind is `omit=PIECE`, which makes a mutant. */
export const isParameterSuffix = (suffix: string): boolean => !suffix.startsWith(OMIT_PREFIX);

const isList = (set: NonNullable<SettingOptions['set']>): set is readonly string[] => Array.isArray(set);

/** The name of a system with these settings. */
export function nameWithParameters(name: string, set: SettingOptions['set'] = []): string {
  if (typeof set !== 'object' || set === null) throw usageError('`set` takes an object, such as { nodes: 4 }');
  const settings = isList(set)
    ? set.flatMap((each) => each.split(',')).map((each) => each.trim())
    : Object.entries(set).map(([parameter, value]) => `${parameter}=${value}`);
  if (settings.length === 0) return name;
  if (!isUserModelFile(name))
    throw usageError(`--set is for a system with parameters, and ${name} is none: leave it out`);
  const malformed = settings.find((each) => !/^[^=+]+=[^=+]+$/.test(each) || !isParameterSuffix(each));
  if (malformed !== undefined)
    throw usageError(`--set ${malformed}: write a parameter and its value, as in --set nodes=4`);
  return [name, ...settings].join('+');
}

/**
 * `foundIn` is the name under which a saved failure was found. Its settings apply to each parameter that the system still has and
 * that is not set anew.
 */
export function definitionWithParameters(
  definition: unknown,
  settings: readonly string[],
  foundIn = '',
): Parsed<unknown> {
  const defaults = parametersOf(definition) ?? {};
  const isOpen = (name: string): boolean =>
    Object.hasOwn(defaults, name) && !settings.map(nameInSetting).includes(name);
  const inherited = suffixesOf(foundIn).filter((each) => isOpen(nameInSetting(each)));
  const all = [...settings, ...inherited];
  if (all.length === 0) return parsed(definition);
  const values = parameterValuesAfter(all, defaults);
  if (!values.ok) return values;
  // The user's code runs with substitutes for the clocks and `Math.random`.
  const restore = wrapClockAndRandom();
  try {
    return parsed(rebuildWithParameters(definition, values.value));
  } catch (error) {
    return { ok: false, problems: [{ ...problemOfThrownError(error, '', ''), pointer: all.join(', ') }] };
  } finally {
    restore();
  }
}
