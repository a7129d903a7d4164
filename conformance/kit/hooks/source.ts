/**
 * Says where a vendor's hooks are. The user names them by a *target*, which may begin with `hooks:`, and then with
 * `post-only:` or `reversible:`. The rest is one of these:
 *
 * | Example | The hooks are |
 * | --- | --- |
 * | `module:./hooks.ts` | functions in this process |
 * | `http://localhost:8080` | a server that runs already |
 * | `stdio:python hooks.py` | a command that reads calls from stdin |
 * | `python server.py` | a command that serves HTTP at `$PORT` |
 * | `pay.effects.json` | described by an effects file, whose content the caller puts into `Source.file` |
 */
import { existsSync } from 'node:fs';
import type { Binding } from './binding.ts';

type Optional<Fields> = { readonly [Name in keyof Fields]?: Fields[Name] | undefined };
type Command = { run: string; env: Readonly<Record<string, string>> };

/** What an effects file says about hooks. */
export interface Described {
  /** How their program is started. */
  readonly spec: Optional<Command & { cwd: string; passEnv: readonly string[] }> & {
    /** The name of the program in `{NAME.url}`, if the file gives it one. */
    readonly programName?: string | undefined;
    readonly server: Optional<Command & { url: string; port: string | number }> | undefined;
    readonly services: readonly { readonly name: string; readonly env?: string | undefined }[];
    readonly database?: { readonly name?: string; readonly env?: string | undefined } | undefined;
  };
  /** The routes that are the hooks. Absent if `run` serves hooks itself. */
  readonly binding?: Binding | undefined;
  /** The variable with the URL of the API, if the file has no program. */
  readonly urlIn?: string | undefined;
}

export interface Source<File extends Described = Described> {
  /** What follows `hooks:`, `post-only:` and `reversible:`. */
  readonly where: string;
  readonly isPostOnly: boolean;
  /**
   * The user declares it. It is never probed, since hooks without `reverse` may take an unknown name for another hook.
   */
  readonly isReversible?: boolean;
  readonly file?: File;
}

/** What the caller provides to the hooks: the harness under test, or else the sidecar. */
export interface Setting {
  /** Only under test: where the harness simulates the provider. */
  readonly providerUrl?: string;
  /** Only under test: the URL of their first store. */
  readonly databaseUrl?: string;
  /** Only under test: further variables for a command, such as those of its clock. */
  readonly variables?: Readonly<Record<string, string>>;
  /** Only under test: the values of placeholders such as `{db.url}`, for all that the harness has started. */
  readonly placeholders?: Readonly<Record<string, string>>;
  readonly dataDir?: string;
  /** Told of what a command prints. */
  readonly printed?: (text: string) => void;
}

export function sourceOf(target: string): Source<never> {
  const [, kinds = '', where = ''] = /^(?:hooks:)?((?:post-only:|reversible:)*)\s*(.*)$/s.exec(target) ?? [];
  return { where, isPostOnly: kinds.includes('post-only:'), isReversible: kinds.includes('reversible:') };
}

/** A command may end in the name of a document too, so a name with a space or a colon must be that of a file that exists. */
export const isFile = ({ where }: Source): boolean =>
  /\.(jsonc?|ya?ml|gz)$/i.test(where) && (!/[\s:]/.test(where) || existsSync(where));

/** The URL of hooks that run already. */
export const urlOf = ({ where, file }: Source): string | undefined =>
  /^https?:/.test(where) ? where : file?.spec.server?.url;

export const canReserve = ({ isPostOnly, file }: Source): boolean =>
  file?.binding?.routes.some(({ verb }) => verb === 'prepare') ?? !isPostOnly;
