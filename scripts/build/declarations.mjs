// Writes the type declarations for build.mjs. It runs tsc, and keeps only the files that the package's subpaths (`ENTRIES`) reach. They lie beside the
// CommonJS, since an ES module can import those, and each subpath gets a small file that re-exports them. Only the files of the subpath
// fast-check are written twice, since fast-check 4 declares its classes anew for ES modules, and those do not match its classes for CommonJS.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { COMMONJS, ENTRIES, write } from './shared.mjs';

const RELATIVE_IMPORT = /((?:from |import ?\(?)['"])(\.[^'"]+)\.[jt]s(?=['"])/g;
const FAST_CHECK = 'runs/fast-check/';

/** Returns the declarations of `file` for ES modules. They import the files outside the subpath fast-check from the CommonJS. */
const withImportsFromCommonJs = (text, file) =>
  text.replace(RELATIVE_IMPORT, (whole, opening, path) => {
    const imported = join(dirname(file), path);
    return imported.startsWith(FAST_CHECK)
      ? whole
      : `${opening}${relative(dirname(file), join(COMMONJS, imported))}.js`;
  });

export async function writeDeclarations(folder) {
  const emitted = join(folder, 'emitted');
  const compile = ['node_modules/typescript/bin/tsc', '-p', 'tsconfig.build.json', '--outDir', emitted];
  const [code] = await once(spawn(process.execPath, compile, { stdio: 'inherit' }), 'exit');
  if (code !== 0) throw new Error('tsc could not write the declarations');
  const reached = new Set(ENTRIES.map((entry) => `${entry}.d.ts`));
  for (const file of reached) {
    const text = readFileSync(join(emitted, file), 'utf8').replace(RELATIVE_IMPORT, '$1$2.js');
    for (const [, , path] of text.matchAll(RELATIVE_IMPORT)) reached.add(join(dirname(file), `${path}.d.ts`));
    write(join(folder, COMMONJS, file), text);
    if (file.startsWith(FAST_CHECK)) write(join(folder, file), withImportsFromCommonJs(text, file));
  }
  for (const entry of ENTRIES.filter((each) => !each.startsWith(FAST_CHECK))) {
    const declared = relative(dirname(entry), join(COMMONJS, entry));
    write(join(folder, `${entry}.d.ts`), `export * from './${declared}.js';\n`);
  }
  rmSync(emitted, { recursive: true });
}
