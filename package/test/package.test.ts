/** What package.json promises of Node and of types. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { OLDEST_NODE } from '../../conformance/io/node-version.ts';
import { COMMAND } from '../../test/command.ts';

const manifest = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'));

test('each subpath has the types of the file that it exports', () => {
  const subpaths = Object.entries<string | { require: string }>(manifest.exports).flatMap(([subpath, files]) =>
    subpath !== '.' && typeof files === 'object' ? [[subpath.slice(2), [files.require.replace(/js$/, 'd.ts')]]] : [],
  );
  expect(manifest.typesVersions['*']).toEqual(Object.fromEntries(subpaths));
});

test('the package refuses exactly the versions of Node that `engines` excludes', () => {
  expect(manifest.engines.node).toBe(`>=${OLDEST_NODE}`);
});

const AS_NODE_24 = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '24.11.0' })`;
const REFUSAL = 'composite-finality needs Node 26 or later, and this is Node 24.11.0. Install a newer Node.\n';
const onNode24 = (...words: string[]) =>
  spawnSync(process.execPath, ['--import', AS_NODE_24, ...words], { encoding: 'utf8' });

test('on an older Node the command prints one line', () => {
  expect(onNode24(...COMMAND, '--help')).toMatchObject({ status: 64, stdout: '', stderr: REFUSAL });
});

test.each(['index.js', 'runs/fast-check/index.js'])('on an older Node the import of %s throws that line', (entry) => {
  const built = COMMAND[0].replace(/bin.finality\.js$/, entry);
  expect(onNode24(built)).toMatchObject({ status: 1, stderr: expect.stringContaining(`Error: ${REFUSAL}`) });
});
