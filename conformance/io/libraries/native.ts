/** Returns Node's own `require`, also inside Jest. Jest replaces `require` and `import()`, and its versions cannot load an ES module without a flag. */
import { builtFile, IS_COMMONJS } from '../package-files.ts';
import { realProcess } from '../real-process.ts';

export const nativeRequire = (from: string = import.meta.url): NodeJS.Require =>
  realProcess.getBuiltinModule('node:module').createRequire(from);

/** Imports a module by Node's own `import()`. The build for CommonJS turns every `import()` into `require`, except the one in `import.cjs`. */
export const nativeImport = <Module>(specifier: string): Promise<Module> =>
  IS_COMMONJS ? nativeRequire()(builtFile('import.cjs'))(specifier) : import(specifier);
