/** What is new in the files of 5467e992. package/test/released/stored.slow.test.ts opens its records and its policy. */
import { afterAll, expect, test } from 'vitest';
import { folder } from '../../bin/folder.ts';
import { unpack } from '../stored.ts';

const { path, finality, remove } = folder();
unpack('5467e992', path);
afterAll(remove);

const LOST_UPDATE = 'UPDATE accounts SET available = 99';

test.each([
  ['report records', 0, '4 of 4 runs held'],
  ['gate records --policy policy.json', 2, 'is of finality 0.13.0'],
  ['replay failures/T1-7e42330c38.json', 1, 'STILL FAILS'],
  ['report statements/lost-update.events.ndjson', 0, LOST_UPDATE],
  ['report statements/lost-update.events.ndjson', 0, "40 | await db.query('UPDATE accounts SET available"],
  ['report statements/lost-update.events.ndjson --format sarif', 0, '"startLine": 40'],
  ['runs merge statements/shard-1.events.ndjson statements/shard-2.events.ndjson --events merged', 1, LOST_UPDATE],
])('%s exits with %i, and shows %s', (line, exitCode, seen) => {
  const { code, out, err } = finality(line.split(' '));
  expect([code, (out + err).replace(/\s+/g, ' ')]).toEqual([exitCode, expect.stringContaining(seen)]);
});
