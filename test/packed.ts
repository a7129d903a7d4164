import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { npm } from './installed.ts';

const root = fileURLToPath(new URL('..', import.meta.url));

/** Returns the packed file. Other tests may be using `dist/`, so the package is built in the folder. */
export function packInto(folder: string): string {
  const staged = join(folder, 'package');
  execFileSync(process.execPath, ['scripts/build.mjs', join(staged, 'dist')], { cwd: root });
  const filter = (path: string): boolean => basename(path) !== 'node_modules';
  for (const part of ['starters', 'examples'])
    cpSync(join(root, part), join(staged, part), { recursive: true, filter });
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  writeFileSync(join(staged, 'package.json'), JSON.stringify({ ...manifest, scripts: {} }));
  npm(['pack', '--silent', '--pack-destination', folder], staged);
  return join(folder, `${manifest.name}-${manifest.version}.tgz`);
}
