/**
 * Chooses the file name and the advice for a starter in TypeScript, for `finality init`. Starters are ES modules, which `node` runs without a compiler. But in
 * a package of `"type": "commonjs"`, as `npm init -y` writes it, Node reads a `.ts` file as CommonJS.
 */
import { createRequire, findPackageJSON } from 'node:module';
import { pathToFileURL } from 'node:url';
import { fieldsOf } from '../../conformance/io/fields.ts';
import { InputError } from '../../runs/input-error.ts';

function isReadAsCommonJs(file: string): boolean {
  if (!file.endsWith('.ts')) return false;
  try {
    const manifest = findPackageJSON('.', pathToFileURL(file));
    // Outside every package, Node returns the folder.
    if (!manifest?.endsWith('package.json')) return false;
    return fieldsOf(createRequire(manifest)(manifest)).type === 'commonjs';
  } catch (error) {
    const reason = String(fieldsOf(error).message);
    throw new InputError('package.json', [{ pointer: '', reason, remedy: 'Repair that file, which Node also reads.' }]);
  }
}

/** The default name of a starter that is one file: `sink.ts` becomes `sink.mts` where Node needs that ending. */
export const fileNameThatNodeRuns = (file: string): string =>
  isReadAsCommonJs(file) ? file.replace(/ts$/, 'mts') : file;

/** The lines that tell the user what to change before `node` can run the file. */
export const adviceForCommonJs = (file: string): readonly string[] =>
  isReadAsCommonJs(file)
    ? [`npm pkg set type=module    # or run ${file} with tsx, if your package must stay CommonJS`]
    : [];
