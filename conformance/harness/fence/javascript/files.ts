/**
 * The part of the fence that wraps the native functions behind `node:fs`. While the fence is raised, a change to a file outside the test is skipped, or made to
 * a private copy, so that a logger goes on working. Each `on…` function handles one intercepted call: `values` are its arguments, and `proceed` calls the real
 * function. The supervisor's `fence-files.c` has the same rules for other programs, so change both together.
 */
import { createHash } from 'node:crypto';
import fs, { accessSync, constants, copyFileSync, fstatSync, openSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { devNull } from 'node:os';
import { dirname, join } from 'node:path';
import { machineTime } from '../../../io/clock.ts';
import { fieldsOf } from '../../../io/fields.ts';
import { undefinedIfThrows } from '../../../io/launch/tree.ts';
import { isPromise } from '../../../io/realms.ts';
import { adoptIfTemporary, belongsToTest, exists, outsideFileAt, realPathOf } from '../own-files.ts';
import {
  expectCalledByNode,
  type FenceGuard,
  fenceError,
  type InterceptedCall,
  type Method,
  nativeModule,
  nativePrototypeOf,
  noteFileOfNode,
  wrap,
} from './guard.ts';
import { guardOfStoppedChange, noteStoppedChange } from './stopped-calls.ts';

const { O_WRONLY, O_RDWR, O_CREAT, O_EXCL, O_TRUNC } = constants;
const CHANGING_FLAGS = O_WRONLY | O_RDWR | O_CREAT | O_TRUNC;
/** The descriptors up to this one are stdin, stdout and stderr. */
const STDERR = 2;

/** A path is a string or its bytes. */
const textOf = (path: unknown): string => (path instanceof Uint8Array ? Buffer.from(path).toString() : String(path));

/** An asynchronous call has a last value that asks for a promise, or a request with a callback. */
const wantsPromise = ({ values }: InterceptedCall): boolean => values.includes(nativeModule('fs').kUsePromises);
const requestOf = ({ values }: InterceptedCall): { oncomplete: Method } | undefined =>
  values.find((each): each is { oncomplete: Method } => typeof fieldsOf(each).oncomplete === 'function');

/** Ends a call without making it: with an error, or else with a success that has no result. */
function settle(call: InterceptedCall, error?: Error): unknown {
  const request = requestOf(call);
  if (request !== undefined) return call.within(() => process.nextTick(() => request.oncomplete(error ?? null)));
  if (wantsPromise(call)) return error === undefined ? Promise.resolve() : Promise.reject(error);
  if (error !== undefined) throw error;
  return undefined;
}

function ignore(call: InterceptedCall, path: string): unknown {
  call.guard.journal.noteIgnored(path, 'altered');
  noteStoppedChange(call.guard, path);
  return settle(call);
}

function noteIfReadBack({ journal }: FenceGuard, path: string): void {
  if (journal.has('written', path)) journal.add('read', path);
}

function noteIfInDataFolder(guard: FenceGuard, path: unknown): void {
  const { FINALITY_DATA_DIR: folder } = process.env;
  if (folder !== undefined && textOf(path).startsWith(`${folder}/`)) guard.noteWork();
}

/** Handles a call that only reads the file whose path or descriptor is its first argument. */
function onRead({ guard, values: [path], proceed }: InterceptedCall): unknown {
  noteIfInDataFolder(guard, path);
  const mayReadBack = typeof path !== 'number' && guard.journal.all('written').length > 0;
  if (mayReadBack) noteIfReadBack(guard, realPathOf(textOf(path), true));
  return proceed();
}

/**
 * Returns the path of a file in the fence's folder that takes the place of `path`. By `content`, that file is missing, empty, or a copy. Neighbouring files
 * with one of the `suffixes`, such as `-wal`, are copied too.
 */
export function privateCopyOf(
  guard: FenceGuard,
  path: string,
  content: 'none' | 'empty' | 'same',
  suffixes: readonly string[] = [],
): string {
  const { journal } = guard;
  if (content === 'same') noteIfReadBack(guard, path);
  journal.noteIgnored(path, 'written');
  if (content !== 'empty') journal.add('altered', path);
  noteStoppedChange(guard, path);
  const copy = join(journal.folder, createHash('sha256').update(path).digest('hex').slice(0, 16));
  guard.privateCopies.set(copy, path);
  for (const suffix of ['', ...suffixes]) {
    rmSync(copy + suffix, { force: true, recursive: true });
    if (content === 'same' && exists(path + suffix)) copyFileSync(path + suffix, copy + suffix);
  }
  if (content === 'empty') writeFileSync(copy, '');
  return copy;
}

/**
 * Takes a path that is about to be written or created. Returns its real path if the fence must stop the write. With `followsLast`, a symbolic link at the end
 * of the path is followed.
 */
export function blockedWritePath(guard: FenceGuard, written: unknown, followsLast = true): string | undefined {
  const { journal } = guard;
  const path = realPathOf(textOf(written), followsLast);
  noteIfInDataFolder(guard, written);
  if (belongsToTest(journal, path) || adoptIfTemporary(journal, path)) return undefined;
  if (journal.isRaised) return path;
  if (followsLast) guard.noteUse(path);
  return undefined;
}

/** Handles a call that opens a file. Its first argument is the path, and the one at `flagsAt` has the flags of `open`. */
function onOpen(call: InterceptedCall, flagsAt: number): unknown {
  const { guard, values, proceed } = call;
  const [written, flags] = [values[0], Number(values[flagsAt])];
  if ((flags & CHANGING_FLAGS) === 0) return onRead(call);
  const file = undefinedIfThrows(() => statSync(textOf(written)));
  const mustBeNew = (flags & O_CREAT) !== 0 && (flags & O_EXCL) !== 0;
  const holdsData = file !== undefined && (file.isFile() || file.isFIFO() || file.isBlockDevice());
  const canChange = file === undefined ? (flags & O_CREAT) !== 0 : holdsData && !mustBeNew;
  const path = canChange && !/^\/dev\/(std|fd\/)/.test(textOf(written)) ? blockedWritePath(guard, written) : undefined;
  if (path === undefined) return proceed();
  const hasCaseEnded = !exists(guard.journal.folder);
  if (hasCaseEnded) return proceed(values.with(0, devNull).with(flagsAt, O_RDWR));
  const isRead = file?.isFile() === true && (flags & O_WRONLY) === 0 && (flags & O_TRUNC) === 0;
  const content = isRead ? 'same' : file === undefined ? 'none' : 'empty';
  return proceed(values.with(0, privateCopyOf(guard, path, content)));
}

function stoppedDescriptor({ guard: { journal }, values: [descriptor] }: InterceptedCall): string | undefined {
  if (typeof descriptor !== 'number' || descriptor <= STDERR || !journal.isRaised) return undefined;
  const file = undefinedIfThrows(() => fstatSync(descriptor));
  return file && outsideFileAt(journal, descriptor, file);
}

let nullDescriptor: number | undefined;

function onWrite(call: InterceptedCall): unknown {
  const path = stoppedDescriptor(call);
  if (path === undefined) return call.proceed();
  call.guard.journal.noteIgnored(path, 'written');
  nullDescriptor ??= openSync(devNull, 'w');
  return call.proceed(call.values.with(0, nullDescriptor));
}

function onChangeOfDescriptor(call: InterceptedCall): unknown {
  const path = stoppedDescriptor(call);
  return path === undefined ? call.proceed() : ignore(call, path);
}

/** A file whose creation the fence has ignored still exists as far as the program knows. */
const seemsToExist = ({ journal }: FenceGuard, path: string): boolean => exists(path) || journal.has('ignored', path);

function onChange(call: InterceptedCall, followsLast: boolean): unknown {
  const { guard, values, proceed } = call;
  if (!guard.journal.isRaised) return proceed();
  const path = realPathOf(textOf(values[0]), followsLast);
  return belongsToTest(guard.journal, path) || !seemsToExist(guard, path) ? proceed() : ignore(call, path);
}

/** This many removals of one file, each within `ONE_LOOP_MS` of the last, count as a loop that waits for the file to disappear. */
const [MOST_REMOVALS, ONE_LOOP_MS] = [1_000, 1_000];
const removals = new WeakMap<FenceGuard, Map<string, { readonly count: number; readonly at: number }>>();

/**
 * Handles the removal of a file or folder. A loop that removes a file until it is gone would never end, so it gets an error. `machineTime` reads the program's
 * clock here.
 */
function onRemoval(call: InterceptedCall): unknown {
  const { guard, values } = call;
  const { journal } = guard;
  /** With a slash at its end, the name of a link stands for the folder to which that link leads. */
  const followsLast = /\/\.?$/.test(textOf(values[0]));
  const path = journal.isRaised ? realPathOf(textOf(values[0]), followsLast) : undefined;
  if (path === undefined || belongsToTest(journal, path)) return call.proceed();
  const ofGuard = removals.getOrInsert(guard, new Map());
  const [last, at] = [ofGuard.get(path), machineTime()];
  const count = last !== undefined && at - last.at < ONE_LOOP_MS ? last.count + 1 : 1;
  ofGuard.set(path, { count, at });
  if (count <= MOST_REMOVALS || !exists(path)) return onChange(call, followsLast);
  journal.add('refused', path);
  return settle(call, fenceError('EROFS', path));
}

function onNewName(call: InterceptedCall, pathAt: number): unknown {
  const path = blockedWritePath(call.guard, call.values[pathAt], false);
  return path === undefined || exists(path) ? call.proceed() : ignore(call, path);
}

/**
 * Handles a rename or a hard link. One that would bring a file into the test fails with EXDEV, as between two disks, since the program would look for the file
 * there.
 */
function onMove(call: InterceptedCall): unknown {
  const { guard, values, proceed } = call;
  const { journal } = guard;
  const [from = '', to = ''] = values.slice(0, 2).map((each) => realPathOf(textOf(each), false));
  const isFromInside = belongsToTest(journal, from);
  const isToInside = belongsToTest(journal, to) || (isFromInside && adoptIfTemporary(journal, to));
  if ((isFromInside && isToInside) || !journal.isRaised || !seemsToExist(guard, from)) return proceed();
  if (!isFromInside) noteStoppedChange(guard, from);
  if (!isToInside) return ignore(call, to);
  journal.add('refused', from);
  return settle(call, fenceError('EXDEV', from));
}

function onCopy({ guard, values, proceed }: InterceptedCall): unknown {
  const path = blockedWritePath(guard, values[1]);
  return path === undefined ? proceed() : proceed(values.with(1, privateCopyOf(guard, path, 'none')));
}

/** `mkdtemp` and `mkstemp` choose the name themselves, so only their result can be adopted. */
function onTemporaryName(call: InterceptedCall): unknown {
  const { guard, values, proceed } = call;
  const { journal } = guard;
  const pattern = realPathOf(`${textOf(values[0])}XXXXXX`, false);
  if (!journal.has('temporary', dirname(pattern))) {
    const isStopped = journal.isRaised && !belongsToTest(journal, pattern);
    return isStopped ? proceed(values.with(0, privateCopyOf(guard, pattern, 'none'))) : proceed();
  }
  const adopt = (made: unknown): unknown => {
    const [path] = [made].flat();
    if (path !== undefined) guard.run(() => journal.add('own', realPathOf(textOf(path), false)));
    return made;
  };
  const request = requestOf(call);
  if (request !== undefined) {
    const { oncomplete } = request;
    request.oncomplete = (error, made) => oncomplete.call(request, error, adopt(made));
  }
  const result = proceed();
  return isPromise(result) ? result.then(adopt) : adopt(result);
}

/**
 * Node's native `WriteFileJob`s whose path the fence has checked. A job does not show its path, and `fs.writeFile` has its own reference to the constructor,
 * which no wrapper replaces.
 */
const seenJobs = new WeakSet<object>();
const UNSEEN_JOB = 'a file that a copy of fs.writeFile names, which hides the path from the test';

function onWriteJob(call: InterceptedCall): unknown {
  const job = onOpen(call, 1) as object;
  seenJobs.add(job);
  return job;
}

function onRunOfWriteJob({ guard: { journal }, self, proceed }: InterceptedCall): unknown {
  if (seenJobs.has(self) || !journal.isRaised) return proceed();
  journal.add('refused', UNSEEN_JOB);
  return fenceError('EROFS', UNSEEN_JOB);
}

/** Carries `fs.writeFile` out through `fs.promises.writeFile`, whose job the fence can check. */
function onWriteFile({ values, proceed, within }: InterceptedCall): unknown {
  const [path, data] = values;
  const callback = values.at(-1);
  if (typeof path === 'number' || typeof callback !== 'function') return proceed();
  const options = values.length > 3 ? [values[2]] : [];
  return within(() => {
    const writing: Promise<void> = Reflect.apply(fs.promises.writeFile, undefined, [path, data, ...options]);
    writing.then(
      () => process.nextTick(callback, null),
      (error: unknown) => process.nextTick(callback, error),
    );
  });
}

const each = (names: readonly string[], answer: (call: InterceptedCall) => unknown) =>
  Object.fromEntries(names.map((name) => [name, answer]));

/** Every function of Node's native module that can change a file. */
const CHANGES_OF_FILES: Readonly<Record<string, (call: InterceptedCall) => unknown>> = {
  ...each(['open', 'openFileHandle'], (call) => onOpen(call, 1)),
  WriteFileJob: onWriteJob,
  writeFileUtf8: (call) => (typeof call.values[0] === 'number' ? onWrite(call) : onOpen(call, 2)),
  ...each(['writeBuffer', 'writeBuffers', 'writeString'], onWrite),
  ...each(['ftruncate', 'fchmod', 'fchown', 'futimes'], onChangeOfDescriptor),
  ...each(['chmod', 'chown', 'utimes'], (call) => onChange(call, true)),
  ...each(['lchown', 'lutimes'], (call) => onChange(call, false)),
  ...each(['unlink', 'rmdir', 'rmSync'], onRemoval),
  mkdir: (call) => onNewName(call, 0),
  symlink: (call) => onNewName(call, 1),
  ...each(['rename', 'link'], onMove),
  ...each(['copyFile', 'cpSyncCheckPaths', 'cpSyncOverrideFile', 'cpSyncCopyDir', 'CpDirJob'], onCopy),
  ...each(['mkdtemp', 'mkstemp'], onTemporaryName),
};

/** The other functions of that module. */
const CHANGES_NOTHING =
  /^(read|Read|[lf]?stat|Stat|internalModuleStat|f(data)?sync|access|close|existsSync|realpath|getFormat|legacyMain|FSReq|FileHandle)/;

const guardOfChange = ([path]: readonly unknown[]): FenceGuard | undefined =>
  typeof path === 'number' ? undefined : guardOfStoppedChange(() => realPathOf(textOf(path), false));

export function fenceFiles(): void {
  const native = nativeModule('fs');
  expectCalledByNode('fs', 'access', () => accessSync('.'));
  const functions = Object.keys(native).filter((name) => typeof native[name] === 'function');
  const unknown = functions.find((name) => !(name in CHANGES_OF_FILES || CHANGES_NOTHING.test(name)));
  if (unknown !== undefined) throw new Error(`${unknown} of fs is not known`);
  for (const name of functions.filter((each) => each.startsWith('open'))) {
    const open = native[name] as Method;
    Reflect.set(native, name, (...values: unknown[]) => {
      if ((Number(values[1]) & CHANGING_FLAGS) !== 0) noteFileOfNode(textOf(values[0]));
      return open.apply(native, values);
    });
  }
  if ('WriteFileJob' in native) {
    wrap(nativePrototypeOf('fs', 'WriteFileJob'), 'run', onRunOfWriteJob);
    wrap(fs, 'writeFile', onWriteFile);
  }
  for (const [name, answer] of Object.entries(CHANGES_OF_FILES))
    if (name in native) wrap(native, name, answer, guardOfChange);
  for (const name of ['readFileUtf8', 'ReadFileJob']) if (name in native) wrap(native, name, onRead);
}
