/**
 * Loads a module in TypeScript. Node itself only strips types, and knows no decorators, enums or aliases.
 * The package jiti resolves and runs its files. jiti's compiler is fast, but
 * ignores the options in the tsconfig.json of the user's project. So each file takes one of three routes:
 *
 * | File                                                                          | Compiled by                                   |
 * | ----------------------------------------------------------------------------- | --------------------------------------------- |
 * | Its meaning does not depend on the options, or the project has no TypeScript. | jiti                                          |
 * | It depends on them, and the project's tsc makes plain CommonJS of it.         | tsc                                           |
 * | It depends on them, and tsc leaves `import`, `export` or `import.meta` in it. | tsc, and then jiti, which runs only CommonJS  |
 *
 * `project.ts` finds the tsconfig.json of a file, and `project-compiler.ts` runs tsc and caches its output.
 */

import { relative } from 'node:path';
import type { Jiti, JitiOptions, TransformOptions } from 'jiti';
import { fieldsOf } from '../fields.ts';
import { nativeRequire } from '../libraries/native.ts';
import { type Project, projectOf } from './project.ts';
import { ProjectCompiler } from './project-compiler.ts';
import { rememberSourceMap } from './source-maps.ts';

type Exports = Record<string, unknown>;

const TYPESCRIPT = /\.[cm]?tsx?$/;
const DECORATOR = /^\s*(export\s+)?@[A-Za-z_$]|[({,;]\s*@[\w$.]+\(/m;
/** As in `id!: number`. It hides an accessor of the base class only under `useDefineForClassFields`. */
const FIELD_OF_SUBCLASS = /\bclass\s[^{]*\bextends\b[\s\S]*\w!:/;
const MODULE_SYNTAX = /^(import|export)\s/m;
/** tsc leaves `import.meta` even in CommonJS output, where Node refuses it. Projects rely on their test runner to rewrite it. */
const IMPORT_META = 'import.meta';
/** jiti compiles a decorated field to a call of this helper, which throws once the class is used. */
const BROKEN_FIELD = '_initializerWarningHelper(';

/** Whether the options of the tsconfig.json may change what the source means. */
const dependsOnOptions = (source: string, { config }: Project): boolean =>
  config.compilerOptions?.experimentalDecorators === true || DECORATOR.test(source) || FIELD_OF_SUBCLASS.test(source);

const needsTypeScript = (file: string): Error =>
  new Error(
    `${relative('', file)} has a decorated field, which needs the package typescript and a valid tsconfig.json in your project. Add them, or compile the module first and give the compiled file`,
  );

/** jiti is loaded by `require`. An `import` would scan its bundle for exports, which takes a third of the time that a process needs to start. */
const jitiFor = (path: string, options: JitiOptions): Jiti =>
  (nativeRequire()('jiti') as typeof import('jiti')).createJiti(path, options);

/** Sends Node's `require` of a .ts file through jiti. An ORM may `require` its entities by a pattern, and must get the classes that are loaded already. */
function shareWithRequire(jiti: Jiti): void {
  nativeRequire().extensions['.ts'] = (module, file) => {
    module.exports = jiti(file);
  };
}

/** With `tsconfigPaths`, jiti resolves aliases such as `@app/db`, by the `paths` and `baseUrl` of a tsconfig.json. */
function load(path: string, cacheFolder: string | undefined, tsconfigPaths: boolean): Promise<Exports> {
  /** This instance of jiti only compiles. `runner` runs the files, and gets their code from `compile`. */
  const jitiCompiler = jitiFor(path, { fsCache: cacheFolder ?? false });
  const projectCompiler = new ProjectCompiler();
  const runner = jitiFor(path, { fsCache: false, tsconfigPaths, transform: (file) => ({ code: compile(file) }) });

  function compile(file: TransformOptions): string {
    const { filename = path, source } = file;
    const project = TYPESCRIPT.test(filename) ? projectOf(filename) : undefined;
    const needsTsc = project !== undefined && dependsOnOptions(source, project);
    const tscOutput = needsTsc ? projectCompiler.outputOf(filename, project) : undefined;
    if (tscOutput === undefined) {
      const code = jitiCompiler.transform(file);
      if (code.includes(BROKEN_FIELD)) throw needsTypeScript(filename);
      return code;
    }
    rememberSourceMap(filename, tscOutput.map);
    const isCommonJs = !MODULE_SYNTAX.test(tscOutput.code);
    if (isCommonJs) shareWithRequire(runner);
    if (isCommonJs && !tscOutput.code.includes(IMPORT_META)) return tscOutput.code;
    return jitiCompiler.transform({ ...file, source: tscOutput.code, ts: false });
  }

  return runner.import(path);
}

/**
 * Aliases are resolved only if they are needed, since jiti then fails on any tsconfig.json that it cannot read. They are needed if the
 * module's project declares some. If it declares none and an import is not found, another package of the workspace may have some. The
 * module is then loaded again with aliases, so its code up to that import runs twice.
 */
export function importTypeScript(path: string, cacheFolder: string | undefined): Promise<Exports> {
  const { paths, baseUrl } = projectOf(path)?.config.compilerOptions ?? {};
  const hasAliases = (paths ?? baseUrl) !== undefined;
  return load(path, cacheFolder, hasAliases).catch((error: unknown) => {
    const mayNeedAliases = !hasAliases && fieldsOf(error).code === 'MODULE_NOT_FOUND';
    return mayNeedAliases ? load(path, cacheFolder, true) : Promise.reject(error);
  });
}
