/** `sqlite:FILE` as a target: a process of its own, which is killed like any other. */
import { existsSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { type Parsed, parsed, refused } from '../../../../model/input.ts';
import { ownProgram } from '../../../process/targets/own-program.ts';
import { stdioTarget } from '../../../process/targets/stdio.ts';
import type { Target } from '../../../process/targets/target.ts';
import { SQLITE_MISTAKES } from './sqlite.ts';

export function sqliteTarget(name: string, given: string, mistake: string | undefined): Parsed<Target> {
  if (given === '') return refused('', 'it names no file', 'give sqlite:FILE, on the disk that you will use');
  if (mistake !== undefined && !Object.hasOwn(SQLITE_MISTAKES, mistake))
    return refused('', `sqlite has no mistake "${mistake}"`, `there is ${Object.keys(SQLITE_MISTAKES).join(', ')}`);
  const file = resolve(given);
  const wasThere = existsSync(file);
  const args = [file, ...(mistake === undefined ? [] : [mistake])];
  const command = ownProgram('conformance/roles/log/stores/sqlite-process.ts', 'sqlite-process', args);
  return parsed({
    ...stdioTarget(command, name),
    severalAtOnce: false,
    end: async () => {
      if (!wasThere) for (const end of ['', '-wal', '-shm', '-journal']) rmSync(`${file}${end}`, { force: true });
    },
  });
}
