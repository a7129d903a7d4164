/**
 * A data folder from one start of the machine to the next cut, as the model sees it. The supervisor reports a call before
 * the kernel carries it out, so its effect is looked up at each later call, until its thread has made another one.
 */
import { existsSync, readlinkSync } from 'node:fs';
import { attempt, procFile } from '../launch/tree.ts';
import { type Call, deviceOf, type Entry, type InodeId, type Range } from './calls.ts';
import { type FileState, synced, withSyncedRange } from './durable-bytes.ts';
import { DurableNames } from './durable-names.ts';
import {
  contentOf,
  holdEntry,
  holdOpenFile,
  holdPath,
  type Inode,
  idAt,
  idIn,
  namesIn,
  pathTo,
  readable,
  release,
  sizeOf,
} from './inodes.ts';

export interface WatchedFile {
  readonly inode: Inode;
  state: FileState;
  /** A supervised process has written to it, or has mapped it. */
  isWritten: boolean;
  isMapped: boolean;
  /** When it was first written after its last sync, by the count of `now`. */
  unsyncedSince: number | undefined;
}

/** A call that may still be under way. */
type OpenCall =
  | { readonly entries: readonly Entry[]; readonly isFromOutside: boolean }
  | { readonly file: WatchedFile; range: Range; readonly earlierWrites: string | undefined };

/** A sync that has begun and not ended. It counts only for what was written before it began. */
interface WaitingSync {
  readonly file: WatchedFile;
  /** What the file is to be after the sync. It is taken at the first write that overtakes it. */
  outcome?: Pick<WatchedFile, 'state' | 'unsyncedSince'>;
}

/** Above so many open calls, those of ended threads are dropped. */
const FEW_THREADS = 16;
/** Files that no cut can bring back are released after so many new ones. */
const FILES_PER_SWEEP = 256;
const HIDDEN =
  'a process of the target does not let its parent look at its descriptors and its memory: run it as the user of the harness, or give the harness CAP_SYS_PTRACE (in Docker, --cap-add SYS_PTRACE)';
const DELETED = / \(deleted\)$/;

/** The kernel counts a write of a thread when it has ended. Undefined if the thread is gone, or if nothing is counted. */
const writesOf = (thread: number): string | undefined =>
  /^syscw: (\d+)/m.exec(procFile(`${thread}/task/${thread}/io`))?.[1];

export class WatchedFolder {
  readonly path: string;
  readonly root: Inode;
  readonly names = new DurableNames();
  readonly inodes = new Map<InodeId, Inode>();
  readonly files = new Map<InodeId, WatchedFile>();
  /** What was moved into the folder, unless it is a file that the target has just written. */
  readonly movedIn = new Set<InodeId>();
  /** Counts the calls. */
  now = 0;
  /** A supervised process has changed something in the folder. */
  isUsed = false;
  /** Why the model may be wrong about the folder. */
  doubt: string | undefined;
  /** The files elsewhere that were written to, with their paths, and whether they were synced too. */
  private readonly elsewhere = new Map<InodeId, { readonly path: string; isSynced: boolean }>();
  private readonly openCalls = new Map<number, OpenCall>();
  private readonly waitingSyncs = new Map<number, WaitingSync>();
  private newFiles = 0;

  /** All that the folder holds now is durable. `path` has no symbolic link. */
  constructor(path: string) {
    const root = holdPath(path);
    if (root?.kind !== 'folder') throw new Error('the data folder is gone');
    this.path = path;
    this.root = this.adopt(root);
  }

  /** The files outside the folder that were written to, also before a move there, and still exist. */
  get outside(): readonly { readonly path: string; readonly isSynced: boolean }[] {
    const movedOut = [...this.files]
      .filter(([id, { inode, isWritten }]) => isWritten && !this.elsewhere.has(id) && this.pathOf(inode) === undefined)
      .map(([id, { inode }]) => [id, { path: readlinkSync(pathTo(inode)), isSynced: false }] as const);
    return [...this.elsewhere, ...movedOut]
      .map(([id, file]) => {
        /** A new file is held, so it is found after a rename. */
        const held = this.inodes.get(id);
        return held === undefined ? file : { ...file, path: readlinkSync(pathTo(held)) };
      })
      .filter(({ path }) => !/^\/(proc|sys|dev)\//.test(path) && existsSync(path));
  }

  /** Takes note of the earlier calls. Returns what this one syncs, if that is in the folder. */
  begin(call: Call): { readonly path: string; readonly isFolder: boolean } | undefined {
    this.now++;
    this.settle();
    this.openCalls.delete(call.thread);
    if (call.kind === 'sync-all') return this.isSyncedWith(call.inode) ? { path: '', isFolder: true } : undefined;
    if (call.kind !== 'sync' && call.kind !== 'sync-write' && call.kind !== 'sync-map') return undefined;
    const inode = call.kind === 'sync-map' ? this.mapped(call.inodeNumber)?.inode : this.inodeOf(call);
    const path = inode && this.pathOf(inode);
    return path === undefined ? undefined : { path, isFolder: inode?.kind === 'folder' };
  }

  /** The kernel will carry out the call. */
  record(call: Call): void {
    switch (call.kind) {
      case 'write':
      case 'map':
      case 'resize':
      case 'sync-write':
        this.recordWrite(call);
        break;
      case 'sync-waits': {
        const file = this.files.get(call.inode);
        if (file !== undefined) this.waitingSyncs.set(call.thread, { file });
        break;
      }
      case 'sync':
        this.endSync(call.thread, call.inode);
        break;
      case 'sync-map': {
        const file = this.mapped(call.inodeNumber);
        if (file !== undefined) this.syncRange(file, call.range);
        else if (readable(call.path).startsWith(`${this.path}/`))
          this.doubt ??= `the mapping of ${readable(call.path)} was not seen`;
        break;
      }
      case 'sync-all':
        if (this.isSyncedWith(call.inode)) this.syncAll();
        break;
      case 'name': {
        const entries = call.entries.filter(
          ({ folder, name }) => this.inodes.has(folder) && !/^\.{0,2}$|\//.test(name),
        );
        const [source, target] = call.entries;
        const isFromOutside = source !== undefined && target !== undefined && !this.inodes.has(source.folder);
        if (entries.length > 0) this.openCalls.set(call.thread, { entries, isFromOutside });
        break;
      }
      case 'hidden':
        this.doubt ??= HIDDEN;
        break;
      case 'foreign':
        this.doubt ??= 'a process of the target was built for another architecture, such as 32 bits';
        break;
      case 'refused':
      case 'same-boot':
        break;
    }
  }

  syncAll(): void {
    this.settle();
    for (const id of this.files.keys()) this.sync(id);
    this.names.syncAll();
  }

  /** Looks up what the open calls have done so far. */
  settle(): void {
    const calls = [...this.openCalls.values()];
    this.observe(calls.flatMap((call) => ('entries' in call ? call.entries : [])));
    for (const call of calls) if ('file' in call) this.syncRange(call.file, call.range);
    if (this.openCalls.size > FEW_THREADS)
      for (const thread of this.openCalls.keys()) if (this.hasEnded(thread)) this.openCalls.delete(thread);
    if (this.newFiles > FILES_PER_SWEEP) this.sweep();
  }

  /** From the folder; undefined if it is elsewhere. */
  pathOf(inode: Inode): string | undefined {
    const path = `${readlinkSync(pathTo(inode)).replace(DELETED, '')}/`;
    return path.startsWith(`${this.path}/`) ? path.slice(this.path.length + 1, -1) : undefined;
  }

  /** Whether the file has unsynced bytes, and has had them since that moment at least. Of a mapped file that is not known. */
  wasUnsyncedAt(moment: number, id: InodeId): boolean {
    const file = this.files.get(id);
    if (file?.unsyncedSince === undefined || file.unsyncedSince > moment || file.isMapped) return false;
    return !contentOf(file.inode).equals(file.state.durable);
  }

  close(): void {
    for (const inode of this.inodes.values()) release(inode);
    this.inodes.clear();
  }

  /** Its last call is settled once more, because it may have ended just now. */
  private hasEnded(thread: number): boolean {
    if (existsSync(`/proc/${thread}`)) return false;
    const call = this.openCalls.get(thread);
    if (call !== undefined && 'file' in call) this.syncRange(call.file, call.range);
    else this.observe(call?.entries ?? []);
    return true;
  }

  /** A synchronous write that has ended must not make the next write durable, though its thread makes no other call. */
  private closeEndedWrites(file: WatchedFile): void {
    for (const [thread, call] of this.openCalls) {
      if (!('file' in call) || call.file !== file) continue;
      if (writesOf(thread) === call.earlierWrites && existsSync(`/proc/${thread}`)) continue;
      this.syncRange(file, call.range);
      this.openCalls.delete(thread);
    }
  }

  private recordWrite(call: Extract<Call, { readonly inode: InodeId }>): void {
    this.inodeOf(call);
    const file = this.files.get(call.inode);
    const outside = this.elsewhere.get(call.inode);
    if (outside !== undefined) outside.isSynced ||= call.kind === 'sync-write';
    if (file === undefined) return;
    if (call.kind !== 'sync-write') this.closeEndedWrites(file);
    const size = sizeOf(file.inode);
    const beforeWrite = (state: FileState): FileState => ({
      ...state,
      leastSize: Math.min(state.leastSize, size),
      isExtended: state.isExtended || (call.kind === 'resize' && call.size > size),
    });
    file.state = beforeWrite(file.state);
    for (const waiting of this.waitingSyncs.values()) {
      if (waiting.file !== file) continue;
      waiting.outcome ??= { state: synced(contentOf(file.inode)), unsyncedSince: this.now };
      waiting.outcome.state = beforeWrite(waiting.outcome.state);
    }
    file.isWritten = true;
    file.isMapped ||= call.kind === 'map';
    this.isUsed ||= outside === undefined;
    if (call.kind !== 'sync-write') {
      file.unsyncedSince ??= this.now;
      return;
    }
    /** Writes that overlap in time share the position or the end of the file, so each may land behind the other. */
    const own = { file, range: call.range, earlierWrites: writesOf(call.thread) };
    for (const other of this.openCalls.values()) {
      if (!('file' in other) || other.file !== file) continue;
      const isNear = call.range.from >= other.range.from && call.range.from < other.range.from + other.range.length;
      if (!isNear) continue;
      own.range = { ...own.range, length: own.range.length + other.range.length };
      other.range = { ...other.range, length: other.range.length + call.range.length };
    }
    this.openCalls.set(call.thread, own);
  }

  private endSync(thread: number, id: InodeId): void {
    const waiting = this.waitingSyncs.get(thread);
    this.waitingSyncs.delete(thread);
    if (waiting?.outcome === undefined || waiting.file.inode.id !== id) {
      this.sync(id);
      return;
    }
    Object.assign(waiting.file, waiting.outcome);
    this.names.sync(id);
  }

  /** More of the file has become durable than its waiting syncs would leave, and they must not take that back. */
  private forgetWaitingSyncs(file: WatchedFile): void {
    for (const [thread, waiting] of this.waitingSyncs)
      if (waiting.file === file && waiting.outcome !== undefined) this.waitingSyncs.delete(thread);
  }

  private sync(id: InodeId): void {
    const file = this.files.get(id);
    const outside = this.elsewhere.get(id);
    if (outside !== undefined) outside.isSynced = true;
    if (file !== undefined) {
      /** Unless it was written, the old bytes are needed to notice a writer from outside. */
      if (file.isWritten) file.state = synced(contentOf(file.inode, 0, undefined, file.state.durable));
      file.unsyncedSince = file.isMapped ? this.now : undefined;
      this.forgetWaitingSyncs(file);
    }
    this.names.sync(id);
  }

  private syncRange(file: WatchedFile, { from, length }: Range): void {
    const bytes = contentOf(file.inode, from, length);
    file.state = withSyncedRange(file.state, sizeOf(file.inode), from, bytes);
    this.forgetWaitingSyncs(file);
    this.names.sync(file.inode.id);
  }

  private mapped(inodeNumber: string): WatchedFile | undefined {
    return [...this.files.values()].find(({ inode, isMapped }) => isMapped && inode.id.endsWith(`:${inodeNumber}`));
  }

  /** A new file without a name in the folder is watched too, since it may be linked or moved there. */
  private inodeOf({
    kind,
    thread,
    descriptor,
    inode: id,
  }: Extract<Call, { readonly inode: InodeId }>): Inode | undefined {
    const known = this.inodes.get(id);
    if (known !== undefined || descriptor < 0 || (kind === 'sync' && this.elsewhere.has(id))) return known;
    const inode = holdOpenFile(thread, descriptor);
    if (inode === undefined) return undefined;
    const isFile = inode.id === id && inode.kind === 'file';
    const path = readlinkSync(pathTo(inode));
    const pathInFolder = this.pathOf(inode);
    /** Libraries map files that they only read. */
    if (isFile && kind !== 'map' && pathInFolder === undefined && !this.elsewhere.has(id))
      this.elsewhere.set(id, { path, isSynced: false });
    /** A mount in a namespace of the target is not in our table of mounts, but the same path leads us to another file. */
    if (isFile && pathInFolder !== undefined && !DELETED.test(path) && idAt(path) !== id)
      this.doubt ??= `${pathInFolder} lies in something that is mounted in the data folder, where nothing is rolled back`;
    if (isFile && sizeOf(inode) === 0) return this.adopt(inode);
    release(inode);
    return undefined;
  }

  /** Other threads run on, so the names are read until two readings agree: a rename must be seen whole. */
  private observe(open: readonly Entry[]): void {
    const entries = [...new Map(open.map((entry) => [`${entry.folder}/${entry.name}`, entry])).values()];
    if (entries.length === 0) return;
    const read = () => entries.map((entry) => ({ ...entry, after: this.inodeAt(entry) }));
    let [earlier, seen] = [read(), read()];
    while (seen.some(({ after }, index) => after !== earlier[index]?.after)) [earlier, seen] = [seen, read()];
    const before = this.names.unsynced.length;
    this.names.observe(seen, this.now);
    this.isUsed ||= this.names.unsynced.length > before;
  }

  private inodeAt({ folder: folderId, name }: Entry): InodeId | undefined {
    const folder = this.inodes.get(folderId);
    const id = folder && idIn(folder, name);
    if (folder === undefined || id === undefined) return undefined;
    const wasElsewhere = this.elsewhere.get(id);
    this.elsewhere.delete(id);
    if (this.inodes.has(id)) return id;
    const inode = holdEntry(folder, name);
    if (inode?.kind === 'file' && wasElsewhere?.isSynced === false && sizeOf(inode) > 0)
      this.doubt ??= `${readable(name)} came into the folder from ${wasElsewhere.path}, where its writes were not followed`;
    if (inode !== undefined && this.isArriving({ folder: folderId, name })) this.movedIn.add(inode.id);
    return inode && this.adopt(inode).id;
  }

  private isArriving({ folder, name }: Entry): boolean {
    const arriving = [...this.openCalls.values()].flatMap((call) =>
      'entries' in call && call.isFromOutside ? call.entries : [],
    );
    return arriving.some((each) => each.folder === folder && each.name === name);
  }

  /** Whether the folder is on the file system of that inode. Under an overlay, its files have other devices than itself. */
  private isSyncedWith(id: InodeId | undefined): boolean {
    const isInFolderOnDevice = (inode: Inode): boolean =>
      id === undefined || (deviceOf(inode.id) === deviceOf(id) && this.pathOf(inode) !== undefined);
    return [...this.inodes.values()].some(isInFolderOnDevice);
  }

  private adopt(inode: Inode): Inode {
    const known = this.inodes.get(inode.id);
    if (known !== undefined) {
      release(inode);
      return known;
    }
    this.inodes.set(inode.id, inode);
    if (inode.kind === 'file') {
      this.newFiles++;
      const state = synced(contentOf(inode));
      this.files.set(inode.id, { inode, state, isWritten: false, isMapped: false, unsyncedSince: undefined });
    }
    if (inode.kind === 'folder') {
      const entries = namesIn(inode).map((name) => [name, this.inodeAt({ folder: inode.id, name })] as const);
      this.names.addFolder(inode.id, new Map(entries.flatMap(([name, id]) => (id === undefined ? [] : [[name, id]]))));
    }
    return inode;
  }

  private sweep(): void {
    this.newFiles = 0;
    const isOpen = (id: InodeId) =>
      [...this.openCalls.values()].some((call) => 'file' in call && call.file.inode.id === id);
    for (const id of this.names.takeUnreachable()) {
      const inode = this.inodes.get(id);
      const hasOtherName = inode !== undefined && !DELETED.test(attempt(() => readlinkSync(pathTo(inode))) ?? '');
      if (inode === undefined || hasOtherName || isOpen(id)) continue;
      release(inode);
      this.inodes.delete(id);
      this.files.delete(id);
    }
  }
}
