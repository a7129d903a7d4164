/**
 * Importing this module throws on a Node that is too old. The entry points of the test library import it first, before any code that would fail with a
 * misleading error.
 */
import { refusalOfOldNode } from './node-version.ts';

const refusal = refusalOfOldNode();
if (refusal !== undefined) throw new Error(refusal);
