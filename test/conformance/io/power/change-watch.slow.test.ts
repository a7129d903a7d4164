/** The changes that real processes make in a watched folder, and a thread that is held before one. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { ChangeWatch } from '../../../../conformance/io/power/change-watch.ts';
import { diskAt, filesIn, runPython, startPython, supervisorPath } from './machine.ts';

describe.each([
  ['by itself', false],
  ['on a disk', true],
])('a watch %s', (_, hasDisk) => {
  function watched(): { readonly folder: string; readonly watch: ChangeWatch } {
    const parent = mkdtempSync(join(tmpdir(), 'finality-changes-'));
    const folder = join(parent, 'data');
    mkdirSync(folder);
    const disk = hasDisk ? diskAt(folder) : undefined;
    const watch = new ChangeWatch(folder, supervisorPath());
    onTestFinished(async () => {
      watch.close();
      await disk?.close();
      rmSync(parent, { recursive: true });
    });
    return { folder, watch };
  }

  test('reports each change in the folder, and nothing else', async () => {
    const { folder, watch } = watched();
    const lines = `write("a", "1"); write("a", "2"); sync("a"); write("a", "3"); write("../data-2", "1"); print("1")
os.mkdir("d"); os.rename("a", "d/b"); open("d/b", "w").close(); os.remove("d/b")`;
    const changes = await watch.during(() => runPython({ folder }, lines));
    const told = changes.map(({ path, continuesWrite }) => (continuesWrite ? `${path} again` : path));
    expect(told).toEqual(['a', 'a', 'a again', 'a', 'd', 'd/b', 'd/b', 'd/b']);
  });

  test('leaves all earlier changes, and not the held one, after a kill', async () => {
    const { folder, watch } = watched();
    const program = startPython({ folder }, 'write("a", "1"); write("a", "2")');
    await watch.holdBefore(3, program.exited);
    await program.killTree();
    expect(filesIn(folder)).toEqual({ a: '1' });
  });

  test('fails the held change and all later changes in the folder, until the work has ended', async () => {
    const { folder, watch } = watched();
    const lines = `errors = []
for name in ["a", "b", "../outside"]:
    try: write(name, "1")
    except OSError as error: errors.append(f"{name} {error.errno}")
print(flush=True); input(); write("errors", ", ".join(errors))`;
    const program = startPython({ folder }, lines);
    const work = new Promise((resolve) => program.child.stdout?.once('data', resolve));
    (await watch.holdBefore(2, work))?.fail();
    await work;
    program.child.stdin?.write('\n');
    await program.exited;
    expect(filesIn(folder)).toEqual({ a: '', errors: 'a 5, b 5' });
  });

  test('lets other threads go on until the held one is resumed', async () => {
    const { folder, watch } = watched();
    const lines = `import threading
held = threading.Thread(target=write, args=["a", "first", 0]); held.start()
input(); write("a", "other thread"); print(flush=True); held.join()`;
    const program = startPython({ folder }, lines);
    const hold = await watch.holdBefore(2, program.exited);
    program.child.stdin?.write('\n');
    await new Promise((resolve) => program.child.stdout?.once('data', resolve));
    expect(filesIn(folder)).toEqual({ a: 'other thread' });
    hold?.resume();
    await program.exited;
    expect(filesIn(folder)).toEqual({ a: 'first thread' });
  });
});
