/** An addon is native code, which no fence in JavaScript can stop. So a program whose addon has a file outside the test open counts as unfenced. */
import { closeSync, constants, fstatSync, openSync, readSync, type Stats, writeSync } from 'node:fs';
import { fieldsOf } from '../../../io/fields.ts';
import { attempt } from '../../../io/launch/tree.ts';
import { processReport } from '../../../io/real-process.ts';
import { setImmediate } from '../../../io/timers.ts';
import { isFileAt, isOwn, outsideFileAt, resolved } from '../own-files.ts';
import { type Call, fenceError, type Guard, openDescriptors, wrap } from './guard.ts';

const STDERR = 2;

interface OpenFile {
  readonly name: string;
  readonly file: Stats;
  readonly isReadable: boolean;
}

/** The files outside the test that this process has open for writing. A write of no bytes changes nothing, and fails for any other. */
export function writableFilesOutside({ journal }: Guard): readonly OpenFile[] {
  return openDescriptors().flatMap((descriptor): OpenFile | [] => {
    const file = descriptor > STDERR ? attempt(() => fstatSync(descriptor)) : undefined;
    if (!file?.isFile() || attempt(() => writeSync(descriptor, '')) === undefined) return [];
    const name = outsideFileAt(journal, descriptor, file);
    const isReadable = attempt(() => readSync(descriptor, Buffer.alloc(1), 0, 1, 0)) !== undefined;
    return name === undefined ? [] : { name, file, isReadable };
  });
}

/**
 * Names an addon's file outside the test. Nobody has seen who opened a file before the guard began. Such a file is taken for a log of Node
 * if it can only be written, since a database reads its files too.
 */
export function addonOutside(guard: Guard): string | undefined {
  const isOfNode = ({ file, isReadable }: OpenFile): boolean =>
    (!isReadable && guard.earlierFiles.has(file.ino)) ||
    guard.filesOfNode.values().some((path) => isFileAt(file, path));
  const open = writableFilesOutside(guard).find((each) => !isOfNode(each));
  const hasAddon = open !== undefined && processReport().sharedObjects.some((path) => path.endsWith('.node'));
  return hasAddon ? `an addon, which has ${open.name} open for writing` : undefined;
}

const HEADER_OF_SQLITE = Buffer.from('SQLite format 3\0');
const LONGEST_PATH = 1024;

function isDatabase(path: string): boolean {
  const [file, head] = [
    openSync(path, constants.O_RDONLY | constants.O_NONBLOCK),
    Buffer.alloc(HEADER_OF_SQLITE.length),
  ];
  attempt(() => readSync(file, head));
  closeSync(file);
  return head.equals(HEADER_OF_SQLITE);
}

/** A job may open, prune and close a database within one timer. So behind the raised fence, no addon gets the path of such a file. */
function refuseOutsideDatabase({ guard: { journal }, values }: Call): void {
  const texts = values.filter((each): each is string => typeof each === 'string' && each.length < LONGEST_PATH);
  for (const path of texts.map((text) => text.replace(/^file:|\?.*/g, ''))) {
    if (!attempt(() => isDatabase(path)) || isOwn(journal, resolved(path, true))) continue;
    journal.add('refused', resolved(path, true));
    throw fenceError('EROFS', path);
  }
}

/** For a process that is behind the fence from its start. It looks at the open files after calls of an addon, and tells `onCall` of each call. */
export function watchAddons(onCall: (call: Call) => void): void {
  let isLookDue = false;
  const look = (guard: Guard): void => {
    isLookDue = false;
    const { journal } = guard;
    const addon = addonOutside(guard);
    if (addon !== undefined) journal.add('unfenced', addon);
  };
  const answer = (call: Call): unknown => {
    onCall(call);
    if (call.guard.journal.isRaised) refuseOutsideDatabase(call);
    if (!isLookDue) setImmediate(look, call.guard).unref();
    isLookDue = true;
    return call.proceed();
  };
  const wrapMethodsOf = (owner: object): void => {
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(owner)))
      if (typeof value === 'function' && name !== 'constructor') wrap(owner, name, answer);
  };
  wrap(process, 'dlopen', ({ values: [module], proceed }) => {
    const result = proceed();
    const exported = fieldsOf(fieldsOf(module).exports);
    for (const each of Object.values(exported)) if (typeof each === 'function') wrapMethodsOf(each.prototype ?? {});
    wrapMethodsOf(exported);
    return result;
  });
}
