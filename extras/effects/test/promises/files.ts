import { fileURLToPath } from 'node:url';
import { fileAt } from '../clock/files.ts';

export const HERE = fileURLToPath(new URL('.', import.meta.url));

/** A file of extras/effects/test/corpus/effects/promises, for its wrong program or for the right twin. */
export const reported = (name: string, twin: 'wrong' | 'right' = 'wrong') => ({
  ...fileAt(fileURLToPath(new URL(`../corpus/effects/promises/${name}.effects.yaml`, import.meta.url))),
  passEnv: [],
  env: { FIXED: twin === 'right' ? '1' : '' },
});
