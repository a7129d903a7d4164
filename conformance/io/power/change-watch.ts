/**
 * Lets a test count a program's changes to files in its data folder, and pause the program just before one of them. The test can then kill the program there,
 * or let the change fail. For example, `during` finds that a call makes three writes, and `holdBefore(2, …)` pauses the next call before its second. The
 * supervisor, a C program around the command, reports each change and waits for the answer.
 */
import { realpathSync } from 'node:fs';
import type { Socket } from 'node:net';
import { SUPERVISION_BY_DATA_DIR, type Supervision } from '../launch/supervision.ts';
import {
  ANSWER_TO_SUPERVISOR,
  type FileChange,
  parseSupervisorLine,
  readSupervisorLines,
  type SupervisedCall,
} from './calls.ts';
import { Disk } from './disk.ts';

/** A thread that waits before its change. The caller resumes it, or kills its process. */
export interface PausedFileChange {
  readonly change: FileChange;
  resume(): void;
  /** The change fails with an I/O error, and so does each further change of that program until the work has ended. */
  fail(): void;
}

export class ChangeWatch {
  private readonly folder: string;
  /** Is called with each change. It returns false to leave the thread paused. */
  private letsPass: (change: FileChange, socket: Socket) => boolean = () => true;

  /**
   * Watches every `Process` that is started with this `dataDir` from now on. `program` is the path of `supervisorProgram()`.
   * Unless the folder is a `Disk`, no sync is delayed, and a kill loses nothing.
   */
  constructor(folder: string, program: string) {
    this.folder = folder;
    const disk = Disk.at(folder);
    if (disk === undefined) SUPERVISION_BY_DATA_DIR.set(folder, this.supervisionBy(program));
    else disk.changes = this;
  }

  /** The supervisor's command-line options for this watch. */
  get options(): readonly string[] {
    return ['--changes', realpathSync(this.folder)];
  }

  /** The byte that answers a line of the supervisor at the other end of `socket`. */
  answerTo(change: FileChange, socket: Socket): string {
    return this.letsPass(change, socket) ? ANSWER_TO_SUPERVISOR.goOn : ANSWER_TO_SUPERVISOR.hold;
  }

  /** The changes that are made while the work runs. */
  async during(work: () => Promise<unknown>): Promise<readonly FileChange[]> {
    const changes: FileChange[] = [];
    this.letsPass = (change) => {
      changes.push(change);
      return true;
    };
    await work().finally(() => this.letAllPass());
    return changes;
  }

  /** Holds the thread of the `nth` change from now on, counted from 1. Undefined if the work ends before that change. */
  holdBefore(nth: number, work: Promise<unknown>): Promise<PausedFileChange | undefined> {
    let count = 0;
    const holding = new Promise<PausedFileChange>((resolve) => {
      this.letsPass = (change, socket) => {
        if (++count !== nth) return true;
        const send = (byte: string): void => void (socket.writable && socket.write(byte));
        const allowChanges = (): void => send(ANSWER_TO_SUPERVISOR.allowChanges);
        resolve({
          change,
          resume: () => send(ANSWER_TO_SUPERVISOR.resume),
          fail() {
            send(ANSWER_TO_SUPERVISOR.failChanges);
            work.then(allowChanges, allowChanges);
          },
        });
        return false;
      };
    });
    return Promise.race([holding, work.then(() => undefined)]).finally(() => this.letAllPass());
  }

  /** Later processes are not watched. */
  close(): void {
    const disk = Disk.at(this.folder);
    if (disk === undefined) SUPERVISION_BY_DATA_DIR.delete(this.folder);
    else disk.changes = undefined;
  }

  private letAllPass(): void {
    this.letsPass = () => true;
  }

  private supervisionBy(program: string): Supervision {
    const answer = (call: SupervisedCall | FileChange, socket: Socket): void => {
      if (socket.writable)
        socket.write(call.kind === 'change' ? this.answerTo(call, socket) : ANSWER_TO_SUPERVISOR.goOn);
    };
    return {
      program,
      options: () => [...this.options, '--only-changes'],
      beforeStart: () => {},
      attach: (socket) => readSupervisorLines(socket, (line) => answer(parseSupervisorLine(line), socket)),
    };
  }
}
