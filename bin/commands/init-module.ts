/** `finality init hooks typescript --module`: writes hooks as a module on SQLite, and their test for vitest. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { literal } from '../../reports/regression-test.ts';
import { systemReason } from '../../runs/files.ts';
import { badInput, usageError } from '../../runs/input-error.ts';
import { packaged } from '../../runs/inputs/examples.ts';
import { print } from '../output/terminal.ts';

const starter = (name: string): string => readFileSync(packaged(`starters/hooks/module/${name}`), 'utf8');

export function initModule(file = 'hooks.ts'): void {
  const testFile = file.replace(/\.m?ts$/, '.test$&');
  if (testFile === file) throw usageError(`${file}: the name of a TypeScript module must end in .ts or .mts`);
  const values: Readonly<Record<string, string>> = {
    IMPORT: `./${basename(file).replace(/ts$/, 'js')}`,
    MODULE: `hooks:module:${file}`,
  };
  const test = starter('test.ts.template').replace(/IMPORT|MODULE/g, (name) => literal(values[name]));
  const taken = [file, testFile].find((each) => existsSync(each));
  if (taken !== undefined) throw badInput(`${taken} exists already, and is left as it is: name another file`);
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, starter('hooks.ts'), { flag: 'wx' });
    writeFileSync(testFile, test, { flag: 'wx' });
  } catch (error) {
    throw badInput(`${file} and its test cannot be written: ${systemReason(error)}`);
  }
  print(
    `${file} is written, beside ${testFile}. Install what your project lacks, and run the test:\n  npm install libsql\n  npm install --save-dev vitest@4\n  npx vitest run`,
  );
}
