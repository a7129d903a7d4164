/** Real processes under the supervisor, and what a cut leaves of their folder. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Disk } from '../../../../conformance/io/power/disk.ts';
import { diskAt, filesIn, runPython, startPython } from './machine.ts';

/** Its folder lies beside `../outside`, a file that holds `old`. */
function newDisk(): Disk {
  const parent = mkdtempSync(join(tmpdir(), 'finality-disk-'));
  mkdirSync(join(parent, 'data'));
  writeFileSync(join(parent, 'outside'), 'old');
  const disk = diskAt(join(parent, 'data'));
  onTestFinished(() => disk.close().finally(() => rmSync(parent, { recursive: true })));
  return disk;
}

const STORED = 'write("a", "old"); sync("a"); ';
const REPLACED = `${STORED}write("t", "new"); sync("t"); os.rename("t", "a"); `;
const MAPPED = `${STORED}memory = mmap.mmap(os.open("a", os.O_RDWR), 0); memory[:] = b"new"; `;
const POOL = 'from concurrent.futures import ThreadPoolExecutor; pool = ThreadPoolExecutor(1); ';
/** A thread syncs `a` through the descriptor 77. The next line runs once the kernel shows it in that call, or after its end. */
const DURING_SYNC = `import threading
write("a", "old"); os.dup2(os.open("a", os.O_RDONLY), 77)
syncer = threading.Thread(target=os.fsync, args=[77]); syncer.start()
def is_in_sync():
    try: return open(f"/proc/self/task/{syncer.native_id}/syscall").read().split()[1:2] == [hex(77)]
    except OSError: return True
while not is_in_sync(): pass
`;

test.each([
  ['a new file', 'write("a", "new")', {}, ['bytes of a', 'creation of a']],
  ['an append', `${STORED}write("a", "new")`, { a: 'old' }, ['bytes of a']],
  ['a truncation', `${STORED}open("a", "w")`, { a: 'old' }, ['bytes of a']],
  ['a removal', `${STORED}os.unlink("a")`, { a: 'old' }, ['removal of a']],
  ['a rename', REPLACED, { a: 'old', t: 'new' }, ['rename of a']],
  ['a rename with the sync of its folder', `${REPLACED}sync(".")`, { a: 'new' }, []],
  ['a name whose file was not synced', 'write("a", "new"); sync(".")', { a: '' }, ['bytes of a']],
  ['a file in a new folder', 'os.mkdir("d"); write("d/a", "new"); sync("d/a")', { 'd/a': 'new' }, []],
  ['a write with O_DSYNC', `${STORED}write("a", "new", flags=os.O_DSYNC)`, { a: 'oldnew' }, []],
  [
    'a plain write over what an ended process wrote with O_DSYNC',
    'os.system("printf old | dd of=a oflag=dsync status=none"); write("a", "new", 0)',
    { a: 'old' },
    ['bytes of a'],
  ],
  [
    'a plain append to what an idle thread wrote with O_DSYNC',
    `${POOL}pool.submit(write, "a", "old", 0, os.O_DSYNC).result(); write("a", "new")`,
    { a: 'old' },
    ['bytes of a'],
  ],
  ['an append that overtakes a sync', `${DURING_SYNC}write("a", "new")`, { a: 'old' }, ['bytes of a']],
  [
    'an append that overtakes a sync, and has its own',
    `${DURING_SYNC}write("a", "new"); sync("a")`,
    { a: 'oldnew' },
    [],
  ],
  [
    'a write with O_DSYNC that overtakes a sync',
    `${DURING_SYNC}write("a", "new", flags=os.O_DSYNC)`,
    { a: 'oldnew' },
    [],
  ],
  ['a mapping', MAPPED, { a: 'old' }, ['bytes of a']],
  ['a mapping with msync', `${MAPPED}memory.flush()`, { a: 'new' }, []],
  [
    'a sync through another name',
    `${STORED}os.link("a", "b"); write("a", "new"); sync("b")`,
    { a: 'oldnew' },
    ['creation of b'],
  ],
  ['a sync by another process', 'write("a", "new"); os.system("sync a")', { a: 'new' }, []],
  ['a sync of its file system', 'write("a", "new"); os.system("sync -f a")', { a: 'new' }, []],
  [
    'a sync of another file system',
    `${STORED}write("a", "new"); os.system("sync -f /proc")`,
    { a: 'old' },
    ['bytes of a'],
  ],
  [
    'a creation through a symbolic link outside',
    'os.symlink(os.path.abspath("a"), "../one"); os.symlink("one", "../two"); write("../two", "new"); sync(".")',
    { a: '' },
    ['bytes of a'],
  ],
  ['a move to the outside', `${STORED}os.rename("a", "../sent"); sync("..")`, {}, []],
  ['a move from the outside with a sync', 'os.rename("../outside", "a"); sync(".")', { a: 'old' }, []],
  ['a move of a temporary file', 'write("../t", "new"); sync("../t"); os.rename("../t", "a")', {}, ['creation of a']],
])('a cut after %s', async (_, lines, left, lost) => {
  const disk = newDisk();
  await runPython(disk, lines);
  const losses = (await disk.cut()).map(({ what, path }) => `${what} of ${path}`);
  expect([filesIn(disk.folder), losses.sort(), disk.use.doubt]).toEqual([left, lost, undefined]);
});

test('a plain kill loses nothing, and a later cut still loses what was not synced before it', async () => {
  const disk = newDisk();
  await runPython(disk, `${STORED}write("a", "new")`);
  await disk.kill();
  expect(filesIn(disk.folder)).toEqual({ a: 'oldnew' });
  await runPython(disk, 'pass');
  await disk.cut();
  expect(filesIn(disk.folder)).toEqual({ a: 'old' });
});

test.each([
  ['before', 'old'],
  ['after', 'oldnew'],
] as const)('a cut just %s a sync leaves %s', async (side, left) => {
  const disk = newDisk();
  await runPython(disk, STORED);
  await new Promise<void>((resolve) => {
    disk.atSync = () => {
      resolve();
      return side;
    };
    const program = startPython(disk, 'write("a", "new"); sync("a"); write("a", "late"); sync("a")');
    onTestFinished(() => program.kill());
  });
  await disk.cut();
  expect(filesIn(disk.folder)).toEqual({ a: left });
});

test.each([
  ['a write with O_DSYNC', 'os.write(77, b"new")'],
  ['syncfs', 'ctypes.CDLL(None).syncfs(77)'],
])('%s takes time, in which another thread can act', async (_, call) => {
  const disk = newDisk();
  const overtaken: boolean[] = [];
  disk.atSync = () => void overtaken.push(existsSync(join(disk.folder, `acted-${overtaken.length}`)));
  /** On a busy machine the other thread may not get a processor in time, so there are many rounds. */
  const rounds = `import ctypes, threading
os.dup2(os.open("a", os.O_WRONLY | os.O_CREAT | os.O_DSYNC), 77)
def is_in_call(thread):
    try: return open(f"/proc/self/task/{thread.native_id}/syscall").read().split()[1:2] == [hex(77)]
    except OSError: return True
for round in range(40):
    storer = threading.Thread(target=lambda: ${call}); storer.start()
    while not is_in_call(storer): pass
    os.mkdir(f"acted-{round}"); storer.join()`;
  await runPython(disk, rounds);
  expect(overtaken).toHaveLength(40);
  expect(overtaken).toContain(true);
});

test('the seed alone decides a partial loss, also of files whose names are drawn anew', async () => {
  const leftBy = async (seed: string) => {
    const disk = newDisk();
    await runPython(disk, `${STORED}write("a", "x" * 9000); write(os.urandom(16).hex(), "y" * 9000); sync(".")`);
    await disk.cut({ seed });
    return Object.values(filesIn(disk.folder)).sort().join();
  };
  const [first, again, ...others] = await Promise.all(['1', '1', '2', '3'].map(leftBy));
  expect(again).toBe(first);
  expect(new Set([first, ...others]).size).toBeGreaterThan(1);
});

test('what a symbolic link leads to is not rolled back, and is listed as outside', async () => {
  const disk = newDisk();
  await runPython(disk, 'os.symlink("../outside", "a"); sync("."); write("a", "new")');
  await disk.cut();
  expect(readFileSync(join(disk.folder, '../outside'), 'utf8')).toBe('oldnew');
  expect([...disk.use.outside.keys()]).toEqual([expect.stringMatching(/outside$/)]);
});

test('a file that was written in the folder and then moved out is listed as outside', async () => {
  const disk = newDisk();
  await runPython(disk, 'write("t", "new"); os.rename("t", "../state")');
  await disk.cut();
  expect([...disk.use.outside.keys()]).toEqual([expect.stringMatching(/state$/)]);
});

test('a file that has another name outside is not rolled back', async () => {
  const disk = newDisk();
  await runPython(disk, 'os.link("../outside", "a"); sync("."); write("a", "new")');
  await disk.cut();
  expect([filesIn(disk.folder), disk.use.doubt]).toEqual([
    { a: 'oldnew' },
    expect.stringContaining('another name outside'),
  ]);
});

test.each([
  ['file', 'os.rename("../outside", "a")', { a: 'old' }],
  ['folder', 'os.mkdir("../d"); os.rename("../outside", "../d/b"); os.rename("../d", "a")', { 'a/b': 'old' }],
])('a %s that was moved in from outside is not destroyed', async (_, lines, left) => {
  const disk = newDisk();
  await runPython(disk, lines);
  await disk.cut();
  expect([filesIn(disk.folder), disk.use.doubt]).toEqual([
    left,
    expect.stringContaining('a was moved in from outside'),
  ]);
});

test.each([
  ['write("log-1", "new"); sync("log-1")', 'log-#'],
  ['os.mkdir("d"); write("d/a", "new"); sync("d/a"); sync("d")', 'd'],
  ['write("log-1", "new"); sync("log-1"); sync(".")', undefined],
  ['write("t", "new"); sync("t"); os.unlink("t")', undefined],
])('after %s, the name that lacks a sync of its folder is %s', async (lines, name) => {
  const disk = newDisk();
  await runPython(disk, lines);
  await disk.close();
  expect(disk.use.impliedName).toBe(name);
});

test.each(['a', 'other'])(
  'nothing is rolled back once a process outside the supervisor has written %s',
  async (name) => {
    const disk = newDisk();
    await runPython(disk, STORED);
    await disk.cut();
    await runPython(disk, 'write("b", "new")');
    writeFileSync(join(disk.folder, name), 'foreign');
    expect([await disk.cut(), disk.use.doubt]).toEqual([[], expect.stringContaining('the harness has not started')]);
    expect(filesIn(disk.folder)).toMatchObject({ b: 'new', [name]: 'foreign' });
  },
);

test('a folder that is not empty is refused', () => {
  expect(() => diskAt(join(newDisk().folder, '..'))).toThrow('not ours to roll back');
});

test('a file behind a mount that only the target sees is not rolled back, and does not pass for durable', async () => {
  const disk = newDisk();
  const mounted = 'mount --bind .. d && echo new >> d/outside';
  await runPython(disk, `os.mkdir("d"); sync("."); assert os.system("unshare -rm sh -c '${mounted}'") == 0`);
  await disk.cut();
  expect([readFileSync(join(disk.folder, '../outside'), 'utf8'), disk.use.doubt]).toEqual([
    'oldnew\n',
    expect.stringContaining('d/outside lies in something that is mounted'),
  ]);
});
