/**
 * The paths of the example documents that ship with the package. Commands use them when no file is given. `pathInPackage` resolves a path from the package's root.
 */

import { pathInPackage } from '../../conformance/io/package-files.ts';
import type { Example } from '../../model/delegation/mutations.ts';

export { pathInPackage };

export const STRICT_EXAMPLE_PATH = pathInPackage('examples/invoice-strict.composite.json');
/** A delegated task of `examples/a2a`. */
export const taskExample = (name: Example): string => pathInPackage(`examples/a2a/${name}.task.json`);
export const EVERY_KIND_OF_TASK: readonly string[] = (
  ['purchase', 'price-list', 'report-upload', 'transfers', 'hotel'] as const
).map(taskExample);

export const MAIL_EXAMPLE = pathInPackage('examples/invoice-mail.composite.json');
