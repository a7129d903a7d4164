/** A user's module, in JavaScript or TypeScript. */
import { pathToFileURL } from 'node:url';

/** Node 20 cannot load TypeScript. jiti keeps no cache on disk here. */
export async function moduleAt(path: string): Promise<Readonly<Record<string, unknown>>> {
  if (!/\.[cm]?ts$/.test(path)) return import(pathToFileURL(path).href);
  const { createJiti } = await import('jiti');
  return createJiti(path, { fsCache: false }).import(path);
}
