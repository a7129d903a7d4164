/**
 * Says where a vendor's hooks are. The user names them by a *target*, which may begin with `hooks:`, and then with
 * `post-only:` or `reversible:`. The rest is one of these:
 *
 * | Example | The hooks are | The `HooksSource` has |
 * | --- | --- | --- |
 * | `module:./hooks.ts` | functions in this process | only `where` |
 * | `http://localhost:8080` | a server that runs already | `url` |
 * | `stdio:python hooks.py` | a command that reads calls from stdin | `run` |
 * | `python server.py` | a command that serves HTTP at `$PORT` | `run` |
 * | `pay.effects.json` | described by an effects file | what the caller adds by `withEffectsFile` |
 */
import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { Binding } from './binding.ts';
import type { Environment } from './environment.ts';

/** How hooks are started or reached. An effects file may give any of these fields. */
export interface HooksDescription {
  /** The command that starts the hooks. It begins with `stdio:` if they read their calls from stdin. */
  readonly run?: string | undefined;
  /** The port at which that command listens. By default, each start gets a free one. */
  readonly port?: number | undefined;
  /** The folder and the variables of that command. */
  readonly environment?: Environment;
  /** The URL of hooks that run already. */
  readonly url?: string | undefined;
  /** The routes of an existing API that are used as the hooks. Absent if the program serves hooks itself. */
  readonly binding?: Binding | undefined;
  /** The variable with the URL of that API, if the API is a provider's, so that there is no program. */
  readonly urlIn?: string | undefined;
}

export interface HooksSource extends HooksDescription {
  /** The rest of the target, after `hooks:`, `post-only:` and `reversible:`. */
  readonly where: string;
  readonly isPostOnly: boolean;
  /** The user declares this. It is never probed, since hooks without `reverse` may take an unknown name for another hook. */
  readonly isReversible?: boolean;
}

/** Parses a target, such as `hooks:post-only:python server.py`. An effects file is not read yet. */
export function parseHooksTarget(target: string): HooksSource {
  const [, kinds = '', where = ''] = /^(?:hooks:)?((?:post-only:|reversible:)*)\s*(.*)$/s.exec(target) ?? [];
  const named = { where, isPostOnly: kinds.includes('post-only:'), isReversible: kinds.includes('reversible:') };
  if (where.startsWith('module:') || isEffectsFileTarget(named)) return named;
  return /^https?:/.test(where) ? { ...named, url: where } : { ...named, run: where };
}

/** Whether the target is an effects file. A command may end in such a file's name too, so a name with a space or a colon must exist as a file. */
export const isEffectsFileTarget = ({ where }: HooksSource): boolean =>
  /\.(jsonc?|ya?ml|gz)$/i.test(where) && (!/[\s:]/.test(where) || existsSync(where));

/** Adds what the effects file at `where` says. The paths in a file are relative to that file. */
export const withEffectsFile = (named: HooksSource, file: HooksDescription): HooksSource => ({
  ...named,
  ...file,
  environment: { ...file.environment, here: resolve(dirname(named.where)) },
});

/** Routes can reserve if they include `prepare`, and other hooks unless they are declared `post-only:`. */
export const canReserve = ({ isPostOnly, binding }: HooksSource): boolean =>
  binding?.routes.some(({ verb }) => verb === 'prepare') ?? !isPostOnly;
