/**
 * The paths of the example documents that ship with the package. Commands use them when no file is given. `packaged` resolves a path from the package's root.
 */

import { packaged } from '../../conformance/io/package-files.ts';
import type { Example } from '../../model/delegation/mutations.ts';

export { packaged };

export const STRICT_EXAMPLE = packaged('examples/invoice-strict.composite.json');
/** A delegated task of `examples/a2a`. */
export const taskExample = (name: Example): string => packaged(`examples/a2a/${name}.task.json`);
export const EVERY_KIND_OF_TASK: readonly string[] = (
  ['purchase', 'price-list', 'report-upload', 'transfers', 'hotel'] as const
).map(taskExample);

export const MAIL_EXAMPLE = packaged('examples/invoice-mail.composite.json');
