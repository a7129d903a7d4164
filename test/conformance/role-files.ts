/** The recorded results that lie beside the tests of each role. */
import { fileURLToPath } from 'node:url';

const FOLDERS: Readonly<Record<string, string>> = {
  sink: 'test/conformance/sink',
  agent: 'extras/a2a/test/agent',
  delegator: 'extras/a2a/test/delegator',
  coordinator: 'extras/production/test/conformance/coordinator',
  log: 'extras/production/test/conformance/log',
  saga: 'extras/sagas/test/conformance',
};

export function fileOfRole(role: string, name: string): string {
  const folder = FOLDERS[role];
  if (folder === undefined) throw new Error(`role-files.ts has no folder for the role "${role}"`);
  return fileURLToPath(new URL(`../../${folder}/${name}`, import.meta.url));
}
