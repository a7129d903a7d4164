/** What `.ci/search` runs, and in which order. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ROOT, testFilesOf } from './lanes.ts';
import { shuffled } from './shuffled.ts';

/** One run of vitest. */
export interface Search {
  readonly lane: string;
  readonly name: string;
  readonly files: readonly string[];
  readonly seed: number;
}

/** A test file varies with the seed if it imports one of these, itself or through other files under test/. */
const SOURCES_OF_VARIATION: readonly string[] = ['test/search.ts', 'fast-check', '@fast-check/vitest'];
const IMPORT = /^(?:import|export) (?!type )[^;]*?from '([^']+)';/gm;

function readImports(path: string): readonly string[] {
  if (!path.startsWith('test/') || !existsSync(join(ROOT, path))) return [];
  const names = [...readFileSync(join(ROOT, path), 'utf8').matchAll(IMPORT)].map(([, name = '']) => name);
  return names.map((name) => (name.startsWith('.') ? join(dirname(path), name) : name));
}

const knownImports = new Map<string, readonly string[]>();

function importsOf(path: string): readonly string[] {
  const imports = knownImports.get(path) ?? readImports(path);
  knownImports.set(path, imports);
  return imports;
}

export function variesWithSeed(testFile: string): boolean {
  const reached = new Set([testFile]);
  for (const path of reached) for (const imported of importsOf(path)) reached.add(imported);
  return SOURCES_OF_VARIATION.some((source) => reached.has(source));
}

const isQuick = (path: string): boolean => !/\.(slow|full|realtime)\.test\.ts$/.test(path);

/** The quick files come first, and share one run of vitest. Each other file is a search of its own. */
function searchesOf(lane: string, seed: number): readonly Search[] {
  const files = shuffled(testFilesOf(lane).filter(variesWithSeed), seed);
  const quickFiles = files.filter(isQuick);
  return [
    ...(quickFiles.length === 0 ? [] : [{ lane, name: `the quick tests of ${lane}`, files: quickFiles, seed }]),
    ...files.filter((path) => !isQuick(path)).map((path) => ({ lane, name: path, files: [path], seed })),
  ];
}

/** Every search of these lanes once. The lanes take turns, so that a short run reaches each of them. */
export function roundOf(lanes: readonly string[], seed: number): readonly Search[] {
  const withTurns = lanes.flatMap((lane) => searchesOf(lane, seed).map((search, turn) => ({ search, turn })));
  return withTurns.sort((a, b) => a.turn - b.turn).map(({ search }) => search);
}
