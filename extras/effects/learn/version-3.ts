/** A draft of one program, as the present version of the file says it. */

import { readSpec } from '../../../conformance/harness/effects-file/reader/read.ts';
import type { EffectsFile } from '../../../conformance/harness/effects-file/schema.ts';

/** The draft stays as it is if version 3 would refuse it, as for a provider that is named `client`. */
export function inVersion3(draft: EffectsFile): object {
  const { format, version: _older, guessed, run, serve, services = {}, ...rest } = draft;
  const name = serve === undefined ? 'script' : 'server';
  const file = { format, version: 3, guessed, services: { [name]: serve ?? { run }, ...services }, ...rest };
  return !(name in services) && readSpec(JSON.parse(JSON.stringify(file))).ok ? file : draft;
}
