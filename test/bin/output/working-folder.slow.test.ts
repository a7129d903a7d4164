/** A command ends with a clear error if its working folder is removed. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { pathInPackage, STRICT_EXAMPLE_PATH } from '../../../runs/inputs/examples.ts';
import { COMMAND } from '../../command.ts';
import { KNOWN } from '../../known.ts';
import { folder } from '../folder.ts';

const { path, remove } = folder();
afterAll(remove);
const GONE = expect.stringContaining('the working folder has been removed');

test('while it runs', KNOWN, async () => {
  const cwd = join(path, 'running');
  mkdirSync(cwd);
  const sim = spawn(
    process.execPath,
    [...COMMAND, 'sim', STRICT_EXAMPLE_PATH, '--runs', '20000000', '--workers', '1'],
    {
      cwd,
    },
  );
  onTestFinished(() => void sim.kill('SIGKILL'));
  const ended = Promise.all([once(sim, 'exit'), text(sim.stderr)]);
  await vi.waitUntil(() => existsSync(join(cwd, '.finality', 'runs')), { timeout: 60_000 });
  /** The run may add a file while the folder is being emptied. */
  await vi.waitFor(() => rmSync(cwd, { recursive: true }), { timeout: 60_000 });
  expect(await ended).toEqual([[65, null], GONE]);
});

test.each([
  ['sim', STRICT_EXAMPLE_PATH],
  ['test', 'effects', pathInPackage('examples/effects/checkout.effects.json')],
  ['gate', 'latest', '--write-policy', 'policies/policy.json'],
  ['init', 'hooks', 'typescript', '--module'],
])('before %s starts', (...args) => {
  const inRemovedFolder = 'mkdir gone && cd gone && rmdir ../gone && exec "$@"';
  const command = ['-c', inRemovedFolder, 'sh', process.execPath, ...COMMAND, ...args];
  expect(spawnSync('sh', command, { cwd: path, encoding: 'utf8' })).toMatchObject({ status: 65, stderr: GONE });
});
