// The library, as ES modules and as CommonJS. All subpaths are one bundle in chunks, so each module and its state exist once.
import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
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

/** esbuild cannot split CommonJS, so each chunk is converted. Jest has no `import()`, which therefore becomes `require`. */
async function asCommonJs(text) {
  const { code } = await transform(text, {
    format: 'cjs',
    platform: 'node',
    target: 'node20',
    supported: { 'dynamic-import': false },
    define: { 'import.meta': 'importMeta' },
  });
  const importMeta = 'const importMeta = { url: require("node:url").pathToFileURL(__filename).href };\n';
  return `"use strict";\n${text.includes('import.meta') ? importMeta : ''}${code}`;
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
      write(join(folder, COMMONJS, relative(folder, path)), await asCommonJs(text));
    }),
  );
  write(join(folder, COMMONJS, 'package.json'), '{ "type": "commonjs" }\n');
  /** For `io/libraries/native.ts`. */
  write(join(folder, 'bin', 'import.cjs'), 'module.exports = (specifier) => import(specifier);\n');
  return result;
}
