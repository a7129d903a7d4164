import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { transformSync } from 'esbuild';
import { expect, test } from 'vitest';
import { blocksOf } from '../../page-commands.ts';

test('the program of docs/explanation/drafts.md prints what the page shows', () => {
  const [program, shown] = blocksOf('docs/explanation/drafts.md');
  const { code } = transformSync(program?.text ?? '', { loader: 'ts' });
  const printed = execFileSync(process.execPath, ['--import', 'tsx', '--input-type=module'], {
    cwd: fileURLToPath(new URL('../../..', import.meta.url)),
    input: code.replace('composite-finality/machines', './model/plain/index.ts'),
    encoding: 'utf8',
  });
  expect(printed.trim()).toBe(shown?.text.trim());
});
