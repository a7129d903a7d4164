/** A traced process of Node names the line of each statement, also among concurrent tasks. It may name none, and never a wrong one. */
import { join } from 'node:path';
import { build } from 'esbuild';
import { expect, test } from 'vitest';
import { inFolder } from '../../hooks/run.ts';
import { namingsIn } from './traced.ts';

const program = (name: string): string => join(import.meta.dirname, 'programs', name);
const NEVER_WRONG = expect.not.stringContaining('wrong');

test('pg and a query builder, with a pool and a job', async () => {
  expect(await namingsIn('postgres', [process.execPath, program('postgres.mjs')])).toEqual({
    'mark-idle-pool': 'right',
    'mark-job': 'right',
    'mark-builder': 'right',
    'mark-transaction': 'right',
    'mark-busy-pool': NEVER_WRONG,
    'mark-first-in-queue': 'right',
    'mark-second-in-queue': NEVER_WRONG,
  });
});

test('mysql2, with a pool', async () => {
  expect(await namingsIn('mysql', [process.execPath, program('mysql.mjs')])).toEqual({
    'mark-query': 'right',
    'mark-prepared': 'right',
    'mark-busy-pool': NEVER_WRONG,
  });
});

test('a bundle, through its source map', () =>
  inFolder(async (folder) => {
    const outfile = join(folder, 'bundle.mjs');
    const banner = { js: "const require = process.getBuiltinModule('node:module').createRequire(import.meta.url);" };
    const options = { bundle: true, sourcemap: true, platform: 'node', format: 'esm', banner } as const;
    await build({ entryPoints: [program('compiled.ts')], outfile, ...options });
    expect(await namingsIn('postgres', [process.execPath, outfile])).toEqual({ 'mark-compiled': 'right' });
  }));
