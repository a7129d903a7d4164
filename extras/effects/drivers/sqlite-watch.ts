/**
 * Reports the transactions that write to a database of SQLite in a data folder. SQLite has no connection to relay, so the program runs under a small
 * tracer of system calls (`supervisor/sqlite.c`). The tracer stops a thread at each end of a transaction and sends the line `KIND ID THREAD
 * HEX_PATH`. The thread goes on when it gets the id back as a 64-bit integer. `sqlite-points.ts` makes fault points of these stops.
 */
import { closeSync, openSync, readdirSync, readSync, realpathSync, statSync } from 'node:fs';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { SUPERVISION_BY_DATA_DIR } from '../../../conformance/io/launch/supervision.ts';
import { undefinedIfThrows } from '../../../conformance/io/launch/tree.ts';
import { readSupervisorLines } from '../../../conformance/io/power/calls.ts';

/** A thread waits at one end of its transaction. */
export interface SqliteStep {
  /** At `write`, nothing of the transaction is in a file yet. At `unlock`, it is committed or rolled back. */
  readonly kind: 'write' | 'unlock';
  readonly thread: number;
  /** The database's path, relative to the folder. */
  readonly database: string;
}

const HEADER = Buffer.from('SQLite format 3\0');
const SMALLEST_PAGE = 512;

function isDatabase(path: string): boolean {
  const stats = statSync(path);
  if (!stats.isFile() || stats.size === 0 || stats.size % SMALLEST_PAGE !== 0) return false;
  const [file, head] = [openSync(path, 'r'), Buffer.alloc(HEADER.length)];
  try {
    readSync(file, head);
  } finally {
    closeSync(file);
  }
  return head.equals(HEADER);
}

export function hasSqliteDatabase(folder: string): boolean {
  const names = undefinedIfThrows(() => readdirSync(folder, { recursive: true, encoding: 'utf8' })) ?? [];
  return names.some((name) => undefinedIfThrows(() => isDatabase(join(folder, name))));
}

export class SqliteWatch {
  /** The thread goes on when this has resolved. */
  atStep: (step: SqliteStep) => Promise<void> = async () => {};
  private readonly folder: string;

  /** Watches every `Process` that is started with this `dataDir` from now on. `program` is the path of `supervisorProgram()`. */
  constructor(folder: string, program: string) {
    this.folder = folder;
    const options = ['--sqlite', realpathSync(folder)];
    SUPERVISION_BY_DATA_DIR.set(folder, {
      program,
      options: () => options,
      beforeStart: () => {},
      attach: (socket) => readSupervisorLines(socket, (line) => void this.answer(line, socket)),
    });
  }

  /** Later processes are not watched. */
  close(): void {
    SUPERVISION_BY_DATA_DIR.delete(this.folder);
  }

  private async answer(line: string, socket: Socket): Promise<void> {
    const [kind, id = '', thread, path = ''] = line.split(' ');
    const database = Buffer.from(path, 'hex').toString();
    try {
      await this.atStep({ kind: kind === 'write' ? kind : 'unlock', thread: Number(thread), database });
    } finally {
      if (socket.writable) socket.write(new Uint8Array(BigUint64Array.of(BigInt(id)).buffer));
    }
  }
}
