/** `finality test log` against a real Redis that wants a password. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { COMMAND } from '../../../../test/command.ts';
import { Servers } from '../conformance/log/servers.ts';

const PASSWORD = 'open-sesame-4711';
const servers = new Servers();
const cwd = mkdtempSync(join(tmpdir(), 'finality-test-log-'));
afterAll(() => {
  servers.end();
  rmSync(cwd, { recursive: true, force: true });
});

test('a password is in no output, record or page, and the command that repeats a case starts the server', async () => {
  const { url, start } = await servers.redis('--requirepass', PASSWORD);
  const target = url.replace('redis:redis://', `redis://:${PASSWORD}@`);
  const options = ['--start-cmd', start, '--case', 'crash-keeps-decisions', '--html', 'page.html', '--verbose'];
  const { stdout, stderr, status } = spawnSync(process.execPath, [...COMMAND, 'test', 'log', target, ...options], {
    cwd,
    encoding: 'utf8',
    env: { ...process.env, NO_COLOR: '1' },
  });
  expect([status, stdout]).toEqual([1, expect.stringMatching(/Replay .*--start-cmd 'exec redis-server/)]);
  const files = readdirSync(cwd, { recursive: true, encoding: 'utf8' }).filter((name) =>
    statSync(join(cwd, name)).isFile(),
  );
  expect(files.length).toBeGreaterThan(1);
  const texts = [stdout, stderr, ...files.map((name) => readFileSync(join(cwd, name), 'latin1'))];
  expect(texts.filter((text) => text.includes(PASSWORD))).toEqual([]);
});
