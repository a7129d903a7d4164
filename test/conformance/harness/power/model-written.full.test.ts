/** The batch of the blind trial (test/corpus/power/README.md), with default options. `.ci/full` gives its right programs a shorter search. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { parse } from 'node:path';
import { expect, test } from 'vitest';
import { KNOWN } from '../../../known.ts';
import { SEARCH_OF_HOOKS } from './right-programs.ts';
import { inRepository, user } from './user.ts';

type Expectation = { readonly program: string } & (
  | { readonly is: 'right' }
  | { readonly is: 'wrong'; readonly names: string }
);

const inBatch = (path: string): string => inRepository(`test/corpus/power/${path}`);
const PROGRAMS: readonly Expectation[] = JSON.parse(readFileSync(inBatch('expectations.json'), 'utf8')).programs;

/** They lose nothing where the first sync of a file stores its name, so they pass, and are told what that rests on. */
const RELY_ON_NEW_NAMES = ['python/new-folder-unsynced.py', 'go/new-segment-unsynced.go'];
const NEW_NAME = 'a file system that loses a new name unless its folder is synced';

/** Compiles the program into `cwd` if it needs that. */
function targetOf(program: string, cwd: string): string {
  const { dir: language, name } = parse(program);
  const source = inBatch(program);
  switch (language) {
    case 'python':
      return `hooks:stdio:python3 -B ${source}`;
    case 'javascript':
      return `hooks:node ${source}`;
    case 'java':
      execFileSync('javac', ['-d', '.', inBatch('java/Hooks.java'), source], { cwd });
      return `hooks:stdio:java -cp . ${name}`;
    case 'go':
      execFileSync('go', ['build', '-o', name, inBatch('go/hooks.go'), source], { cwd });
      return `hooks:stdio:./${name}`;
    default:
      execFileSync('cc', ['-o', name, source], { cwd });
      return `hooks:stdio:./${name}`;
  }
}

for (const expectation of PROGRAMS)
  test(`power/${expectation.program} is ${expectation.is}`, expectation.is === 'wrong' ? KNOWN : {}, () => {
    const { run, path } = user();
    const words = ['test', 'sink', targetOf(expectation.program, path), '--accept-warnings', 'books-not-seen'];
    const search = expectation.is === 'right' ? SEARCH_OF_HOOKS : [];
    const { code, text } = run(...words, '--power-loss', '--fail-fast', ...search);
    if (expectation.is === 'right') {
      expect(code, text).toBe(0);
      expect(text).not.toContain(NEW_NAME);
      return;
    }
    const isCaught = !RELY_ON_NEW_NAMES.includes(expectation.program);
    expect(code, text).toBe(isCaught ? 1 : 0);
    const said = isCaught ? /Cause .*? Fix /.exec(text) : new RegExp(`${NEW_NAME}: \\S+`).exec(text);
    expect(said?.[0], text).toContain(expectation.names);
    /** This case kills the hooks, and cuts no power. */
    expect(run(...words, '--case', 'hooks-restart-between-tries').code).toBe(0);
  });
