import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterAll, expect, test } from 'vitest';
import { openJournal } from '../../../../extras/production/sink/index.ts';

const folder = mkdtempSync(join(tmpdir(), 'finality-journal-'));
afterAll(() => rmSync(folder, { recursive: true }));

test('a journal has one writer, by whatever name and however long that is', async () => {
  const file = join(folder, 'a folder with a long name '.repeat(6), 'journal.sqlite');
  const first = await openJournal(`sqlite:${file}`);
  const row = { key: '["a","b"]', value: '1', isLive: true };
  symlinkSync(file, join(folder, 'link'));
  for (const name of [file, join(folder, 'link')])
    await expect(openJournal(`sqlite:${name}`)).rejects.toThrow('another process has this journal open');
  await first.write([row]);
  await first.close?.();
  const second = await openJournal(`sqlite:${file}`);
  expect(await second.load('live')).toEqual([row]);
  await second.close?.();
});

test('of several that start at once, at most one writes', async () => {
  const tries = await Promise.allSettled([1, 2, 3, 4].map(() => openJournal(`sqlite:${join(folder, 'race')}`)));
  const opened = tries.flatMap((each) => (each.status === 'fulfilled' ? each.value : []));
  expect(opened.length).toBeLessThan(2);
  await opened[0]?.close?.();
});

test('a backup is suspect at each start until it is opened as restored, and its original is not', async () => {
  const [live, copy] = [join(folder, 'live'), join(folder, 'backup')];
  const journal = await openJournal(`sqlite:${live}`);
  await journal.write([{ key: '["a","b"]', value: '1', isLive: true }]);
  await journal.close?.();
  const db = new DatabaseSync(live);
  db.exec(`VACUUM INTO '${copy}'`);
  db.close();
  const signs = [];
  for (const [file, restored] of [
    [live, false],
    [copy, false],
    [copy, false],
    [copy, true],
    [copy, false],
  ] as const) {
    const opened = await openJournal(`sqlite:${file}`, { restored });
    signs.push(opened.signOfLoss?.slice(0, 12));
    await opened.close?.();
  }
  expect(signs).toEqual([undefined, 'it is a copy', 'it is a copy', 'it was resto', undefined]);
});
