/**
 * The model of a data folder from one start of the machine to the next cut. For each call that the supervisor reports, the caller
 * calls `begin`, and then `record` unless it holds the thread before the call.
 *
 * The supervisor reports a call before the kernel executes it, and does not report its end. So a change of names and a synchronous
 * write stay "in flight" until their thread makes its next call, and `applyCallsInFlight` looks up their effect at each call until then.
 *
 * `calls.ts` defines the kinds of calls. `sync-waits` is the beginning of a sync that other calls overtake, `sync-map` is an `msync`, and `sync-all` is `sync`
 * or `syncfs`. `hidden` and `foreign` report a process that the supervisor cannot examine. `refused` (a request for io_uring or AIO) and `same-boot` (an
 * unchanged boot id) concern only `disk.ts`.
 */
import { existsSync } from 'node:fs';
import { readProcFile } from '../launch/tree.ts';
import { deviceOf, type FolderEntry, type InodeId, type Range, type SupervisedCall } from './calls.ts';
import { DurableNames } from './durable-names.ts';
import { FileSyncs } from './file-syncs.ts';
import { type CallOnInode, InodeRegistry, type WatchedFile } from './inode-registry.ts';
import { contentOf, type Inode, nameAsUtf8, pinPath } from './inodes.ts';

/** A creation, a removal, a rename or a link. */
interface NameChange {
  readonly kind: 'name';
  readonly entries: readonly FolderEntry[];
  /** The source of the rename or link is outside the data folder. */
  readonly isFromOutside: boolean;
}

/** A write with O_SYNC or O_DSYNC, which makes its own range durable. */
interface SyncWrite {
  readonly kind: 'sync-write';
  readonly file: WatchedFile;
  range: Range;
  /** The thread's `finishedWritesOf` before this write. */
  readonly finishedWritesBefore: string | undefined;
}

/** With more calls in flight than this, those of ended threads are dropped. */
const FEW_THREADS = 16;
const HIDDEN_PROCESS =
  'a process of the target does not let its parent look at its descriptors and its memory: run it as the user of the harness, or give the harness CAP_SYS_PTRACE (in Docker, --cap-add SYS_PTRACE)';
/** An empty name, `.`, `..`, or one with a slash. */
const NOT_AN_ENTRY = /^\.{0,2}$|\//;

/** The kernel's count of the writes that a thread has finished. Undefined if the thread is gone, or if nothing is counted. */
const finishedWritesOf = (thread: number): string | undefined =>
  /^syscw: (\d+)/m.exec(readProcFile(`${thread}/task/${thread}/io`))?.[1];

const isAlive = (thread: number): boolean => existsSync(`/proc/${thread}`);

export class WatchedFolder {
  readonly path: string;
  readonly root: Inode;
  readonly names = new DurableNames();
  readonly registry: InodeRegistry;
  /** Counts the calls. It is the model's clock. */
  now = 0;
  /** A supervised process has changed something in the folder. */
  isUsed = false;
  /** The first reason why the model may be wrong about the folder. */
  doubt: string | undefined;
  private readonly syncs: FileSyncs;
  /** The calls whose end has not been seen yet, by the id of their thread. */
  private readonly callsInFlight = new Map<number, NameChange | SyncWrite>();

  /** All that the folder holds now is durable. `path` has no symbolic link. */
  constructor(path: string) {
    const root = pinPath(path);
    if (root?.kind !== 'folder') throw new Error('the data folder is gone');
    this.path = path;
    this.registry = new InodeRegistry({
      path,
      names: this.names,
      noteDoubt: (why) => this.noteDoubt(why),
      isArriving: (entry) => this.isArriving(entry),
    });
    this.syncs = new FileSyncs(this.registry, this.names);
    this.root = this.registry.track(root);
  }

  /** Brings the model up to the moment before the call. Returns what the call syncs, if that is in the folder. */
  begin(call: SupervisedCall): { readonly path: string; readonly isFolder: boolean } | undefined {
    const { registry } = this;
    this.now++;
    this.applyCallsInFlight();
    this.callsInFlight.delete(call.thread);
    if (call.kind === 'sync-all') return this.isOnFileSystemOf(call.inode) ? { path: '', isFolder: true } : undefined;
    if (call.kind !== 'sync' && call.kind !== 'sync-write' && call.kind !== 'sync-map') return undefined;
    const inode = call.kind === 'sync-map' ? registry.mappedFile(call.inodeNumber)?.inode : registry.trackInodeOf(call);
    const path = inode && registry.pathOf(inode);
    return path === undefined ? undefined : { path, isFolder: inode?.kind === 'folder' };
  }

  /** Applies the call to the model. */
  record(call: SupervisedCall): void {
    switch (call.kind) {
      case 'write':
      case 'map':
      case 'resize':
      case 'sync-write':
        this.recordWrite(call);
        break;
      case 'sync-waits':
        this.syncs.beginSync(call.thread, call.inode);
        break;
      case 'sync':
        this.syncs.endSync(call.thread, call.inode, this.now);
        break;
      case 'sync-map': {
        const file = this.registry.mappedFile(call.inodeNumber);
        if (file !== undefined) this.syncs.syncRange(file, call.range);
        else if (nameAsUtf8(call.path).startsWith(`${this.path}/`))
          this.noteDoubt(`the mapping of ${nameAsUtf8(call.path)} was not seen`);
        break;
      }
      case 'sync-all':
        if (this.isOnFileSystemOf(call.inode)) this.syncAll();
        break;
      case 'name':
        this.recordNameChange(call.thread, call.entries);
        break;
      case 'hidden':
        this.noteDoubt(HIDDEN_PROCESS);
        break;
      case 'foreign':
        this.noteDoubt('a process of the target was built for another architecture, such as 32 bits');
        break;
      case 'refused':
      case 'same-boot':
        break;
    }
  }

  syncAll(): void {
    this.applyCallsInFlight();
    for (const id of this.registry.files.keys()) this.syncs.syncWhole(id, this.now);
    this.names.syncAll();
  }

  /** Looks up what the calls in flight have done so far, and puts that into the model. */
  applyCallsInFlight(): void {
    const calls = [...this.callsInFlight.values()];
    this.observeNames(calls.flatMap((call) => (call.kind === 'name' ? call.entries : [])));
    for (const call of calls) if (call.kind === 'sync-write') this.syncs.syncRange(call.file, call.range);
    if (this.callsInFlight.size > FEW_THREADS) this.dropCallsOfEndedThreads();
    this.registry.sweep((id) =>
      [...this.callsInFlight.values()].some((call) => call.kind === 'sync-write' && call.file.inode.id === id),
    );
  }

  /** Whether the file has unsynced bytes, and has had them since that moment at least. Of a mapped file that is not known. */
  wasUnsyncedAt(moment: number, id: InodeId): boolean {
    const file = this.registry.files.get(id);
    if (file?.unsyncedSince === undefined || file.unsyncedSince > moment || file.isMapped) return false;
    return !contentOf(file.inode).equals(file.state.durable);
  }

  close(): void {
    this.registry.close();
  }

  private noteDoubt(why: string): void {
    this.doubt ??= why;
  }

  /** Each such call is looked up once more, because it may have ended just now. */
  private dropCallsOfEndedThreads(): void {
    for (const [thread, call] of this.callsInFlight) {
      if (isAlive(thread)) continue;
      if (call.kind === 'sync-write') this.syncs.syncRange(call.file, call.range);
      else this.observeNames(call.entries);
      this.callsInFlight.delete(thread);
    }
  }

  private recordWrite(call: CallOnInode): void {
    const { registry } = this;
    registry.trackInodeOf(call);
    const file = registry.files.get(call.inode);
    const outside = registry.filesOutside.get(call.inode);
    if (outside !== undefined) outside.isSynced ||= call.kind === 'sync-write';
    if (file === undefined) return;
    if (call.kind !== 'sync-write') this.dropFinishedSyncWrites(file);
    this.syncs.beforeWrite(file, call, this.now);
    this.isUsed ||= outside === undefined;
    if (call.kind === 'sync-write') this.beginSyncWrite(call.thread, file, call.range);
  }

  /**
   * Thread 1 finishes a synchronous write and makes no other call. Then thread 2 overwrites the same range with a plain write.
   * If the first write were still in flight, `applyCallsInFlight` would make the bytes of the second one durable.
   */
  private dropFinishedSyncWrites(file: WatchedFile): void {
    for (const [thread, call] of this.callsInFlight) {
      if (call.kind !== 'sync-write' || call.file !== file) continue;
      const isStillWriting = finishedWritesOf(thread) === call.finishedWritesBefore && isAlive(thread);
      if (isStillWriting) continue;
      this.syncs.syncRange(file, call.range);
      this.callsInFlight.delete(thread);
    }
  }

  /**
   * Two threads that append 10 bytes each may both report the range 100 to 110, and either may land behind the other. So if the new
   * write begins inside the range of one in flight, each range grows by the length of the other: both become 100 to 120.
   */
  private beginSyncWrite(thread: number, file: WatchedFile, range: Range): void {
    const own: SyncWrite = { kind: 'sync-write', file, range, finishedWritesBefore: finishedWritesOf(thread) };
    for (const other of this.callsInFlight.values()) {
      if (other.kind !== 'sync-write' || other.file !== file) continue;
      const beginsInsideOther = range.from >= other.range.from && range.from < other.range.from + other.range.length;
      if (!beginsInsideOther) continue;
      own.range = { ...own.range, length: own.range.length + other.range.length };
      other.range = { ...other.range, length: other.range.length + range.length };
    }
    this.callsInFlight.set(thread, own);
  }

  /** A rename or a link has two entries, its source and its destination. Any other change has one. */
  private recordNameChange(thread: number, reported: readonly FolderEntry[]): void {
    const { inodes } = this.registry;
    const entries = reported.filter(({ folder, name }) => inodes.has(folder) && !NOT_AN_ENTRY.test(name));
    const [source, destination] = reported;
    const isFromOutside = source !== undefined && destination !== undefined && !inodes.has(source.folder);
    if (entries.length > 0) this.callsInFlight.set(thread, { kind: 'name', entries, isFromOutside });
  }

  /** Other threads run on, so the entries are read until two readings agree: a rename must be seen whole. */
  private observeNames(withDuplicates: readonly FolderEntry[]): void {
    const entries = [...new Map(withDuplicates.map((entry) => [`${entry.folder}/${entry.name}`, entry])).values()];
    if (entries.length === 0) return;
    const trackAll = () => entries.map((entry) => ({ ...entry, after: this.registry.trackEntry(entry) }));
    let [earlier, latest] = [trackAll(), trackAll()];
    while (latest.some(({ after }, index) => after !== earlier[index]?.after)) [earlier, latest] = [latest, trackAll()];
    const changesBefore = this.names.unsynced.length;
    this.names.observe(latest, this.now);
    this.isUsed ||= this.names.unsynced.length > changesBefore;
  }

  private isArriving({ folder, name }: FolderEntry): boolean {
    const arriving = [...this.callsInFlight.values()].flatMap((call) =>
      call.kind === 'name' && call.isFromOutside ? call.entries : [],
    );
    return arriving.some((each) => each.folder === folder && each.name === name);
  }

  /** Undefined stands for all file systems. Each inode is asked, since under an overlay a file has another device than its folder. */
  private isOnFileSystemOf(id: InodeId | undefined): boolean {
    const isInFolderOnDevice = (inode: Inode): boolean =>
      id === undefined || (deviceOf(inode.id) === deviceOf(id) && this.registry.pathOf(inode) !== undefined);
    return [...this.registry.inodes.values()].some(isInFolderOnDevice);
  }
}
