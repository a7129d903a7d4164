/** Implements what `npm run bench` and `npm run generate` share: the first argument chooses a command, which gets the other arguments. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const USAGE_ERROR = 64;

/** Runs one of these shell commands in the repository's root, and returns its exit code. An unknown name is refused. */
export function runNamedCommand(
  script: string,
  commands: ReadonlyMap<string, string>,
  argv: readonly string[],
): number {
  const [name, ...args] = argv;
  const command = commands.get(name ?? '');
  if (command === undefined) {
    const problem = name === undefined ? 'A name is missing.' : `"${name}" is not known.`;
    const names = [...commands.keys()].sort().map((each) => `  ${each}\n`);
    process.stderr.write(`${problem} Run \`npm run ${script} -- NAME\` with one of these:\n${names.join('')}`);
    return USAGE_ERROR;
  }
  const { status, error } = spawnSync('sh', ['-c', `${command} "$@"`, script, ...args], {
    cwd: ROOT,
    stdio: 'inherit',
  });
  if (error !== undefined) throw error;
  const wasKilled = status === null;
  return wasKilled ? 1 : status;
}
