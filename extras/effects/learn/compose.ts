/**
 * The entry of `finality learn compose.yml`. It gives the pure code in `compose/` access to the disk, and to Docker Compose for merging a project of several
 * files. It starts no service.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { devNull } from 'node:os';
import { basename } from 'node:path';
import { isObject, parseUntrustedJson, valueAtJsonPointer } from '../../../conformance/io/values.ts';
import { decodeTextFile } from '../../../model/files/encoding.ts';
import { LIMITS, type Parsed } from '../../../model/input.ts';
import { type ComposeInput, draftFromCompose } from './compose/draft.ts';
import type { MergeComposeFiles } from './compose/merging.ts';
import type { Files } from './compose/project.ts';

/** A file that is missing and one that cannot be read get the same line under `guessed`. */
function unlessUnreadable<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

function textAt(path: string): string | undefined {
  const stats = statSync(path);
  if (!stats.isFile() || stats.size > LIMITS.documentBytes) return undefined;
  const text = decodeTextFile(readFileSync(path), LIMITS.documentBytes);
  return text.ok ? text.value : undefined;
}

const ON_DISK: Files = {
  text: (path) => unlessUnreadable(() => textAt(path)),
  names: (path) => unlessUnreadable(() => readdirSync(path).sort()),
  exists: existsSync,
};

const COMPOSE_COMMANDS = [['docker', 'compose'], ['docker-compose']];
/** With these options, Compose needs no engine, and copies no `env_file`. A version that is too old to promise that refuses them. */
const ONLY_MERGE = ['interpolate', 'env-resolution', 'path-resolution', 'normalize', 'consistency'].map(
  (step) => `--no-${step}`,
);
const MERGE_MS = 30_000;

/** Runs `docker compose config`. An error of Compose may quote a secret, so it is not passed on. */
const mergeByCompose: MergeComposeFiles = (paths) => {
  const { PATH, HOME, DOCKER_CONFIG } = process.env;
  const offline = { COMPOSE_EXPERIMENTAL_GIT_REMOTE: 'false', COMPOSE_EXPERIMENTAL_OCI_REMOTE: 'false' };
  const env = { PATH, HOME, DOCKER_CONFIG, ...offline };
  const options = { env, timeout: MERGE_MS, encoding: 'utf8' } as const;
  for (const [program = '', ...words] of COMPOSE_COMMANDS) {
    const compose = (...rest: string[]) => spawnSync(program, [...words, ...rest], options);
    if (!compose('config', '--help').stdout?.includes('--no-env-resolution')) continue;
    const files = paths.flatMap((path) => ['--file', path]);
    const { status, stdout } = compose(
      ...files,
      '--project-name',
      'draft',
      '--env-file',
      devNull,
      'config',
      ...ONLY_MERGE,
    );
    if (status === 0) return { text: stdout };
    return {
      whyNot:
        'Compose could not merge the files offline. Correct what "docker compose config --no-interpolate" reports',
    };
  }
  return { whyNot: 'Install a recent Docker Compose, which needs no engine for this' };
};

/** Recognizes a Compose file by its text or its name, without parsing YAML, so that a damaged one gets the errors of a Compose file. */
export function isComposeFile(path: string, bytes: Uint8Array): boolean {
  const decoded = decodeTextFile(bytes, LIMITS.yamlBytes);
  const text = decoded.ok ? decoded.value : '';
  if (/^["']?(?:openapi|swagger)["']?\s*:/m.test(text)) return false;
  const hasServices = /^ *["']?services["']?\s*:/m.test(text) && /\b(?:image|build|extends)["']?\s*:/.test(text);
  const json = parseUntrustedJson(text);
  if (json !== undefined) return isObject(valueAtJsonPointer(json, '/services'));
  return hasServices || /^include\s*:/m.test(text) || /compose.*\.ya?ml$/i.test(basename(path));
}

export const learnCompose = (input: ComposeInput): Parsed<string> => draftFromCompose(input, ON_DISK, mergeByCompose);
