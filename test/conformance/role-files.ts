/** The recorded results that lie beside the tests of each role. */
import { fileURLToPath } from 'node:url';

const FOLDERS: Readonly<Record<string, string>> = {
  sink: 'conformance/sink',
  agent: 'extras/a2a/agent',
  delegator: 'extras/a2a/delegator',
  coordinator: 'extras/production/conformance/coordinator',
  log: 'extras/production/conformance/log',
  saga: 'extras/sagas/conformance',
};

export function fileOfRole(role: string, name: string): string {
  const folder = FOLDERS[role];
  if (folder === undefined) throw new Error(`role-files.ts has no folder for the role "${role}"`);
  return fileURLToPath(new URL(`../${folder}/${name}`, import.meta.url));
}
