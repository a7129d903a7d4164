/** Node's own loaders. Jest replaces them, and its own cannot load an ES module without a flag. */
import { builtFile, IS_COMMONJS } from '../package-files.ts';
import { realProcess } from '../real-process.ts';

export const nativeRequire = (from: string = import.meta.url): NodeJS.Require =>
  realProcess.getBuiltinModule('node:module').createRequire(from);

/** The build for CommonJS turns every `import()` into `require`, except the one in that file. */
export const nativeImport = <Module>(specifier: string): Promise<Module> =>
  IS_COMMONJS ? nativeRequire()(builtFile('import.cjs'))(specifier) : import(specifier);
