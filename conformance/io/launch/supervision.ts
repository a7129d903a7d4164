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
