/**
 * Turns a Compose file into the text of a first effects file, for `../compose.ts`. It merges the project's files and fills in their variables, makes a
 * container of each service, turns the containers into services of the draft, and replaces the secrets. The draft has no actions yet, so it ends with a comment
 * on the next step.
 */
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import type * as Yaml from 'yaml';
import { FORMAT } from '../../../../conformance/harness/effects-file/schema.ts';
import { valueAtJsonPointer } from '../../../../conformance/io/values.ts';
import { readDocument, readerFromSchema } from '../../../../model/files/document.ts';
import { mapParsed, type Parsed, parsed, refused } from '../../../../model/input.ts';
import type { JsonValue } from '../../../../model/json/canonical-json.ts';
import { containerOf } from './container.ts';
import { keptServicesOf } from './left-out.ts';
import { withoutSecrets } from './logins.ts';
import {
  filesOfProject,
  inclusionsOf,
  type MergeComposeFiles,
  partsFromOtherFiles,
  withoutFilledValues,
} from './merging.ts';
import type { Files, Project } from './project.ts';
import { VariableReferences } from './references.ts';
import { type ComposeFile, composeSchema } from './schema.ts';
import { type LooksSecret, Secrets } from './secrets.ts';
import { servicesOf } from './services.ts';
import { ProjectVariables } from './variables.ts';

export interface ComposeInput {
  readonly bytes: Uint8Array;
  /** The absolute path of the Compose file. */
  readonly path: string;
  /** The folder in which the draft is saved. */
  readonly here: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly looksSecret: LooksSecret;
}

const NEXT_STEP = `
# Next, add the request that begins a transaction, and run: finality test effects FILE
# That prints the calls between the services, and says which check to write.
# actions:
#   buy: { call: "POST /orders/{order}", body: { item: book } }
`;

const readCompose = <Value>(bytes: Uint8Array, read: (document: JsonValue) => Parsed<Value>): Parsed<Value> =>
  readDocument(bytes, { name: 'Compose file', formats: /Compose/, namesLines: true, isForeign: true, read });

/** Returns the whole project as one file, with its variables filled in. */
function wholeFile(
  { bytes, path }: ComposeInput,
  project: Project,
  variables: ProjectVariables,
  merge: MergeComposeFiles,
): Parsed<ComposeFile> {
  const paths = filesOfProject(path, variables.lookup, project);
  const read = (document: unknown) => readerFromSchema(composeSchema)(variables.interpolated(document) as JsonValue);
  const own = readCompose(bytes, parsed);
  if (!own.ok) return own;
  const parts = partsFromOtherFiles(own.value, path, paths);
  if (parts.length === 0) return readCompose(bytes, read);

  const merged = merge(paths);
  if ('text' in merged) {
    const inclusions = inclusionsOf(paths, project);
    variables.include(inclusions.envFilesByService);
    /** The lines of the merged text are not those of any file. */
    const document = readCompose(Buffer.from(merged.text), parsed);
    return document.ok ? read(withoutFilledValues(document.value, variables.namesInFiles, inclusions)) : document;
  }
  const [reason, remedy] = [`These were not followed: ${parts.join(', ')}.`, `${merged.whyNot}, and draft again.`];
  project.guess(`${reason} ${remedy}`);
  return valueAtJsonPointer(own.value, '/services') === undefined
    ? refused('', reason, remedy)
    : readCompose(bytes, read);
}

export function draftFromCompose(input: ComposeInput, disk: Files, merge: MergeComposeFiles): Parsed<string> {
  const texts = new Map<string, string | undefined>();
  const files: Files = { ...disk, text: (path) => texts.getOrInsertComputed(path, disk.text) };
  const guessed = new Set<string>();
  const project: Project = { files, folder: dirname(input.path), here: input.here, guess: (line) => guessed.add(line) };
  const secrets = new Secrets(input.looksSecret);
  const variables = new ProjectVariables(project, secrets, input.environment);

  return mapParsed(wholeFile(input, project, variables, merge), (compose) => {
    const profiles = variables.lookup('COMPOSE_PROFILES')?.split(/\s*,\s*/) ?? [];
    const all = Object.values(compose.services);
    const containers = keptServicesOf(compose, profiles, project).map(([name, service]) =>
      containerOf(name, service, variables.environmentOf(name, service), all, project),
    );
    const drafted = servicesOf(containers, project);
    const committed = [...texts].flatMap(([path, text]) => (variables.paths.has(path) ? [] : (text ?? [])));
    const references = new VariableReferences(
      variables.visibleValues,
      [Buffer.from(input.bytes), ...committed].join('\n'),
      secrets,
    );
    const { services, passEnv } = withoutSecrets(references.inServices(drafted), containers, secrets, project);
    project.guess('No image is built. Install the dependencies of each service, so that its "run" works in its "cwd".');
    return yamlOf({
      format: FORMAT,
      version: 3,
      guessed: [...guessed].map((line) => secrets.withTokensReplaced(references.inLine(line), () => '***')),
      passEnv: passEnv.length > 0 ? passEnv : undefined,
      services,
    });
  });
}

function yamlOf(draft: object): string {
  const yaml: typeof Yaml = createRequire(import.meta.url)('yaml');
  return yaml.stringify(draft, { lineWidth: 0, aliasDuplicateObjects: false }) + NEXT_STEP;
}
