/**
 * Converts the properties that a user has written with `always`, `sometimes`, `leadsTo` or `eventually` to the form
 * that the engine takes. Such a property is a function, its condition, with further fields. One without a `rule`, which
 * is the sentence that reports print, gets a default one.
 */

import type { SystemProperty } from './definition.ts';
import { type ModelProperty, SystemRefused } from './model.ts';

const DEFAULT_RULE_TEXTS = {
  always: 'holds in every state',
  sometimes: 'holds in some state of some schedule',
  leadsTo: 'comes to hold, once faults have ended',
} as const;

/**
 * `hasTime` says that the system models durations. A `leadsTo` property must come to hold whenever its condition `from`
 * does, and `within` is its deadline in ms.
 */
export function modelPropertiesOf(
  properties: Readonly<Record<string, SystemProperty>>,
  hasTime = false,
): readonly ModelProperty[] {
  return Object.entries(properties).map(([id, property]) => {
    const {
      kind,
      from,
      within,
      rule = `"${id}" ${within === undefined ? DEFAULT_RULE_TEXTS[kind] : `comes to hold within ${within} ms`}`,
    } = property;
    if (within !== undefined && !hasTime)
      throw new SystemRefused(`${id} has a deadline, which needs a system with \`time: { latency }\``);
    return {
      id,
      rule,
      kind,
      holds: property,
      ...(from && { from }),
      ...(within !== undefined && { within }),
    } as unknown as ModelProperty;
  });
}
