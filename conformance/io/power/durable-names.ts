/**
 * Which names of a tree of folders are durable. Pure.
 *
 * The sync of a folder makes its own entries durable, and nothing in its subfolders. A rename is never half durable. The first
 * sync of a new file or folder also stores the name under which it was made: POSIX does not promise that, but the usual
 * file systems do it, and Redis and etcd rely on it. A cut keeps a prefix of the other changes, as a journal does.
 */
import type { FolderEntry, InodeId } from './calls.ts';

/** For each folder, what its names lead to. */
export type Tree = ReadonlyMap<InodeId, ReadonlyMap<string, InodeId>>;
type GrowingTree = Map<InodeId, Map<string, InodeId>>;

export interface NameBinding extends FolderEntry {
  /** The inodes that the name has led to before and after the change. Undefined means that there was, or is, no such name. */
  readonly before: InodeId | undefined;
  readonly after: InodeId | undefined;
}

/** What happens as one: a creation, a removal, or both halves of a rename. */
export interface DirectoryChange {
  readonly bindings: readonly NameBinding[];
  /** When it was seen, by the caller's count. */
  readonly at: number;
  /** The inodes that got their first name. */
  readonly created: readonly InodeId[];
}

const inodesOf = ({ before, after }: NameBinding): readonly InodeId[] => [before ?? [], after ?? []].flat();
const keyOf = ({ folder, name }: FolderEntry): string => `${folder}/${name}`;

function bind(tree: GrowingTree, { folder, name, after }: NameBinding): void {
  const names = tree.get(folder) ?? new Map<string, InodeId>();
  tree.set(folder, names);
  if (after === undefined) names.delete(name);
  else names.set(name, after);
}

/** Bindings that share an inode belong to one change. */
function grouped(bindings: readonly NameBinding[]): readonly (readonly NameBinding[])[] {
  let groups: (readonly NameBinding[])[] = [];
  for (const binding of bindings) {
    const isRelated = (group: readonly NameBinding[]): boolean =>
      group.flatMap(inodesOf).some((inode) => inodesOf(binding).includes(inode));
    groups = [...groups.filter((group) => !isRelated(group)), [...groups.filter(isRelated).flat(), binding]];
  }
  return groups;
}

export class DurableNames {
  private readonly durable: GrowingTree = new Map();
  private readonly current: GrowingTree = new Map();
  private readonly named = new Set<InodeId>();
  private changes: DirectoryChange[] = [];
  /** The new names that are durable only by the sync of a file, since their folder was not synced. */
  private readonly implied = new Map<string, NameBinding>();

  get live(): Tree {
    return this.current;
  }

  /** The changes that are not durable, the oldest first. */
  get unsynced(): readonly DirectoryChange[] {
    return this.changes;
  }

  /** The inodes whose names are durable only through the sync of the file itself. POSIX allows a file system to lose such a name. */
  get impliedInodes(): readonly InodeId[] {
    return [...this.implied.values()].flatMap(({ after }) => after ?? []);
  }

  /** A folder that is seen for the first time. What it holds is durable in it. */
  addFolder(folder: InodeId, names: ReadonlyMap<string, InodeId>): void {
    this.durable.set(folder, new Map(names));
    this.current.set(folder, new Map(names));
    for (const inode of names.values()) this.named.add(inode);
  }

  /** Takes note of what these names lead to now. */
  observe(entries: readonly (FolderEntry & Pick<NameBinding, 'after'>)[], at: number): void {
    const differing = entries
      .map((entry) => ({ ...entry, before: this.current.get(entry.folder)?.get(entry.name) }))
      .filter(({ before, after }) => before !== after);
    for (const bindings of grouped(differing)) {
      const created = bindings.flatMap(({ after }) => (after === undefined || this.named.has(after) ? [] : [after]));
      for (const inode of created) this.named.add(inode);
      for (const binding of bindings) {
        bind(this.current, binding);
        this.implied.delete(keyOf(binding));
      }
      this.changes.push({ bindings, at, created });
    }
  }

  /** Makes durable the changes of names that a sync of this file or folder covers. */
  sync(inode: InodeId): void {
    const isCovered = ({ bindings, created }: DirectoryChange): boolean =>
      created.includes(inode) || bindings.some(({ folder }) => folder === inode);
    const covered = this.withPrerequisites(isCovered);
    for (const { bindings, created } of covered)
      for (const binding of created.length > 0 ? bindings : []) {
        const isCurrent = this.current.get(binding.folder)?.get(binding.name) === binding.after;
        if (isCurrent) this.implied.set(keyOf(binding), binding);
      }
    for (const [key, { folder }] of this.implied) if (folder === inode) this.implied.delete(key);
    this.commit(covered);
  }

  syncAll(): void {
    this.implied.clear();
    this.commit(new Set(this.changes));
  }

  /** The tree after a cut that keeps these changes, and what they need. */
  after(isKept: (change: DirectoryChange, index: number) => boolean): {
    readonly tree: Tree;
    readonly lost: readonly DirectoryChange[];
  } {
    const kept = this.withPrerequisites(isKept);
    const tree: GrowingTree = new Map([...this.durable].map(([folder, names]) => [folder, new Map(names)]));
    for (const change of this.changes) if (kept.has(change)) for (const each of change.bindings) bind(tree, each);
    return { tree, lost: this.changes.filter((change) => !kept.has(change)) };
  }

  /** Forgets and returns the files that once had a name, and that no cut can bring back. */
  takeUnreachable(): readonly InodeId[] {
    const reachable = new Set([
      ...[...this.durable.values()].flatMap((names) => [...names.values()]),
      ...this.changes.flatMap(({ bindings }) => bindings.flatMap(inodesOf)),
    ]);
    const gone = [...this.named].filter((inode) => !reachable.has(inode) && !this.current.has(inode));
    for (const inode of gone) this.named.delete(inode);
    return gone;
  }

  private commit(changes: ReadonlySet<DirectoryChange>): void {
    for (const change of this.changes)
      if (changes.has(change)) for (const binding of change.bindings) bind(this.durable, binding);
    this.changes = this.changes.filter((change) => !changes.has(change));
  }

  /**
   * A change needs the earlier changes of its names and its inodes, and the creation of its folders. One that moves or
   * removes a folder needs all earlier changes, or else a file could be lost with it, or two folders could hold each other.
   */
  private withPrerequisites(
    isWanted: (change: DirectoryChange, index: number) => boolean,
  ): ReadonlySet<DirectoryChange> {
    const chosen = new Set<DirectoryChange>();
    const [names, inodes, folders] = [new Set<string>(), new Set<InodeId>(), new Set<InodeId>()];
    let needsAll = false;
    for (const [index, change] of [...this.changes.entries()].reverse()) {
      const { bindings, created } = change;
      const isNeeded =
        needsAll ||
        created.some((inode) => folders.has(inode)) ||
        bindings.some((each) => names.has(keyOf(each)) || inodesOf(each).some((inode) => inodes.has(inode)));
      if (!isNeeded && !isWanted(change, index)) continue;
      chosen.add(change);
      for (const binding of bindings) {
        names.add(keyOf(binding));
        folders.add(binding.folder);
        for (const inode of inodesOf(binding)) inodes.add(inode);
        needsAll ||= binding.before !== undefined && this.current.has(binding.before);
      }
    }
    return chosen;
  }
}

/** Every path of a tree with its inode, a folder before what it holds. */
export function pathsIn(
  tree: Tree,
  folder: InodeId,
  prefix = '',
): readonly (readonly [path: string, inode: InodeId])[] {
  return [...(tree.get(folder) ?? [])].flatMap(([name, inode]) => [
    [prefix + name, inode] as const,
    ...pathsIn(tree, inode, `${prefix}${name}/`),
  ]);
}
