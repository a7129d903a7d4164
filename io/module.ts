/** A user's module, in JavaScript or TypeScript. */
import { pathToFileURL } from 'node:url';

/** Node 20 cannot load TypeScript. jiti keeps what it has compiled only if it is given a folder for that. */
export async function moduleAt(path: string, cacheFolder?: string): Promise<Readonly<Record<string, unknown>>> {
  if (!/\.[cm]?ts$/.test(path)) return import(pathToFileURL(path).href);
  const { createJiti } = await import('jiti');
  return createJiti(path, { fsCache: cacheFolder ?? false }).import(path);
}
