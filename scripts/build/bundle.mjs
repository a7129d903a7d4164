// Bundles the library and the command for build.mjs, and converts the library to CommonJS. Both are one bundle in chunks, so each module and its state exist
// once.
import { chmodSync, readFileSync } from 'node:fs';
import { dirname, join, parse, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, transform } from 'esbuild';
import { deferredImports, entriesOfParts } from './deferred.mjs';
import { bundling, COMMONJS, COMPACT, ENTRIES, isPresent, publishedSourceOf, write } from './shared.mjs';

/** The command, and the threads and processes that run our engines. */
const PROGRAMS = [
  'bin/finality',
  'bin/reading',
  'runs/workers/worker',
  'extras/production/conformance/log/stores/sqlite-process',
].filter(isPresent);

/**
 * The library must use the user's fast-check, and the command must run without one. So the claims of `finality main` get
 * a copy of their folder, with fast-check inside. The histories of hooks get the same fast-check, so that a seed gives them for every user alike.
 */
const ownFastCheck = {
  name: 'own fast-check',
  setup({ onResolve, onLoad }) {
    const namespace = 'own-fast-check';
    const copied = ({ path, resolveDir }) => ({ path: relative('.', resolve(resolveDir, path)), namespace });
    onResolve({ filter: /fast-check\/claims\.ts$/ }, copied);
    onResolve({ filter: /^\.\//, namespace }, copied);
    onResolve({ filter: /^fast-check$/, namespace }, ({ path }) => ({
      path: fileURLToPath(import.meta.resolve(path)),
    }));
    onResolve({ filter: /^fast-check$/ }, ({ path, importer }) =>
      /hooks.histories/.test(importer) ? { path: fileURLToPath(import.meta.resolve(path)) } : undefined,
    );
    onLoad({ filter: /\.ts$/, namespace }, ({ path }) => ({
      loader: 'ts',
      contents: readFileSync(path, 'utf8'),
      resolveDir: resolve(dirname(path)),
    }));
  },
};

/**
 * Wraps a chunk so that it runs only once. Jest's `resetModules` forgets the loaded files, and an engine that loads later must still get the classes and the
 * state that the test has.
 */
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
    ...COMPACT,
    format: 'cjs',
    platform: 'node',
    target: 'node26',
    supported: { 'dynamic-import': false },
    define: { 'import.meta': 'importMeta' },
  });
  const importMeta = 'const importMeta = { url: require("node:url").pathToFileURL(__filename).href };\n';
  const body = dirname(name) === 'library' ? runningOnce(name, code) : code;
  return `"use strict";\n${text.includes('import.meta') ? importMeta : ''}${body}`;
}

/** Returns the result of esbuild. */
export async function buildBundle(folder) {
  const result = await build({
    ...bundling(),
    entryPoints: [
      ...ENTRIES.map((entry) => ({ in: `${publishedSourceOf(entry)}.ts`, out: entry })),
      ...PROGRAMS.map((program) => ({ in: `${publishedSourceOf(program)}.ts`, out: `bin/${parse(program).name}` })),
      ...entriesOfParts(),
    ],
    outdir: folder,
    chunkNames: 'library/[name]-[hash]',
    plugins: [deferredImports, ownFastCheck],
    metafile: true,
  });
  chmodSync(join(folder, 'bin', 'finality.js'), 0o755);
  return result;
}

/** Converts the files of the bundle that the subpaths of the package reach. */
export async function writeCommonJs(folder, { metafile }) {
  const reached = new Set(ENTRIES.map((entry) => relative('.', join(folder, `${entry}.js`))));
  for (const path of reached)
    for (const each of metafile.outputs[path].imports) if (each.external !== true) reached.add(each.path);
  await Promise.all(
    [...reached].map(async (path) => {
      const name = relative(folder, path);
      write(join(folder, COMMONJS, name), await asCommonJs(name, readFileSync(path, 'utf8')));
    }),
  );
  write(join(folder, COMMONJS, 'package.json'), '{ "type": "commonjs" }\n');
  /** `conformance/io/libraries/native.ts` uses this file for a real `import()`. */
  write(join(folder, 'bin', 'import.cjs'), 'module.exports = (specifier) => import(specifier);\n');
}
