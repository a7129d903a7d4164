/**
 * The folder through which the harness, the supervisors and the Node processes of one fence share what they know. Its file `raised` exists
 * while the fence is raised. All parties append to its file `journal`, whose lines have a kind, a tab and a value:
 *
 *     harness    4711                      the process of the harness
 *     own        /tmp/finality-x           this path, and all below it, belongs to the test
 *     temporary  /tmp                      a new name directly in this folder becomes the test's
 *     server     localhost 5432            the program may reach this server. The value is a path, or a host and a port, which may be *
 *     used       node, tab, /srv/shop.log  a process of this name has written or connected there before the fence was raised
 *     stays      raised                    the fence has been raised, and is never lowered
 *     ignored    /srv/shop.log             a change was answered as if it had been made
 *     written    /srv/shop.log             that change was one of the file's content
 *     read       4712, tab, /srv/shop.log  this process has opened that file for reading afterwards
 *     altered    4712, tab, /srv/old.log   this process has made any other ignored change, such as a removal
 *     refused    4712, tab, /srv/shop.db   a call of this process has got an error
 *     works      4712                      this process has used the data folder or a server of the test
 *     above      4710                      this process is an ancestor of one that works
 *     unfenced   an addon, which has …     this could pass the fence
 *     started    4712, tab, node hooks.js  this process was started with this command, and only its own JavaScript can fence it
 *     child      4713, tab, python3 x.py   fenced JavaScript has started this process before the fence was raised
 *     node       4712                      this process has loaded the script that does so
 *     real-time  it uses a worker thread   the clock in that script cannot move this
 */
import { appendFileSync, existsSync, fstatSync, openSync, readFileSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { undefinedIfThrows } from '../../io/launch/tree.ts';

type Kind =
  | ('harness' | 'own' | 'temporary' | 'server')
  | ('used' | 'stays' | 'ignored' | 'written' | 'read' | 'altered' | 'refused' | 'unfenced')
  | ('works' | 'above')
  | ('started' | 'child' | 'node' | 'real-time');

/** A line of these kinds has the id of a process before its value. */
const KINDS_WITH_PROCESS: readonly string[] = ['read', 'altered', 'refused'];

export interface JournalLine {
  readonly kind: string;
  readonly pid?: string;
  readonly value: string;
}

function parsedLine(line: string): JournalLine {
  const [kind = '', ...fields] = line.split('\t');
  const pid = KINDS_WITH_PROCESS.includes(kind) ? fields.shift() : undefined;
  return { kind, value: fields.join('\t'), ...(pid !== undefined && { pid }) };
}

export class FenceJournal {
  readonly folder: string;
  /** The file that exists while the fence is raised. */
  readonly raisedFlagPath: string;
  /** Is called after this process has added a line. */
  onNewLine: (() => void) | undefined;
  private readonly path: string;
  private texts = new Set<string>();
  private size = 0;
  private descriptor: number | undefined;

  constructor(folder: string) {
    this.folder = folder;
    this.raisedFlagPath = join(folder, 'raised');
    this.path = join(folder, 'journal');
  }

  get isRaised(): boolean {
    return this.has('stays', 'raised') || existsSync(this.raisedFlagPath);
  }

  /** All lines, the oldest first. */
  get lines(): readonly JournalLine[] {
    return [...this.read()].map(parsedLine);
  }

  /** From now on, the journal can be read even if its folder is gone, as a thread or a daemon that outlives the test must. */
  keepOpen(): void {
    this.descriptor = openSync(this.path, 'r');
  }

  has(kind: Kind, value: string): boolean {
    const line = `${kind}\t${value}`;
    return this.texts.has(line) || this.read().has(line);
  }

  /** Whether the path, or a folder above it, has a line of this kind. */
  hasPathOrAncestor(kind: Kind, path: string): boolean {
    return this.all(kind).some((above) => path === above || path.startsWith(`${above}/`));
  }

  /** The values of one kind, the oldest first. */
  all(kind: Kind): readonly string[] {
    return [...this.read()].flatMap((line) => (line.startsWith(`${kind}\t`) ? parsedLine(line).value : []));
  }

  /** Code that outlives its case may still call this when the folder is gone. */
  add(kind: Kind, value: string): void {
    const oneLine = `${KINDS_WITH_PROCESS.includes(kind) ? `${process.pid}\t` : ''}${value.replaceAll('\n', '?')}`;
    if (this.has(kind, oneLine)) return;
    this.texts.add(`${kind}\t${oneLine}`);
    undefinedIfThrows(() => appendFileSync(this.path, `${kind}\t${oneLine}\n`));
    this.onNewLine?.();
  }

  noteIgnored(what: string, how: 'written' | 'altered'): void {
    this.add('ignored', what);
    this.add(how, what);
  }

  private read(): ReadonlySet<string> {
    const { descriptor, path } = this;
    const file = descriptor === undefined ? statSync(path, { throwIfNoEntry: false }) : fstatSync(descriptor);
    if (file === undefined || file.size === this.size) return this.texts;
    this.size = file.size;
    const bytes = descriptor === undefined ? readFileSync(path) : Buffer.alloc(file.size);
    if (descriptor !== undefined) readSync(descriptor, bytes, { position: 0 });
    this.texts = new Set(bytes.toString().split('\n').slice(0, -1));
    return this.texts;
  }
}
