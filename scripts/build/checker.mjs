// Bundles the independent checker (checker/README.md) for build.mjs, as one file of plain JavaScript that `node` can run without this package.
import { build } from 'esbuild';

export const buildChecker = (folder) =>
  build({
    entryPoints: ['checker/main.ts'],
    outfile: `${folder}/checker.mjs`,
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    logLevel: 'warning',
  });
