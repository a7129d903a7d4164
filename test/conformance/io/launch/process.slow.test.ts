import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { waitUntil, within, yieldToEventLoop } from '../../../../conformance/io/clock.ts';
import { killLeftoverProcesses, Process, runScript } from '../../../../conformance/io/launch/process.ts';
import { readProcFile, signalIgnoringErrors } from '../../../../conformance/io/launch/tree.ts';

/** A program with a daemon that has left its group, its environment and its pipes. */
async function withDaemon(dataDir: string): Promise<Process> {
  const command = `setsid env -i /bin/sh -c 'echo up; exec /bin/sleep 30 >/dev/null 2>&1' & exec sleep 30`;
  const started = new Process({ command, kind: 'program', dataDir });
  expect(await started.ready(async () => started.output.stdout === 'up\n', 10_000)).toBe(true);
  expect(started.tree()).toHaveLength(2);
  return started;
}

const shrinksTo = (started: Process, size: number) => waitUntil(async () => started.tree().length === size, 5_000);

test('a program gets its folders, and its output and exit are kept', async () => {
  const command = 'pwd; echo "$FINALITY_DATA_DIR" >&2; exit 3';
  const started = new Process({ command, kind: 'program', cwd: '/', dataDir: '/data' });
  expect(await started.exited).toEqual({ code: 3, text: 'exited with code 3' });
  await started.kill();
  expect(started.output).toEqual({ stdout: '/\n', stderr: '/data\n' });
});

test('a program that has ended is not ready, but a script that has left a server behind may be', async () => {
  const [program, script] = (['program', 'script'] as const).map((kind) => new Process({ command: 'true', kind }));
  expect(await program?.ready(async () => program.exit !== undefined, 10_000)).toBe(false);
  expect(await script?.ready(async () => script.exit !== undefined, 10_000)).toBe(true);
});

test('a script that hangs is killed', async () => {
  expect(await runScript('sleep 30', 20)).toEqual({ code: null, text: 'was ended by SIGKILL' });
});

test('a daemon outlives a kill of the group, and is found by the data folder', async () => {
  const folder = `/${randomUUID()}`;
  const started = await withDaemon(`${folder}/data`);
  await started.kill();
  expect(await shrinksTo(started, 1)).toBe(true);
  killLeftoverProcesses(folder);
  expect(await shrinksTo(started, 0)).toBe(true);
});

test('a kill of the tree ends the daemon too, and nothing of another program', async () => {
  const [killed, other] = await Promise.all([withDaemon('/one'), withDaemon('/other')]);
  await killed.killTree();
  expect(await shrinksTo(killed, 0)).toBe(true);
  expect(other.tree()).toHaveLength(2);
  await other.killTree();
});

test('a program still ends with its input if the harness dies in the middle of a kill of the tree', async () => {
  const harness = `
    import { writeSync } from 'node:fs';
    import { Process } from '${new URL('../../../../conformance/io/launch/process.ts', import.meta.url)}';
    const started = new Process({ command: 'cat', kind: 'program' });
    writeSync(1, String(started.child.pid));
    started.tree = () => process.kill(process.pid, 'SIGKILL');
    started.killTree();`;
  const ended = spawnSync(process.execPath, ['--import=tsx', '--input-type=module', '-e', harness], {
    encoding: 'utf8',
  });
  expect([ended.signal, ended.stdout], ended.stderr).toEqual(['SIGKILL', expect.stringMatching(/^\d+$/)]);
  const pid = Number(ended.stdout);
  const isAlive = () => /\) [^Z] /.test(readProcFile(`${pid}/stat`));
  onTestFinished(() => {
    if (isAlive()) signalIgnoringErrors(pid, 'SIGKILL');
  });
  expect(await waitUntil(async () => !isAlive(), 10_000)).toBe(true);
});

test('an answer of several megabytes is kept whole', async () => {
  const started = new Process({
    command: 'echo first; head -c 5000000 /dev/zero',
    kind: 'program',
    isStdoutResponse: true,
  });
  await started.exited;
  await started.kill();
  expect([started.output.stdout.slice(0, 5), started.output.stdout.length]).toEqual(['first', 5_000_006]);
});

test('what has arrived while this process stood still is read before a wait is over', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'finality-wait-'));
  await yieldToEventLoop();
  const { child } = new Process({ command: 'sleep 0.05; echo answer; touch written', kind: 'peer', cwd: folder });
  const heard = within(once(child.stdout ?? child, 'data'), 1);
  while (!existsSync(join(folder, 'written')));
  expect(String(await heard)).toBe('answer\n');
  rmSync(folder, { recursive: true });
});
