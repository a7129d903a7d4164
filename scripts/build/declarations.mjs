// Writes the type declarations for build.mjs. It runs tsc, and keeps only the files that the package's subpaths (`ENTRIES`) reach. They lie in `cjs/types/`,
// since an ES module can import those, and each subpath gets small files that re-export them. Only the files of the subpath fast-check are also written to
// `types/`, since fast-check 4 declares its classes anew for ES modules, and those do not match its classes for CommonJS.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { COMMONJS, ENTRIES, publishedSourceOf, write } from './shared.mjs';

const RELATIVE_IMPORT = /((?:from |import ?\(?)['"])(\.[^'"]+)\.[jt]s(?=['"])/g;
const OF_FAST_CHECK = /^(runs\/fast-check\/|package\/fast-check|extras\/[\w-]+\/library\/schedules)/;

/** Where a declaration lies within the build, for CommonJS and for ES modules. */
const placeForCommonJs = (file) => join(COMMONJS, 'types', file);
const placeForModules = (file) => (OF_FAST_CHECK.test(file) ? join('types', file) : placeForCommonJs(file));

const importPath = (from, to) => `./${relative(dirname(from), to)}.js`;

/** Returns the declarations of `file` for ES modules. They import the files outside the subpath fast-check from the CommonJS. */
const withImportsForModules = (text, file) =>
  text.replace(
    RELATIVE_IMPORT,
    (_, opening, path) => `${opening}${importPath(placeForModules(file), placeForModules(join(dirname(file), path)))}`,
  );

export async function writeDeclarations(folder) {
  const emitted = join(folder, 'emitted');
  const compile = ['node_modules/typescript/bin/tsc', '-p', 'tsconfig.build.json', '--outDir', emitted];
  const [code] = await once(spawn(process.execPath, compile, { stdio: 'inherit' }), 'exit');
  if (code !== 0) throw new Error('tsc could not write the declarations');
  const reached = new Set(ENTRIES.map((entry) => `${publishedSourceOf(entry)}.d.ts`));
  for (const file of reached) {
    const text = readFileSync(join(emitted, file), 'utf8').replace(RELATIVE_IMPORT, '$1$2.js');
    for (const [, , path] of text.matchAll(RELATIVE_IMPORT)) reached.add(join(dirname(file), `${path}.d.ts`));
    write(join(folder, placeForCommonJs(file)), text);
    if (OF_FAST_CHECK.test(file)) write(join(folder, placeForModules(file)), withImportsForModules(text, file));
  }
  const reExport = (entry, declared) =>
    write(join(folder, `${entry}.d.ts`), `export * from '${importPath(entry, declared)}';\n`);
  for (const entry of ENTRIES) {
    reExport(entry, placeForModules(publishedSourceOf(entry)));
    reExport(join(COMMONJS, entry), placeForCommonJs(publishedSourceOf(entry)));
  }
  rmSync(emitted, { recursive: true });
}
