/**
 * `finality learn`: watches a program or reads a recording or a Compose file, and prints a first version of its effects file. That version is called a
 * *draft* here, and is unrelated to `--draft`. Its field `guessed` lists what the user must check. A *contained* program runs in a network namespace.
 */

import { realpathSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { Command } from 'commander';
import { withProgressAndInterrupt } from '../../../bin/output/attended.ts';
import { print, printToStderr } from '../../../bin/output/terminal.ts';
import type { EffectsFile, WrittenOwnService } from '../../../conformance/harness/effects-file/system-schema.ts';
import { LIMITS, type Parsed, parsed } from '../../../model/input.ts';
import { EXIT } from '../../../runs/exit.ts';
import { isDocumentName, pathForMessage, readBytes } from '../../../runs/files.ts';
import { badInput, orThrow, usageError } from '../../../runs/input-error.ts';
import { documentKindOf } from '../../../runs/inputs/document-file.ts';
import { integerFrom } from '../../../runs/inputs/documents.ts';
import { createSecretHider } from '../../../runs/secrets.ts';
import { isComposeFile, learnCompose } from '../learn/compose.ts';
import { learnScript } from '../learn/script.ts';
import { learnServer } from '../learn/server.ts';
import { recordingIn } from '../learn/source.ts';
import { type Containment, decideContainment, specFrom } from '../library/test-effects.ts';

interface LearnOptions extends Containment {
  readonly serve?: string;
  readonly port?: string;
  readonly host?: string;
  readonly webhook?: string;
  readonly url?: readonly string[];
  readonly env?: readonly string[];
  readonly passEnv?: readonly string[];
  readonly allow?: readonly string[];
  readonly upstream?: readonly string[];
}

export function learnCommand(): Command {
  return new Command('learn')
    .usage('[options] -- <command...>  |  <file> [options]')
    .argument(
      '<command...>',
      "a program that calls services and exits, or the server's client; or a HAR, OpenAPI or Compose file",
    )
    .option('--serve <command>', 'the command of a server. The client finds it at the URL in BASE_URL')
    .option('--port <port>', 'the variable from which the server takes its port, or a fixed number (default: PORT)')
    .option('--host <host>', 'of a HAR file: the host[:port] of the server (default: the one that got most writes)')
    .option('--webhook <path>', 'the path at which the server takes webhooks (default: the usual ones are tried)')
    .option('--url <variables...>', 'variables that get the base URL of a service; host names need none')
    .option('--env <settings...>', 'NAME=VALUE for its environment, which is otherwise clean')
    .option('--pass-env <variables...>', 'variables that it inherits')
    .option('--allow <ports...>', 'loopback ports and Unix sockets that it may reach, such as its database')
    .option('--upstream <pairs...>', 'VARIABLE=URL or HOST=URL: a sandbox that answers in place of the mock')
    .option('--contain', 'run it in a network namespace (default: where the machine allows it)')
    .option('--no-contain', 'run it on the network of this machine; needs --yes-sandbox')
    .option('--yes-sandbox', 'says that nothing which it can reach is a production system')
    .addHelpText(
      'after',
      `
The program is run several times against a mock: without faults, then with each call declined once, which shows its undos.
Nothing is forwarded without --upstream. The draft goes to standard output; its field "guessed" lists what to check.
{order} and {dir} are filled in. Given an effects file with a "client", it prints the requests that the harness derives.
From a Compose file it drafts the services, as YAML, and starts none. Compose, if it is installed, merges a project's files.

Exit codes: 0 drafted; 3 the program or its client could not be used; 64 usage; 65 a bad file; 130 interrupted.

Examples:
  finality learn --url SEATS_URL -- node checkout.js --order {order} > shop.effects.json
  finality learn --serve 'node server.js' --url BANK_URL -- node --test > shop.effects.json
  finality learn order.har --serve 'node server.js' --url BANK_URL > shop.effects.json
  finality learn compose.yml > shop.effects.yaml
  finality test effects shop.effects.json`,
    )
    .action(learn);
}

function pairsOf(option: string, texts: readonly string[] = [], value = /./): Record<string, string> {
  const pairs = texts.map((text) => text.split(/=(.*)/s) as [string, string?]);
  if (
    pairs.some(
      ([name, given]) => !/^[\w.-]+$/.test(name) || given === undefined || (given !== '' && !value.test(given)),
    )
  )
    throw usageError(`${option} takes ${option === '--env' ? 'NAME=VALUE' : 'NAME=http://HOST:PORT'}`);
  return Object.fromEntries(pairs.map(([name, given = '']) => [name, given]));
}

const inputFileIn = ([word = '', ...rest]: readonly string[]): string | undefined =>
  rest.length === 0 && (isDocumentName(word) || /\.har$/i.test(word)) ? word : undefined;

function serverOf({ serve: run, port }: LearnOptions): WrittenOwnService | undefined {
  if (run === undefined && port !== undefined) throw usageError('--port needs --serve');
  if (run === undefined || (port === undefined && run.includes('{port}')))
    return run === undefined ? undefined : { run };
  const variable = /^(?:env:)?([A-Za-z_]\w*)$/.exec(port ?? 'PORT')?.[1];
  return { run, port: variable === undefined ? integerFrom('--port', port ?? '', 1, 65_535) : `env:${variable}` };
}

async function draftEffectsFile(
  command: readonly string[],
  options: LearnOptions,
  signal: AbortSignal | undefined,
): Promise<Parsed<EffectsFile>> {
  const [file, serve] = [inputFileIn(command), serverOf(options)];
  const unused = (names: readonly (keyof LearnOptions)[], why: string) => {
    const name = names.find((each) => options[each] !== undefined)?.replace('passEnv', 'pass-env');
    if (name !== undefined) throw usageError(`--${name} would do nothing ${why}`);
  };
  if (file !== undefined && documentKindOf(file) === 'effects') {
    unused(['serve', 'host', 'webhook', 'url', 'env', 'passEnv', 'allow', 'upstream'], 'beside an effects file');
    /** `written` is the file's content, with the requests that the harness has derived from its `client`. */
    const { client, written } = await specFrom(file, { ...options, ...(signal && { signal }) });
    if (client !== undefined) return parsed(written);
    throw badInput(`${file} is an effects file already`, 'Give it to finality test effects.');
  }
  if (file === undefined) unused(['host'], 'without a HAR file');
  else if (serve === undefined) unused(['url', 'upstream'], 'without --serve');
  if (serve === undefined) unused(['webhook'], 'without --serve');
  if (options.webhook !== undefined && !/^\/\S*$/.test(options.webhook))
    throw usageError('--webhook takes a path, such as /hooks/stripe');
  const bytes = file === undefined ? undefined : orThrow(pathForMessage(file), readBytes(file, LIMITS.failureBytes));
  const recording = bytes && orThrow(pathForMessage(file ?? ''), recordingIn(bytes, options.host));
  const upstreams = pairsOf('--upstream', options.upstream, /^https?:\/\/[^\s/@]+(\/\S*)?$/);
  const services = Object.entries(upstreams).map(([name, upstream]) => ({ name, upstream }));
  const given = {
    command,
    signal,
    here: process.cwd(),
    variables: options.url ?? [],
    upstreams,
    env: pairsOf('--env', options.env),
    passEnv: [...(options.passEnv ?? [])],
    allow: (options.allow ?? []).map((each) => (each.startsWith('/') ? each : integerFrom('--allow', each, 1, 65_535))),
    isContained: (file === undefined || serve !== undefined) && decideContainment(options, { services }),
  };
  return (file ?? serve) === undefined
    ? learnScript(given)
    : learnServer({ ...given, serve, recording, webhook: options.webhook });
}

/** The folder of the document to which standard output is redirected, where the system tells it, and else the current one. */
function folderOfDraft(): string {
  try {
    const path = realpathSync('/dev/stdout');
    return isDocumentName(path) ? dirname(path) : process.cwd();
  } catch {
    return process.cwd();
  }
}

function learnFromCompose(file: string, bytes: Uint8Array, options: LearnOptions): void {
  const [option] = Object.keys(options).map((name) => name.replace(/[A-Z]/g, '-$&').toLowerCase());
  if (option !== undefined) throw usageError(`--${option} would do nothing beside a Compose file`);
  /** `createSecretHider` returns a function that masks secrets, so a value is a secret if that function changes it. */
  const looksSecret = (name: string, value: string) => createSecretHider([], {}, [], [[name, value]])(value) !== value;
  const here = folderOfDraft();
  const draft = learnCompose({ bytes, path: resolve(file), here, environment: process.env, looksSecret });
  print(orThrow(pathForMessage(file), draft).trimEnd());
  printToStderr(`The paths in the draft are right for a file in ${here}.`);
  printToStderr('Check each line under "guessed" and delete it, and add an action; then: finality test effects FILE');
}

async function learn(command: readonly string[], options: LearnOptions): Promise<void> {
  const file = inputFileIn(command);
  if (file !== undefined && documentKindOf(file) !== 'effects') {
    const bytes = orThrow(pathForMessage(file), readBytes(file, LIMITS.failureBytes));
    if (isComposeFile(file, bytes)) return learnFromCompose(file, bytes, options);
  }
  const draft = await withProgressAndInterrupt(async ({ signal, onStart }) => {
    onStart?.();
    const learnedDraft = await draftEffectsFile(command, options, signal);
    const conceal = createSecretHider(
      process.argv.slice(2),
      process.env,
      [],
      Object.entries(pairsOf('--env', options.env)),
    );
    return signal?.aborted === true
      ? undefined
      : orThrow('', learnedDraft.ok ? learnedDraft : conceal(learnedDraft), EXIT.targetUnusable);
  });
  if (draft === undefined) {
    process.exitCode = EXIT.interrupted;
    return;
  }
  print(JSON.stringify(withoutSecrets(draft), null, 2));
  printToStderr('Check each line under "guessed" and delete it; then: finality test effects FILE');
}

/** A draft is committed, so a variable that holds a secret moves to `passEnv`, and a command loses its secrets. */
function withoutSecrets({ env = {}, passEnv = [], ...draft }: EffectsFile): EffectsFile {
  const variables = Object.entries(env);
  /** What the harness fills in is no secret of the user's. */
  const own = variables.map(([name, value]): [string, string] => [name, value.replace(/\{database\.\w+\}/g, '')]);
  const conceal = createSecretHider(process.argv.slice(2), process.env, [], own);
  const secret = own
    .filter(([name, value]) => name.startsWith('CLIENT_') || conceal(value) !== value)
    .map(([name]) => name);
  const plain = variables.filter(([name]) => !secret.includes(name));
  const inherited = [...new Set([...passEnv, ...secret])];
  const services = Object.fromEntries(
    Object.entries(draft.services).map(([name, service]) => [
      name,
      'run' in service && service.run !== undefined ? { ...service, run: conceal.command(service.run) } : service,
    ]),
  );
  const hadSecretInCommand = !isDeepStrictEqual(services, draft.services);
  return {
    ...draft,
    guessed: [
      ...conceal(draft.guessed ?? []),
      ...secret.map((name) => `${name} looks like a secret, so it is under "passEnv": set it when you run the test`),
      ...(hadSecretInCommand ? ['"run" held a secret, which is now ***: pass it by a variable under "passEnv"'] : []),
    ],
    services,
    ...(plain.length > 0 && { env: Object.fromEntries(plain) }),
    ...(inherited.length > 0 && { passEnv: inherited }),
  };
}
