/** Where the programs of the trials are. test/corpus/README.md says what each folder has. */
import { fileURLToPath } from 'node:url';

/** The folders of the corpus that lie with the tests of an extra. */
export const EXTRA_OF_FOLDER: Readonly<Record<string, string>> = {
  agent: 'a2a',
  coordinator: 'production',
  delegator: 'a2a',
  effects: 'effects',
  party: 'own-models',
  saga: 'sagas',
  systems: 'own-models',
  traces: 'incidents',
};

export function inCorpus(path: string): string {
  const [folder = ''] = path.split('/');
  const extra = EXTRA_OF_FOLDER[folder];
  const tests = extra === undefined ? './' : `../extras/${extra}/test/`;
  return fileURLToPath(new URL(`${tests}corpus/${path}`, import.meta.url));
}
