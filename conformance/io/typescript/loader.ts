/**
 * Loads a module in TypeScript, which Node 20 cannot do. jiti resolves and runs its files. It also compiles them, unless their meaning
 * depends on the project's tsconfig.json: then the project's own TypeScript does. That holds for every file if the tsconfig.json, or the file
 * under its `references` that includes the module, has `experimentalDecorators`. It also holds for a file with a decorator, or with a field
 * such as `id!: number` in a subclass. The output is kept in `node_modules/.cache` until a source or a declaration changes.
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
/** tsc leaves it also in CommonJS, where test runners and tsx make it work. */
const IMPORT_META = 'import.meta';
/** jiti compiles a decorated field to a call of this, which throws once the class is used. */
const BROKEN_FIELD = '_initializerWarningHelper(';

const dependsOnOptions = (source: string, { config }: Project): boolean =>
  config.compilerOptions?.experimentalDecorators === true || DECORATOR.test(source) || FIELD_OF_SUBCLASS.test(source);

const needsTypeScript = (file: string): Error =>
  new Error(
    `${relative('', file)} has a decorated field, which needs the package typescript and a valid tsconfig.json in your project. Add them, or compile the module first and give the compiled file`,
  );

/** `import` would scan jiti's bundle for its exports, which takes a third of the start of a module's process. */
const jitiFor = (path: string, options: JitiOptions): Jiti =>
  (nativeRequire()('jiti') as typeof import('jiti')).createJiti(path, options);

/** An ORM may `require` the files of its entities by a pattern, and must get the classes that the module has imported. */
function shareWithRequire(jiti: Jiti): void {
  nativeRequire().extensions['.ts'] = (module, file) => {
    module.exports = jiti(file);
  };
}

function load(path: string, cacheFolder: string | undefined, tsconfigPaths: boolean): Promise<Exports> {
  const ownCompiler = jitiFor(path, { fsCache: cacheFolder ?? false });
  const projectCompiler = new ProjectCompiler();

  function compiled(file: TransformOptions): string {
    const { filename = path, source } = file;
    const project = TYPESCRIPT.test(filename) ? projectOf(filename) : undefined;
    const output = project && dependsOnOptions(source, project) && projectCompiler.outputOf(filename, project);
    if (!output) {
      const code = ownCompiler.transform(file);
      if (code.includes(BROKEN_FIELD)) throw needsTypeScript(filename);
      return code;
    }
    rememberSourceMap(filename, output.map);
    const isCommonJs = !MODULE_SYNTAX.test(output.code);
    if (isCommonJs) shareWithRequire(jiti);
    if (isCommonJs && !output.code.includes(IMPORT_META)) return output.code;
    return ownCompiler.transform({ ...file, source: output.code, ts: false });
  }

  const jiti = jitiFor(path, { fsCache: false, tsconfigPaths, transform: (file) => ({ code: compiled(file) }) });
  return jiti.import(path);
}

/** jiti fails on a tsconfig.json that it cannot read. So the aliases of other packages in a workspace are read only if they are needed. */
export function importTypeScript(path: string, cacheFolder: string | undefined): Promise<Exports> {
  const { paths, baseUrl } = projectOf(path)?.config.compilerOptions ?? {};
  const hasAliases = (paths ?? baseUrl) !== undefined;
  return load(path, cacheFolder, hasAliases).catch((error: unknown) =>
    !hasAliases && fieldsOf(error).code === 'MODULE_NOT_FOUND' ? load(path, cacheFolder, true) : Promise.reject(error),
  );
}
