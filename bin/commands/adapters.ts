/**
 * Finds what the extras add to the commands of the core, such as `finality explore` for a user's own model. `kind-adapter.ts` defines these adapters. Each is
 * imported only when its command runs, so that other commands start fast.
 */

import type { ModelOptions } from '../../runs/library/tester.ts';
import { addedByParts } from '../../runs/parts.ts';
import type { KindAdapter } from './kind-adapter.ts';

type WriteSkeleton = (language: string | undefined, file: string | undefined, options: ModelOptions) => void;
type LoadersByRole = Readonly<Record<string, () => Promise<WriteSkeleton>>>;

export type CommandAdapters = { readonly [Name in keyof KindAdapter]?: () => Promise<KindAdapter[Name]> } & {
  /** For `finality init`, by role: the starters that are made from the user's own model. */
  readonly starters?: LoadersByRole;
};

export interface ListedSchema {
  readonly name: string;
  readonly jsonSchema: () => object;
}

const allAdapters = (): readonly CommandAdapters[] => addedByParts('adapters');

export const startersFromModels = (): ReadonlyMap<string | undefined, LoadersByRole[string]> =>
  new Map(allAdapters().flatMap(({ starters = {} }) => Object.entries(starters)));

export const schemasOfExtras = (): Readonly<Record<string, () => object>> =>
  Object.fromEntries(addedByParts<ListedSchema>('schemas').map(({ name, jsonSchema }) => [name, jsonSchema]));

/** Asks each kind's adapter for this command in turn, until one takes the input. */
export async function askAdaptersOfExtras<Name extends keyof KindAdapter, Answer>(
  command: Name,
  ask: (adapter: KindAdapter[Name]) => Answer | undefined | Promise<Answer | undefined>,
): Promise<Answer | undefined> {
  for (const loaders of allAdapters()) {
    const adapter = await loaders[command]?.();
    const answer = adapter && (await ask(adapter as KindAdapter[Name]));
    if (answer !== undefined) return answer;
  }
  return undefined;
}
