/**
 * Adjusts the paths in a suite's target and options for a monorepo. A test names files from the `root` of its own project, but the runner may
 * work in another folder. With the root `services/cards`, the target `module:./sink.ts` becomes `module:services/cards/sink.ts`.
 */
import { existsSync } from 'node:fs';
import { isAbsolute, join, relative } from 'node:path';
import type { Role } from '../../conformance/harness/role.ts';
import type { ConformanceOptions } from './conformance-plan.ts';
import type { AnyTarget } from './target.ts';

const MODULE = /^(?:hooks:(?:post-only:|reversible:)*)?module:(.+)$/;
const PATH_OPTIONS = ['cardKey', 'corpus', 'schedule', 'workflow'] as const;

/** Returns the path relative to the working directory. A path that the project does not have stays as it is. */
function located(path: string, root: string): string {
  const fromHere = relative('', root);
  if (fromHere === '' || isAbsolute(path)) return path;
  return existsSync(join(root, path)) ? join(fromHere, path) : path;
}

export function targetInProject(role: Role, target: AnyTarget, root: string): AnyTarget {
  if (typeof target !== 'string') return target;
  const file = MODULE.exec(target)?.[1] ?? role.file?.of(target)?.path;
  return file && target.endsWith(file) ? target.slice(0, -file.length) + located(file, root) : target;
}

export function optionsInProject(options: ConformanceOptions, root: string): ConformanceOptions {
  const paths = PATH_OPTIONS.flatMap((name) => {
    const value = options[name];
    return typeof value === 'string' ? [[name, located(value, root)]] : [];
  });
  const sources = options.sources?.map((path) => located(path, root));
  return { ...options, ...Object.fromEntries(paths), ...(sources && { sources }) };
}
