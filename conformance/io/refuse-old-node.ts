/** The entries of the test library import this module first. */
import { refusalOfOldNode } from './node-version.ts';

const refusal = refusalOfOldNode();
if (refusal !== undefined) throw new Error(refusal);
