/** The repairs of the Internet-Draft: the switches in which `reference` differs from `published`. */
import {
  PUBLISHED_SWITCHES,
  REFERENCE_SWITCHES,
  SWITCH_NAMES,
  SWITCHES,
  type Switches,
  type SwitchName,
} from './switches.ts';

export const REPAIRS: readonly SwitchName[] = SWITCH_NAMES.filter(
  (name) => SWITCHES[name].domain === 'composite' && REFERENCE_SWITCHES[name] !== PUBLISHED_SWITCHES[name],
);

/** With these two repairs alone, Theorem 1 and NoSplit are proved under the usual faults and one honest coordinator. */
export const BASIC_REPAIRS: readonly SwitchName[] = ['cdl_key', 'provider_autovoid'];

/** As it follows the name of a draft: `+cdl_key=id+provider_autovoid=at_time`. */
export const suffixFor = (names: readonly SwitchName[], values: Switches): string =>
  names.map((name) => `+${name}=${values[name]}`).join('');
