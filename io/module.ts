/** A user's module, in JavaScript or TypeScript. */

import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';

/** Node 20 cannot load TypeScript. jiti keeps what it has compiled only if it is given a folder for that. */
export async function moduleAt(path: string, cacheFolder?: string): Promise<Readonly<Record<string, unknown>>> {
  if (!/\.[cm]?ts$/.test(path)) return import(pathToFileURL(path).href);
  /** `import` would scan jiti's bundle for its exports, which takes a third of the start of a module's process. */
  const { createJiti }: typeof import('jiti') = createRequire(import.meta.url)('jiti');
  return createJiti(path, { fsCache: cacheFolder ?? false }).import(path);
}
