/** Collects the secrets of one run, whatever its role: from its target, its options, its file and the environment. */
import { isObject } from '../conformance/io/values.ts';
import { createSecretHider, type SecretHider, type Variable } from './secrets.ts';

export interface SecretSources {
  /** Targets, commands and URLs of the command line or of the options. */
  readonly given?: readonly string[];
  /** `Name: value`. Each value counts as a secret. */
  readonly headers?: readonly string[] | undefined;
  /** An effects file or a system file as it is written, or options that have the same fields. */
  readonly described?: unknown;
}

/** These fields hold a command or a URL, at any depth of a file. */
const COMMAND_FIELD = /^(run|setup|client|recover|worker|sandbox|probe|url|upstream)$/;
/** These fields hold the user's own data, in which a name such as `run` or `password` means nothing. */
const DATA_FIELD = /^(body|form|act|altered|where)$/;
const CREDENTIAL_HEADER = /auth|key|token|secret|cookie|signature/i;

type Field = readonly [name: string, value: unknown];

/** Every field at any depth. A service or an action may have the name of a data field, so the names of entries are not judged. */
function fieldsIn(value: unknown, hasNamedEntries = false): readonly Field[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, inner]): readonly Field[] => {
    if (hasNamedEntries) return fieldsIn(inner);
    if (DATA_FIELD.test(name)) return [];
    return [[name, inner], ...fieldsIn(inner, /^(services|actions|effects|books|sinks|stores)$/.test(name))];
  });
}

const pairsIn = (value: unknown): readonly (readonly [string, string])[] =>
  Object.entries(isObject(value) ? value : {}).map(([name, each]) => [name, String(each)]);

/** The variables that a field hands to a program, or from which the harness reads a login. */
function variablesIn([name, value]: Field): readonly Variable[] {
  const inherited = (variable: string): Variable => [variable, process.env[variable]];
  if (name === 'env') return pairsIn(value);
  if (name === 'passEnv' && Array.isArray(value)) return value.map(inherited);
  if (typeof value !== 'string') return [];
  if (name === 'server' && value.startsWith('env:')) return [inherited(value.slice('env:'.length))];
  return name === 'password' || name === 'secret' ? [[name, value]] : [];
}

export function secretHiderForRun({ given = [], headers = [], described }: SecretSources): SecretHider {
  const fields = fieldsIn(described);
  const commands = fields.flatMap(([name, value]) =>
    COMMAND_FIELD.test(name) && typeof value === 'string' ? value : [],
  );
  const headersOfFile = fields
    .flatMap(([name, value]) => (name === 'headers' ? pairsIn(value) : []))
    .filter(([name]) => CREDENTIAL_HEADER.test(name))
    .map((header) => header.join(': '));
  return createSecretHider(
    [...given, ...commands],
    process.env,
    [...headers, ...headersOfFile],
    fields.flatMap(variablesIn),
  );
}
