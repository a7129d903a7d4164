/** Finds and parses the tsconfig.json that governs a user's file. `loader.ts` needs its options to compile the file as the user's project would. */
import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { TsConfigJsonResolved } from 'get-tsconfig';
import { bundledLibrary } from '../libraries/bundled.ts';

export interface Project {
  /** The path of the tsconfig.json. */
  readonly path: string;
  /** The content of the tsconfig.json, merged with all files that it extends. */
  readonly config: TsConfigJsonResolved;
}

const projects = new Map<string, Project | undefined>();

/** The path of `name` in the folder of `file`, or in the nearest folder above that has it. */
export function findInAncestorFolders(name: string, file: string): string | undefined {
  const folder = dirname(file);
  if (folder === file) return undefined;
  return existsSync(join(folder, name)) ? join(folder, name) : findInAncestorFolders(name, folder);
}

/** Returns undefined if the file cannot be parsed, as when it extends a package that is not installed. Most modules work without their options. */
function readProject(path: string): Project | undefined {
  const { parseTsconfig } = bundledLibrary('get-tsconfig');
  try {
    return { path, config: parseTsconfig(path) };
  } catch {
    return undefined;
  }
}

function projectAt(path: string): Project | undefined {
  if (!projects.has(path)) projects.set(path, readProject(path));
  return projects.get(path);
}

/** In the layouts of Nx and Vite, tsconfig.json has no files, and refers to others such as tsconfig.app.json. */
function ownerOf(file: string, project: Project): Project {
  const { references = [] } = project.config;
  if (references.length === 0) return project;
  const referenced = references
    .map(({ path }) => resolve(dirname(project.path), path))
    .flatMap((path) => projectAt(path.endsWith('.json') ? path : join(path, 'tsconfig.json')) ?? []);
  const { createFilesMatcher } = bundledLibrary('get-tsconfig');
  /** Without the second argument, the library probes the file system to learn whether case matters. */
  return [project, ...referenced].find((each) => createFilesMatcher(each, true)(file)) ?? project;
}

/** An installed package is no part of the project around it. */
export function projectOf(file: string): Project | undefined {
  if (file.includes('/node_modules/')) return undefined;
  const path = findInAncestorFolders('tsconfig.json', file);
  const project = path === undefined ? undefined : projectAt(path);
  return project && ownerOf(file, project);
}
