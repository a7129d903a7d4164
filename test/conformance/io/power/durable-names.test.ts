import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { DurableNames, pathsIn, type Tree } from '../../../../conformance/io/power/durable-names.ts';

/** The folder `root` holds the folder `sub`. A path is `NAME` or `sub/NAME`, and a file is named by its inode. */
function folders() {
  const names = new DurableNames();
  names.addFolder('sub', new Map());
  names.addFolder('root', new Map([['sub', 'sub']]));
  const entry = (path: string, after: string | undefined) => ({
    folder: path.startsWith('sub/') ? 'sub' : 'root',
    name: path.replace('sub/', ''),
    after,
  });
  const filesIn = (tree: Tree) => Object.fromEntries(pathsIn(tree, 'root').filter(([path]) => path !== 'sub'));
  const live = () => filesIn(names.live);
  return {
    names,
    live,
    create: (path: string, inode: string) => names.observe([entry(path, inode)], 0),
    remove: (path: string) => names.observe([entry(path, undefined)], 0),
    rename: (from: string, to: string) => names.observe([entry(from, undefined), entry(to, live()[from])], 0),
    afterCut: (kept = 0) => filesIn(names.after((_, index) => index < kept).tree),
  };
}

test('the first sync of a file stores its name, and a rename needs the sync of the folder', () => {
  const { names, create, rename, afterCut } = folders();
  create('books.new', 'first');
  expect(afterCut()).toEqual({});
  names.sync('first');
  rename('books.new', 'books');
  names.sync('first');
  expect(afterCut()).toEqual({ 'books.new': 'first' });
  names.sync('root');
  expect(afterCut()).toEqual({ books: 'first' });
});

test('the sync of a folder stores nothing in its subfolders', () => {
  const { names, create, afterCut } = folders();
  create('sub/books', 'first');
  names.sync('root');
  expect(afterCut()).toEqual({});
});

test('a file that was removed comes back unless its folder was synced', () => {
  const { names, create, remove, afterCut } = folders();
  create('journal', 'first');
  names.sync('first');
  remove('journal');
  expect([afterCut(), names.takeUnreachable()]).toEqual([{ journal: 'first' }, []]);
  names.sync('root');
  expect([afterCut(), names.takeUnreachable()]).toEqual([{}, ['first']]);
});

test('no cut leaves half a rename, and one that keeps every change leaves what is there', async () => {
  const path = fc.constantFrom('a', 'b', 'sub/a', 'sub/b');
  const step = fc.tuple(fc.constantFrom('create', 'remove', 'rename', 'sync', 'root', 'sub'), path, path);
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 30, size: 'max' }), (steps) => {
      const { names, live, create, remove, rename, afterCut } = folders();
      const unlinked = new Set<string | undefined>();
      for (const [index, [what, from, to]] of steps.entries()) {
        const inode = live()[from];
        if (what === 'root' || what === 'sub') names.sync(what);
        else if (inode === undefined) create(from, `file-${index}`);
        else if (what === 'sync') names.sync(inode);
        else if (what === 'remove') {
          unlinked.add(inode);
          remove(from);
        } else if (from !== to) {
          unlinked.add(live()[to]);
          rename(from, to);
        }
      }
      const lasting = Object.values(afterCut()).filter((inode) => !unlinked.has(inode));
      for (let kept = 0; kept <= names.unsynced.length; kept++) {
        const inodes = Object.values(afterCut(kept));
        expect(new Set(inodes).size).toBe(inodes.length);
        expect(inodes).toEqual(expect.arrayContaining(lasting));
      }
      expect(afterCut(names.unsynced.length)).toEqual(live());
    }),
  );
});
