/**
 * The part of the fence that watches native addons (`.node` files), by wrapping their exported functions. An addon is native code, which no fence in JavaScript
 * can stop. So a program counts as unfenced if its addon has a file or a connection outside the test open. If the addon opens one behind the raised fence, its
 * next call fails.
 */
import { closeSync, constants, existsSync, openSync, readSync, type Stats, writeSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fieldsOf } from '../../../io/fields.ts';
import { isHarnessFile } from '../../../io/harness-files.ts';
import { undefinedIfThrows } from '../../../io/launch/tree.ts';
import { processReport, realProcess } from '../../../io/real-process.ts';
import { setImmediate } from '../../../io/timers.ts';
import { belongsToTest, isFileAt, outsideFileAt, realPathOf } from '../own-files.ts';
import { serverOfAddon } from './addon-sockets.ts';
import {
  type FenceGuard,
  fenceError,
  type InterceptedCall,
  type OpenDescriptor,
  openDescriptors,
  wrap,
  wrapIfPossible,
} from './guard.ts';

/** The exports and prototypes whose methods are wrapped. */
const watched = new WeakSet<object>();
let hasWatchedAddon = false;
let onCall: (call: InterceptedCall) => void = () => {};
let isCheckScheduled = false;

interface OpenFile {
  readonly name: string;
  readonly file: Stats;
  readonly isReadable: boolean;
}

/**
 * Returns the files outside the test that this process has open for writing. The test is a write of no bytes, which changes nothing, and fails on a descriptor
 * that is not writable.
 */
export function writableFilesOutside(
  { journal, filesOfTest }: FenceGuard,
  open: readonly OpenDescriptor[] = openDescriptors(),
): readonly OpenFile[] {
  return open.flatMap(({ descriptor, file }): OpenFile | [] => {
    if (!file.isFile() || isHarnessFile(descriptor) || filesOfTest.get(file.ino) === file.birthtimeMs) return [];
    if (undefinedIfThrows(() => writeSync(descriptor, '')) === undefined) return [];
    const name = outsideFileAt(journal, descriptor, file);
    if (name === undefined) {
      /** Some file systems keep no time of creation. */
      if (file.birthtimeMs > 0) filesOfTest.set(file.ino, file.birthtimeMs);
      return [];
    }
    const isReadable = undefinedIfThrows(() => readSync(descriptor, Buffer.alloc(1), 0, 1, 0)) !== undefined;
    return { name, file, isReadable };
  });
}

/**
 * Names an addon's file outside the test. Nobody has seen who opened a file before the guard began. Such a file is taken for a log of Node
 * if it can only be written, since a database reads its files too.
 */
function fileOfAddon(guard: FenceGuard, open: readonly OpenDescriptor[]): string | undefined {
  const isOfNode = ({ file, isReadable }: OpenFile): boolean =>
    (!isReadable && guard.earlierFiles.has(file.ino)) ||
    guard.filesOfNode.values().some((path) => isFileAt(file, path));
  const found = writableFilesOutside(guard, open).find((each) => !isOfNode(each));
  const hasAddon = found !== undefined && processReport().sharedObjects.some((path) => path.endsWith('.node'));
  return hasAddon ? found.name : undefined;
}

export function describeUnfencedAddon(guard: FenceGuard): string | undefined {
  const open = openDescriptors();
  const file = fileOfAddon(guard, open);
  if (file !== undefined) return `an addon, which has ${file} open for writing`;
  const server = hasWatchedAddon ? serverOfAddon(guard, open) : undefined;
  return server && `an addon, which is connected to ${server}`;
}

const HEADER_OF_SQLITE = Buffer.from('SQLite format 3\0');
const LONGEST_PATH = 1024;

function isDatabase(path: string): boolean {
  const [file, head] = [
    openSync(path, constants.O_RDONLY | constants.O_NONBLOCK),
    Buffer.alloc(HEADER_OF_SQLITE.length),
  ];
  undefinedIfThrows(() => readSync(file, head));
  closeSync(file);
  return head.equals(HEADER_OF_SQLITE);
}

/** A job may open, prune and close a database within one timer. So behind the raised fence, no addon gets the path of such a file. */
function refuseOutsideDatabase({ guard: { journal }, values }: InterceptedCall): void {
  const texts = values.filter((each): each is string => typeof each === 'string' && each.length < LONGEST_PATH);
  for (const path of texts.map((text) => text.replace(/^file:|\?.*/g, ''))) {
    /** The test's own database is never opened here, since closing any descriptor of a file ends all locks that this process has on the file. */
    if (!existsSync(path) || belongsToTest(journal, realPathOf(path, true))) continue;
    if (!undefinedIfThrows(() => isDatabase(path))) continue;
    journal.add('refused', realPathOf(path, true));
    throw fenceError('EROFS', path);
  }
}

function reportAddonOutside(guard: FenceGuard): void {
  isCheckScheduled = false;
  const addon = describeUnfencedAddon(guard);
  if (addon !== undefined) guard.journal.add('unfenced', addon);
}

function handleAddonCall(call: InterceptedCall): unknown {
  const { guard, proceed } = call;
  onCall(call);
  if (!guard.journal.isRaised) {
    if (!isCheckScheduled) setImmediate(reportAddonOutside, guard).unref();
    isCheckScheduled = true;
    return proceed();
  }
  refuseOutsideDatabase(call);
  const open = openDescriptors();
  const outside = fileOfAddon(guard, open) ?? serverOfAddon(guard, open);
  if (outside === undefined) return proceed();
  guard.journal.add('refused', outside);
  throw fenceError('EROFS', outside);
}

function wrapMethodsOf(owner: object): void {
  if (watched.has(owner)) return;
  watched.add(owner);
  for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(owner)))
    if (typeof value === 'function' && name !== 'constructor') wrapIfPossible(owner, name, handleAddonCall);
}

function wrapClassesIn(exported: unknown): void {
  const members = Object.values(Object.getOwnPropertyDescriptors(fieldsOf(exported))).map(({ value }) => value);
  for (const each of [exported, ...members]) if (typeof each === 'function') wrapMethodsOf(each.prototype ?? {});
}

function watchAddon(module: unknown): void {
  const { exports } = fieldsOf(module);
  hasWatchedAddon = true;
  wrapClassesIn(exports);
  wrapMethodsOf(fieldsOf(exports));
}

/** The module that has loaded an addon may have kept its functions. So the classes of that module are wrapped too. */
export function watchLoadedAddons(): void {
  const isAddon = ({ filename }: NodeJS.Module): boolean => String(filename).endsWith('.node');
  for (const module of Object.values(createRequire(realProcess.execPath).cache)) {
    if (module !== undefined && isAddon(module)) watchAddon(module);
    if (module?.children?.some(isAddon)) wrapClassesIn(module.exports);
  }
}

/** Watches each addon that is loaded from now on, and tells `listener` of each call of any addon. */
export function fenceAddons(listener: typeof onCall = onCall): void {
  onCall = listener;
  wrap(realProcess, 'dlopen', ({ values: [module], proceed }) => {
    const result = proceed();
    watchAddon(module);
    return result;
  });
}
