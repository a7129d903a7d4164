/**
 * Two registries that `process.ts` consults whenever it starts a command. A data folder may have a *supervisor*, a C program that runs the command and
 * intercepts its writes and syncs (`conformance/io/power/`). A command may also have a *fence*, which keeps it from changing anything outside the test
 * (`conformance/harness/fence/`). Both register themselves here, so `process.ts` need not import them.
 */
import type { Socket } from 'node:net';

/** For each start, `process.ts` calls `options` and `beforeStart`, spawns the process, and calls `attach`. */
export interface Supervision {
  /** The program that is put before the command. */
  readonly program: string;
  /** Returns the supervisor's options for a start at this moment. */
  options(): readonly string[];
  beforeStart(): void;
  /** `socket` is the other end of that program's descriptor 3. `isQuery` is that of the `Launch`. */
  attach(socket: Socket, isQuery: boolean): void;
}

/** The supervision of each data folder that has one, by the folder's path. */
export const SUPERVISION_BY_DATA_DIR = new Map<string, Supervision>();

/** A fence around each command that has its name in the variable FINALITY_FENCE. See `conformance/harness/fence/`. */
export interface CommandFence {
  /** The program that is put before the command, with its words for the fence. Without it, only a Node program is fenced, by a script. */
  readonly supervisor: { readonly path: string; readonly options: readonly string[] } | undefined;
  environmentOf(command: string, env: NodeJS.ProcessEnv): NodeJS.ProcessEnv;
  noteStart(pid: number | undefined, command: string): void;
}

/** The open fences, by the value of FINALITY_FENCE. */
export const OPEN_FENCES = new Map<string, CommandFence>();
