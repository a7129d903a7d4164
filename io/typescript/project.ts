/** The TypeScript project that a file belongs to. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { TsConfigJsonResolved } from 'get-tsconfig';
import { bundledLibrary } from '../libraries/bundled.ts';

export interface Project {
  /** Of its tsconfig.json. */
  readonly path: string;
  /** With all that it extends. */
  readonly config: TsConfigJsonResolved;
}

const projects = new Map<string, Project | undefined>();

/** The path of `name` in the folder of `file`, or in the nearest folder above that has it. */
export function nearest(name: string, file: string): string | undefined {
  const folder = dirname(file);
  if (folder === file) return undefined;
  return existsSync(join(folder, name)) ? join(folder, name) : nearest(name, folder);
}

/** In production, the file may extend one that is not installed. Most modules work without it. */
function projectAt(path: string): Project | undefined {
  const { parseTsconfig } = bundledLibrary('get-tsconfig');
  try {
    return { path, config: parseTsconfig(path) };
  } catch {
    return undefined;
  }
}

/** An installed package is no part of the project around it. */
export function projectOf(file: string): Project | undefined {
  if (file.includes('/node_modules/')) return undefined;
  const path = nearest('tsconfig.json', file);
  if (path === undefined) return undefined;
  if (!projects.has(path)) projects.set(path, projectAt(path));
  return projects.get(path);
}
