/**
 * Opens the program under test. `withTarget` turns the caller's input, such as `stdio:python3 sink.py` or a function, into a target, runs some
 * work on it, and leaves no process or temporary folder behind. Errors that leave this file have their secrets hidden.
 *
 * An opened target may have `written`, the content of the file that describes it, and `threw`, which receives its uncaught errors. `role.withExtras` adds the
 * options for hooks to a target.
 */

import type { HttpCommands } from '../../conformance/harness/process/targets/http.ts';
import {
  type CreateTarget,
  inProcessTarget,
  type TargetHost,
  type TargetObject,
} from '../../conformance/harness/process/targets/in-process.ts';
import { CannotStart, type Target, type TargetBase } from '../../conformance/harness/process/targets/target.ts';
import type { Role } from '../../conformance/harness/role.ts';
import { targetNamed, withCommandedServer, withSharedState } from '../../conformance/harness/runner/named-target.ts';
import { ignoredOptions } from '../../conformance/harness/runner/role-options.ts';
import { CouldNotRun } from '../../conformance/io/could-not-run.ts';
import { UncaughtErrorWatch } from '../../conformance/io/uncaught-errors.ts';
import type { CreateHooks } from '../../conformance/kit/hooks/instance.ts';
import { type Parsed, parsed } from '../../model/input.ts';
import { EXIT } from '../exit.ts';
import { InputError, orThrow, usageError } from '../input-error.ts';
import { readDocumentOrThrow } from '../inputs/document-file.ts';
import { notice } from '../notices.ts';
import { roleNamed, roleNames } from '../roles.ts';
import { secretHiderForRun } from '../run-secrets.ts';
import { TemporaryRunFolder } from '../scratch.ts';
import type { SecretHider } from '../secrets.ts';
import { commandsIn, type TargetOptions } from './target-options.ts';

export type { RoleName } from '../role-names.ts';

export const roleNamesText = (): string => roleNames().join(', ');

/** Returns the role of this name. A sink whose target begins with `hooks:` is tested in the role `hooks`. */
export function roleFrom(name: string, input?: AnyTarget): Role {
  const role = roleNamed(name === 'sink' && typeof input === 'string' && input.startsWith('hooks:') ? 'hooks' : name);
  if (role === undefined) throw usageError(`"${name}" is no role that can be tested; there is ${roleNamesText()}`);
  return role;
}

/** What a `DecisionLog` has at least. */
type Log = Readonly<Record<'write' | 'read', (...args: never[]) => Promise<unknown>>>;

/** A name as on the command line, a function that starts an implementation in this process, or one that runs already. */
export type TargetInput =
  string | ((host: TargetHost) => TargetObject | Log | Promise<TargetObject | Log>) | TargetObject | Log | Target;

export type AnyTarget = TargetInput | CreateHooks;

const isTarget = (input: object): input is Target => 'start' in input && 'cannotCrash' in input;

export interface TargetNames {
  /** The target is a function or an object of the caller. */
  readonly isInProcess: boolean;
  /** The name as it was given, which may hold a password. */
  readonly name: string;
  /** The name without secrets, which reports show. */
  readonly shown: string;
  readonly conceal: SecretHider;
}

/** Returns the names of a target, and the function that hides its secrets. `file` is the content of the target's file, once that has been read. */
export function targetNamesOf(
  role: Role,
  input: AnyTarget,
  options: TargetOptions & { readonly name?: string },
  file?: object,
): TargetNames {
  const isRunnable = typeof input === 'function' || (typeof input === 'object' && input !== null);
  if (typeof input !== 'string' && !isRunnable)
    throw usageError(`${String(input)} is no target`, `give a name, or the function ${role.factory} of your module`);
  const name = typeof input === 'string' ? input : isTarget(input) ? input.name : `the ${options.name ?? role.name}`;
  const conceal = secretHiderForRun({
    given: [name, ...commandsIn(options)],
    headers: options.headers,
    described: [file, options.provider],
  });
  return {
    name,
    shown: conceal.command(name),
    conceal,
    isInProcess: typeof input !== 'string' && !(isTarget(input) && input.isElsewhere === true),
  };
}

/**
 * Opens the target, calls `work`, and closes the target. `beforeLoading` is called before a module is loaded, since loading runs the target's
 * code.
 */
export async function withTarget<T>(
  role: Role,
  input: AnyTarget,
  options: TargetOptions & { readonly beforeLoading?: () => void },
  work: (target: TargetBase, scratch: TemporaryRunFolder, conceal: SecretHider) => Promise<T>,
): Promise<T> {
  let { name, shown, conceal } = targetNamesOf(role, input, options);
  const commands = commandsOf(options);
  const ignored = ignoredOptions(role, name, {
    ...commands,
    probe: options.probe,
    powerLoss: options.powerLoss || undefined,
  });
  if (ignored.length > 0) throw new InputError(shown, ignored, EXIT.usage);
  const scratch = new TemporaryRunFolder();
  let target: TargetBase | undefined;
  const uncaughtErrors = new UncaughtErrorWatch(input);
  try {
    const isModule = name.startsWith('module:');
    if (isModule) options.beforeLoading?.();
    const open = () => openTarget(role, input, name, commands);
    target = orThrow(shown, await (isModule ? uncaughtErrors.inside(open) : open()), EXIT.usage);
    if (role.withExtras !== undefined) target = orThrow(shown, role.withExtras(target, options), EXIT.usage);
    uncaughtErrors.onUnexpected = target.threw;
    ({ conceal } = targetNamesOf(role, input, options, target.written));
    const shownTarget = { ...target, name: shown };
    const run = () => work(shownTarget, scratch, conceal);
    /** An asynchronous context slows every promise down, so a target in another process gets none. */
    const runsInThisProcess = typeof input === 'function' || target.threw !== undefined;
    return await (runsInThisProcess ? uncaughtErrors.inside(run) : run());
  } catch (error) {
    throw errorWithoutSecrets(error, conceal);
  } finally {
    uncaughtErrors.close();
    await target
      ?.end?.()
      .catch((error: unknown) => {
        if (!(error instanceof CannotStart)) throw errorWithoutSecrets(error, conceal);
        notice(`${conceal(error.message)}. It may still run: end it by hand.`);
      })
      .finally(scratch.end);
    scratch.end();
  }
}

/** Returns a copy of the error without secrets. It is a copy because the stack, the cause and other fields may quote a secret too. */
export function errorWithoutSecrets(error: unknown, conceal: SecretHider): Error {
  if (error instanceof InputError) {
    const problems = error.problems.map((each) => ({ ...each, reason: conceal.quoted(each.reason) }));
    return new InputError(conceal.quoted(error.source), problems, error.exitCode);
  }
  if (error instanceof CouldNotRun && error.fault !== 'harness')
    return new InputError(
      '',
      [{ pointer: '', reason: conceal.quoted(error.message), remedy: '' }],
      EXIT.targetUnusable,
    );
  const { name, message, stack } = error instanceof Error ? error : new Error(String(error));
  return Object.assign(new Error(), conceal({ name, message, stack }));
}

async function openTarget(
  role: Role,
  input: AnyTarget,
  name: string,
  commands: HttpCommands,
): Promise<Parsed<TargetBase>> {
  const file = typeof input === 'string' ? role.file?.of(input) : undefined;
  if (file !== undefined) return parsed(readDocumentOrThrow(file.path, file.kind));
  if (typeof input === 'string') return targetNamed(role, input, commands);
  if (isTarget(input)) return parsed(input);
  if (role.targetOfValue !== undefined) return role.targetOfValue(name, input);
  const adapted = (create: unknown): CreateTarget =>
    role.adaptFactory?.(create as CreateTarget) ?? (create as CreateTarget);
  if (typeof input === 'function') {
    const target = withCommandedServer(inProcessTarget(name, adapted(input), true), commands);
    return parsed(withSharedState(target, role.isolates ? 'module:FILE' : 'stdio:COMMAND'));
  }
  /** The object belongs to the caller, so the end of a case does not close it. */
  const shared: CreateTarget = async (host) => {
    const made = await adapted(() => input)(host);
    return { handle: (method, params) => made.handle(method, params) };
  };
  const cannotCrash = 'it is one object that cannot be started again: give a function that makes it';
  return parsed(
    withCommandedServer({ ...inProcessTarget(name, shared, true), cannotCrash, severalAtOnce: false }, commands),
  );
}

function commandsOf(options: TargetOptions): HttpCommands {
  const { startCmd: start, killCmd: kill, order, headers, cardKey, allowOrigin, standby } = options;
  const { cutCmd: cut, healCmd: heal, failoverCmd: failover, leftStanding } = options;
  if (leftStanding === 'fail' && options.probe === undefined)
    throw usageError('--left-standing fail: only a probe sees what stands; give --probe');
  if ((standby ?? cut ?? heal ?? failover) !== undefined && !/^.+:\d+$/.test(standby ?? ''))
    throw usageError('--standby: --cut-cmd, --heal-cmd and --failover-cmd need it, as HOST:PORT');
  const all = { start, kill, order, headers, cardKey, allowOrigin, leftStanding, standby, cut, heal, failover };
  return Object.fromEntries(Object.entries(all).filter(([, value]) => value !== undefined));
}
