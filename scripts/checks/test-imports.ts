/**
 * What a test file imports, itself or through other files of the tests. The CI scripts choose test files by that, such as all that use `fast-check`.
 * Imports of types do not count.
 */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isInTestFolder, ROOT } from './lanes.ts';

const IMPORT = /^(?:import|export) (?!type )[^;]*?from '([^']+)';/gm;

function readImports(path: string): readonly string[] {
  if (!isInTestFolder(path) || !existsSync(join(ROOT, path))) return [];
  const names = [...readFileSync(join(ROOT, path), 'utf8').matchAll(IMPORT)].map(([, name = '']) => name);
  return names.map((name) => (name.startsWith('.') ? join(dirname(path), name) : name));
}

const knownImports = new Map<string, readonly string[]>();

function importsOf(path: string): readonly string[] {
  const imports = knownImports.get(path) ?? readImports(path);
  knownImports.set(path, imports);
  return imports;
}

/** True if the test file imports one of `modules`, which has names of packages, and paths from the root of the repository. */
export function importsAnyOf(testFile: string, modules: readonly string[]): boolean {
  const reached = new Set([testFile]);
  for (const path of reached) for (const imported of importsOf(path)) reached.add(imported);
  return modules.some((module) => reached.has(module));
}
