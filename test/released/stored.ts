/** The files that a release stored, uncompressed. */
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { keysOfValue } from './json-keys.ts';

/** The version of each release, by its commit. */
export const VERSION_OF = {
  '930e9c1': '0.1.0',
  '9d641e7': '0.1.0',
  '17cb4506': '0.2.0',
  '178726fc': '0.3.0',
  '9ba26207': '0.4.0',
  '54ba82cd': '0.5.0',
  '170d170e': '0.6.0',
  '57b791fc': '0.7.0',
  e59c3cc5: '0.8.0',
  '1078917f': '0.9.0',
  a1b72475: '0.10.0',
  '35caa7e3': '0.11.0',
  '4c1ad5f2': '0.12.0',
  '5467e992': '0.13.0',
} as const;
export type Release = keyof typeof VERSION_OF;
export const RELEASES = Object.keys(VERSION_OF) as readonly Release[];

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

export interface ShardedRun {
  /** The name of its shards up to their numbers. */
  readonly name: string;
  /** Of a campaign, what was simulated; else the role. */
  readonly kind: string;
  readonly shards: readonly string[];
  /** Is equal for runs with the same version, suite, fields and pieces of work. */
  readonly form: string;
  /** What the release merged them to, if that is stored. */
  readonly whole: string | undefined;
}

/** The runs whose shards `NAME-1` and `NAME-2` are stored. */
export function shardedRuns(release: Release): readonly ShardedRun[] {
  const files = storedFiles(release);
  return [...files].flatMap(([path, text]) => {
    const [, name] = /^(.*)-1\.events\.ndjson$/.exec(path) ?? [];
    if (name === undefined) return [];
    const { version, plan } = JSON.parse(text.slice(0, text.indexOf('\n')));
    const [first = '', second = '', whole = ''] = [1, 2, 'whole'].map((part) => `${name}-${part}.events.ndjson`);
    const kind = plan.role ?? plan.kind ?? ('suite' in plan ? 'sink' : 'composite');
    const lines = `${files.get(first)}${files.get(second)}`
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    const units = lines.flatMap(({ event, key }) => (event === 'unit' ? key.replace(/\d+/g, '') : []));
    const form = JSON.stringify([version, plan.suite, keysOfValue(lines), [...new Set(units)].sort()]);
    return [{ name, kind, form, shards: [first, second], whole: files.has(whole) ? whole : undefined }];
  });
}
