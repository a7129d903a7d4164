// The library, as ES modules and as CommonJS. All subpaths are one bundle in chunks, so each module and its state exist once.
import { readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { build, transform } from 'esbuild';
import { bundling, COMMONJS, ENTRIES, write } from './shared.mjs';

/** esbuild runs a bundled module only at its first `require`. So each namespace that this file imports becomes one that waits for its use. */
const deferredRoles = {
  name: 'deferred roles',
  setup: ({ onLoad }) =>
    onLoad({ filter: /runs.role-named\.ts$/ }, ({ path }) => ({
      loader: 'ts',
      contents: readFileSync(path, 'utf8').replace(
        /^import \* as (\w+) from ('.+');/gm,
        'const $1 = new Proxy({}, { get: (_, name) => require($2)[name] });',
      ),
    })),
};

/** Jest's `resetModules` forgets the loaded files. An engine that loads later must still get the classes and the state that the test has. */
const runningOnce = (
  name,
  code,
) => `const loadedChunks = (globalThis[Symbol.for("composite-finality.chunks")] ??= new Map());
const chunkKey = module.path + ${JSON.stringify(name)};
if (!loadedChunks.has(chunkKey)) {
${code}loadedChunks.set(chunkKey, module.exports);
}
module.exports = loadedChunks.get(chunkKey);
`;

/** esbuild cannot split CommonJS, so each chunk is converted. Jest has no `import()`, which therefore becomes `require`. */
async function asCommonJs(name, text) {
  const { code } = await transform(text, {
    format: 'cjs',
    platform: 'node',
    target: 'node20',
    supported: { 'dynamic-import': false },
    define: { 'import.meta': 'importMeta' },
  });
  const importMeta = 'const importMeta = { url: require("node:url").pathToFileURL(__filename).href };\n';
  const body = dirname(name) === 'library' ? runningOnce(name, code) : code;
  return `"use strict";\n${text.includes('import.meta') ? importMeta : ''}${body}`;
}

/** Returns the result of esbuild. Nothing is minified, and a comment names the source of each part, for those who follow a stack trace. */
export async function buildLibrary(folder) {
  const result = await build({
    ...bundling(),
    entryPoints: ENTRIES.map((entry) => ({ in: `${entry}.ts`, out: entry })),
    outdir: folder,
    chunkNames: 'library/[name]-[hash]',
    plugins: [deferredRoles],
    metafile: true,
    write: false,
  });
  await Promise.all(
    result.outputFiles.map(async ({ path, text }) => {
      write(path, text);
      const name = relative(folder, path);
      write(join(folder, COMMONJS, name), await asCommonJs(name, text));
    }),
  );
  write(join(folder, COMMONJS, 'package.json'), '{ "type": "commonjs" }\n');
  /** For `conformance/io/libraries/native.ts`. */
  write(join(folder, 'bin', 'import.cjs'), 'module.exports = (specifier) => import(specifier);\n');
  return result;
}
