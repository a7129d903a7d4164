/**
 * Lists what the extras add to the commands of the core, such as `finality explore` for a user's own model. `kind-adapter.ts` defines these adapters. Each is
 * imported only when its command runs, so that other commands start fast.
 */

import type { ModelOptions } from '../../runs/library/tester.ts';
import type { KindAdapter } from './kind-adapter.ts';

type Loaders = { readonly [Name in keyof KindAdapter]?: () => Promise<KindAdapter[Name]> };

const OF_KINDS: Readonly<Record<string, Loaders>> = {
  'own model': {
    explore: async () => (await import('./extras/own-models/explore.ts')).OWN_EXPLORER,
    show: async () => (await import('./extras/own-models/shown-system.ts')).describeOwnSystem,
    mutate: async () => (await import('./extras/own-models/mutate-own.ts')).mutateOwn,
  },
};

type WriteSkeleton = (language: string | undefined, file: string | undefined, options: ModelOptions) => void;

/** For `finality init`, by role: the starters that are made from the user's own model. */
export const STARTERS_FROM_MODELS = new Map<string | undefined, () => Promise<WriteSkeleton>>([
  ['party', async () => (await import('./extras/own-models/init-party.ts')).initParty],
]);

/** For `finality schema`. */
export const SCHEMAS_OF_EXTRAS: Readonly<Record<string, () => Promise<object>>> = {
  recovery: async () => (await import('../../extras/incidents/reports/json.ts')).recoveryJsonSchema(),
};

/** Asks each kind's adapter for this command in turn, until one takes the input. */
export async function askAdaptersOfExtras<Name extends keyof KindAdapter, Answer>(
  command: Name,
  ask: (adapter: KindAdapter[Name]) => Answer | undefined | Promise<Answer | undefined>,
): Promise<Answer | undefined> {
  for (const loaders of Object.values(OF_KINDS)) {
    const adapter = await loaders[command]?.();
    const answer = adapter && (await ask(adapter as KindAdapter[Name]));
    if (answer !== undefined) return answer;
  }
  return undefined;
}
