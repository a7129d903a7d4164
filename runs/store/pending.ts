/**
 * Failures that tests have left to the CI gate, in a pipeline that sets `FINALITY_GATED` and gives its tests no policy.
 * Such a test cannot know in which folder the gate will run, or which records it will be given.
 * So before it gives up its exit code, it puts its record where every gate of the workspace looks:
 * - into `.finality/pending` at the root, which containers share and artifacts carry to a later job;
 * - into the folder for temporary files, which outlasts a `rm -rf .finality` between the test and the gate.
 *
 * Every gate of the pipeline reads such a record until one has judged it. A test that has failed or is inconclusive then exits with 0, and
 * one that could not run still exits with 3.
 */
import { readdirSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, parse, relative } from 'node:path';
import { attempt } from '../../conformance/io/launch/tree.ts';
import { makeFolder, namesIn, writeWhole } from '../files.ts';
import { repositoryRoot, workspaceOfJob } from '../fingerprints/repository.ts';
import { currentJob } from './job.ts';
import { EVENTS, PENDING, PENDING_OF_THIS_USER, storesIn } from './run-folders.ts';

const LINK = '.link';

/** Undefined if nothing says which folders belong to the project. */
const workspace = (): string | undefined => workspaceOfJob() ?? repositoryRoot();

/** It mirrors the path of the workspace, so a gate also finds the failures of submodules. Tests without one share a folder. */
function spareFolder(root: string | undefined): string {
  const place = root === undefined ? '.no-workspace' : relative(parse(root).root, root);
  return join(tmpdir(), `finality-pending-${process.getuid?.() ?? 'user'}`, place);
}

/** Outside of a job, nothing says when a failure is out of date. There the entry is only a link, which ends with its record. */
export type Entry = { readonly text: string } | { readonly linkTo: string };

function put(folder: string, mode: number, name: string, entry: Entry): boolean {
  makeFolder(folder, mode);
  /** A monorepo may ignore `.finality` only in the folders of its services. */
  writeFileSync(join(folder, '.gitignore'), '*\n');
  if ('text' in entry) return writeWhole(join(folder, `${name}${EVENTS}`), entry.text).ok;
  const link = join(folder, `${name}${LINK}`);
  rmSync(link, { force: true });
  symlinkSync(relative(realpathSync(folder), entry.linkTo), link);
  return true;
}

/** The folder is open to all users, since the gate may run as another user than the test, and removes the entry. */
const putIntoWorkspace = (name: string, entry: Entry): boolean =>
  [PENDING, PENDING_OF_THIS_USER].some((folder) =>
    attempt(() => put(join(workspace() ?? '', folder), 0o777, name, entry)),
  );

/** Returns why a gate might not find it, or undefined if it will. An entry replaces an earlier one of the same name. */
export function leavePending(name: string, entry: Entry): string | undefined {
  const root = workspace();
  if (root === undefined && currentJob() === null)
    return 'it runs in no repository and no CI job, so a gate could miss it. Give the test and the gate the same FINALITY_JOB';
  const isLeft = putIntoWorkspace(name, entry) && attempt(() => put(spareFolder(root), 0o700, name, entry));
  return isLeft ? undefined : 'it cannot write its record where the gate looks';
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

function subfoldersOf(folder: string): readonly string[] {
  return (attempt(() => readdirSync(folder, { withFileTypes: true })) ?? [])
    .filter((each) => each.isDirectory() && !each.name.startsWith('.') && each.name !== 'node_modules')
    .map(({ name }) => join(folder, name))
    .flatMap((each) => [each, ...subfoldersOf(each)]);
}

function entriesIn(folder: string, isSpare: boolean): readonly Pending[] {
  return (isSpare ? (attempt(() => readdirSync(folder, { recursive: true, encoding: 'utf8' })) ?? []) : namesIn(folder))
    .filter((name) => name.endsWith(EVENTS) || name.endsWith(LINK))
    .map((name) => join(folder, name))
    .flatMap((entry) => attempt(() => ({ entry, path: relative('', realpathSync(entry)), isSpare })) ?? []);
}

export function pendingRecords(): readonly Pending[] {
  const known = workspace();
  const root = known ?? process.cwd();
  /** A container of the job that has mounted only one folder takes that for the root, and has its own temporary files. */
  const below = known === undefined || currentJob() === null ? [] : subfoldersOf(known);
  const stores = [...new Set([root, ...withParents(process.cwd()), ...below])].flatMap(storesIn);
  return [
    ...stores.flatMap((store) => entriesIn(join(store, basename(PENDING)), false)),
    ...[spareFolder(root), spareFolder(undefined)].flatMap((folder) => entriesIn(folder, true)),
  ];
}

/** Moves a spare copy into the workspace, where the next gate finds it, and a user can remove it. A link ends with its record. */
export function keepPending(pending: Pending): void {
  const { entry, isSpare } = pending;
  if (!isSpare || entry.endsWith(LINK)) return;
  const text = attempt(() => readFileSync(entry, 'utf8'));
  if (text !== undefined && putIntoWorkspace(basename(entry, EVENTS), { text })) removePending(pending);
}

/** An entry that this user may not remove is only judged once more. */
export function removePending({ entry }: Pending): void {
  attempt(() => rmSync(entry));
}
