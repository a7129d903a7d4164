/**
 * A target that is a command, as in `stdio:./bank`. It speaks JSON-RPC over stdin and stdout, one message a line. Each start is a new process (an
 * *incarnation*), and a crash is a SIGKILL of its process group.
 */

import { excerpt } from '../../../../model/excerpt.ts';
import { setStallTolerantTimeout, within } from '../../../io/clock.ts';
import { Process } from '../../../io/launch/process.ts';
import { LineReader, lineOfJson } from '../../../io/lines.ts';
import { SplitLineWriter } from '../wire/pieces.ts';
import type { Wire, WireListener } from '../wire/wire.ts';
import type { Incarnation, Target } from './target.ts';

/** How many characters of stderr are kept. */
const LOG_KEPT = 64 * 1024;
/** How long to wait for the exit of a process that has closed its stdout. */
const EXITING_MS = 1000;
/** After an exit the wire stays open this long, so that the last lines are read. A child of the process may keep stdout open. */
const LAST_LINES_MS = 50;

export function stdioTarget(command: string, name = `stdio:${command}`): Target {
  return {
    name,
    cannotCrash: null,
    reachesUrls: true,
    needsFolder: true,
    severalAtOnce: true,
    takesVariables: true,
    start: (dataDir, _, variables) =>
      Promise.resolve(new ProcessIncarnation(command, dataDir, { ...process.env, ...variables })),
  };
}

/** Starts a command that only looks at the data folder of a target, such as a probe. A simulated power cut spares it. */
export const startObserver = (command: string, dataDir: string, env = process.env): Incarnation =>
  new ProcessIncarnation(command, dataDir, env, true);

class ProcessIncarnation implements Incarnation {
  private readonly process: Process;

  constructor(command: string, dataDir: string, env: NodeJS.ProcessEnv, isObserver = false) {
    this.process = new Process({ command, kind: 'peer', dataDir, isObserver, env });
  }

  connect(listener: WireListener): Wire {
    const { child, exited } = this.process;
    const lines = new LineReader({
      onLine: (text, number) => {
        try {
          listener.message(JSON.parse(text));
        } catch {
          listener.trouble({ kind: 'not a message', line: number, quoted: excerpt(text), why: 'it is not JSON' });
        }
      },
      onBadLine: (line, quoted, why) => listener.trouble({ kind: 'not a message', line, quoted, why }),
    });
    child.stdout?.on('data', (chunk: Buffer) => lines.write(chunk));
    child.stdout?.on('end', () => {
      lines.end();
      void this.ended(EXITING_MS).then((what) =>
        listener.trouble({ kind: 'closed', what: what ?? 'it closed its stdout' }),
      );
    });
    void exited.then(({ text }) =>
      setStallTolerantTimeout(LAST_LINES_MS, () => listener.trouble({ kind: 'closed', what: `it ${text}` }), false),
    );
    let pieces: SplitLineWriter | undefined;
    const write = (line: string) => {
      if (pieces === undefined) child.stdin?.write(line);
      else pieces.send(line);
    };
    return {
      send: (message) => write(lineOfJson(JSON.stringify(message))),
      close: () => child.stdout?.removeAllListeners('data'),
      lines: {
        arriveInPieces: () => {
          pieces ??= new SplitLineWriter((bytes) => void child.stdin?.write(bytes));
        },
        sayNoMessage: (line) => write(`${line}\n`),
      },
    };
  }

  kill(): Promise<void> {
    return this.process.kill();
  }

  async ended(withinMs: number): Promise<string | undefined> {
    const exit = await within(this.process.exited, withinMs);
    return exit && `it ${exit.text}`;
  }

  log(): string {
    return this.process.output.stderr.slice(-LOG_KEPT);
  }
}
