/** The optional `version` of a file that people write: a scenario, a draft or a protocol. Absent means 1. */
import { type Parsed, parsed, refused } from './input.ts';

export const OPTIONAL_VERSION = 1;

/** The content of the file without its version. Readers ask this first, because a later version may have other members. */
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
