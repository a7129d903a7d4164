/**
 * Puts the commands together, and runs the one that the command line names. Commands set `process.exitCode`. Any error ends here, as an exit code and a
 * message without a stack trace. A command that gives a verdict first writes a placeholder record, so that the CI gate notices if it is killed.
 */
import { Command, CommanderError, Help, Option } from 'commander';
import { exemptLoopbackFromProxies } from '../conformance/io/proxies.ts';
import { removeOutputsNamedIn } from '../runs/earlier-outputs.ts';
import { EXIT, exitCodeAfterFailedWrite } from '../runs/exit.ts';
import { fileErrorText } from '../runs/files.ts';
import { InputError } from '../runs/input-error.ts';
import type { LintError } from '../runs/inputs/composite-file.ts';
import { NOTICES } from '../runs/notices.ts';
import { secretHiderForArguments } from '../runs/secrets.ts';
import { judges } from '../runs/store/judging-commands.ts';
import { VERSION } from '../runs/version.ts';
import { splitCommandLine } from './options/command-line.ts';
import { allCommands, HELP_USE_CASES, type HelpUseCase, PURPOSE } from './options/command-list.ts';
import { CI_NAMES } from './output/ci-names.ts';
import { escapeGitHubCommandsInOutput } from './output/runner-log.ts';
import { printToStderr } from './output/terminal.ts';
import { installSignalWatchdog } from './output/watchdog.ts';
import { exitIfWorkingFolderIsGone, watchWorkingFolder } from './output/working-folder.ts';

/** An error may quote an argument, and so a password or the value of a header. */
const printWithoutSecrets = (text: string): void =>
  printToStderr(secretHiderForArguments(process.argv.slice(2), process.env).quoted(text));

const linesOf = ([has, ...commands]: HelpUseCase): readonly string[] =>
  commands.map((command, index) => `  ${(index === 0 ? has : '').padEnd(26)}${index === 0 ? '' : 'then '}${command}`);

const HELP_WIDTH = 80;
const DESCRIPTION = `${new Help().boxWrap(PURPOSE, HELP_WIDTH)}

Which command do I run? If you have:
${HELP_USE_CASES.flatMap(linesOf).join('\n')}
For anything else, see the manual: docs/README.md in this package.`;

/** The hook `preAction` sets this to the command whose action runs. */
let runningCommand: Command | undefined;

async function program(asked: string | undefined): Promise<Command> {
  const root = new Command('finality')
    .description(DESCRIPTION)
    .version(VERSION)
    .addOption(new Option('--ci <name>', 'CI to annotate (or FINALITY_CI)').choices(CI_NAMES))
    .hook('preAction', (self, action) => {
      exitIfWorkingFolderIsGone();
      runningCommand = action;
      const { ci } = self.opts<{ readonly ci?: string }>();
      if (ci !== undefined) process.env.FINALITY_CI = ci;
    })
    /** `command-line.ts` handles `finality help sim`. */
    .helpCommand(false)
    .addHelpOption(new Option('-h, --help').hideHelp())
    .showHelpAfterError('(add --help for usage and examples)')
    .addHelpText(
      'after',
      `Exit codes: 0 pass; 1 violated; 2 inconclusive; 3 target unusable; 64 usage;
65 bad input or output; 70 internal error; 130 interrupted. More: COMMAND --help`,
    );
  for (const [name, { task, description, load }] of Object.entries(allCommands())) {
    const command = name === asked ? await load() : new Command(name);
    root.addCommand(command.description(description).helpGroup(task));
  }
  const redirectErrors = (command: Command) => {
    command.exitOverride().configureOutput({ outputError: (text) => printWithoutSecrets(text.trimEnd()) });
    for (const child of command.commands) redirectErrors(child);
  };
  redirectErrors(root);
  return root;
}

function exitCodeOf(error: unknown): number {
  if (!(error instanceof CommanderError)) exitIfWorkingFolderIsGone();
  if (error instanceof InputError) {
    printWithoutSecrets(error.message);
    return error.exitCode;
  }
  if (error instanceof CommanderError) return error.exitCode === 0 ? EXIT.held : EXIT.usage;
  /** The class is recognised by its name, since importing it would load the whole model. */
  if (error instanceof Error && error.name === 'MachineRefused') {
    printToStderr(`the machines cannot be used: ${error.message}`);
    return EXIT.badInput;
  }
  const message = error instanceof Error ? error.message : String(error);
  printWithoutSecrets(`finality failed, and it is our fault: ${message}`);
  if (process.env.FINALITY_DEBUG !== undefined && error instanceof Error) printWithoutSecrets(error.stack ?? '');
  else printToStderr('set FINALITY_DEBUG=1 for the stack, and please report it');
  return EXIT.harnessFault;
}

/** A document that the lint refuses is a result, and is reported as the options of the command ask. Any other error is thrown again. */
async function exitCodeOfLintError(error: unknown): Promise<number> {
  if (!(error instanceof InputError && error.name === 'LintError' && runningCommand !== undefined)) throw error;
  const { reportLintRefusal } = await import('./output/conclude-lint.ts');
  const options = runningCommand.opts();
  return reportLintRefusal(
    error as LintError,
    options,
    runningCommand.name() === 'promela' || options.trace !== undefined,
  );
}

escapeGitHubCommandsInOutput();
/** The library never prints. It publishes its hints to the user on this diagnostics channel. */
NOTICES.subscribe((text) => printToStderr(String(text)));

/**
 * A closed pipe, as in `finality … | head`, changes no exit code. Any other failure to write the result turns a pass into an error.
 */
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code === 'EPIPE') return;
  printToStderr(`the result cannot be written to standard output: ${fileErrorText(error)}`);
  process.once('exit', (code) => {
    process.exitCode = exitCodeAfterFailedWrite(code);
  });
});
/** A failure to write a note must not change the exit code. */
process.stderr.on('error', () => {});

/** Node.js would exit with 1 after an uncaught error, and that code means a violation. */
process.on('uncaughtException', (error) => process.exit(exitCodeOf(error)));

installSignalWatchdog();
exemptLoopbackFromProxies();

const { before, command } = splitCommandLine(process.argv.slice(2));
/** This module writes the placeholder record, so it is loaded only for a command that gives a verdict. */
const record = judges(command) ? await import('../runs/store/started-command.ts') : undefined;
if (record !== undefined) watchWorkingFolder();
try {
  record?.startCommand(command);
  /** Old report files that the command line names are removed first, so that a refused command leaves no stale report. */
  removeOutputsNamedIn(command);
  const root = await program(command[0]);
  await root.parseAsync([...before, ...command], { from: 'user' });
} catch (error) {
  process.exitCode = await exitCodeOfLintError(error).catch(exitCodeOf);
}
if (record !== undefined) {
  exitIfWorkingFolderIsGone();
  process.exitCode = record.endCommand(Number(process.exitCode ?? 0));
}

/** The command is over. A sink that was loaded into this process (`module:FILE`) may have timers or servers left, which would keep it alive. */
await new Promise((resolve) => process.stdout.write('', resolve));
/** If that write has failed, this lets the listener for the error run first. */
await new Promise((resolve) => setImmediate(resolve));
process.exit();
