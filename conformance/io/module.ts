/** A user's module, in JavaScript or TypeScript. */

import { pathToFileURL } from 'node:url';
import { nativeImport } from './libraries/native.ts';
import { importTypeScript } from './typescript/loader.ts';

/** `cacheFolder`: where what is compiled can be kept for the next start. */
export async function moduleAt(path: string, cacheFolder?: string): Promise<Readonly<Record<string, unknown>>> {
  return /\.[cm]?ts$/.test(path) ? importTypeScript(path, cacheFolder) : nativeImport(pathToFileURL(path).href);
}
