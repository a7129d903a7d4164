/**
 * Refuses an installed XState that lacks the internals which our engines read. The package accepts any XState 5 from 5.33.3 on, so that a project has only one
 * copy, and a later version may have removed them.
 */
import { createRequire } from 'node:module';
import { lackingInternals } from '../../model/machine/xstate-internals.ts';
import { badInput } from '../input-error.ts';

let lacking: readonly string[] | undefined;

/** Call it before a model is read. */
export function refuseUnsupportedXStateVersion(): void {
  lacking ??= lackingInternals();
  if (lacking.length === 0) return;
  const { version } = createRequire(import.meta.url)('xstate/package.json');
  throw badInput(
    `xstate ${version} cannot be used, because it lacks ${lacking.join(', ')}, which the engines read`,
    'run npm install xstate@5.33.3, or upgrade composite-finality',
  );
}
