/**
 * Makes a `Container` of each service, for `draft.ts`. A container is the service as Docker would start it: what the Compose file says, on top of what its
 * Dockerfile says. For example, `command` in the Compose file replaces the Dockerfile's CMD.
 */
import { posix, relative, resolve } from 'node:path';
import { type Stage, stageIn } from './dockerfile.ts';
import { type ImageSort, imageSortOf } from './images.ts';
import { copiesOf, type Mount, volumesOf } from './mounts.ts';
import type { Project, Variables } from './project.ts';
import { type ComposeService, nameValuePairsOf } from './schema.ts';
import { commandWordsOf } from './words.ts';

export interface Container {
  readonly name: string;
  /** Its further host names, which `withHostNames` in `hosts.ts` adds. */
  readonly aliases: readonly string[];
  readonly written: ComposeService;
  /** The image that it runs, or that its own is built on. */
  readonly image: string;
  readonly sort: ImageSort;
  /** The folder of its build. */
  readonly context: string | undefined;
  /** Its entrypoint, and then its command. */
  readonly words: readonly string[];
  readonly workdir: string;
  readonly env: Variables;
  readonly mounts: readonly Mount[];
  /** The ports under EXPOSE. */
  readonly exposed: readonly string[];
}

type Build = Exclude<ComposeService['build'], string | null | undefined>;

/** `all` has all services of the file, since one may run the image that another builds. */
export function containerOf(
  name: string,
  written: ComposeService,
  env: Variables,
  all: readonly ComposeService[],
  project: Project,
): Container {
  const builder = written.build ? written : all.find(({ image, build }) => build && image && image === written.image);
  const build = typeof builder?.build === 'string' ? { context: builder.build } : (builder?.build ?? undefined);
  const isRemote = /:\/\/|^git@/.test(build?.context ?? '');
  if (isRemote) project.guess(`${name}: it is built from another repository. Check that out, and name it as "cwd".`);
  const context = build && !isRemote ? resolve(project.folder, build.context ?? '.') : undefined;
  const stage = build && context ? stageOf(name, build, context, project) : undefined;
  const image = stage?.image ?? (build ? '' : (written.image ?? ''));
  /** An entrypoint in the Compose file also removes the command of the image. */
  const command = written.command ?? (written.entrypoint == null ? stage?.command : undefined);
  const entrypoint = written.entrypoint ?? stage?.entrypoint;
  const copies = stage && context ? copiesOf(stage, context, project.files) : [];
  return {
    name,
    aliases: [],
    written,
    image,
    sort: imageSortOf(image),
    context,
    words: [...commandWordsOf(entrypoint ?? []), ...commandWordsOf(command ?? [])],
    workdir: posix.resolve('/', written.working_dir ?? stage?.workdir ?? '/'),
    env: { ...stage?.env, ...env },
    mounts: [...copies, ...volumesOf(written, project.folder)],
    exposed: stage?.exposed ?? [],
  };
}

function stageOf(name: string, build: Build, context: string, { files, folder, guess }: Project): Stage | undefined {
  const path = resolve(context, build.dockerfile ?? 'Dockerfile');
  const text = build.dockerfile_inline ?? files.text(path);
  const given = nameValuePairsOf(build.args).flatMap(([each, value]) =>
    value === undefined ? [] : [[each, value] as const],
  );
  const stage = text === undefined ? undefined : stageIn(text, build.target || undefined, Object.fromEntries(given));
  const why = text === undefined ? 'cannot be read' : `has no stage ${build.target ?? 'that begins with FROM'}`;
  if (stage === undefined) guess(`${name}: ${relative(folder, path)} ${why}. Check "run", "cwd" and "port".`);
  return stage;
}

/** Whether the container waits for the other one, or is linked to it. */
export function dependsOn({ written: { depends_on: dependencies, links } }: Container, other: Container): boolean {
  const awaited = Array.isArray(dependencies) ? dependencies : Object.keys(dependencies ?? {});
  const names = [...awaited, ...(links ?? []).map((link) => link.replace(/:.*/, ''))];
  return names.some((name) => name === other.name || other.aliases.includes(name));
}
