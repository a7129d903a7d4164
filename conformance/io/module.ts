/**
 * Imports a user's module, in JavaScript or TypeScript, and returns its exports. A file that was pasted from a chat often still has its Markdown code fence. If
 * the import fails, `fenceProblem` looks for one, so that the error names the real mistake.
 */

import { readFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import { fenceProblem } from '../../model/files/pasted.ts';
import { nativeImport } from './libraries/native.ts';
import { importTypeScript } from './typescript/loader.ts';

/** `cacheFolder` is where compiled TypeScript can be kept for the next start. */
export async function importUserModule(path: string, cacheFolder?: string): Promise<Readonly<Record<string, unknown>>> {
  try {
    return await (/\.[cm]?ts$/.test(path)
      ? importTypeScript(path, cacheFolder)
      : nativeImport(pathToFileURL(path).href));
  } catch (error) {
    const fence = await readFile(path, 'utf8').then(fenceProblem, () => undefined);
    throw fence === undefined ? error : new Error(`${fence.reason}; ${fence.remedy}`);
  }
}
