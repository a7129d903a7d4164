// `node scripts/stryker/bundle.mjs OUTPUT TEST…` bundles test files with the sources that Stryker has instrumented.
import { readFileSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from 'esbuild';

const [outfile, ...tests] = process.argv.slice(2);
const BARE_VITEST = fileURLToPath(new URL('bare-vitest.mjs', import.meta.url));

const plugin = {
  name: 'tests without Vitest',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^vitest$/ }, ({ importer }) =>
      importer === BARE_VITEST ? { path: 'vitest', external: true } : { path: BARE_VITEST },
    );
    /** A file finds its neighbours by its own address, and not by that of the bundle. */
    onLoad({ filter: /\.ts$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replaceAll('import.meta.url', JSON.stringify(pathToFileURL(path))),
      loader: 'ts',
    }));
  },
};

await build({
  stdin: { contents: tests.map((path) => `import './${path}';`).join('\n'), resolveDir: '.' },
  outfile,
  bundle: true,
  alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' },
  format: 'esm',
  platform: 'node',
  plugins: [plugin],
  logLevel: 'error',
});
