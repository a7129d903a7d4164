/**
 * Digests the files and folders that a command was given, for its record. The CI gate later digests them again, to see whether the record is out of date.
 * Records store these digests, so the way in which they are computed must not change.
 *
 * `actDigest` is the SHA-256 of a value's canonical JSON. `header.folder` is the folder of the run, relative to the repository's root.
 */

import { createHash } from 'node:crypto';
import { existsSync, realpathSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { actDigest } from '../../model/composite/digest.ts';
import type { ChangesSinceRun, FileWithDigest, OtherFiles, RunRecord } from '../../reports/index.ts';
import { chunksOf, entriesOfFolder, isDocumentName } from '../files.ts';
import { fileOfDraft } from '../inputs/drafts/draft-file.ts';
import { RUNS_FOLDER } from '../store/run-folders.ts';
import { VERSION } from '../version.ts';
import { withImportedFiles } from './imported-files.ts';
import { isFileOfThisTool } from './own-files.ts';
import { checkoutRoot } from './repository.ts';
import { isFolder, isRelativePathInside, pathForRecord } from './target-files.ts';

interface OptionsWithFiles {
  readonly draft?: string;
  readonly faults?: string;
  readonly corpus?: string;
  readonly schedule?: object | string;
}

/** Returns the files and folders that these options name. A draft file comes with the files that it imports. */
export function filesOfOptions({ draft = '', faults = '', corpus, schedule }: OptionsWithFiles): readonly string[] {
  const ofSchedules = [corpus, schedule].filter((path) => typeof path === 'string');
  return [...withImportedFiles(fileOfDraft(draft)), ...(isDocumentName(faults) ? [faults] : []), ...ofSchedules];
}

/** If a folder would take the record beyond this many files, only the folder's digest is stored, and a changed file in it cannot be named. */
const MOST_LISTED = 1_000;

/** Returns the digest of each path, and of each file in a folder. A path that cannot be read is left out. */
export function digestedFiles(paths: readonly string[]): readonly FileWithDigest[] {
  const all = new Map<string, string>();
  for (const path of new Set(paths.map(pathForRecord))) {
    const digest = digestOf(path);
    if (digest === undefined) continue;
    all.set(path, digest);
    const inside = isFolder(path) ? contentsOf(path) : [];
    if (all.size + inside.length <= MOST_LISTED) for (const [name, each] of inside) all.set(join(path, name), each);
  }
  return [...all].map(([path, digest]) => ({ path, digest }));
}

export const hasUnchangedDigest = ({ path, digest }: FileWithDigest): boolean => digestOf(path) === digest;

/** Returns one digest for all files, which does not depend on their paths, or null if there are none. */
export function digestOfAll(files: readonly FileWithDigest[]): string | null {
  return files.length === 0 ? null : actDigest(files.map(({ digest }) => digest));
}

/** Returns the folders in which a run's files may lie: the parent of the record's `.finality`, the run's folder in the repository, and the working folder. */
function placesOf(record: string, header: RunRecord['header']): readonly string[] {
  const folder = dirname(resolve(record));
  return [
    ...(folder.endsWith(join(sep, RUNS_FOLDER)) ? [dirname(dirname(folder))] : []),
    ...(header.folder === undefined ? [] : [join(checkoutRoot(), header.folder)]),
    '',
  ];
}

/** Every path at which a file that the run has used may lie. */
export const inputsOf = (record: string, { header }: RunRecord): readonly string[] =>
  placesOf(record, header).flatMap((place) => header.files.map(({ path }) => resolve(place, path)));

/** Returns the paths that `fileChangesSince` covers: where it finds each file, and where that file would lie if its folder had not moved. */
export function comparedPaths(record: string, { header }: RunRecord): ReadonlySet<string> {
  const places = placesOf(record, header);
  const origin = resolve(checkoutRoot(), header.folder ?? '');
  return new Set(
    header.files.flatMap(({ path }) => {
      const found = places.map((place) => resolve(place, path)).find(existsSync);
      if (found === undefined || isFolder(found)) return [];
      const hasMoved = !existsSync(origin) && found === resolve(dirname(record), '../..', path);
      return hasMoved ? [found, resolve(origin, path)] : [found];
    }),
  );
}

/** Says which files of a run have changed or are missing, and whether another release has made the record. `record` is the record's path. */
export function fileChangesSince(record: string, { header }: RunRecord): ChangesSinceRun {
  const places = placesOf(record, header);
  const now = header.files.map(({ path, digest }) => {
    const found = places.map((place) => resolve(place, path)).find(existsSync);
    return { path, digest, found, isChanged: found !== undefined && digestOf(found) !== digest };
  });
  const changed = now.flatMap(({ path, digest, found = '', isChanged }) =>
    !isChanged ? [] : isFolder(found) ? changesIn({ path, digest }, found, header.files) : [path],
  );
  const absent = now.filter(({ found }) => found === undefined).map(({ path }) => path);
  return {
    changed: [...new Set(changed)],
    absent: absent.filter((path) => !changed.includes(removed(path))),
    otherRelease: header.release === VERSION ? undefined : header.release,
  };
}

/**
 * Compares the files of a run with those that a policy means. A folder is asked only if it has the first file, which is
 * the program or the document: a gate may also run in a folder that has none of them.
 */
export function filesDifferingForPolicy({ header }: RunRecord, policyFolder: string): OtherFiles {
  const [first] = header.files;
  const differingIn = (...folders: readonly string[]): readonly string[] => {
    const folder = folders.find((each) => first !== undefined && existsSync(resolve(each, first.path)));
    if (folder === undefined) return [];
    return header.files.flatMap(({ path, digest }) =>
      (digestOf(resolve(folder, path)) ?? digest) === digest ? [] : [path],
    );
  };
  return {
    here: differingIn('', policyFolder),
    inFolder: differingIn(join(checkoutRoot(), header.folder ?? '')),
  };
}

const removed = (path: string): string => `${path} (removed)`;

/** Names the files that a folder has gained or lost. A changed file is reported by its own entry. */
function changesIn(
  { path: folder, digest }: FileWithDigest,
  found: string,
  files: readonly FileWithDigest[],
): readonly string[] {
  const listed = files.filter(({ path }) => isRelativePathInside(relative(folder, path)));
  /** The record does not list exactly the files of this folder, so only the folder can be named. */
  if (digestOfContents(listed.map((each) => [relative(folder, each.path), each.digest])) !== digest) return [folder];
  const before = new Set(listed.map(({ path }) => path));
  const now = new Set(contentsOf(found).map(([name]) => join(folder, name)));
  return [
    ...[...now].filter((path) => !before.has(path)).map((path) => `${path} (new)`),
    ...[...before].filter((path) => !now.has(path)).map(removed),
  ];
}

/** Matches what a build or a run writes into a folder. Such files are not digested. */
const WRITTEN = /^(\..*|node_modules|__pycache__)$/;

/** Returns the digest of a file, or that of the names and digests of all files in a folder. */
function digestOf(path: string): string | undefined {
  if (!existsSync(path)) return undefined;
  return isFolder(path) ? digestOfContents(contentsOf(path)) : digestOfFile(path);
}

type Contents = readonly (readonly [name: string, digest: string])[];

const digestOfContents = (contents: Contents): string =>
  actDigest(contents.toSorted(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0)));

/**
 * Lists all files below a folder, each with its relative name and its digest. `seen` has the digest of each visited folder, and null for those still being
 * visited. So a cycle of links ends, and a folder that is reached again becomes one entry.
 */
function contentsOf(folder: string, seen = new Map<string, string | null>()): Contents {
  const real = realpathSync(folder);
  const known = seen.get(real);
  if (known !== undefined) return known === null ? [] : [['', known]];
  seen.set(real, null);
  const names = entriesOfFolder(folder).filter((name) => !WRITTEN.test(name));
  const contents = names.toSorted().flatMap((name): Contents => {
    const path = join(folder, name);
    if (isFolder(path)) return contentsOf(path, seen).map(([each, digest]) => [join(name, each), digest]);
    /** A link to nothing is as good as no file. */
    return !existsSync(path) || isFileOfThisTool(path) ? [] : [[name, digestOf(path) ?? '']];
  });
  seen.set(real, digestOfContents(contents));
  return contents;
}

/** A text file has the same digest with CRLF as with LF. As in git, a file with a zero byte near its beginning is binary. */
function digestOfFile(path: string): string | undefined {
  const hash = createHash('sha256');
  let isText: boolean | undefined;
  /** A carriage return at the end of a chunk may belong to a line feed in the next one. */
  let held = '';
  try {
    for (const chunk of chunksOf(path)) {
      isText ??= !chunk.subarray(0, 8_000).includes(0);
      if (held === '' && !(isText && chunk.includes(0x0d))) {
        hash.update(chunk);
        continue;
      }
      const text = held + chunk.toString('latin1');
      held = isText && text.endsWith('\r') ? '\r' : '';
      hash.update(isText ? text.slice(0, text.length - held.length).replaceAll('\r\n', '\n') : text, 'latin1');
    }
  } catch {
    return undefined;
  }
  return `sha256:${hash.update(held).digest('hex')}`;
}
