/**
 * Finds out which file of the project a path in a container stands for, as volumes and the Dockerfile's COPY show. With `COPY src /app`, the path
 * `/app/main.js` is the project's `src/main.js`. Commands, init scripts and the configuration of nginx are all found this way.
 */
import { basename, dirname, join, posix, resolve } from 'node:path';
import type { Stage } from './dockerfile.ts';
import type { Files } from './project.ts';
import type { ComposeService } from './schema.ts';

/** Both paths are absolute. In a list, a later mount covers an earlier one. */
export interface Mount {
  readonly inContainer: string;
  readonly onHost: string;
}

interface Volume {
  readonly source: string;
  readonly target: string;
  /** True if the source is a path. Otherwise it is a name, and the volume has no files of the project. */
  readonly isBound: boolean;
}

function volumesIn({ volumes }: ComposeService): readonly Volume[] {
  return (volumes ?? []).flatMap((volume) => {
    const [source = '', target] = typeof volume === 'string' ? volume.split(':') : [volume.source, volume.target];
    const isBound = /^[./]/.test(source) || (typeof volume !== 'string' && volume.type === 'bind');
    return target === undefined || source === '' ? [] : { source, target, isBound };
  });
}

export const namedVolumesOf = (service: ComposeService): readonly Volume[] =>
  volumesIn(service).filter(({ isBound }) => !isBound);

export const volumesOf = (service: ComposeService, folder: string): readonly Mount[] =>
  volumesIn(service)
    .filter(({ isBound }) => isBound)
    .map(({ source, target }) => ({ inContainer: posix.resolve('/', target), onHost: resolve(folder, source) }));

/** Returns a mount for each COPY of a stage. A copy from an earlier stage is followed back to the build context. */
export function copiesOf(stage: Stage, context: string, files: Files): readonly Mount[] {
  return stage.copies.flatMap(({ source, target, from }) => {
    const earlier = from && copiesOf(from, context, files);
    const inStage = posix.resolve('/', source);
    const path = earlier === undefined ? join(context, source) : hostPathOf(inStage, earlier, files);
    const mounts = (path === undefined ? [] : matchesOf(path, files)).map((onHost) => {
      const isFile = files.exists(onHost) ? files.names(onHost) === undefined : /.\.\w+$/.test(basename(onHost));
      const name = isFile && target.endsWith('/') ? basename(onHost) : '.';
      return { inContainer: posix.resolve(target, name), onHost };
    });
    const below = (earlier ?? []).flatMap(({ inContainer, onHost }) => {
      const rest = pathBelow(inStage, inContainer);
      return rest ? { inContainer: posix.resolve(target, rest), onHost } : [];
    });
    return [...mounts, ...below];
  });
}

/** Returns the files that a name with `*` stands for. */
function matchesOf(path: string, files: Files): readonly string[] {
  if (!basename(path).includes('*')) return [resolve(path)];
  const literals = basename(path)
    .split(/\*+/)
    .map((part) => RegExp.escape(part));
  const pattern = new RegExp(`^${literals.join('.*')}$`);
  const names = (files.names(dirname(path)) ?? []).filter((name) => pattern.test(name));
  return names.map((name) => join(dirname(path), name));
}

/** Returns the rest of `path` after `folder`, or undefined if the path lies elsewhere. */
function pathBelow(folder: string, path: string): string | undefined {
  const rest = posix.relative(folder, path);
  return rest.split('/')[0] === '..' ? undefined : rest;
}

/**
 * Returns the project's path for a path in the container. A file that exists is preferred. One that does not may be made by a build, unless its mount is the
 * whole root.
 */
export function hostPathOf(path: string, mounts: readonly Mount[], files: Files): string | undefined {
  const candidates = mounts.toReversed().flatMap(({ inContainer, onHost }) => {
    const rest = pathBelow(inContainer, path);
    return rest === undefined ? [] : { path: join(onHost, rest), isOfRoot: inContainer === '/' };
  });
  return (candidates.find((each) => files.exists(each.path)) ?? candidates.find((each) => !each.isOfRoot))?.path;
}

/** Returns the project's files in a folder of the container, in the order of their names there. */
export function filesIn(folder: string, mounts: readonly Mount[], files: Files): readonly Mount[] {
  const ofFolder = hostPathOf(folder, mounts, files);
  const mounted = mounts.filter(({ inContainer }) => posix.dirname(inContainer) === folder);
  const names = new Set([
    ...((ofFolder && files.names(ofFolder)) || []),
    ...mounted.map(({ inContainer }) => posix.basename(inContainer)),
  ]);
  return [...names].sort().flatMap((name) => {
    const inContainer = posix.join(folder, name);
    const onHost = hostPathOf(inContainer, mounts, files);
    return onHost === undefined ? [] : { inContainer, onHost };
  });
}
