/**
 * Computes what a power cut leaves of a watched folder, and what it loses, by comparing the live files with their durable state. `Disk.cut` calls
 * `folderAfterCut`, and `rollback.ts` then writes the result. The losses go into the report. This file changes nothing on the disk.
 */
import { hash } from 'node:crypto';
import type { InodeId } from './calls.ts';
import { differingBytes, type RandomPick, tornContent } from './durable-bytes.ts';
import { type DirectoryChange, type NameBinding, pathsIn, type Tree } from './durable-names.ts';
import { contentOf, nameAsUtf8 } from './inodes.ts';
import { CannotRollBack, pathOfEntry, throwIfWrittenUnsupervised } from './outsiders.ts';
import type { WatchedFolder } from './watched-folder.ts';

export interface LossPlan {
  /** Without a seed, all that was not synced is lost. With one, the cut is *torn*: the seed decides which part survives. */
  readonly seed?: string;
  /** A path in the folder that loses nothing, like those of its shape. If a failure goes away with it, that file is the cause. */
  readonly spared?: string;
}

export interface Loss {
  /** The path of the file or name, relative to the data folder. */
  readonly path: string;
  /** `bytes`: the file was not synced. The others say what had happened to the name, whose folder was not synced. */
  readonly what: 'bytes' | 'creation' | 'rename' | 'removal';
  /** How many bytes were not synced, and how many of those are lost. 0 for a name. */
  readonly unsyncedBytes: number;
  readonly lostBytes: number;
  /** Since when it was not synced, by the count of `WatchedFolder.now`. */
  readonly since: number;
  /** True if the file is a database of SQLite, or its journal. */
  readonly isSqlite: boolean;
}

/** What the folder must hold after the cut. */
export interface FolderAfterCut {
  readonly tree: Tree;
  /** The files of that tree which differ from what they hold now. */
  readonly contents: ReadonlyMap<InodeId, Buffer>;
  readonly losses: readonly Loss[];
}

const SQLITE_HEADER = 'SQLite format 3\0';
const SQLITE_SUFFIX = /-(wal|journal|shm)$/;

/**
 * Each `subject` has its own sequence of choices. A choice is a share of its range, so a record that is a few bytes longer in a
 * replay is torn at about the same place.
 */
function picker(seed: string, subject: string): RandomPick {
  let draws = 0;
  const share = () => hash('sha256', `${seed}\n${subject}\n${draws++}`, 'buffer').readUInt32BE() / 2 ** 32;
  return (count) => Math.floor(share() * count);
}

/** A path without the keys and numbers that differ from one run to the next: `wal/000017.log` has the shape `wal/#.log`. */
export const pathWithoutNumbers = (path: string): string => path.replace(/[0-9a-f][0-9a-f-]{7,}|\d+/g, '#');

const isSpared = ({ spared }: LossPlan, path: string): boolean =>
  spared !== undefined && pathWithoutNumbers(path) === pathWithoutNumbers(spared);

/** The paths of a tree, relative to the data folder. A file with several names is in `all` once for each. */
interface Paths {
  readonly all: readonly (readonly [path: string, id: InodeId])[];
  readonly byId: ReadonlyMap<InodeId, string>;
}

/** The folder as it is before the cut. `byId` also has the data folder itself. */
function livePathsOf({ names, root }: WatchedFolder): Paths {
  const all = pathsIn(names.live, root.id).map(([path, id]) => [nameAsUtf8(path), id] as const);
  return { all, byId: new Map([[root.id, ''], ...all.map(([path, id]) => [id, path] as const)]) };
}

const pathsOfChange = (live: Paths, { bindings }: DirectoryChange): readonly string[] =>
  bindings.map(({ folder, name }) => pathOfEntry(live.byId.get(folder), name));

/** All supervised processes must have ended. It throws `CannotRollBack` if the model cannot be trusted. */
export function folderAfterCut(folder: WatchedFolder, plan: LossPlan): FolderAfterCut {
  const live = livePathsOf(folder);
  const { tree, lost } = survivingNames(folder, plan, live);
  const survivingPathById = new Map(pathsIn(tree, folder.root.id).map(([path, id]) => [id, nameAsUtf8(path)]));
  const stranded = [...folder.registry.movedIn].find((id) => live.byId.has(id) && !survivingPathById.has(id));
  if (stranded !== undefined)
    throw new CannotRollBack(
      `${live.byId.get(stranded)} was moved in from outside the data folder, and cannot be put back there`,
    );
  const { contents, losses } = byteLosses(folder, plan, live, survivingPathById);
  return { tree, contents, losses: [...losses, ...nameLosses(folder, lost, live, survivingPathById)] };
}

/** Of the unsynced changes of names, a prefix survives, whose length the seed decides. So do the spared ones, and moves to the outside. */
function survivingNames({ names, registry }: WatchedFolder, plan: LossPlan, live: Paths) {
  const prefixLength = plan.seed === undefined ? 0 : picker(plan.seed, '')(names.unsynced.length + 1);
  /** The name is gone, and its inode now has a path outside. That half cannot be taken back, and a rename is never half done. */
  const hasMovedOutside = ({ before, after }: NameBinding): boolean => {
    if (before === undefined || after !== undefined || live.byId.has(before)) return false;
    const inode = registry.inodes.get(before);
    return inode !== undefined && registry.pathOf(inode) === undefined;
  };
  return names.after(
    (change, index) =>
      index < prefixLength ||
      change.bindings.every(hasMovedOutside) ||
      pathsOfChange(live, change).some((path) => isSpared(plan, path)),
  );
}

/** The files that lose bytes, in the order in which they were first written after their last sync. */
function byteLosses(
  folder: WatchedFolder,
  plan: LossPlan,
  live: Paths,
  survivingPathById: ReadonlyMap<InodeId, string>,
): Omit<FolderAfterCut, 'tree'> {
  const { files } = folder.registry;
  const contents = new Map<InodeId, Buffer>();
  const losses: Loss[] = [];
  const sinceOf = (id: InodeId): number => files.get(id)?.unsyncedSince ?? folder.now;
  const pathById = new Map([...survivingPathById, ...live.byId]);
  /** Files of one shape are told apart by their number in that order. */
  const countOfShape = new Map<string, number>();
  for (const [id, path] of [...pathById].sort(([a], [b]) => sinceOf(a) - sinceOf(b))) {
    const file = files.get(id);
    if (file === undefined) continue;
    const { state } = file;
    const current = contentOf(file.inode);
    if (current.equals(state.durable)) continue;
    throwIfWrittenUnsupervised(file, path, live.all.filter(([, each]) => each === id).length);
    const shape = pathWithoutNumbers(path);
    countOfShape.set(shape, (countOfShape.get(shape) ?? 0) + 1);
    if (isSpared(plan, path)) continue;
    const subject = `${shape} ${countOfShape.get(shape)}`;
    const surviving = plan.seed === undefined ? state.durable : tornContent(state, current, picker(plan.seed, subject));
    const unsyncedBytes = differingBytes(current, state.durable);
    const lostBytes = differingBytes(current, surviving);
    if (lostBytes === 0) continue;
    if (survivingPathById.has(id)) contents.set(id, surviving);
    const isSqlite = isOfSqlite(folder, live, path);
    losses.push({ path, what: 'bytes', unsyncedBytes, lostBytes, since: sinceOf(id), isSqlite });
  }
  return { contents, losses };
}

/** One loss for each path that leads to something else after the cut. The first lost change of that path describes it. */
function nameLosses(
  folder: WatchedFolder,
  lostChanges: readonly DirectoryChange[],
  live: Paths,
  survivingPathById: ReadonlyMap<InodeId, string>,
): readonly Loss[] {
  const survivingIdByPath = new Map([...survivingPathById].map(([id, path]) => [path, id]));
  const liveIdByPath = new Map(live.all);
  const differs = (path: string): boolean => survivingIdByPath.get(path) !== liveIdByPath.get(path);
  const losses: Loss[] = [];
  for (const change of lostChanges) {
    const paths = pathsOfChange(live, change);
    const newNames = paths.filter((path, index) => change.bindings[index]?.after !== undefined && differs(path));
    /** The old name of a renamed file is no loss of its own. */
    const isRename = paths.length > 1 && newNames.length > 0;
    const whatMadeName = isRename ? 'rename' : 'creation';
    for (const path of isRename ? newNames : paths.filter(differs)) {
      if (losses.some((each) => each.path === path)) continue;
      const what = liveIdByPath.has(path) ? whatMadeName : 'removal';
      const isSqlite = isOfSqlite(folder, live, path);
      losses.push({ path, what, unsyncedBytes: 0, lostBytes: 0, since: change.at, isSqlite });
    }
  }
  return losses;
}

/** Whether the path is that of a database of SQLite, or of a file that SQLite keeps beside one. */
function isOfSqlite({ registry }: WatchedFolder, live: Paths, path: string): boolean {
  const [id = ''] = [...live.byId].find(([, each]) => each === path.replace(SQLITE_SUFFIX, '')) ?? [];
  const file = registry.files.get(id);
  return file !== undefined && contentOf(file.inode, 0, SQLITE_HEADER.length).toString('latin1') === SQLITE_HEADER;
}
