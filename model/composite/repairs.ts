/**
 * Our repairs of the source: the switches in which the draft `reference` differs from the literal reading, `published`.
 */
import {
  PUBLISHED_SWITCHES,
  REFERENCE_SWITCHES,
  SWITCH_NAMES,
  SWITCHES,
  type Switches,
  type SwitchName,
} from './switches.ts';

export const REPAIRED_SWITCHES: readonly SwitchName[] = SWITCH_NAMES.filter(
  (name) => SWITCHES[name].domain === 'composite' && REFERENCE_SWITCHES[name] !== PUBLISHED_SWITCHES[name],
);

/**
 * The two repairs that are enough to prove atomicity, with one honest coordinator and the faults that `prove` allows by
 * default.
 */
export const BASIC_REPAIRS: readonly SwitchName[] = [
  'cdl_key', // The log keeps a decision under the composite's id and digest, so two composites never share one.
  'provider_autovoid', // No provider voids a promised reservation by itself.
];

/** These switches with their values, as they follow the name of a draft: `+cdl_key=id+provider_autovoid=at_time`. */
export const draftNameSuffixFor = (names: readonly SwitchName[], values: Switches): string =>
  names.map((name) => `+${name}=${values[name]}`).join('');
