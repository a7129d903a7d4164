/** Finds files of this package from its three forms: the sources, the compiled library, and the bundled command. */
import { fileURLToPath } from 'node:url';

export const IS_SOURCE: boolean = import.meta.url.endsWith('.ts');

/** `dist/bin/`. In a bundle this module is part of a file with another name in that folder. */
const BUNDLES = new URL(import.meta.url.endsWith('/package-files.js') ? '../bin/' : './', import.meta.url);

/** A program or asset that the build puts beside the command. */
export const builtFile = (name: string): string => fileURLToPath(new URL(name, BUNDLES));

/** `path`: from the root of the package. */
export const packaged = (path: string): string =>
  fileURLToPath(new URL(`${IS_SOURCE ? '..' : '../..'}/${path}`, BUNDLES));
