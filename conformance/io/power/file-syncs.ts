/**
 * Applies writes and syncs to the model of each file. A sync takes time, and counts only for what was written before it began:
 *
 *   thread 1   begins fsync                            ends fsync
 *   thread 2                  writes "b" after "a"
 *   model      `beginSync`    `beforeWrite` saves "a"   `endSync` makes "a" durable, and not "ab"
 */
import type { InodeId, Range } from './calls.ts';
import { type FileState, fullySyncedState, withSyncedRange } from './durable-bytes.ts';
import type { DurableNames } from './durable-names.ts';
import type { CallOnInode, InodeRegistry, WatchedFile } from './inode-registry.ts';
import { contentOf, sizeOf } from './inodes.ts';

/** A sync that has begun and not ended. */
interface WaitingSync {
  readonly file: WatchedFile;
  /** What the file's model is to be after the sync. Undefined until a write overtakes the sync. */
  outcome?: Pick<WatchedFile, 'state' | 'unsyncedSince'>;
}

/** In these methods, `now` is the model's clock, `WatchedFolder.now`, which counts the supervised calls. */
export class FileSyncs {
  private readonly registry: InodeRegistry;
  private readonly names: DurableNames;
  /** The syncs that have begun and not ended, by the id of their thread. */
  private readonly waitingSyncs = new Map<number, WaitingSync>();

  constructor(registry: InodeRegistry, names: DurableNames) {
    this.registry = registry;
    this.names = names;
  }

  /**
   * The call is about to write, map or resize the file. `leastSize` is the smallest size of the file since its last sync, and a `sync-write` has O_SYNC or
   * O_DSYNC.
   */
  beforeWrite(file: WatchedFile, call: CallOnInode, now: number): void {
    const size = sizeOf(file.inode);
    const withSize = (state: FileState): FileState => ({
      ...state,
      leastSize: Math.min(state.leastSize, size),
      isExtended: state.isExtended || (call.kind === 'resize' && call.size > size),
    });
    file.state = withSize(file.state);
    for (const waiting of this.waitingSyncs.values()) {
      if (waiting.file !== file) continue;
      waiting.outcome ??= { state: fullySyncedState(contentOf(file.inode)), unsyncedSince: now };
      waiting.outcome.state = withSize(waiting.outcome.state);
    }
    file.isWritten = true;
    file.isMapped ||= call.kind === 'map';
    if (call.kind !== 'sync-write') file.unsyncedSince ??= now;
  }

  beginSync(thread: number, id: InodeId): void {
    const file = this.registry.files.get(id);
    if (file !== undefined) this.waitingSyncs.set(thread, { file });
  }

  /** Also for a sync that had no `beginSync`, since no other call has overtaken it. */
  endSync(thread: number, id: InodeId, now: number): void {
    const waiting = this.waitingSyncs.get(thread);
    this.waitingSyncs.delete(thread);
    if (waiting?.outcome === undefined || waiting.file.inode.id !== id) {
      this.syncWhole(id, now);
      return;
    }
    Object.assign(waiting.file, waiting.outcome);
    this.names.sync(id);
  }

  /** Makes all that a file or a folder holds now durable. */
  syncWhole(id: InodeId, now: number): void {
    const file = this.registry.files.get(id);
    const outside = this.registry.filesOutside.get(id);
    if (outside !== undefined) outside.isSynced = true;
    if (file !== undefined) {
      /** If no supervised process has written the file, its old bytes are kept, so that a cut notices a write of another process. */
      if (file.isWritten) file.state = fullySyncedState(contentOf(file.inode, 0, undefined, file.state.durable));
      /** A mapped file may be written at any moment, without a call. */
      file.unsyncedSince = file.isMapped ? now : undefined;
      this.forgetOutcomes(file);
    }
    this.names.sync(id);
  }

  /** Makes what the range holds now durable. */
  syncRange(file: WatchedFile, { from, length }: Range): void {
    const bytes = contentOf(file.inode, from, length);
    file.state = withSyncedRange(file.state, sizeOf(file.inode), from, bytes);
    this.forgetOutcomes(file);
    this.names.sync(file.inode.id);
  }

  /** More of the file has become durable than its waiting syncs would leave, and they must not take that back. */
  private forgetOutcomes(file: WatchedFile): void {
    for (const [thread, waiting] of this.waitingSyncs)
      if (waiting.file === file && waiting.outcome !== undefined) this.waitingSyncs.delete(thread);
  }
}
