/** A data folder may have a supervisor, which then runs every command that is started with that folder. See `conformance/io/power/`. */
import type { Socket } from 'node:net';

/** For each start, `process.ts` calls `options` and `beforeStart`, spawns the process, and calls `attach`. */
export interface Supervision {
  /** The program that is put before the command. */
  readonly program: string;
  /** Its words before the command, for a start at this moment. */
  options(): readonly string[];
  beforeStart(): void;
  /** `socket` is the other end of that program's descriptor 3. `isQuery` is that of the `Launch`. */
  attach(socket: Socket, isQuery: boolean): void;
}

/** By data folder. */
export const SUPERVISIONS = new Map<string, Supervision>();

/** A fence around each command that has its name in the variable FINALITY_FENCE. See `conformance/harness/fence/`. */
export interface Enclosure {
  /** The program that is put before the command, with its words for the fence. Without it, only a Node program is fenced, by a script. */
  readonly supervisor: { readonly path: string; readonly options: readonly string[] } | undefined;
  environmentOf(command: string, env: NodeJS.ProcessEnv): NodeJS.ProcessEnv;
  noteStart(pid: number | undefined, command: string): void;
}

/** By name. */
export const ENCLOSURES = new Map<string, Enclosure>();
