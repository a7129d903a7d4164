/** Files of the package that commands use themselves, found from the sources and from the built package alike. */
import { fileURLToPath } from 'node:url';
import type { Example } from '../../model/delegation/mutations.ts';
import type { WorkflowExample } from '../../model/saga/mutations.ts';

/** `path`: from the root of the package. */
export function packaged(path: string): string {
  return fileURLToPath(new URL(`../../${path}`, import.meta.url));
}

export const STRICT_EXAMPLE = packaged('examples/invoice-strict.composite.json');
/** A delegated task of `examples/a2a`. */
export const taskExample = (name: Example): string => packaged(`examples/a2a/${name}.task.json`);
/** A workflow of `examples/workflows`. */
export const workflowExample = (name: WorkflowExample): string => packaged(`examples/workflows/${name}.workflow.json`);

export const MAIL_EXAMPLE = packaged('examples/invoice-mail.composite.json');
