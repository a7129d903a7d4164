/** What a cut leaves of a watched folder, and what it loses. It reads the folder, and changes nothing. */
import { createHash } from 'node:crypto';
import { fstatSync, readdirSync, readlinkSync } from 'node:fs';
import { relative } from 'node:path';
import { attempt, procFile } from '../launch/tree.ts';
import { mountPointIn } from '../mounts.ts';
import { deviceOf, type InodeId } from './calls.ts';
import { differingBytes, type Pick, tornContent } from './durable-bytes.ts';
import { type Change, pathsIn, type Tree } from './durable-names.ts';
import { contentOf, idAt, idIn, namesIn, readable } from './inodes.ts';
import type { WatchedFile, WatchedFolder } from './watched-folder.ts';

export interface LossPlan {
  /** Absent: all that was not synced is lost. Otherwise a part of it, which the seed decides. */
  readonly seed?: string;
  /** A path in the folder that loses nothing, like those of its shape. If a failure goes away with it, that file is the cause. */
  readonly spared?: string;
}

export interface Loss {
  /** From the data folder. */
  readonly path: string;
  /** `bytes`: the file was not synced. The others say what had happened to the name, whose folder was not synced. */
  readonly what: 'bytes' | 'creation' | 'rename' | 'removal';
  /** How many bytes were not synced, and how many of those are lost. 0 for a name. */
  readonly unsyncedBytes: number;
  readonly lostBytes: number;
  /** Since when it was not synced, by the count of `WatchedFolder.now`. */
  readonly since: number;
  /** It is a database of SQLite, or its journal. */
  readonly isSqlite: boolean;
}

export interface Remains {
  readonly tree: Tree;
  /** The files of that tree which differ from what they hold now. */
  readonly contents: ReadonlyMap<InodeId, Buffer>;
  readonly losses: readonly Loss[];
}

/** The folder cannot be rolled back; the message says why. */
export class Unseen extends Error {}

const OUTSIDER = 'by a process that the harness has not started, as under Docker';
const SQLITE_HEADER = 'SQLite format 3\0';
const SQLITE_SUFFIX = /-(wal|journal|shm)$/;

/** A choice is a share of its range, so a record that is a few bytes longer in a replay is torn at about the same place. */
function picker(seed: string, subject: string): Pick {
  let draws = 0;
  const share = () => createHash('sha256').update(`${seed}\n${subject}\n${draws++}`).digest().readUInt32BE() / 2 ** 32;
  return (count) => Math.floor(share() * count);
}

/** A path without the keys and numbers that differ from one play to the next. */
export const shapeOf = (path: string): string => path.replace(/[0-9a-f][0-9a-f-]{7,}|\d+/g, '#');

/** All supervised processes have ended. It throws `Unseen` if the model cannot be trusted. */
export function remainsOf(folder: WatchedFolder, { seed, spared }: LossPlan): Remains {
  const { names, root, files } = folder;
  const livePaths = pathsIn(names.live, root.id);
  const pathOf = new Map([[root.id, ''], ...livePaths.map(([path, id]) => [id, readable(path)] as const)]);
  const pathsOf = ({ bindings }: Change) => bindings.map((each) => joined(pathOf.get(each.folder), each.name));
  const isSpared = (path: string): boolean => spared !== undefined && shapeOf(path) === shapeOf(spared);
  const keptChanges = seed === undefined ? 0 : picker(seed, '')(names.unsynced.length + 1);
  /** Its other half cannot be taken back, and a rename is never half done. */
  const isMoveOutside = ({ bindings }: Change): boolean =>
    bindings.every(({ before, after }) => {
      const inode = before === undefined || pathOf.has(before) ? undefined : folder.inodes.get(before);
      return after === undefined && inode !== undefined && folder.pathOf(inode) === undefined;
    });
  const { tree, lost } = names.after(
    (change, index) => index < keptChanges || isMoveOutside(change) || pathsOf(change).some(isSpared),
  );
  const leftPaths = new Map(pathsIn(tree, root.id).map(([path, id]) => [id, readable(path)]));
  const stranded = [...folder.movedIn].find((id) => pathOf.has(id) && !leftPaths.has(id));
  if (stranded !== undefined)
    throw new Unseen(`${pathOf.get(stranded)} was moved in from outside the data folder, and cannot be put back there`);
  const isSqlite = sqliteTest(folder, pathOf);
  const contents = new Map<InodeId, Buffer>();
  const losses: Loss[] = [];
  const sinceOf = (id: InodeId): number => files.get(id)?.unsyncedSince ?? folder.now;
  const inOrderOfWriting = [...new Map([...leftPaths, ...pathOf])].sort(([a], [b]) => sinceOf(a) - sinceOf(b));
  /** Files of one shape are told apart by that order. */
  const countOfShape = new Map<string, number>();
  for (const [id, path] of inOrderOfWriting) {
    const file = files.get(id);
    if (file === undefined) continue;
    const live = contentOf(file.inode);
    if (live.equals(file.state.durable)) continue;
    refuseForeignFile(file, path, livePaths.filter(([, each]) => each === id).length);
    const shape = shapeOf(path);
    countOfShape.set(shape, (countOfShape.get(shape) ?? 0) + 1);
    if (isSpared(path)) continue;
    const subject = `${shape} ${countOfShape.get(shape)}`;
    const left = seed === undefined ? file.state.durable : tornContent(file.state, live, picker(seed, subject));
    const [unsyncedBytes, lostBytes] = [differingBytes(live, file.state.durable), differingBytes(live, left)];
    if (lostBytes === 0) continue;
    if (leftPaths.has(id)) contents.set(id, left);
    losses.push({ path, what: 'bytes', unsyncedBytes, lostBytes, since: sinceOf(id), isSqlite: isSqlite(path) });
  }
  const left = new Map([...leftPaths].map(([id, path]) => [path, id]));
  const live = new Map(livePaths.map(([path, id]) => [readable(path), id]));
  const differs = (path: string): boolean => left.get(path) !== live.get(path);
  for (const change of lost) {
    const paths = pathsOf(change);
    const newNames = paths.filter((path, index) => change.bindings[index]?.after !== undefined && differs(path));
    /** The old name of a renamed file is no loss of its own. */
    const isRename = paths.length > 1 && newNames.length > 0;
    for (const path of isRename ? newNames : paths.filter(differs)) {
      if (losses.some((each) => each.path === path && each.what !== 'bytes')) continue;
      const what = !live.has(path) ? 'removal' : isRename ? 'rename' : 'creation';
      losses.push({ path, what, unsyncedBytes: 0, lostBytes: 0, since: change.at, isSqlite: isSqlite(path) });
    }
  }
  return { tree, contents, losses };
}

const joined = (folder: string | undefined, name: string): string =>
  folder ? `${folder}/${readable(name)}` : readable(name);

function sqliteTest({ files }: WatchedFolder, pathOf: ReadonlyMap<InodeId, string>): (path: string) => boolean {
  return (path) => {
    const [id = ''] = [...pathOf].find(([, each]) => each === path.replace(SQLITE_SUFFIX, '')) ?? [];
    const file = files.get(id);
    return file !== undefined && contentOf(file.inode, 0, SQLITE_HEADER.length).toString('latin1') === SQLITE_HEADER;
  };
}

function refuseForeignFile({ inode, isWritten }: WatchedFile, path: string, namesInFolder: number): void {
  if (!isWritten) throw new Unseen(`${path} was written ${OUTSIDER}`);
  if (fstatSync(inode.descriptor).nlink > namesInFolder)
    throw new Unseen(`${path} has another name outside the data folder, where nothing is rolled back`);
}

/** Throws `Unseen` if the folder is not as the supervised calls have left it, or if somebody may still write there. */
export function refuseOutsiders(folder: WatchedFolder): void {
  const { names, root, inodes, path: rootPath } = folder;
  const mountPoint = mountPointIn(rootPath);
  if (mountPoint !== undefined)
    throw new Unseen(
      `something is mounted at ${relative(rootPath, mountPoint) || 'the data folder'}, where nothing is rolled back`,
    );
  if (idAt(rootPath) !== root.id) throw new Unseen('the data folder itself was removed or replaced');
  for (const [path, id] of [['', root.id] as const, ...pathsIn(names.live, root.id)]) {
    const [inode, known] = [inodes.get(id), names.live.get(id)];
    if (inode === undefined || known === undefined) continue;
    if (deviceOf(id) !== deviceOf(root.id)) throw new Unseen(`another file system is mounted at ${readable(path)}`);
    const changed = [...namesIn(inode), ...known.keys()].find((name) => idIn(inode, name) !== known.get(name));
    if (changed !== undefined)
      throw new Unseen(`${joined(readable(path), changed)} was made, replaced or removed ${OUTSIDER}`);
  }
}

const ACCESS_MODE = 0o3;

/** Throws `Unseen` if a process that has outlived the cut has a file of the folder open for writing. */
export function refuseOpenFiles(rootPath: string, pids: readonly number[]): void {
  for (const pid of pids)
    for (const descriptor of attempt(() => readdirSync(`/proc/${pid}/fd`)) ?? []) {
      const path = attempt(() => readlinkSync(`/proc/${pid}/fd/${descriptor}`));
      if (path?.startsWith(`${rootPath}/`) !== true) continue;
      const flags = /^flags:\s*(\d+)/m.exec(procFile(`${pid}/fdinfo/${descriptor}`))?.[1] ?? '0';
      if ((Number.parseInt(flags, 8) & ACCESS_MODE) !== 0)
        throw new Unseen(`${path.slice(rootPath.length + 1)} is held open for writing ${OUTSIDER}, or by the probe`);
    }
}
