/**
 * Finds this package's own files at run time. The code may run from the TypeScript sources, as the built command, or as the built library (ES modules or
 * CommonJS), and each form has another layout.
 */
import { fileURLToPath } from 'node:url';

export const IS_SOURCE: boolean = import.meta.url.endsWith('.ts');

export const IS_COMMONJS: boolean = /\/cjs\/library\/[^/]+$/.test(import.meta.url);

/** `dist/`, since this module is built into a chunk in `bin/`, `library/` or `cjs/library/`. From the sources it is `conformance/`. */
const BUILD = new URL(IS_COMMONJS ? '../../' : '../', import.meta.url);

/** A program or asset that the build puts beside the command. */
export const builtFile = (name: string): string => fileURLToPath(new URL(`bin/${name}`, BUILD));

/** Returns the absolute path for a path that is relative to the root of the package. */
export const pathInPackage = (path: string): string => fileURLToPath(new URL(`../${path}`, BUILD));
