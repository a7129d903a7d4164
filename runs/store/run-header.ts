/** Builds the first line of a record, which says what was asked, of which files, and in which CI job. */
import type { Build, RunHeader, Shard } from '../../reports/index.ts';
import type { Classified, PlanKind } from '../../reports/policy/plan-members.ts';
import { STDIN } from '../files.ts';
import { digestedFiles } from '../fingerprints/asked-files.ts';
import { folderInRepository } from '../fingerprints/repository.ts';
import { isFolder, pathForRecord, type TargetFiles } from '../fingerprints/target-files.ts';
import { VERSION } from '../version.ts';
import { currentJob } from './job.ts';

/**
 * `files` are all files and folders that the command names and that can change. Reports point to the first file (`artifact`). `build` says whether those files
 * identify what was tested.
 */
export function headerOf<Kind extends PlanKind, Plan extends object | null>(
  kind: Kind,
  files: readonly string[],
  plan: Classified<Kind, Plan>,
  shard: Shard | null = null,
  build: Build = 'files',
): RunHeader {
  /** What came from standard input cannot be looked at again. */
  if (files.includes(STDIN))
    return headerOf<Kind, Plan>(
      kind,
      files.filter((path) => path !== STDIN),
      plan,
      shard,
      'unknown',
    );
  const digests = digestedFiles(files);
  const first = [...files, ...digests.map(({ path }) => path)].find((path) => !isFolder(path));
  const artifact = first === undefined ? null : pathForRecord(first);
  const folder = folderInRepository();
  return { kind, release: VERSION, job: currentJob(), folder, artifact, files: digests, build, plan, shard };
}

/** Makes the header for a test of a real program. `program` has those files that are the program. If there is none, the build is `otherwise`. */
export function headerOfTest<Plan extends object>(
  { files, program }: TargetFiles,
  plan: Classified<'conformance', Plan>,
  shard: Shard | null,
  otherwise: Build = 'unknown',
): RunHeader {
  const header = headerOf<'conformance', Plan>(
    'conformance',
    files,
    plan,
    shard,
    program.length > 0 ? 'files' : otherwise,
  );
  return { ...header, program: [...new Set(program.map(pathForRecord))] };
}
