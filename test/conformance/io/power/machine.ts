/** A supervised folder in which a test runs lines of Python, and what that folder holds. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Process } from '../../../../conformance/io/launch/process.ts';
import { shellWord } from '../../../../conformance/io/launch/shell.ts';
import { Disk } from '../../../../conformance/io/power/disk.ts';
import { supervisorProgram } from '../../../../conformance/io/power/supervisor-program.ts';

const PRELUDE = `import os, mmap
def write(path, text, at=None, flags=0):
    file = os.open(path, os.O_RDWR | os.O_CREAT | flags)
    os.pwrite(file, text.encode("latin1"), os.fstat(file).st_size if at is None else at)
    os.close(file)
def sync(path):
    file = os.open(path, os.O_RDONLY)
    os.fsync(file)
    os.close(file)
`;

export function supervisorPath(): string {
  const supervisor = supervisorProgram();
  if ('whyNot' in supervisor) throw new Error(supervisor.whyNot);
  return supervisor.path;
}

export const diskAt = (folder: string): Disk => new Disk(folder, supervisorPath());

/** `write(PATH, TEXT)` appends, and `sync(PATH)` syncs a file or a folder. */
export function startPython({ folder }: Pick<Disk, 'folder'>, lines: string): Process {
  const command = `python3 -BS -c ${shellWord(PRELUDE + lines)}`;
  return new Process({ command, kind: 'program', dataDir: folder, cwd: folder });
}

export async function runPython(disk: Pick<Disk, 'folder'>, lines: string): Promise<void> {
  const program = startPython(disk, lines);
  const { code, text } = await program.exited;
  await program.kill();
  if (code !== 0) throw new Error(`${text}: ${program.output.stderr}`);
}

/** Each character of a text is one byte of the file. */
export function filesIn(folder: string): Readonly<Record<string, string>> {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  const files = paths.filter((path) => statSync(join(folder, path)).isFile());
  return Object.fromEntries(files.map((path) => [path, readFileSync(join(folder, path), 'latin1')]));
}
