import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { builtFolder } from './built.ts';
import { npm } from './installed.ts';

const root = fileURLToPath(new URL('..', import.meta.url));

/** Returns the packed file. All tests share one build of the package. */
export function packInto(folder: string): string {
  const staged = join(folder, 'package');
  cpSync(builtFolder('package'), join(staged, 'dist'), { recursive: true });
  const filter = (path: string): boolean => basename(path) !== 'node_modules';
  for (const part of ['starters', 'examples'])
    cpSync(join(root, part), join(staged, part), { recursive: true, filter });
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  writeFileSync(join(staged, 'package.json'), JSON.stringify({ ...manifest, scripts: {} }));
  npm(['pack', '--silent', '--pack-destination', folder], staged);
  return join(folder, `${manifest.name}-${manifest.version}.tgz`);
}
