/** The files that a release stored, uncompressed. */
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';

export const RELEASES = ['930e9c1', '9d641e7', '17cb4506', '178726fc', '9ba26207'] as const;
export type Release = (typeof RELEASES)[number];

/** The text of each file by its path. */
export function storedFiles(release: Release): ReadonlyMap<string, string> {
  const folder = fileURLToPath(new URL(`${release}/stored`, import.meta.url));
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort();
  return new Map(
    names
      .filter((name) => statSync(join(folder, name)).isFile())
      .map((name) => {
        const bytes = readFileSync(join(folder, name));
        return [name.replace(/\.gz$/, ''), String(name.endsWith('.gz') ? gunzipSync(bytes) : bytes)];
      }),
  );
}

export function unpack(release: Release, folder: string): void {
  for (const [name, text] of storedFiles(release)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}
