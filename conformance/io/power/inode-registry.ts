/**
 * The inodes that the model of a data folder tracks. Each is pinned by an open descriptor, so its id is not given to another file,
 * and its bytes can be read after its last name is gone. What the collections hold:
 *
 * - `inodes` has all that was found under a name in the folder, and each file anywhere that was empty at its first call, since
 *   such a file may be linked or moved into the folder later.
 * - `files` has the regular files among `inodes`.
 * - `filesOutside` has the files outside the folder that were written to. So a new file there is in all three.
 */
import { existsSync, readlinkSync } from 'node:fs';
import { undefinedIfThrows } from '../launch/tree.ts';
import type { FolderEntry, InodeId, SupervisedCall } from './calls.ts';
import { type FileState, fullySyncedState } from './durable-bytes.ts';
import type { DurableNames } from './durable-names.ts';
import {
  contentOf,
  type Inode,
  idAt,
  idIn,
  nameAsUtf8,
  namesIn,
  pinEntry,
  pinOpenFile,
  procPathOfInode,
  sizeOf,
  unpinInode,
} from './inodes.ts';

export interface WatchedFile {
  readonly inode: Inode;
  state: FileState;
  /** A supervised process has written to it, or has mapped it. */
  isWritten: boolean;
  isMapped: boolean;
  /** When it was first written after its last sync, by the count of `WatchedFolder.now`. */
  unsyncedSince: number | undefined;
}

export interface OutsideFile {
  readonly path: string;
  isSynced: boolean;
}

export type CallOnInode = Extract<SupervisedCall, { readonly inode: InodeId }>;

/** What the registry needs of the `WatchedFolder`. */
interface Owner {
  /** The path of the data folder. */
  readonly path: string;
  readonly names: DurableNames;
  noteDoubt(why: string): void;
  /** Whether a call in flight moves something to this entry from outside the folder. */
  isArriving(entry: FolderEntry): boolean;
}

/** Files that no cut can bring back are released after this many new ones. */
const FILES_PER_SWEEP = 256;
/** /proc adds this to the path of a file that has lost its name. */
const DELETED = / \(deleted\)$/;
const KERNEL_FILE = /^\/(proc|sys|dev)\//;

export class InodeRegistry {
  readonly inodes = new Map<InodeId, Inode>();
  readonly files = new Map<InodeId, WatchedFile>();
  readonly filesOutside = new Map<InodeId, OutsideFile>();
  /** What was moved into the folder while it was not in `inodes`. A new file that the target wrote elsewhere is in `inodes` by then. */
  readonly movedIn = new Set<InodeId>();
  private readonly owner: Owner;
  private filesSinceSweep = 0;

  constructor(owner: Owner) {
    this.owner = owner;
  }

  /** For the report: the files of `filesOutside`, and those that were written in the folder and then moved out, if they still exist. */
  get writtenOutside(): readonly OutsideFile[] {
    const movedOut = [...this.files]
      .filter(
        ([id, { inode, isWritten }]) => isWritten && !this.filesOutside.has(id) && this.pathOf(inode) === undefined,
      )
      .map(([, { inode }]) => ({ path: readlinkSync(procPathOfInode(inode)), isSynced: false }));
    const writtenElsewhere = [...this.filesOutside].map(([id, file]) => this.withPresentPath(id, file));
    return [...writtenElsewhere, ...movedOut].filter(({ path }) => !KERNEL_FILE.test(path) && existsSync(path));
  }

  /** A pinned file is found also after a rename. */
  private withPresentPath(id: InodeId, file: OutsideFile): OutsideFile {
    const pinned = this.inodes.get(id);
    return pinned === undefined ? file : { ...file, path: readlinkSync(procPathOfInode(pinned)) };
  }

  /** The path relative to the folder; undefined if the inode is elsewhere. */
  pathOf(inode: Inode): string | undefined {
    const folder = this.owner.path;
    const path = `${readlinkSync(procPathOfInode(inode)).replace(DELETED, '')}/`;
    return path.startsWith(`${folder}/`) ? path.slice(folder.length + 1, -1) : undefined;
  }

  mappedFile(inodeNumber: string): WatchedFile | undefined {
    return [...this.files.values()].find(({ inode, isMapped }) => isMapped && inode.id.endsWith(`:${inodeNumber}`));
  }

  /** Takes over a pinned inode, and tracks it with all that is below it. What a file holds now counts as durable. */
  track(inode: Inode): Inode {
    const known = this.inodes.get(inode.id);
    if (known !== undefined) {
      unpinInode(inode);
      return known;
    }
    this.inodes.set(inode.id, inode);
    if (inode.kind === 'file') {
      this.filesSinceSweep++;
      const state = fullySyncedState(contentOf(inode));
      this.files.set(inode.id, { inode, state, isWritten: false, isMapped: false, unsyncedSince: undefined });
    }
    if (inode.kind === 'folder') {
      const entries = namesIn(inode).map((name) => [name, this.trackEntry({ folder: inode.id, name })] as const);
      const existing = new Map(entries.flatMap(([name, id]) => (id === undefined ? [] : [[name, id]])));
      this.owner.names.addFolder(inode.id, existing);
    }
    return inode;
  }

  /** Returns the inode of a call, if it is tracked. An unknown file is tracked if it is empty, and is noted if it lies elsewhere. */
  trackInodeOf({ kind, thread, descriptor, inode: id }: CallOnInode): Inode | undefined {
    const known = this.inodes.get(id);
    if (known !== undefined) return known;
    const hasDescriptor = descriptor >= 0;
    /** Such a file was examined at its write, and a sync changes neither its place nor its size. */
    const isSyncElsewhere = kind === 'sync' && this.filesOutside.has(id);
    if (!hasDescriptor || isSyncElsewhere) return undefined;
    const inode = pinOpenFile(thread, descriptor);
    if (inode === undefined) return undefined;
    /** Another thread may have closed the descriptor, and opened something else under its number. */
    const isFileOfCall = inode.id === id && inode.kind === 'file';
    const path = readlinkSync(procPathOfInode(inode));
    const pathInFolder = this.pathOf(inode);
    if (isFileOfCall) {
      if (pathInFolder === undefined) this.noteElsewhere(id, path, kind);
      else this.doubtIfMounted(id, path, pathInFolder);
      if (sizeOf(inode) === 0) return this.track(inode);
    }
    unpinInode(inode);
    return undefined;
  }

  /** A mapping does not count as a write, since libraries map files that they only read. */
  private noteElsewhere(id: InodeId, path: string, kind: CallOnInode['kind']): void {
    if (kind !== 'map' && !this.filesOutside.has(id)) this.filesOutside.set(id, { path, isSynced: false });
  }

  /** A mount in a namespace of the target is not in our table of mounts, but the same path leads us to another file. */
  private doubtIfMounted(id: InodeId, path: string, pathInFolder: string): void {
    if (DELETED.test(path) || idAt(path) === id) return;
    this.owner.noteDoubt(
      `${pathInFolder} lies in something that is mounted in the data folder, where nothing is rolled back`,
    );
  }

  /** Returns the inode that a name in the folder leads to now, and tracks it. A file that was elsewhere no longer is. */
  trackEntry({ folder: folderId, name }: FolderEntry): InodeId | undefined {
    const folder = this.inodes.get(folderId);
    const id = folder && idIn(folder, name);
    if (folder === undefined || id === undefined) return undefined;
    const wasElsewhere = this.filesOutside.get(id);
    this.filesOutside.delete(id);
    if (this.inodes.has(id)) return id;
    const inode = pinEntry(folder, name);
    if (inode === undefined) return undefined;
    if (inode.kind === 'file' && wasElsewhere?.isSynced === false && sizeOf(inode) > 0)
      this.owner.noteDoubt(
        `${nameAsUtf8(name)} came into the folder from ${wasElsewhere.path}, where its writes were not followed`,
      );
    if (this.owner.isArriving({ folder: folderId, name })) this.movedIn.add(inode.id);
    return this.track(inode).id;
  }

  /** From time to time, releases the deleted inodes that no cut can bring back. */
  sweep(isBeingWritten: (id: InodeId) => boolean): void {
    if (this.filesSinceSweep <= FILES_PER_SWEEP) return;
    this.filesSinceSweep = 0;
    for (const id of this.owner.names.takeUnreachable()) {
      const inode = this.inodes.get(id);
      if (inode === undefined) continue;
      const hasOtherName = !DELETED.test(undefinedIfThrows(() => readlinkSync(procPathOfInode(inode))) ?? '');
      if (hasOtherName || isBeingWritten(id)) continue;
      unpinInode(inode);
      this.inodes.delete(id);
      this.files.delete(id);
    }
  }

  close(): void {
    for (const inode of this.inodes.values()) unpinInode(inode);
    this.inodes.clear();
  }
}
