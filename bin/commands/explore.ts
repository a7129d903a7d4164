/**
 * Defines `finality explore [FILE]`, which serves a local web page on which the user steps through a model or a saved failure. This file builds the
 * `Exploration`, and `explore/server.ts` serves it until Ctrl-C.
 */

import { Command, Option } from 'commander';
import { type Parsed, parsed, refused } from '../../model/input.ts';
import { EXIT } from '../../runs/exit-code.ts';
import { fileErrorText } from '../../runs/files.ts';
import { orThrow, usageError } from '../../runs/input-error.ts';
import { integerFrom, specialisedDraftFrom } from '../../runs/inputs/documents.ts';
import { isDraftFile } from '../../runs/inputs/drafts/draft-file.ts';
import { STRICT_EXAMPLE_PATH } from '../../runs/inputs/examples.ts';
import { boundsFrom, exploredAct, refuseUnknownFaults } from '../../runs/inputs/exploration.ts';
import { failureJson, isFailure } from '../../runs/inputs/failure-input.ts';
import { systemFrom } from '../../runs/inputs/recorded-system.ts';
import { TASK_KIND } from '../../runs/kinds/delegated-task.ts';
import { systemNamed } from '../../runs/kinds/engines.ts';
import { refuseOptionsWithoutEffect } from '../../runs/library/given.ts';
import { pageAssets } from '../../runs/page-assets.ts';
import type { SystemKind } from '../../sims/run/systems/kind.ts';
import type { System } from '../../sims/system.ts';
import { compositeExplorable } from '../../sims/systems/composite/model-checked/explorable.ts';
import { ALLOW_OPTION_HELP } from '../options/exploration-options.ts';
import { explicitOptions } from '../options/shared-options.ts';
import { onInterrupt } from '../output/interrupt.ts';
import { print, printToStderr } from '../output/terminal.ts';
import { askAdaptersOfExtras } from './adapters.ts';
import { type Exploration, specialisedExploration } from './explore/exploration.ts';
import { openSavedFailure } from './explore/opened-failure.ts';
import { ExplorationServer } from './explore/server.ts';

interface ExploreOptions {
  readonly draft?: string;
  readonly children?: string;
  readonly allow: string;
  readonly logAccess: 'atomic' | 'split';
  readonly despiteLint?: boolean;
  readonly port: string;
  readonly json?: boolean;
}

/** The only options that apply if the file is a saved failure. */
const OPTIONS_FOR_FAILURES = ['draft', 'port', 'json'];

export function exploreCommand(): Command {
  return new Command('explore')
    .argument(
      '[file]',
      'composite document, your own system or protocol, or failure (id or file); default: the strict example',
    )
    .option('--draft <name>', 'reference or published, then +switch=value or +M-nn; or a file (default: reference)')
    .option('--children <n>', 'number of children, each like the first (default: as in the file)')
    .option('--allow <list>', 'all that may go wrong, joined by commas, or none: see below', 'usual')
    .addOption(
      new Option('--log-access <how>', 'an access to the log is one step, or three: request, effect and reply')
        .choices(['atomic', 'split'])
        .default('atomic'),
    )
    .option('--despite-lint', 'go on if the lint refuses the document')
    .option('--port <n>', 'port to listen on; 0: any that is free', '0')
    .option('--json', 'print the address as JSON')
    .addHelpText(
      'after',
      `
It prints the address of a page, which only this machine can open, and serves it until Ctrl-C. The page shows each party
with its state and the steps and faults that may happen next, what each violates, and the shortest way to a violation. It
undoes steps, opens a saved failure, and saves a schedule that violates something for \`finality replay\`. /place.json has
the states and steps as JSON.

${ALLOW_OPTION_HELP}

Exit codes: 0 ended with Ctrl-C; 1 the lint refuses the document; 64 usage, or the port is taken; 65 bad input.

Examples:
  finality explore
  finality explore examples/invoice-strict.composite.json --children 2 --draft reference+M-20
  finality explore T1-c2c5da166d                         a failure that \`finality sim\` found
  finality explore examples/systems/two-phase-hasty.ts --port 8080`,
    )
    .action(async (file: string | undefined, options: ExploreOptions, command: Command) => {
      process.exitCode = await explore(file ?? STRICT_EXAMPLE_PATH, options, command);
    });
}

async function explore(file: string, options: ExploreOptions, command: Command): Promise<number> {
  const port = integerFrom('--port', options.port, 0, 65_535);
  const named = (recorded: string, kind: SystemKind['name']) => systemOf(recorded, kind, options.draft);
  const failure = isFailure(file) ? await failureFrom(file, named, command) : undefined;
  const exploration = failure?.exploration ?? (await explorationFrom(file, options, command));
  const server = new ExplorationServer({ port, assets: pageAssets(), named });
  /** `taken` has the steps of the failure, and `origin` is the sentence that introduces it on the page. */
  const page = server.add(exploration, failure?.taken, failure?.origin);
  const address = await server.start().catch((error: NodeJS.ErrnoException) => {
    const isTaken = error.code === 'EADDRINUSE';
    throw usageError(
      `--port ${port}: ${isTaken ? 'another program listens there; leave --port out' : fileErrorText(error)}`,
    );
  });
  const ended = new Promise<void>((resolve) => onInterrupt(resolve));
  print(options.json === true ? JSON.stringify({ address: `${address}${page}` }) : `Open ${address}${page}`);
  if (options.json !== true) printToStderr('Ctrl-C ends it.');
  await ended;
  await server.stop();
  return EXIT.held;
}

/**
 * Loads the model of a saved failure. `recorded` is its name in the failure file, and `asked` is `--draft`. A failure file may come from anywhere, so a
 * draft file that it names is run only if the user names it too.
 */
function systemOf(recorded: string, kind: SystemKind['name'], asked: string | undefined): Parsed<System> {
  if (asked !== undefined) return parsed(systemFrom(asked, kind, undefined, [], recorded));
  if (!isDraftFile(recorded)) return systemNamed(recorded);
  return refused('/draft', `it was found in the draft file ${recorded}`, `name it: --draft ${recorded}`);
}

async function failureFrom(file: string, named: Parameters<typeof openSavedFailure>[1], command: Command) {
  refuseOptionsWithoutEffect(explicitOptions(command), 'a failure', (option) => !OPTIONS_FOR_FAILURES.includes(option));
  const { path, json } = failureJson(file);
  const opened = json.ok ? await openSavedFailure(json.value, named) : json;
  return orThrow(path, opened);
}

async function explorationFrom(file: string, options: ExploreOptions, command: Command): Promise<Exploration> {
  const own = await askAdaptersOfExtras('explore', (explorer) => explorer.exploration(file, explicitOptions(command)));
  if (own !== undefined) return own;
  const name = options.draft ?? 'reference';
  if (TASK_KIND.accepts(file, name))
    throw usageError(
      `${file}: delegated tasks cannot be explored by hand; finality verify explores every schedule of one`,
    );
  refuseUnknownFaults(options.allow);
  const settings = { ...options, composites: '1' };
  const { act, draft } = exploredAct(file, specialisedDraftFrom(name), settings);
  return specialisedExploration(compositeExplorable(draft, act, boundsFrom(settings, draft)));
}
