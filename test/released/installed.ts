/** A user's project, with the package built and installed, in which the files of a release are opened. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect } from 'vitest';
import { type Folder, folder } from '../bin/folder.ts';
import { installed } from '../installed.ts';
import { keysOfValue } from './json-keys.ts';
import { type Release, unpack } from './stored.ts';

export const inRepository = (path: string): URL => new URL(`../../${path}`, import.meta.url);

export const VITEST = 'node_modules/vitest/vitest.mjs run';
export const TSC =
  'node_modules/typescript/bin/tsc --strict --skipLibCheck --module node16 --target es2023 --types node';

const LINKED_PACKAGES = ['vitest', 'fast-check', 'typescript', '@types', 'pg', 'ioredis', 'xstate'];

export interface Project extends Pick<Folder, 'path' | 'written'> {
  git(line: string): string;
  textOf(name: string): string;
  /** Gives the project and the package the fast-check that a user of the release has installed. */
  useFastCheck(version: string): void;
  /** Runs `finality`, and returns what it has printed. */
  expectResult(line: string, exitCode: number, seen: string): string;
  /** The printed JSON has every key of the stored `json/NAME.json`. */
  expectKeysOf(name: string, printed: string, emptyLists?: readonly string[]): void;
  expectExitOfNode(line: string, exitCode: number, variables?: NodeJS.ProcessEnv, subfolder?: string): void;
}

function installPackage(project: Folder, built: Folder): void {
  execFileSync(process.execPath, ['scripts/build.mjs', join(built.path, 'dist')], { cwd: inRepository('') });
  cpSync(inRepository('package.json'), join(built.path, 'package.json'));
  symlinkSync(inRepository('node_modules'), join(built.path, 'node_modules'));
  mkdirSync(join(project.path, 'node_modules'));
  symlinkSync(built.path, join(project.path, 'node_modules/composite-finality'));
  for (const name of LINKED_PACKAGES)
    symlinkSync(inRepository(`node_modules/${name}`), join(project.path, 'node_modules', name));
  project.written('vitest.config.mjs', 'export default { test: { server: { deps: { external: [/\\/dist\\//] } } } };');
}

/** Sets the project up for the tests of one file. Its one commit has `suite.test.mjs` and the named files of `documents/`. */
export function projectOf(release: Release, committedDocuments: readonly string[]): Project {
  const [project, built] = [folder(), folder()];
  const { path, finality, written } = project;
  const git = (line: string) => execFileSync('git', line.split(' '), { cwd: path, encoding: 'utf8' }).trim();
  const textOf = (name: string) => readFileSync(join(path, name), 'utf8');

  beforeAll(() => {
    unpack(release, path);
    mkdirSync(join(path, 'new'));
    installPackage(project, built);
    git('init --quiet');
    git(`add suite.test.mjs ${committedDocuments.map((name) => `documents/${name}`).join(' ')}`);
    git('-c user.name=test -c user.email=test@example.invalid commit --quiet --message release');
  });
  afterAll(() => {
    project.remove();
    built.remove();
  });

  return {
    path,
    written,
    git,
    textOf,
    useFastCheck(version) {
      const library = join(installed(`fast-check-${version}`, [`fast-check@${version}`]), 'node_modules/fast-check');
      for (const packages of [join(path, 'node_modules'), join(built.path, 'dist/node_modules')]) {
        mkdirSync(packages, { recursive: true });
        rmSync(join(packages, 'fast-check'), { force: true });
        symlinkSync(library, join(packages, 'fast-check'));
      }
    },
    expectResult(line, exitCode, seen) {
      const { code, out, err } = finality(line.split(' '));
      expect([code, (out + err).replace(/\s+/g, ' ')]).toEqual([exitCode, expect.stringContaining(seen)]);
      return out;
    },
    expectKeysOf(name, printed, emptyLists = []) {
      const present = keysOfValue(JSON.parse(printed));
      const stored = keysOfValue(JSON.parse(textOf(`json/${name}.json`)));
      const isOfEmptyList = (key: string) => emptyLists.some((list) => key.startsWith(`.${list}[]`));
      expect(stored.filter((key) => !present.includes(key) && !isOfEmptyList(key))).toEqual([]);
    },
    expectExitOfNode(line, exitCode, variables = {}, subfolder = '.') {
      const options = { cwd: join(path, subfolder), env: { ...process.env, ...variables }, encoding: 'utf8' } as const;
      const { status, stdout, stderr } = spawnSync(process.execPath, line.split(' '), options);
      expect(status, stdout + stderr).toBe(exitCode);
    },
  };
}
