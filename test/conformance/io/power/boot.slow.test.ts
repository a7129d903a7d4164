/** What a cut changes beside the files, and what their copies cost. */
import { execFileSync } from 'node:child_process';
import { chmodSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Process } from '../../../../conformance/io/launch/process.ts';
import type { Disk } from '../../../../conformance/io/power/disk.ts';
import { diskAt, runPython } from './machine.ts';

const BOOT_ID = '/proc/sys/kernel/random/boot_id';
const NOBODY = 65_534;
const IS_ROOT = process.getuid?.() === 0;

function newDisk(): Disk {
  const folder = mkdtempSync(join(tmpdir(), 'finality-boot-'));
  chmodSync(folder, 0o777);
  const disk = diskAt(folder);
  onTestFinished(() => disk.close().then(() => rmSync(folder, { recursive: true })));
  return disk;
}

async function outputOf(command: string, { folder }: Disk, user?: number): Promise<string> {
  const reader = new Process({ command, kind: 'program', dataDir: folder, user });
  await reader.exited;
  await reader.kill();
  return reader.output.stdout;
}

test.skipIf(!IS_ROOT).each([undefined, NOBODY])(
  'each cut gives user %s a new boot id, and a kill none',
  async (user) => {
    const disk = newDisk();
    const machines = readFileSync(BOOT_ID, 'utf8');
    const ids: string[] = [];
    for (const end of [() => disk.kill(), () => disk.cut(), () => disk.kill(), () => disk.cut(), () => disk.kill()]) {
      ids.push(await outputOf(`cat ${BOOT_ID}`, disk, user));
      await end();
    }
    const [, , second, , third] = ids;
    expect(ids).toEqual([machines, machines, second, second, third]);
    expect(new Set(ids).size).toBe(3);
    expect(third).toMatch(/^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\n$/);
    expect(await outputOf('id -u', disk, user)).toBe(`${user ?? 0}\n`);
    expect([execFileSync('cat', [BOOT_ID], { encoding: 'utf8' }), disk.use.keptBootId]).toEqual([machines, false]);
  },
);

test.skipIf(!IS_ROOT)(
  'without the right to mount, the command runs with the old boot id, and the disk says so',
  async () => {
    const disk = newDisk();
    await outputOf('true', disk);
    await disk.cut();
    const prefix = ['setpriv', '--bounding-set=-sys_admin'];
    const reader = new Process({ command: `cat ${BOOT_ID}`, kind: 'program', dataDir: disk.folder, prefix });
    await reader.exited;
    await reader.kill();
    expect([reader.output.stdout, disk.use.keptBootId]).toEqual([readFileSync(BOOT_ID, 'utf8'), true]);
  },
);

test('the holes of a sparse file take no memory, and its bytes are rolled back like any others', async () => {
  const SIZE = 300_000_000;
  const disk = newDisk();
  const before = process.memoryUsage.rss();
  await runPython(disk, `write("sparse", "kept", ${SIZE}); sync("sparse"); write("sparse", "lost", 0)`);
  const grown = process.memoryUsage.rss() - before;
  expect(await disk.cut()).toMatchObject([{ path: 'sparse', lostBytes: 4 }]);
  expect(statSync(join(disk.folder, 'sparse')).size).toBe(SIZE + 4);
  expect(grown).toBeLessThan(SIZE / 3);
});
