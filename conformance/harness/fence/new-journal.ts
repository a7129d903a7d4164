/** Begins the journal of a fence, with what every test owns. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FenceJournal } from './journal.ts';
import { realPathOf } from './own-files.ts';
import { SYSTEM_SERVERS } from './own-servers.ts';

/** The journal gets a subfolder of `folder`. That folder and the `furtherFolders` belong to the test. */
export function newJournal(folder: string, ...furtherFolders: readonly string[]): FenceJournal {
  const journal = new FenceJournal(realPathOf(mkdtempSync(join(folder, 'fence-')), true));
  journal.add('harness', String(process.pid));
  for (const own of [folder, '/proc', ...furtherFolders]) journal.add('own', realPathOf(own, true));
  for (const each of [tmpdir(), '/tmp', '/var/tmp', '/dev/shm']) journal.add('temporary', realPathOf(each, true));
  for (const server of SYSTEM_SERVERS) journal.add('server', server);
  return journal;
}
