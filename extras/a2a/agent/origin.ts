/** Makes sure that orders and credentials go only to an origin that the user has named, since the card of a sandbox may name the production agent. */

import type { Service } from '../../../conformance/harness/process/targets/target.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';

const THIS_MACHINE = /(?<=\/\/)(localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1?\])(?=:|$)/;

/** Returns the URL to use for the card's `url`, or throws. If both name the same port of this machine, the user's host name replaces the card's. */
export function allowedUrl(url: string, { url: given, origins = [] }: Service): string {
  const [wanted, named] = [new URL(url), new URL(given)];
  if ([named.origin, ...origins].includes(wanted.origin)) return url;
  if (wanted.origin.replace(THIS_MACHINE, '') === named.origin.replace(THIS_MACHINE, ''))
    return Object.assign(wanted, { hostname: named.hostname }).href;
  throw new CouldNotRun(
    'target',
    `you named ${named.origin}, but its card sends requests to ${wanted.origin}, which got none. Correct the card, or say --allow-origin ${wanted.origin} if that is a sandbox too`,
  );
}
