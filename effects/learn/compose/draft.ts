/** From a Compose file to the text of a draft. */
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';
import type * as Yaml from 'yaml';
import { bySchema, readDocument } from '../../../model/files/document.ts';
import { mapped, type Parsed } from '../../../model/input.ts';
import type { JsonValue } from '../../../model/json/canonical-json.ts';
import { FORMAT } from '../../file/schema.ts';
import { containerOf } from './container.ts';
import { keptServicesOf } from './left-out.ts';
import { withoutSecrets } from './logins.ts';
import type { Files, Project } from './project.ts';
import { composeSchema } from './schema.ts';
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

export function draftFromCompose(input: ComposeInput, files: Files): Parsed<string> {
  const guessed = new Set<string>();
  const project: Project = { files, folder: dirname(input.path), here: input.here, guess: (line) => guessed.add(line) };
  const secrets = new Secrets(input.looksSecret);
  const variables = new ProjectVariables(project, secrets, input.environment);
  const read = (document: JsonValue) => bySchema(composeSchema)(variables.interpolated(document) as JsonValue);
  const file = readDocument(input.bytes, { name: 'Compose file', formats: /Compose/, namesLines: true, read });

  return mapped(file, (compose) => {
    const override = basename(input.path).replace(/\.(ya?ml)$/, '.override.$1');
    if (override !== basename(input.path) && files.exists(join(project.folder, override)))
      project.guess(`${override} was not read. Add what it changes, such as ports.`);
    const all = Object.values(compose.services);
    const containers = keptServicesOf(compose, project).map(([name, service]) =>
      containerOf(name, service, variables.environmentOf(name, service), all, project),
    );
    const { services, passEnv } = withoutSecrets(servicesOf(containers, project), containers, secrets, project);
    project.guess('No image is built. Install the dependencies of each service, so that its "run" works in its "cwd".');
    return yamlOf({
      format: FORMAT,
      version: 3,
      guessed: [...guessed].map((line) => secrets.replaced(line, () => '***')),
      passEnv: passEnv.length > 0 ? passEnv : undefined,
      services,
    });
  });
}

function yamlOf(draft: object): string {
  const yaml: typeof Yaml = createRequire(import.meta.url)('yaml');
  return yaml.stringify(draft, { lineWidth: 0, aliasDuplicateObjects: false }) + NEXT_STEP;
}
