/** A user's module, in JavaScript or TypeScript. */

import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';

/** Node 20 cannot load TypeScript. jiti keeps what it has compiled only if it is given a folder for that. */
export async function moduleAt(path: string, cacheFolder?: string): Promise<Readonly<Record<string, unknown>>> {
  if (!/\.[cm]?ts$/.test(path)) return import(pathToFileURL(path).href);
  /** `import` would scan jiti's bundle for its exports, which takes a third of the start of a module's process. */
  const { createJiti }: typeof import('jiti') = createRequire(import.meta.url)('jiti');
  const load = (tsconfigPaths: boolean): Promise<Record<string, unknown>> =>
    createJiti(path, { fsCache: cacheFolder ?? false, tsconfigPaths }).import(path);
  /** The aliases of a tsconfig.json are read only if they are needed, since that file may extend one that is not installed. */
  return load(false).catch((error: unknown) =>
    Object(error).code === 'MODULE_NOT_FOUND' ? load(true) : Promise.reject(error),
  );
}
