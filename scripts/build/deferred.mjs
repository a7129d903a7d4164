// Gives the namespace imports of the extras' parts and of runs/roles.ts the meaning of `import defer`, which neither Node nor esbuild has yet. Each such import
// becomes a proxy that requires its module at the first use.
//
// | Bundle | The module is | Because |
// | --- | --- | --- |
// | library | read with the library, and run at its first use | Jest cannot require an ES module |
// | command, worker, reader of drafts | a file of its own, which is read at its first use | most commands need few extras |
import { globSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';

const NAMESPACE_IMPORT = /^import \* as (\w+) from '(.+)';/gm;
const PART_FILES = 'extras/*/{part,model-part}.ts';
/** The programs get a copy of the parts, in this namespace of esbuild. */
const OF_PROGRAMS = 'parts-of-programs';
const PROGRAM_OF_PACKAGE = /package.(finality|worker|reading)\.ts$/;

/** `source` is relative to the repository, and the result to `dist/bin/`. */
const builtNameOf = (source) => `parts/${source.replace(/^extras.|\.ts$/g, '').replace(/[/\\]/g, '-')}`;

/** The entry points of the modules that the programs read at their first use. */
export const entriesOfParts = () =>
  globSync(PART_FILES)
    .sort()
    .flatMap((part) =>
      [...readFileSync(part, 'utf8').matchAll(NAMESPACE_IMPORT)].map(([, , path]) => join(dirname(part), path)),
    )
    .map((source) => ({ in: source, out: `bin/${builtNameOf(source)}` }));

/** `requiring` returns the expression that loads the module with this import path. */
const withProxies = (file, requiring) =>
  readFileSync(file, 'utf8').replace(
    NAMESPACE_IMPORT,
    (_, name, path) => `const ${name} = new Proxy({}, { get: (_, name) => ${requiring(path)}[name] });`,
  );

function copyForPrograms(file) {
  const requiring = (path) => `nativeRequire()('../bin/${builtNameOf(join(dirname(file), path))}.js')`;
  const loader = `import { nativeRequire } from ${JSON.stringify(resolve('conformance/io/libraries/native.ts'))};\n`;
  return { loader: 'ts', contents: loader + withProxies(file, requiring), resolveDir: resolve(dirname(file)) };
}

export const deferredImports = {
  name: 'deferred imports',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /\/(model-)?parts?\.ts$/ }, ({ path, importer, namespace, resolveDir }) => {
      const source = relative('.', resolve(resolveDir, path));
      const isOfProgram = namespace === OF_PROGRAMS || PROGRAM_OF_PACKAGE.test(importer);
      return isOfProgram && /^(extras|package)/.test(source) ? { path: source, namespace: OF_PROGRAMS } : undefined;
    });
    onLoad({ filter: /\.ts$/, namespace: OF_PROGRAMS }, ({ path }) => copyForPrograms(path));
    onLoad({ filter: /(runs.roles|extras.[\w-]+.(model-)?part)\.ts$/, namespace: 'file' }, ({ path }) => ({
      loader: 'ts',
      contents: withProxies(path, (imported) => `require('${imported}')`),
    }));
    // The library runs no command, so its copy of a part leaves their code out.
    onResolve({ filter: /^\.\/commands\//, namespace: 'file' }, ({ path, importer }) =>
      importer.endsWith('part.ts') ? { path, external: true } : undefined,
    );
  },
};
