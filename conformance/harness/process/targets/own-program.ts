/**
 * Finds the script of one of this package's own programs, such as the host of a module, so that the harness can start it as a process. The published package
 * has the scripts built. In a clone of the repository (`IS_SOURCE`), esbuild bundles them at each call.
 */
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type * as Esbuild from 'esbuild';
import { shellWord } from '../../../io/launch/shell.ts';
import { builtFile, IS_SOURCE, pathInPackage } from '../../../io/package-files.ts';

/**
 * Returns the shell command that starts such a program. `source` is its path from the root of the repository. In the built package,
 * the program is `NAME.js`, beside the script of the command `finality`.
 */
export function commandOfPackageProgram(source: string, name: string, args: readonly string[]): string {
  return [process.execPath, scriptOfPackage(source, name), ...args].map(shellWord).join(' ');
}

export const scriptOfPackage = (source: string, name: string): string =>
  IS_SOURCE ? bundled(source, name) : builtFile(`${name}.js`);

/** A suite may start a program a hundred times, and a loader of TypeScript would double the time of each case. */
function bundled(source: string, name: string): string {
  /** A development dependency, which the package does not have. */
  const { buildSync }: typeof Esbuild = createRequire(import.meta.url)('esbuild');
  const outdir = pathInPackage('node_modules/.cache/composite-finality');
  const { outputFiles } = buildSync({
    entryPoints: { [name]: pathInPackage(source) },
    outdir,
    absWorkingDir: pathInPackage(''),
    outExtension: { '.js': '.mjs' },
    write: false,
    bundle: true,
    /** A dynamic `import()` must stay dynamic, since a program may set options of V8 before it. */
    splitting: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    /** The main file of jsonc-parser loads its parts in a way that no bundler can follow. */
    alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' },
    /** These are CommonJS, whose calls of `require` do not work in this format. */
    external: ['express', 'pg'],
  });
  mkdirSync(outdir, { recursive: true });
  for (const { path, contents } of outputFiles) {
    /** Another run may start the program meanwhile, and must not read half a file. */
    writeFileSync(`${path}.${process.pid}`, contents);
    renameSync(`${path}.${process.pid}`, path);
  }
  return join(outdir, `${name}.mjs`);
}
