/**
 * Runs a page as a reader would, from top to bottom in an empty folder: writes the files that it shows, runs its commands, and compares
 * the output that follows them.
 *
 * A block ```` ```ts trip.ts ```` is that file, ```` ```diff trip.ts ```` a change of it, ```` ```sh ```` commands, and a block
 * ```` ```text ```` right after commands is a part of what they print, in which a line `…` stands for lines that are left out. As in a
 * reader's shell, a `cd` lasts for the rest of the page.
 */
import { spawnSync } from 'node:child_process';
import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { COMMAND } from './command.ts';

const root = fileURLToPath(new URL('..', import.meta.url));

interface Block {
  /** `sh`, `text`, `ts trip.ts` … */
  readonly info: string;
  readonly text: string;
  /** Whether only blank lines are between it and the block before it. */
  readonly follows: boolean;
}

export function blocksOf(page: string): readonly Block[] {
  const text = readFileSync(join(root, page), 'utf8');
  let end = 0;
  return [...text.matchAll(/^```(.*)\n([\s\S]*?)^```$/gm)].map(([whole, info = '', inside = ''], index, all) => {
    const start = all[index]?.index ?? 0;
    const follows = index > 0 && text.slice(end, start).trim() === '';
    end = start + whole.length;
    return { info, text: inside, follows };
  });
}

/** A change as the page shows it. Each part (they are separated by `@@`) must fit in exactly one place. */
function changed(file: string, change: string): string {
  return change.split(/^@@\n/m).reduce((text, part) => {
    const side = (sign: string) =>
      part
        .split('\n')
        .filter((line) => line.startsWith(' ') || line.startsWith(sign))
        .map((line) => line.slice(1))
        .join('\n');
    const places = text.split(side('-'));
    if (places.length !== 2) throw new Error(`this fits in ${places.length - 1} places:\n${part}`);
    return places.join(side('+'));
  }, file);
}

/** What a page shows and what really happened. */
interface Ran {
  readonly commands: string;
  /** 0 if every command came to an answer; violated and inconclusive (exit codes 1 and 2) are answers. */
  readonly code: number | null;
  readonly output: string;
  /** The part of the output that the page shows. */
  readonly shown: string;
}

/** The parts of what a page shows that its commands did not print, or did not print in that order. */
export function missingFrom({ output, shown }: Pick<Ran, 'output' | 'shown'>): readonly string[] {
  let from = 0;
  return shown.split(/\n?^…$\n?/m).filter((part) => {
    const at = output.indexOf(part, from);
    if (at >= 0) from = at + part.length;
    return at < 0;
  });
}

/** A command may answer with 1 (violated) or 2 (inconclusive). Any other failure ends the block. */
const STRICT = "trap 'code=$?; [ $code -le 2 ] || exit $code' ERR\n";

export const runPage = (page: string, isLeftOut: (commands: string) => boolean = () => false) =>
  runBlocks(blocksOf(page), isLeftOut);

/** A folder that has nothing of this repository, and is left for the caller to look at. */
interface Project {
  readonly path: string;
  readonly env: NodeJS.ProcessEnv;
  /** The user and group that run the commands. */
  readonly user?: number | undefined;
}

export function runBlocks(
  blocks: readonly Block[],
  isLeftOut: (commands: string) => boolean = () => false,
  project?: Project,
) {
  const folder = mkdtempSync(join(tmpdir(), 'finality-page-'));
  const [bin, lastFolder] = [join(folder, 'bin'), join(folder, 'cwd')];
  let cwd = join(folder, 'work');
  mkdirSync(cwd);
  mkdirSync(bin);
  symlinkSync(join(root, 'examples'), join(cwd, 'examples'));
  symlinkSync(join(root, 'node_modules'), join(cwd, 'node_modules'));
  writeFileSync(join(bin, 'finality'), `#!/bin/sh\nexec '${process.execPath}' '${COMMAND[0]}' "$@"\n`);
  chmodSync(join(bin, 'finality'), 0o755);
  cwd = project?.path ?? cwd;
  const user = project?.user;
  if (user !== undefined) chownSync(folder, user, user);
  const env = project?.env ?? { ...process.env, PATH: `${bin}${delimiter}${process.env.PATH ?? ''}`, NO_COLOR: '1' };
  const ran: Ran[] = [];
  const files = new Map<string, string[]>();
  for (const [index, { info, text }] of blocks.entries()) {
    const [language, name] = info.split(' ');
    if (name !== undefined) {
      const versions = files.get(name) ?? [];
      versions.push(language === 'diff' ? changed(readFileSync(join(cwd, name), 'utf8'), text) : text);
      files.set(name, versions);
      writeFileSync(join(cwd, name), versions.at(-1) ?? '');
    }
    if (language !== 'sh' || isLeftOut(text)) continue;
    const next = blocks[index + 1];
    const shown = next?.info === 'text' && next.follows ? next.text.trimEnd() : '';
    const { status, stdout, stderr } = spawnSync(
      '/bin/bash',
      ['-c', `${STRICT}${text}printf %s "$PWD" > '${lastFolder}'`],
      {
        cwd,
        env,
        uid: user,
        gid: user,
        encoding: 'utf8',
        maxBuffer: 2 ** 28,
      },
    );
    ran.push({ commands: text.trimEnd(), code: status, output: `${stdout}${stderr}`, shown });
    if (existsSync(lastFolder)) cwd = readFileSync(lastFolder, 'utf8');
  }
  rmSync(folder, { recursive: true, force: true });
  return { ran, files };
}
