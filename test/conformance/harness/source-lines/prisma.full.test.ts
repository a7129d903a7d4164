/** Prisma 7 on MariaDB's own driver: its statements have their lines, and their results have the true rows. */
import { execFileSync } from 'node:child_process';
import { cpSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { installed } from '../../../installed.ts';
import { inFolder } from '../../hooks/run.ts';
import { markOf, namingsOf, tracedStatements } from './traced.ts';

const PACKAGES = ['prisma@7.11.0', '@prisma/client@7.10.1', '@prisma/adapter-mariadb@7.10.1'];

test('a request has its line unless it shares a batch, and its rows are counted', () =>
  inFolder(async (folder) => {
    cpSync(join(import.meta.dirname, 'programs', 'prisma'), folder, { recursive: true });
    symlinkSync(join(installed('prisma-7', PACKAGES), 'node_modules'), join(folder, 'node_modules'));
    const env = { ...process.env, CHECKPOINT_DISABLE: '1' };
    execFileSync(process.execPath, ['node_modules/prisma/build/index.js', 'generate'], { cwd: folder, env });
    const statements = await tracedStatements('mysql', [process.execPath, join(folder, 'main.mjs')]);
    expect(namingsOf(statements)).toEqual({
      'mark-transaction': 'right',
      'mark-rows': 'right',
      'mark-upsert': 'right',
      'mark-first-in-batch': expect.not.stringContaining('wrong'),
      'mark-second-in-batch': expect.not.stringContaining('wrong'),
    });
    const withMark = (mark: string) => statements.filter((statement) => markOf(statement) === mark);
    const firstRow = [
      { name: 'id', value: 'a', type: 'text' },
      { name: 'amount', value: '1', type: 'number' },
    ];
    expect(withMark('mark-rows').map(({ contents }) => contents())).toMatchObject([
      { returnedRows: 3, firstRow },
      { returnedRows: 4, firstRow },
    ]);
    expect(withMark('mark-upsert').map(({ response }) => response?.rowCount)).toEqual([1, 1]);
  }));
