/**
 * Libraries that the user installs for a feature. package.json allows every version of them, since npm would otherwise refuse a project
 * that has another one for its own use. So a feature checks the version when it needs the library.
 */

import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import satisfies from 'semver/functions/satisfies.js';
import type { InputProblem } from '../../../model/input.ts';
import { fieldsOf } from '../fields.ts';

export const OPTIONAL_VERSIONS = {
  '@a2a-js/sdk': '1',
  '@modelcontextprotocol/server': '2',
  '@nats-io/kv': '3',
  '@nats-io/transport-node': '3',
  '@viz-js/viz': '>=3',
  express: '>=5',
  'fast-check': '>=4',
  ioredis: '>=5',
  jose: '>=6',
  kysely: '>=0.28',
  mysql2: '>=3',
} as const;

export type OptionalLibrary = keyof typeof OPTIONAL_VERSIONS;

/** A library is not installed, or in a version that does not work. */
export class MissingLibrary extends Error {}

const oldestOf = (name: OptionalLibrary): string => OPTIONAL_VERSIONS[name].replace('>=', '');

export const isSupported = (name: OptionalLibrary, version: string): boolean =>
  satisfies(version, OPTIONAL_VERSIONS[name], { includePrerelease: true });

/** Many packages do not export their package.json, so it is looked for. */
function installedVersion(name: OptionalLibrary): string | undefined {
  const folders = createRequire(import.meta.url).resolve.paths(name) ?? [];
  const manifest = folders.map((folder) => join(folder, name, 'package.json')).find(existsSync);
  return manifest && String(JSON.parse(readFileSync(manifest, 'utf8')).version);
}

function isUsable(name: OptionalLibrary): boolean {
  const version = installedVersion(name);
  if (version !== undefined) return isSupported(name, version);
  /** Yarn can provide a package without a folder. */
  try {
    createRequire(import.meta.url).resolve(name);
    return true;
  } catch {
    return false;
  }
}

const wanted = (name: OptionalLibrary, found: string | undefined): string =>
  `${name} ${OPTIONAL_VERSIONS[name].replace(/^>=(.*)/, '$1 or later')} (${found ?? 'none'} is installed)`;

const specifierOf = (name: OptionalLibrary): string => `${name}@${oldestOf(name)}`;

/**
 * Returns a problem with the command to install them, if any of these libraries is absent or too old. Use it for a feature that loads them later, or in another
 * process.
 */
export function missingLibraries(names: readonly OptionalLibrary[]): readonly InputProblem[] {
  const unusable = names.filter((name) => !isUsable(name));
  if (unusable.length === 0) return [];
  const reason = `it needs ${unusable.map((name) => wanted(name, installedVersion(name))).join(', ')}`;
  return [{ pointer: '', reason, remedy: `npm install --save-dev ${unusable.map(specifierOf).join(' ')}` }];
}

const lackOf = (name: OptionalLibrary, found: string | undefined): MissingLibrary =>
  new MissingLibrary(`this needs the package ${wanted(name, found)}: npm install ${specifierOf(name)}`);

export function checkVersion(name: OptionalLibrary, version: string | undefined): void {
  if (version !== undefined && !isSupported(name, version)) throw lackOf(name, version);
}

/** `load` has the `import()`, so that the user's bundler can follow it. */
export async function optionalLibrary<Library>(name: OptionalLibrary, load: () => Promise<Library>): Promise<Library> {
  /** A bundle in CommonJS has no URL, and no folder of packages. */
  const version = import.meta.url === undefined ? undefined : installedVersion(name);
  checkVersion(name, version);
  return load().catch((error: unknown) => {
    const isAbsent = version === undefined && /MODULE_NOT_FOUND$/.test(String(fieldsOf(error).code));
    throw isAbsent ? lackOf(name, undefined) : error;
  });
}
