/**
 * Runs a user's JavaScript module in a child process (`module-host.ts`), and exchanges the messages of `messages.ts` with it. The harness sends on the child's
 * stdin, and receives on a descriptor of its own, so the module may print freely.
 */
import { dirname, join, resolve } from 'node:path';
import { type Launch, Process } from '../../../io/launch/process.ts';
import { shellWord } from '../../../io/launch/shell.ts';
import { type Thrown, thrownText } from '../../../io/thrown.ts';
import { scriptOfPackage } from '../targets/own-program.ts';
import { encodeModuleMessage, type FromModule, MESSAGE_DESCRIPTOR, messageReader, type ToModule } from './messages.ts';

const FLAG_BEFORE_VALUE = /^(-r|-C|--(import|require|conditions|(experimental-)?loader))$/;
const SELF_CONTAINED_FLAG =
  /^--((import|require|conditions|loader)=|experimental-(?!test)|enable-source-maps|preserve-symlinks)/;

/** The flags of this process that decide how a module is loaded, such as `--import tsx`. */
const loaderFlags = (): readonly string[] =>
  process.execArgv.filter(
    (word, at, all) =>
      SELF_CONTAINED_FLAG.test(word) || FLAG_BEFORE_VALUE.test(word) || FLAG_BEFORE_VALUE.test(all[at - 1] ?? ''),
  );

let host: string | undefined;

export class ModuleProcess {
  readonly process: Process;
  /** Resolves after its last message, with the words for how the process has ended, such as "it exited with code 1". */
  readonly ended: Promise<string>;
  /** The exception that has ended the process. */
  uncaught: Thrown | undefined;

  /** Compiled TypeScript is cached beside the data folder, so that all starts of a run share the cache, and the run removes it. */
  constructor(
    file: string,
    launch: Pick<Launch, 'printed' | 'env'> & { readonly dataDir: string },
    receive: (message: FromModule) => void,
  ) {
    host ??= scriptOfPackage('conformance/harness/process/modules/module-host.ts', 'module-host');
    const cacheFolder = join(dirname(launch.dataDir), 'compiled');
    const words = [process.execPath, ...loaderFlags(), host, resolve(file), cacheFolder].map(shellWord);
    /** The pipe of stdout becomes the descriptor `MESSAGE_DESCRIPTOR`, and what the module prints goes to stderr. */
    this.process = new Process({
      ...launch,
      kind: 'peer',
      command: `${words.join(' ')} ${MESSAGE_DESCRIPTOR}>&1 1>&2`,
    });
    const deliver = (message: FromModule): void => {
      if (message.type === 'uncaught') this.uncaught = message.thrown;
      else receive(message);
    };
    this.process.child.stdout?.on('data', messageReader(deliver));
    this.ended = this.process.exited.then(async ({ text }) => {
      await this.process.kill();
      return this.uncaught === undefined ? `it ${text}` : `it threw ${thrownText(this.uncaught)}`;
    });
  }

  send(message: ToModule): void {
    this.process.child.stdin?.write(encodeModuleMessage(message));
  }
}
