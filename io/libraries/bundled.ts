/** Libraries that few runs need, and that would add many packages to an installation. The build makes one file of each. */
import { createRequire } from 'node:module';
import { builtFile, IS_SOURCE } from '../package-files.ts';

interface Bundled {
  'fast-xml-parser': typeof import('fast-xml-parser');
  'get-tsconfig': typeof import('get-tsconfig');
  'graphile-worker': typeof import('graphile-worker');
  'openapi-sampler': typeof import('openapi-sampler');
}

export const bundledLibrary = <Name extends keyof Bundled>(name: Name): Bundled[Name] =>
  createRequire(import.meta.url)(IS_SOURCE ? name : builtFile(`libraries/${name}.cjs`));
