/** Where the programs of the trials are. test/corpus/README.md says what each folder has. */
import { fileURLToPath } from 'node:url';

export const inCorpus = (path: string): string => fileURLToPath(new URL(`corpus/${path}`, import.meta.url));
