/**
 * Checks the optional field `version` of a file that people write: a scenario, a draft or a protocol. The default is 1.
 */
import { type Parsed, parsed, refused } from './input.ts';

export const OPTIONAL_VERSION = 1;

/**
 * Returns the file's content without its version, or refuses another version. Readers call this first, because a later
 * version may have other fields. `what` names the kind of file in the message.
 */
export function withoutVersion(value: unknown, what: string): Parsed<unknown> {
  if (typeof value !== 'object' || value === null || !('version' in value)) return parsed(value);
  const { version, ...content } = value;
  if (version === undefined || version === OPTIONAL_VERSION) return parsed(content);
  const isLater = typeof version === 'number' && version > OPTIONAL_VERSION;
  return refused(
    '/version',
    `the ${what} has version ${JSON.stringify(version)}, and this release reads version ${OPTIONAL_VERSION}`,
    isLater ? 'use a later release of finality' : `write the number ${OPTIONAL_VERSION}, or leave it out`,
  );
}
