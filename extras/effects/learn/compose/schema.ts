/** The fields of a Compose file from which a draft is made, after interpolation. Other fields pass, and the draft lists them. */
import * as z from 'zod';

/** A union of Zod says only "invalid input", so each gets its own message. */
const either = <const Options extends readonly z.ZodType[]>(options: Options, expected: string) =>
  z.union(options, { error: `Expected ${expected}` });

const scalar = z.union([z.string(), z.number(), z.boolean()]);
const strings = z.array(z.string());
const command = either([z.string(), z.array(scalar)], 'a command, as a string or a list of words').nullish();
const pairs = either(
  [strings, z.record(z.string(), scalar.nullable())],
  'a mapping of names to values, or a list of NAME=VALUE',
).nullish();
const count = either([z.int().min(0), z.string().regex(/^\d*$/)], 'a whole number').nullish();
const portText = either([z.string(), z.number()], 'a port');

const build = z.looseObject({
  context: z.string().optional(),
  dockerfile: z.string().optional(),
  dockerfile_inline: z.string().optional(),
  target: z.string().optional(),
  args: pairs,
});
const port = either(
  [portText, z.looseObject({ target: portText, published: portText.optional(), protocol: z.string().optional() })],
  'a port such as "8000:80", or a mapping with "target"',
);
const volume = either(
  [z.string(), z.looseObject({ type: z.string().optional(), source: z.string().optional(), target: z.string() })],
  'a volume such as "./app:/app", or a mapping with "target"',
);
const envFile = z.union([
  z.string(),
  z.looseObject({ path: z.string(), required: scalar.optional(), format: z.string().optional() }),
]);
const dependencies = z.record(z.string(), z.looseObject({ condition: z.string().optional() }).nullable());
const networks = z.record(z.string(), z.looseObject({ aliases: strings.optional() }).nullable());

export const serviceSchema = z.looseObject({
  image: z.string().nullish(),
  build: either([z.string(), build], 'a folder, or a mapping with "context"').nullish(),
  command,
  entrypoint: command,
  working_dir: z.string().nullish(),
  ports: z.array(port).nullish(),
  expose: z.array(portText).nullish(),
  environment: pairs,
  env_file: either([z.string(), z.array(envFile)], 'a path, or a list of paths').nullish(),
  volumes: z.array(volume).nullish(),
  deploy: z.looseObject({ replicas: count }).nullish(),
  scale: count,
  depends_on: either([strings, dependencies], 'a list or a mapping of services').nullish(),
  container_name: z.string().nullish(),
  hostname: z.string().nullish(),
  links: strings.nullish(),
  networks: either([strings, networks], 'a list or a mapping of networks').nullish(),
  healthcheck: z.looseObject({ test: command, disable: scalar.optional() }).nullish(),
  profiles: strings.nullish(),
});

export const composeSchema = z.looseObject({
  services: z.record(z.string(), serviceSchema).refine((services) => Object.keys(services).length > 0, {
    message: 'The file has no service',
    params: { remedy: 'Give the Compose file that defines the services.' },
  }),
});

export type ComposeService = z.infer<typeof serviceSchema>;
export type EnvFileField = Exclude<z.infer<typeof envFile>, string>;
export type ComposeFile = z.infer<typeof composeSchema>;

/** Compose takes variables as a mapping or as a list. A name without a value has `undefined`. */
export function nameValuePairsOf(written: z.infer<typeof pairs>): readonly (readonly [string, string | undefined])[] {
  if (!Array.isArray(written)) return Object.entries(written ?? {}).map(([name, value]) => [name, value?.toString()]);
  return written.map((pair) => {
    const [name = '', value] = pair.split(/=(.*)/s);
    return [name.trim(), value];
  });
}
