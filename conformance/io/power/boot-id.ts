/**
 * Makes the boot id that the target sees after a simulated power cut. Linux draws a new id at each start, and stores such as LMDB trust their unsynced data
 * while it is unchanged. So a cut must change it. `supervisor/boot-id.c` lays this file over the kernel's.
 */
import { hash } from 'node:crypto';
import { chmodSync, existsSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** The id depends only on the number of cuts so far. Its file lies beside the supervisor, where any user can read it. */
export function bootIdFile(supervisor: string, cuts: number): string {
  const path = join(dirname(supervisor), `boot-id-${cuts}`);
  if (existsSync(path)) return path;
  const digits = hash('sha256', `boot ${cuts}`);
  writeFileSync(path, `${digits.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5')}\n`);
  chmodSync(path, 0o644);
  return path;
}
