// The independent checker as one file of plain JavaScript, which `node` runs on a file of tables.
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
