/**
 * Turns what a user names into hooks that the runner can list and schedule. `hooks:"python3 hooks.py"`, `hooks:module:./hooks.ts`,
 * `hooks:http://localhost:3000`, `hooks:hooks.json` and a function `createHooks` each become a `NamedHooks`. Nothing is started here.
 * `resolve.ts` then adds the options of the test.
 *
 * The runner reads the fields of the result. `cannotCrash` says why the hooks cannot be killed, `isElsewhere` that the harness does not start them, and
 * `severalAtOnce` that cases may run side by side. `hooks.where` is the name without `hooks:` and the prefixes such as `post-only:`.
 */
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import type { TargetBase } from '../../harness/process/targets/target.ts';
import type { TargetFile } from '../../harness/role.ts';
import { withSharedState } from '../../harness/runner/named-target.ts';
import type { CreateHooks } from '../../kit/hooks/instance.ts';
import { canReserve, isEffectsFileTarget, parseHooksTarget } from '../../kit/hooks/source.ts';
import { HOOKS_FILE } from '../file/file.ts';
import type { Description } from './description.ts';
import { describedByFile, effortOfFile } from './from-file.ts';

export interface NamedHooks extends TargetBase {
  readonly description: Description;
}

const FORMS = 'write hooks:COMMAND, hooks:stdio:COMMAND, hooks:http://…, hooks:module:FILE or hooks:FILE.json';

/** Lists the commands and URLs that a name does not show. Reports hide the passwords in them, and a run records the files that they name. */
function commandsOf({ hooks, provider, database = [], slowInvariants = [], ledger }: Description): readonly string[] {
  if (hooks.urlIn !== undefined) return [];
  const queries = [...slowInvariants, ledger?.open, ledger?.balance];
  return [
    hooks.run === hooks.where ? undefined : hooks.run?.replace(/^stdio:/, ''),
    hooks.url,
    hooks.setup,
    ...database.map(({ setup }) => setup),
    provider && ('url' in provider ? provider.url : provider.run),
    ...queries.map((query) => (typeof query === 'object' ? query.run : undefined)),
  ].filter((command) => typeof command === 'string');
}

function targetOf(name: string, description: Description): NamedHooks {
  const { url, port } = description.hooks;
  const runsAlready = url !== undefined;
  return {
    name,
    description,
    commands: commandsOf(description),
    reachesUrls: true,
    needsFolder: true,
    cannotCrash: runsAlready ? 'the hooks run already, so they cannot be killed: give their command' : null,
    isElsewhere: runsAlready,
    severalAtOnce: !runsAlready && port === undefined,
  };
}

export function hooksNamed(
  name: string,
  description: Description = { hooks: parseHooksTarget(name) },
): Parsed<NamedHooks> {
  const { hooks } = description;
  const isEmpty = /^(stdio:|module:)?\s*$/.test(hooks.where);
  if (!name.startsWith('hooks:') || isEmpty) return refused('', 'it names no hooks', FORMS);
  if (hooks.isPostOnly && canReserve(hooks))
    return refused('', 'the routes of the file can reserve', 'leave out post-only:');
  if (hooks.url !== undefined && !URL.canParse(hooks.url)) return refused('', 'it is no URL', FORMS);
  return parsed(targetOf(name, description));
}

/** Returns the path of the effects file in a name such as `hooks:hooks.json`, with its reader. Any other name has no file. */
export function fileOfHooks(name: string): TargetFile<NamedHooks> | undefined {
  const named = parseHooksTarget(name);
  const read = (...given: Parameters<typeof HOOKS_FILE.read>): Parsed<NamedHooks> => {
    const file = HOOKS_FILE.read(...given);
    if (!file.ok) return file;
    const hooks = hooksNamed(name, describedByFile(named, file.value));
    if (!hooks.ok) return hooks;
    return parsed({ ...hooks.value, written: file.value.spec.source.file, effort: effortOfFile(file.value) });
  };
  return isEffectsFileTarget(named) ? { path: named.where, kind: { ...HOOKS_FILE, read } } : undefined;
}

/** `value` is what a test has passed to the library in place of a name. It must be the function `createHooks`. */
export function hooksGiven(name: string, value: object): Parsed<NamedHooks> {
  const remedy = 'give the function createHooks, which returns the hooks';
  if (typeof value !== 'function') return refused('', 'an object cannot be started again after a kill', remedy);
  const hooks = { where: 'createHooks', isPostOnly: false, create: value as CreateHooks };
  return parsed(withSharedState({ ...targetOf(name, { hooks }), runsInHarness: true }, 'hooks:module:FILE'));
}
