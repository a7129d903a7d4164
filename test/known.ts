/**
 * What `.ci/full --known` runs: the known faults and the past false alarms. It looks for the tag in every test file that imports this
 * module. The name of a test for a fault of the corpus has the path of the batch and the name of the fault, as in `hooks/blind/NAME`.
 */
import { KNOWN_TAG } from '../scripts/checks/known.ts';

/**
 * The options of such a test, or of a group of them. With `concurrent`, pass a copy: vitest writes that setting into the options, and all
 * later tests of the worker would then run at once.
 */
export const KNOWN: { readonly tags: string[] } = Object.freeze({ tags: [KNOWN_TAG] });
