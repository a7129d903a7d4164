/**
 * Finds the files that a user's system or draft imports or reads, so that a record has their digests too. It scans the text, and resolves names with jiti, the
 * loader that runs such files.
 */

import { createRequire } from 'node:module';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { createJiti } from 'jiti';
import { entriesOfFolder } from '../files.ts';
import { isFileOfThisTool } from './own-files.ts';
import { INSTALLED_PACKAGE_PATH, isFile, textOf } from './target-files.ts';

const CODE = /\.[cm]?[jt]sx?$/;
/**
 * Matches a quoted name after `from`, `import` or `require`, or in a call that reads a file. The last group matches if the name is only the start of a
 * computed path.
 */
const NAMED = /\b(?:from|import|require|readFileSync|readFile|URL)\s*\(?\s*(["'`])((?:(?!\1|\$\{).)+)(\$\{|\1\s*\+)?/g;
/** The loader supplies these modules itself, whatever is installed beside the file. */
const SUPPLIED_MODULES = /^(composite-finality|xstate|node:.*)$/;

function importedBy(file: string): readonly string[] {
  return [...textOf(file).matchAll(NAMED)].flatMap(([, , name = '', isComputed]) => {
    if (SUPPLIED_MODULES.test(name)) return [];
    const beside = join(dirname(file), name);
    if (isComputed !== undefined) {
      const folder = dirname(`${beside}*`);
      const paths = entriesOfFolder(folder).map((each) => join(folder, each));
      return paths.filter(
        (path) => path.startsWith(beside) && (CODE.test(path) || (path.endsWith('.json') && !isFileOfThisTool(path))),
      );
    }
    const create = createRequire(import.meta.url)('jiti').createJiti as typeof createJiti;
    const url = create(file, { fsCache: false }).esmResolve(name, { try: true });
    return url?.startsWith('file:') ? [fileURLToPath(url)] : [beside, resolve(name)];
  });
}

/** Returns the files with all that they import, directly or not. The imports of an installed package are not followed. */
export function withImportedFiles(files: readonly string[]): readonly string[] {
  const all = new Set(files.map((file) => resolve(file)));
  const { size } = all;
  const isOwn = (file: string) =>
    !INSTALLED_PACKAGE_PATH.test(file) || files.some((each) => INSTALLED_PACKAGE_PATH.test(each));
  for (const file of all)
    if (CODE.test(file) && isOwn(file)) for (const other of importedBy(file).filter(isFile)) all.add(other);
  return [...files, ...[...all].slice(size).map((file) => relative('', file))];
}
