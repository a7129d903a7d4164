/**
 * A project may be spread over several files, by `include`, `extends`, an override file or COMPOSE_FILE. Compose itself merges them.
 * It is told to leave all variables as they are, so that `variables.ts` still sees where each secret goes.
 */
import { basename, delimiter, dirname, join, relative, resolve } from 'node:path';
import { isObject, valueAtJsonPointer } from '../../../../conformance/io/values.ts';
import { parseYaml } from '../../../../model/files/yaml.ts';
import type { Lookup } from './interpolation.ts';
import type { Project } from './project.ts';
import { nameValuePairsOf, serviceSchema } from './schema.ts';

/** Returns the text of one file that says what these say together, or why there is none. */
export type MergeComposeFiles = (paths: readonly string[]) => { readonly text: string } | { readonly whyNot: string };

const USUAL_NAME = /^(?:docker-)?compose\.ya?ml$/;
const OVERRIDE_FILES = ['compose', 'docker-compose'].flatMap((stem) => [
  `${stem}.override.yml`,
  `${stem}.override.yaml`,
]);

/** Returns the files that `docker compose up` reads, in their order. */
export function filesOfProject(path: string, lookup: Lookup, { files, folder }: Project): readonly string[] {
  const listed = lookup('COMPOSE_FILE')?.split(lookup('COMPOSE_PATH_SEPARATOR') ?? delimiter) ?? [];
  const paths = listed.map((each) => resolve(folder, each));
  if (paths.includes(path)) return paths;
  const override = OVERRIDE_FILES.map((name) => join(folder, name)).find((each) => files.exists(each));
  return override !== undefined && USUAL_NAME.test(basename(path)) ? [path, override] : [path];
}

const servicesIn = (document: unknown): readonly (readonly [string, unknown])[] =>
  Object.entries(Object(valueAtJsonPointer(document, '/services')));

/** Names what the document at `path` takes from other files. If the list is empty, no merge is needed. */
export function partsFromOtherFiles(document: unknown, path: string, paths: readonly string[]): readonly string[] {
  const extending = servicesIn(document).filter(([, service]) => isObject(service) && 'extends' in service);
  return [
    ...paths.filter((each) => each !== path).map((each) => relative(dirname(path), each)),
    ...(valueAtJsonPointer(document, '/include') === undefined ? [] : ['"include"']),
    ...extending.map(([name]) => `"extends" of ${name}`),
  ];
}

export interface Inclusions {
  /** An included project has variables of its own, which the merged file does not mention. An earlier file outranks a later one. */
  readonly envFilesByService: ReadonlyMap<string, readonly string[]>;
  /** The lines of all Compose files that were read. */
  readonly lines: readonly string[];
}

export function inclusionsOf(paths: readonly string[], { files, folder }: Project): Inclusions {
  const byService = new Map<string, readonly string[]>();
  const visited = new Set<string>();
  const visit = (path: string, base: string, envFiles: readonly string[]): void => {
    const yaml = parseYaml(files.text(path) ?? '', { isForeign: true });
    if (!yaml.ok || visited.has(path)) return;
    visited.add(path);
    const document = yaml.value.value;
    const pathsIn = (field: unknown) => [field ?? []].flat().map((each) => resolve(base, String(each)));
    for (const [name] of servicesIn(document)) if (!byService.get(name)?.length) byService.set(name, envFiles);
    for (const written of [valueAtJsonPointer(document, '/include') ?? []].flat()) {
      const entry = isObject(written) ? written : { path: written };
      const included = pathsIn(entry.path);
      const [home = dirname(included[0] ?? path)] = pathsIn(entry.project_directory);
      const own = pathsIn(entry.env_file ?? join(home, '.env')).toReversed();
      for (const each of included) visit(each, home, [...envFiles, ...own]);
    }
  };
  for (const path of paths) visit(path, folder, []);
  return { envFilesByService: byService, lines: [...visited].flatMap((path) => files.text(path)?.split('\n') ?? []) };
}

/**
 * In an included project, Compose does fill in a name that stands alone under `environment`. This takes those values out again: they
 * are of one of these `variables`, and no Compose file spells them out.
 */
export function withoutFilledValues(
  merged: unknown,
  variables: ReadonlySet<string>,
  { envFilesByService, lines }: Inclusions,
): unknown {
  const assignmentsOf = (name: string) =>
    lines.filter((line) => ['=', ':', '":'].some((sign) => line.includes(name + sign)));
  const isFilled = (name: string, value: string) =>
    variables.has(name) && !assignmentsOf(name).some((line) => line.includes(value));
  const services = servicesIn(merged).map(([serviceName, service]) => {
    const written = serviceSchema.shape.environment.safeParse(valueAtJsonPointer(service, '/environment'));
    if (!written.success || envFilesByService.get(serviceName)?.length === 0) return [serviceName, service];
    const pairs = nameValuePairsOf(written.data).map(([name, value]) => [
      name,
      value === undefined || isFilled(name, value) ? null : value,
    ]);
    return [serviceName, { ...Object(service), environment: Object.fromEntries(pairs) }];
  });
  return { ...Object(merged), services: Object.fromEntries(services) };
}
