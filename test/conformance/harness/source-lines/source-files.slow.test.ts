/** Without a traced process, a statement gets its line from its comment or its text. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { SourceFiles } from '../../../../conformance/harness/source-lines/source-files.ts';
import { inFolder } from '../../hooks/run.ts';

const CODE = `package main
const debit = \`UPDATE accounts
    SET free = free - $1\`
db.Exec("DELETE FROM holds WHERE key = $1")
db.Exec("DELETE FROM holds WHERE key = $1")
db.Exec("SELECT state FROM holds WHERE key = $1 FOR UPDATE")
`;

test.each([
  ['UPDATE accounts SET free = free - $1;', 2],
  ['DELETE FROM holds WHERE key = $1', undefined],
  ['SELECT state FROM holds WHERE key = $1', undefined],
  ['INSERT INTO untracked VALUES ($1)', undefined],
  ["SELECT 1 /*route='%2Fpay',file='main.go%3A5'*/", 5],
  ['SELECT 1 /*line:main.go:4:in `pay`*/', 4],
  ["SELECT 1 /*file='main.go%3A99'*/", undefined],
  ["SELECT 1 /*file='.env%3A1'*/", undefined],
])('%s has the line %s', (statement, line) =>
  inFolder(async (folder) => {
    writeFileSync(join(folder, 'main.go'), CODE);
    writeFileSync(join(folder, '.env'), 'A=1');
    writeFileSync(join(folder, 'other.go'), '"INSERT INTO untracked VALUES ($1)"');
    execFileSync('sh', ['-c', 'git init -q && git add main.go .env'], { cwd: folder });
    expect(new SourceFiles(folder).placeOf(statement)).toEqual(line && { file: join(folder, 'main.go'), line });
  }),
);
