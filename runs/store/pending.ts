/**
 * Failures that tests have left to the CI gate. A test cannot know in which folder the gate will run, or which records it will be given.
 * So before it gives up its exit code, it puts its record where every gate of the workspace looks:
 * - into `.finality/pending` at the root, which containers share and artifacts carry to a later job;
 * - into the folder for temporary files, which outlasts a `rm -rf .finality` between the test and the gate.
 */
import { existsSync, mkdirSync, readdirSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, parse, relative } from 'node:path';
import { attempt } from '../../io/launch/tree.ts';
import { namesIn, writeWhole } from '../files.ts';
import { repositoryRoot } from '../fingerprints/repository.ts';
import { EVENTS, PENDING } from './run-folders.ts';

const LINK = '.link';

function workspace(): string {
  const { GITHUB_WORKSPACE, CI_PROJECT_DIR } = process.env;
  const named = GITHUB_WORKSPACE || CI_PROJECT_DIR || '';
  return existsSync(named) ? realpathSync(named) : (repositoryRoot() ?? process.cwd());
}

/** It mirrors the path of the workspace, so a gate also finds the failures of submodules, and of subfolders without git. */
function spareFolder(): string {
  const root = workspace();
  return join(tmpdir(), `finality-pending-${process.getuid?.() ?? 'user'}`, relative(parse(root).root, root));
}

/** Outside of a job, nothing says when a failure is out of date. There the entry is only a link, which ends with its record. */
export type Entry = { readonly text: string } | { readonly linkTo: string };

/** Whether a gate will find it. An entry replaces an earlier one of the same name. */
export function leavePending(name: string, entry: Entry): boolean {
  const put = (folder: string, mode: number): boolean => {
    mkdirSync(folder, { recursive: true, mode });
    /** A monorepo may ignore `.finality` only in the folders of its services. */
    writeFileSync(join(folder, '.gitignore'), '*\n');
    if ('text' in entry) return writeWhole(join(folder, `${name}${EVENTS}`), entry.text).ok;
    const link = join(folder, `${name}${LINK}`);
    rmSync(link, { force: true });
    symlinkSync(relative(realpathSync(folder), entry.linkTo), link);
    return true;
  };
  const isInWorkspace = attempt(() => put(join(workspace(), PENDING), 0o777)) === true;
  return isInWorkspace && attempt(() => put(spareFolder(), 0o700)) === true;
}

export interface Pending {
  readonly entry: string;
  /** Of the record: the entry itself, or where it leads. */
  readonly path: string;
  /** It lies in the folder for temporary files, which the other jobs of this machine use too. */
  readonly isSpare: boolean;
}

const withParents = (folder: string): readonly string[] =>
  dirname(folder) === folder ? [folder] : [folder, ...withParents(dirname(folder))];

export function pendingRecords(): readonly Pending[] {
  const entriesIn = (folder: string, names: readonly string[], isSpare: boolean): readonly Pending[] =>
    names
      .filter((name) => name.endsWith(EVENTS) || name.endsWith(LINK))
      .map((name) => join(folder, name))
      .filter(existsSync)
      .map((entry) => ({ entry, path: relative('', realpathSync(entry)), isSpare }));
  const folders = [...new Set([workspace(), ...withParents(process.cwd())])].map((each) => join(each, PENDING));
  const spares = attempt(() => readdirSync(spareFolder(), { recursive: true, encoding: 'utf8' })) ?? [];
  return [
    ...folders.flatMap((folder) => entriesIn(folder, namesIn(folder), false)),
    ...entriesIn(spareFolder(), spares, true),
  ];
}

/** An entry that this user may not remove is only judged once more. */
export function removePending({ entry }: Pending): void {
  attempt(() => rmSync(entry));
}
