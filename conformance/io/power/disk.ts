/**
 * Simulates a loss of power for one data folder. While a `Disk` is open, each command with that folder runs under the supervisor, which reports its writes and
 * syncs. A `WatchedFolder` models from those reports what is durable. `cut` kills the processes, and rolls the folder back to its durable state.
 * The first process that starts turns the disk on, with a new model. `cut` turns it off until the next process starts, and `close` ends it.
 */
import { copyFileSync, readdirSync, realpathSync, renameSync, rmSync, statSync } from 'node:fs';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { within } from '../clock.ts';
import { SUPERVISION_BY_DATA_DIR, type Supervision } from '../launch/supervision.ts';
import { pidsStartedSince } from '../launch/tree.ts';
import { mountPointIn } from '../mounts.ts';
import { setImmediate } from '../timers.ts';
import { bootIdFile } from './boot-id.ts';
import {
  ANSWER_TO_SUPERVISOR,
  type FileChange,
  parseSupervisorLine,
  readSupervisorLines,
  type SupervisedCall,
} from './calls.ts';
import { pathsIn } from './durable-names.ts';
import { nameAsUtf8 } from './inodes.ts';
import { folderAfterCut, type Loss, type LossPlan, pathWithoutNumbers } from './losses.ts';
import { CannotRollBack, openFilesIn, throwIfNamesChangedUnsupervised, throwIfOpenForWriting } from './outsiders.ts';
import { rollBack } from './rollback.ts';
import { WatchedFolder } from './watched-folder.ts';

/** A sync in the folder, whose thread waits. */
export interface SyncPoint {
  /** Relative to the data folder. Empty for that folder itself, and for a sync of all files. */
  readonly path: string;
  readonly isFolder: boolean;
  /** A synchronous write, as with O_DSYNC. It can be held only before it. */
  readonly isWrite: boolean;
}

/** What a disk needs of a `ChangeWatch`. */
interface Changes {
  readonly options: readonly string[];
  answerTo(change: FileChange, socket: Socket): string;
}

/** What the disk has seen since it was opened. */
export interface DiskUse {
  /** Something in the folder was changed. */
  isUsed: boolean;
  syncs: number;
  /** A process has asked for io_uring or Linux AIO, and was told that the kernel has none. */
  wasRefusedQueues: boolean;
  /** After a cut, the system has not let a process have a new boot id. */
  keptBootId: boolean;
  /** The files outside the folder that were written to, and whether they were synced too. */
  readonly outside: Map<string, boolean>;
  /** A new name whose folder was not synced by the end of a case. At a cut, that sync may have been about to come. */
  impliedName: string | undefined;
  /** A file with unsynced writes of the target that a query has synced, so that no cut could lose them. */
  syncedByQuery: string | undefined;
  /** Why a cut has rolled back nothing, or would not have. */
  doubt: string | undefined;
}

/** After SIGKILL the kernel needs a moment, and a long one on a busy machine. */
const DYING_MS = 30_000;
/** A supervisor ends a moment after the last of its processes. */
const ENDING_MS = 5_000;

function impliedNameIn({ names, root }: WatchedFolder): string | undefined {
  const implied = new Set(names.impliedInodes);
  const [path] = pathsIn(names.live, root.id).find(([, id]) => implied.has(id)) ?? [];
  return path === undefined ? undefined : pathWithoutNumbers(nameAsUtf8(path));
}

export class Disk implements Supervision {
  readonly folder: string;
  readonly program: string;
  readonly use: DiskUse = {
    isUsed: false,
    syncs: 0,
    wasRefusedQueues: false,
    keptBootId: false,
    outside: new Map(),
    impliedName: undefined,
    syncedByQuery: undefined,
    doubt: undefined,
  };
  /**
   * Asked at each sync. Unless it returns undefined, the thread is held just before or just after the sync, and `cut` or
   * `kill` must follow.
   */
  atSync: ((point: SyncPoint) => 'before' | 'after' | undefined) | undefined;
  /**
   * While this is set, each sync first waits until the harness has read what the target said before it. If a cut is due
   * by then, the sync is held, and `cut` or `kill` must follow.
   */
  isCutDue: (() => boolean) | undefined;
  /** A process that is started while this is set also reports each change of a file, and this decides whether its thread is held. */
  changes: Changes | undefined;
  private cuts = 0;
  private watched: WatchedFolder | undefined;
  /** The socket of each running supervisor, with a promise that resolves when it closes. */
  private readonly supervisors = new Map<Socket, Promise<true>>();

  /**
   * `folder` was just made by the harness, and is empty: no other is ever rolled back. `program` is the path of
   * `supervisorProgram()`. From now on, every `Process` with this `dataDir` is supervised.
   */
  constructor(folder: string, program: string) {
    if (readdirSync(folder).length > 0) throw new RangeError(`${folder} is not empty, so it is not ours to roll back`);
    this.folder = folder;
    this.program = program;
    SUPERVISION_BY_DATA_DIR.set(folder, this);
  }

  static at(folder: string): Disk | undefined {
    const supervision = SUPERVISION_BY_DATA_DIR.get(folder);
    return supervision instanceof Disk ? supervision : undefined;
  }

  /** Counts the calls since the last cut. `Loss.since` is such a count. */
  get now(): number {
    return this.watched?.now ?? 0;
  }

  /** A process was started since the last cut. */
  get isOn(): boolean {
    return this.watched !== undefined;
  }

  options(): readonly string[] {
    const newBoot = this.cuts === 0 ? [] : ['--boot-id', bootIdFile(this.program, this.cuts)];
    return [...newBoot, ...(this.changes?.options ?? [])];
  }

  beforeStart(): void {
    this.orDoubt(() => {
      this.watched ??= new WatchedFolder(realpathSync(this.folder));
    });
  }

  /** Takes the socket of a new supervisor. The thread of each call waits for an answer, so a call without one is held. */
  attach(socket: Socket, isQuery = false): void {
    const queryBegan = isQuery ? this.now : undefined;
    const answer = (text: string): void => {
      if (!socket.writable) return;
      const call = this.orDoubt(() => parseSupervisorLine(text));
      if (call?.kind === 'change') {
        socket.write(this.changes?.answerTo(call, socket) ?? ANSWER_TO_SUPERVISOR.goOn);
        return;
      }
      /** A call that cannot be read or followed leaves a doubt, and goes on. */
      const decision = call && this.orDoubt(() => this.handleCall(call, queryBegan));
      if (decision !== 'hold') socket.write(ANSWER_TO_SUPERVISOR.goOn);
    };
    /** The supervisor sends no other line meanwhile. Two turns of the event loop include one look at every pipe. */
    const line = (text: string): void => {
      if (this.isCutDue === undefined) answer(text);
      else setImmediate(() => setImmediate(answer, text));
    };
    readSupervisorLines(socket, line);
    const closed = new Promise<true>((resolve) => socket.once('close', () => resolve(true)));
    this.supervisors.set(socket, closed);
    void closed.then(() => this.supervisors.delete(socket));
  }

  /** All that was written so far is durable, as after a clean stop of the machine. */
  syncAll(): void {
    this.noteImpliedName();
    this.orDoubt(() => this.watched?.syncAll());
  }

  /** Whether a supervised process runs on. Ask it when every command has ended. */
  async hasDaemon(): Promise<boolean> {
    return (await within(Promise.all(this.supervisors.values()), ENDING_MS)) === undefined;
  }

  /** Kills every supervised process, also daemons. The machine runs on, so what was not synced stays so. */
  async kill(): Promise<void> {
    const running = [...this.supervisors];
    for (const [socket] of running) socket.end();
    if ((await within(Promise.all(running.map(([, closed]) => closed)), DYING_MS)) === undefined)
      this.use.doubt ??= 'a process of the target does not end when it is killed';
  }

  /** Kills every supervised process, and takes back what was not synced. With a `doubt`, nothing is taken back. */
  async cut(plan: LossPlan = {}): Promise<readonly Loss[]> {
    await this.kill();
    const losses = this.finish((watched) => {
      throwIfOpenForWriting(
        watched.path,
        pidsStartedSince(1).filter((pid) => pid !== process.pid),
      );
      const remains = folderAfterCut(watched, plan);
      rollBack(watched, remains);
      this.cuts++;
      return remains.losses;
    });
    return losses ?? [];
  }

  /**
   * Kills every supervised process, and turns the disk off without a loss. It does not matter who has written to the folder so far.
   *
   * A lock that this process keeps would outlive each cut, and SQLite, for one, then skips its recovery. So each file that this process has
   * open is replaced by a copy. Returns whether there was such a file, whose handles show nothing new from then on.
   */
  async turnOffKeepingData(): Promise<{ readonly hasStaleHandles: boolean }> {
    this.watched?.close();
    this.watched = undefined;
    this.use.doubt = undefined;
    await this.kill();
    const open = new Set(openFilesIn(realpathSync(this.folder), process.pid).map(([path]) => path));
    const files = [...open].filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile() === true);
    for (const path of files) {
      copyFileSync(path, `${path}.finality-copy`);
      renameSync(`${path}.finality-copy`, path);
    }
    return { hasStaleHandles: files.length > 0 };
  }

  /** Kills every supervised process, and leaves the folder as it is. */
  async close(): Promise<void> {
    SUPERVISION_BY_DATA_DIR.delete(this.folder);
    await this.kill();
    this.noteImpliedName();
    this.finish(() => undefined);
  }

  /** Kills every supervised process, and empties the folder. This disk is closed, and `Disk.at` finds a new one in its place. */
  async replace(): Promise<void> {
    await this.close();
    if (mountPointIn(this.folder) !== undefined) throw new Error(`something is mounted in ${this.folder}`);
    for (const name of readdirSync(this.folder)) rmSync(join(this.folder, name), { recursive: true, force: true });
    new Disk(this.folder, this.program);
  }

  private noteImpliedName(): void {
    this.orDoubt(() => {
      this.watched?.applyCallsInFlight();
      this.use.impliedName ??= this.watched && impliedNameIn(this.watched);
    });
  }

  /** Turns the disk off, and adds what the model has seen to `use`. `work` runs only if the model can be trusted. */
  private finish<Result>(work: (watched: WatchedFolder) => Result): Result | undefined {
    const { watched, use } = this;
    if (watched === undefined) return undefined;
    this.watched = undefined;
    const result = this.orDoubt(() => {
      watched.applyCallsInFlight();
      use.isUsed ||= watched.isUsed;
      for (const { path, isSynced } of watched.registry.writtenOutside)
        use.outside.set(path, isSynced || use.outside.get(path) === true);
      use.doubt ??= watched.doubt;
      if (use.doubt !== undefined) return undefined;
      throwIfNamesChangedUnsupervised(watched);
      return work(watched);
    });
    watched.close();
    return result;
  }

  /** Puts a call into the model, and decides whether its thread goes on. `queryBegan`: the `now` at the start of the calling query. */
  private handleCall(call: SupervisedCall, queryBegan: number | undefined): 'continue' | 'hold' {
    const { watched, use } = this;
    // The kind `refused` is a request for io_uring or AIO, and `same-boot` says that the process could not get a new boot id.
    use.wasRefusedQueues ||= call.kind === 'refused';
    use.keptBootId ||= call.kind === 'same-boot';
    if (watched === undefined || use.doubt !== undefined) return 'continue';
    const synced = watched.begin(call);
    if (synced !== undefined) use.syncs++;
    if (synced !== undefined && this.isCutDue?.() === true) return 'hold';
    const isQuerySyncingWritesOfTarget =
      call.kind === 'sync' && queryBegan !== undefined && watched.wasUnsyncedAt(queryBegan, call.inode);
    if (isQuerySyncingWritesOfTarget) use.syncedByQuery ??= synced && pathWithoutNumbers(nameAsUtf8(synced.path));
    const heldAt = synced && this.atSync?.({ ...synced, isWrite: call.kind === 'sync-write' });
    /** Either way the thread waits before the real sync. The two sides differ only in whether the model counts the sync as done. */
    if (heldAt !== 'before') watched.record(call);
    return heldAt === undefined ? 'continue' : 'hold';
  }

  /** Turns an error of `work` into a doubt, since what cannot be read or written must never pass for durable. */
  private orDoubt<Result>(work: () => Result): Result | undefined {
    try {
      return work();
    } catch (error) {
      const { message } = error as Error;
      this.use.doubt ??=
        error instanceof CannotRollBack ? message : `the data folder could not be followed: ${message}`;
      return undefined;
    }
  }
}
