/** `finality init hooks typescript --module`: writes hooks as a module on SQLite, and their test for vitest. */
import { readFileSync } from 'node:fs';
import { literal } from '../../reports/regression-test.ts';
import { usageError } from '../../runs/input-error.ts';
import { pathInPackage } from '../../runs/inputs/examples.ts';
import { writeNewFiles } from '../../runs/store/results.ts';
import { print } from '../output/terminal.ts';

const starter = (name: string): string => readFileSync(pathInPackage(`starters/hooks/module/${name}`), 'utf8');

export function initModule(file = 'hooks.ts'): void {
  const testFile = file.replace(/\.m?ts$/, '.test$&');
  if (testFile === file) throw usageError(`${file}: the name of a TypeScript module must end in .ts or .mts`);
  const test = starter('test.ts.template').replace('MODULE', () => literal(`hooks:module:${file}`));
  writeNewFiles([
    [file, starter('hooks.ts')],
    [testFile, test],
  ]);
  print(
    `${file} is written, beside ${testFile}. Install what your project lacks, and run the test:\n  npm install --save-dev vitest\n  npx vitest run`,
  );
}
