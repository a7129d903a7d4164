import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';

/** Deletes the declarations in a built folder that no entry of the package's `exports` reaches. */
export function pruneDeclarations(folder, exports) {
  const entries = Object.values(exports).flatMap(({ types }) => types ?? []);
  const reached = new Set(entries.map((path) => join(folder, relative('dist', path))));
  for (const file of reached)
    for (const [, path] of readFileSync(file, 'utf8').matchAll(/(?:from |import ?\(?)['"](\.[^'"]+)\.[jt]s['"]/g))
      reached.add(join(dirname(file), `${path}.d.ts`));
  for (const name of readdirSync(folder, { recursive: true }))
    if (/\.d\.m?ts$/.test(name) && !reached.has(join(folder, name))) rmSync(join(folder, name));
}
