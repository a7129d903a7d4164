/**
 * Turns what a user names into hooks that the runner can list and schedule. `hooks:"python3 hooks.py"`, `hooks:module:./hooks.ts`,
 * `hooks:http://localhost:3000`, `hooks:hooks.json` and a function `createHooks` each become a `NamedHooks`. Nothing is started here.
 * `resolve.ts` then adds the options of the test.
 */
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import type { Effort } from '../../../properties/results/effort.ts';
import { demandForStore } from '../../harness/hooks-options.ts';
import type { TargetBase } from '../../harness/process/targets/target.ts';
import type { TargetFile } from '../../harness/role.ts';
import { withSharedState } from '../../harness/runner/named-target.ts';
import type { CreateHooks } from '../../kit/hooks/instance.ts';
import { canReserve, isFile, sourceOf, urlOf } from '../../kit/hooks/source.ts';
import { HOOKS_FILE, type HooksFile, type Source } from '../file/file.ts';

export interface NamedHooks extends TargetBase {
  /** The parts of the name, and the effects file if the name is that of a file. */
  readonly source: Source;
  /** Present if the hooks are given as a function. */
  readonly create?: CreateHooks;
}

const FORMS = 'write hooks:COMMAND, hooks:stdio:COMMAND, hooks:http://…, hooks:module:FILE or hooks:FILE.json';

/** All hooks get the URL of a provider, and a data folder. */
const OF_ALL_HOOKS = { reachesUrls: true, needsFolder: true };

/** Lists what the file adds to a run and what it leaves out. A policy of the CI gate refuses a later run that tries less hard. */
function effortOf({ spec, own, provided, upstream, service }: HooksFile): Effort {
  const features = {
    provider: provided ?? upstream ?? service,
    list: own,
    ledger: spec.ledger,
    database: spec.installed[0],
    'a service that the test starts': service,
    replicas: spec.ownServices.find(({ replicas }) => replicas > 1),
  };
  return {
    without: [...(spec.without ?? []), ...(provided?.without ?? [])],
    with: [
      ...Object.entries(features).flatMap(([name, value]) => (value === undefined ? [] : name)),
      ...spec.installed.map(({ name }) => demandForStore(name)),
      ...spec.always.map(({ name }) => `always ${name}`),
    ],
  };
}

/** Lists the commands and URLs of the hooks. Reports hide the passwords in them, and a run records the files that they name. */
function commandsOf(source: Source): readonly string[] {
  const { spec, service, upstream, urlIn } = source.file ?? {};
  if (urlIn !== undefined) return [];
  const readersOfBooks = [...Object.values(spec?.written?.always ?? {}), spec?.ledger?.open, spec?.ledger?.balance];
  return [
    spec?.run?.replace(/^stdio:/, ''),
    spec?.server?.run,
    urlOf(source),
    spec?.setup,
    ...(spec?.installed ?? []).map(({ setup }) => setup),
    service?.run,
    upstream,
    ...readersOfBooks.map((reader) => reader?.run),
  ].filter((command) => command !== undefined);
}

/** `source` has the parts of `name`. */
export function hooksNamed(name: string, source: Source = sourceOf(name)): Parsed<NamedHooks> {
  const { where, file, isPostOnly } = source;
  const isEmpty = /^(stdio:|module:)?\s*$/.test(where);
  if (!name.startsWith('hooks:') || isEmpty) return refused('', 'it names no hooks', FORMS);
  if (isPostOnly && canReserve(source))
    return refused('', 'the routes of the file can reserve', 'leave out post-only:');
  const url = urlOf(source);
  if (url !== undefined && !URL.canParse(url)) return refused('', 'it is no URL', FORMS);
  const runsAlready = url !== undefined;
  const hasFixedPort = typeof file?.spec.server?.port === 'number';
  return parsed({
    ...OF_ALL_HOOKS,
    name,
    source,
    written: file?.spec.source.file,
    commands: commandsOf(source),
    ...(file && { effort: effortOf(file) }),
    cannotCrash: runsAlready ? 'the hooks run already, so they cannot be killed: give their command' : null,
    isElsewhere: runsAlready,
    severalAtOnce: !runsAlready && !hasFixedPort,
  });
}

/** Returns the path of the effects file in a name such as `hooks:hooks.json`, with its reader. Any other name has no file. */
export function fileOfHooks(name: string): TargetFile<NamedHooks> | undefined {
  const source = sourceOf(name);
  const read = (...given: Parameters<typeof HOOKS_FILE.read>): Parsed<NamedHooks> => {
    const file = HOOKS_FILE.read(...given);
    return file.ok ? hooksNamed(name, { ...source, file: file.value }) : file;
  };
  return isFile(source) ? { path: source.where, kind: { ...HOOKS_FILE, read } } : undefined;
}

/** `value` is what a test has passed to the library in place of a name. It must be the function `createHooks`. */
export function hooksGiven(name: string, value: object): Parsed<NamedHooks> {
  if (typeof value !== 'function')
    return refused(
      '',
      'an object cannot be started again after a kill',
      'give the function createHooks, which returns the hooks',
    );
  const hooks: NamedHooks = {
    ...OF_ALL_HOOKS,
    name,
    source: { where: 'createHooks', isPostOnly: false },
    create: value as CreateHooks,
    cannotCrash: null,
    runsInHarness: true,
    severalAtOnce: true,
  };
  return parsed(withSharedState(hooks, 'hooks:module:FILE'));
}
