/** Finds files of this package from its forms: the sources, the command, and the library as ES modules or as CommonJS. */
import { fileURLToPath } from 'node:url';

export const IS_SOURCE: boolean = import.meta.url.endsWith('.ts');

export const IS_COMMONJS: boolean = /\/cjs\/library\/[^/]+$/.test(import.meta.url);

/** `dist/`, since this module is built into a chunk in `bin/`, `library/` or `cjs/library/`. From the sources it is `conformance/`. */
const BUILD = new URL(IS_COMMONJS ? '../../' : '../', import.meta.url);

/** A program or asset that the build puts beside the command. */
export const builtFile = (name: string): string => fileURLToPath(new URL(`bin/${name}`, BUILD));

/** `path`: from the root of the package. */
export const packaged = (path: string): string => fileURLToPath(new URL(`../${path}`, BUILD));
