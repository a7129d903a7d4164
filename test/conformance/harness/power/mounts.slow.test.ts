/** A target mounts a folder or a file of the user into its data folder. The harness must neither roll that back nor remove it. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { JANITOR } from '../../../../conformance/io/launch/janitor.ts';
import { COMMAND } from '../../../command.ts';
import { inRepository, user } from './user.ts';

/** The temporary folder has a space in its name, which the kernel's table of mounts writes as an escape. */
function userWithLedger() {
  const { path, written } = user();
  for (const name of ['books', 'temporary files']) mkdirSync(join(path, name));
  written('books/ledger', 'old\n');
  const env = { ...process.env, TMPDIR: join(path, 'temporary files') };
  /** The mounts end with the namespace, and need no root. */
  const inNamespace = (...command: readonly string[]) => {
    const { status, stdout, stderr } = spawnSync('unshare', ['-rm', ...command], { cwd: path, env, encoding: 'utf8' });
    return { status, text: `${stdout}${stderr}`.replace(/\s+/g, ' ') };
  };
  const books = () => readdirSync(join(path, 'books')).map((name) => readFileSync(join(path, 'books', name), 'utf8'));
  return { written, inNamespace, books };
}

const MOUNTS = {
  folder: 'mkdir data && mount --bind "$books" data && sync . && echo new >> data/ledger',
  file: 'touch data && mount --bind "$books/ledger" data && sync . && echo new >> data',
};

function testedLog(mount: string, ...flags: readonly string[]) {
  const { written, inNamespace, books } = userWithLedger();
  written(
    'start.sh',
    `books=$PWD/books
    (cd "$FINALITY_DATA_DIR" && [ ! -e data ] && ${mount})
    exec python3 '${inRepository('starters/log.py')}'`,
  );
  const asked = ['test', 'log', 'stdio:sh start.sh', '--case', 'crash-keeps-decisions', ...flags];
  return { ...inNamespace(process.execPath, ...COMMAND, ...asked), books: books() };
}

test.each(Object.entries(MOUNTS))('a cut leaves a mounted %s as it is, and the run is no pass', (_, mount) => {
  const { status, text, books } = testedLog(mount, '--power-loss');
  expect([status, books], text).toEqual([2, ['old\nnew\n']]);
  expect(text).toContain('something is mounted at data, where nothing is rolled back');
});

test('the end of a run leaves a mounted folder as it is, and says so', () => {
  const { status, text, books } = testedLog(MOUNTS.folder);
  expect([status, books], text).toEqual([0, ['old\nnew\n']]);
  expect(text).toMatch(/is not removed, because something is mounted at .*\/data\. Unmount that first/);
});

test.each([
  [
    'at its end',
    `import('${inRepository('conformance/io/launch/janitor.ts')}').then((it) => it.removeFolder(process.argv[1]))`,
  ],
  ['after it was killed', JANITOR],
])('test effects leaves a mounted folder as it is %s', (_, cleanUp) => {
  const { inNamespace, books } = userWithLedger();
  const script = 'mkdir -p "$TMPDIR/run/data" && mount --bind books "$TMPDIR/run/data" && exec "$@" "$TMPDIR/run"';
  const node = [process.execPath, '--import', import.meta.resolve('tsx'), '-e', cleanUp];
  const { status, text } = inNamespace('sh', '-c', script, 'sh', ...node);
  expect([status, books()], text).toEqual([0, ['old\n']]);
});
