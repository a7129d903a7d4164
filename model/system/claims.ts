/** The properties of a system, or those that a draft adds, as the engines take them. */

import type { SystemProperty } from './definition.ts';
import { type Claim, SystemRefused } from './model.ts';

const RULES = {
  always: 'holds in every state',
  sometimes: 'holds in some state of some schedule',
  leadsTo: 'comes to hold, once faults have ended',
} as const;

/**
 * `hasTime` says that the system models durations. A `leadsTo` property must come to hold whenever its condition `from`
 * does, and `within` is its deadline in ms.
 */
export function claimsOf(properties: Readonly<Record<string, SystemProperty>>, hasTime = false): readonly Claim[] {
  return Object.entries(properties).map(([id, property]) => {
    const {
      kind,
      from,
      within,
      rule = `"${id}" ${within === undefined ? RULES[kind] : `comes to hold within ${within} ms`}`,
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
    } as unknown as Claim;
  });
}
