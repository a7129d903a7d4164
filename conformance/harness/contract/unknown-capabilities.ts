/** Finds the capabilities that a program declares and that the contract of its role does not have. */
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';

/** Returns a warning for each declared name that is not `known`, since such a name is most often misspelt. */
export const unknownCapabilities = (declared: object | null, known: readonly string[]): readonly Remark[] =>
  Object.keys(declared ?? {})
    .filter((name) => !known.includes(name))
    .map((name) => remark('unknown-capability', `a capability "${name}", which the contract does not have`));
