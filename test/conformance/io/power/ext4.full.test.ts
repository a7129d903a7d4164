/**
 * The oracle of the model is a real file system. The image of a mounted ext4 holds what the kernel has sent to the loop
 * device, so a copy of it is a power cut.
 */
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, rmdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { diskAt, filesIn, runPython } from './machine.ts';

const SEQUENCES = 150;
/** No commit by a timer, and none of the help that ext4 gives to programs that forget a sync. */
const STRICTEST = 'loop,commit=600,noauto_da_alloc';
/** These are durable before a sequence begins. */
const OLD_FILES = ['one', 'two', 'sub/three'];
const SETUP = `os.mkdir("sub")\n${OLD_FILES.map((path) => `write("${path}", "${path}" * 2000); sync("${path}")`).join('\n')}
sync("sub"); sync("."); sync("..")`;

const KINDS = [
  'create',
  'append',
  'overwrite',
  'write through',
  'sync',
  'sync folder',
  'rename',
  'replace',
  'unlink',
] as const;
const steps = fc.array(
  fc.record({
    kind: fc.constantFrom(...KINDS),
    which: fc.nat(),
    other: fc.nat(),
    length: fc.integer({ min: 1, max: 9_000 }),
  }),
  { minLength: 1, maxLength: 14, size: 'max' },
);
type Steps = typeof steps extends fc.Arbitrary<infer Value> ? Value : never;

/** Each write has a byte of its own, and no name that was given up is used again. So what is equal has never changed. */
function pythonOf(sequence: Steps): string {
  const paths = new Set(OLD_FILES);
  const lineOf = ({ kind, which, other, length }: Steps[number], index: number): string => {
    const [path, target = ''] = [which, other].map((choice) => [...paths][choice % paths.size]);
    const folder = other % 2 === 0 ? '' : 'sub/';
    const [fresh, text] = [`${folder}new-${index}`, `chr(${128 + index}) * ${length}`];
    if (kind === 'create' || path === undefined) {
      paths.add(fresh);
      return `write("${fresh}", ${text})`;
    }
    if (kind === 'append') return `write("${path}", ${text})`;
    if (kind === 'overwrite') return `write("${path}", ${text}, ${other} % os.path.getsize("${path}"))`;
    if (kind === 'write through') return `write("${path}", ${text}, flags=os.O_DSYNC)`;
    if (kind === 'sync') return `sync("${path}")`;
    if (kind === 'sync folder') return `sync("./${folder}")`;
    paths.delete(path);
    if (kind === 'unlink') return `os.unlink("${path}")`;
    const to = kind === 'replace' ? target : fresh;
    paths.add(to);
    return `os.rename("${path}", "${to}")`;
  };
  return sequence.map(lineOf).join('\n');
}

async function mounted<Result>(image: string, work: (data: string) => Result | Promise<Result>): Promise<Result> {
  const point = mkdtempSync(`${image}-`);
  execFileSync('mount', ['-o', STRICTEST, image, point]);
  try {
    return await work(join(point, 'data'));
  } finally {
    execFileSync('umount', [point]);
    /** A mount namespace that began meanwhile still has it mounted, so the file must not be used again. */
    rmSync(image);
    rmdirSync(point);
  }
}

/** What the program has written, what the model leaves of that, and what ext4 leaves. */
async function cutAfter(lines: string, empty: string) {
  const [image, copy] = [`${empty}.used`, `${empty}.copy`];
  copyFileSync(empty, image);
  const seen = await mounted(image, async (data) => {
    mkdirSync(data);
    const disk = diskAt(data);
    try {
      await runPython(disk, `${SETUP}\n${lines}`);
      copyFileSync(image, copy);
      const live = filesIn(data);
      const losses = await disk.cut();
      expect(disk.use.doubt).toBeUndefined();
      return { live, model: filesIn(data), losses };
    } finally {
      await disk.close();
    }
  });
  return { ...seen, real: await mounted(copy, filesIn) };
}

/** The first byte that the model keeps, that was not written again, and that ext4 has lost; -1 if there is none. */
const firstLost = (live: string, model: string, real: string): number =>
  [...model].findIndex((byte, at) => byte === live[at] && byte !== real[at]);

test('whatever the model calls durable is in the copy of a mounted ext4', async ({ skip, annotate }) => {
  skip(process.getuid?.() !== 0, 'only root can mount an image');
  const folder = mkdtempSync(join(tmpdir(), 'finality-ext4-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const empty = join(folder, 'image');
  execFileSync('/sbin/mkfs.ext4', ['-q', '-b', '4096', '-E', 'lazy_itable_init=0,lazy_journal_init=0', empty, '12M']);
  let withRealLoss = 0;
  await fc.assert(
    fc.property(steps.map(pythonOf), async (lines) => {
      const { live, model, real, losses } = await cutAfter(lines, empty);
      if (Object.keys({ ...live, ...real }).some((path) => live[path] !== real[path])) withRealLoss++;
      for (const path of OLD_FILES.filter((each) => model[each] === undefined))
        expect(path in real, `${path} is durably gone`).toBe(false);
      for (const [path, kept] of Object.entries(model)) {
        if (live[path] === undefined) continue;
        expect(path in real, `${path} is durable`).toBe(true);
        const isAnotherFile = losses.some((loss) => loss.path === path && loss.what !== 'bytes');
        if (!isAnotherFile) expect(firstLost(live[path], kept, real[path] ?? ''), `a byte of ${path}`).toBe(-1);
      }
    }),
    { numRuns: SEQUENCES },
  );
  /** Otherwise a model that calls everything durable would pass. */
  expect(withRealLoss).toBeGreaterThan(SEQUENCES / 4);
  await annotate(`ext4 lost something in ${withRealLoss} of ${SEQUENCES} sequences`);
});
