/**
 * The folder through which the harness, the supervisors and the Node processes of one fence share what they know. Its file `raised` exists
 * while the fence is raised. All parties append to its file `journal`, whose lines have a kind, a tab and a value:
 *
 *     harness    4711                      the process of the harness
 *     own        /tmp/finality-x           this path, and all below it, belongs to the test
 *     temporary  /tmp                      a new name directly in this folder becomes the test's
 *     server     localhost 5432            the program may reach this server. The value is a path, or a host and a port, which may be *
 *     used       node, tab, /srv/shop.log  a process of this name has written or connected there before the fence was raised
 *     ignored    /srv/shop.log             a change was answered as if it had been made
 *     refused    the server at [::1]:6379  a call has got an error
 *     unfenced   an addon, which has …     this could pass the fence
 *     started    4712, tab, node hooks.js  this process was started with this command, and only its own JavaScript can fence it
 *     child      4713, tab, python3 x.py   fenced JavaScript has started this process before the fence was raised
 *     node       4712                      this process has loaded the script that does so
 *     real-time  it uses a worker thread   the clock in that script cannot move this
 */
import { appendFileSync, existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { undefinedIfThrows } from '../../io/launch/tree.ts';

type Kind =
  | ('harness' | 'own' | 'temporary' | 'server')
  | ('used' | 'ignored' | 'refused' | 'unfenced')
  | ('started' | 'child' | 'node' | 'real-time');

export class FenceJournal {
  readonly folder: string;
  /** The file that exists while the fence is raised. */
  readonly raisedFlagPath: string;
  private readonly path: string;
  private lines = new Set<string>();
  private size = 0;
  private staysRaised = false;

  constructor(folder: string) {
    this.folder = folder;
    this.raisedFlagPath = join(folder, 'raised');
    this.path = join(folder, 'journal');
  }

  get isRaised(): boolean {
    return this.staysRaised || existsSync(this.raisedFlagPath);
  }

  /** From now on, the fence is raised for this process even if the folder is gone. */
  keepRaised(): void {
    this.staysRaised = true;
  }

  has(kind: Kind, value: string): boolean {
    const line = `${kind}\t${value}`;
    return this.lines.has(line) || this.read().has(line);
  }

  /** Whether the path, or a folder above it, has a line of this kind. */
  hasPathOrAncestor(kind: Kind, path: string): boolean {
    return this.all(kind).some((above) => path === above || path.startsWith(`${above}/`));
  }

  /** The values of one kind, the oldest first. */
  all(kind: Kind): readonly string[] {
    return [...this.read()].flatMap((line) => (line.startsWith(`${kind}\t`) ? line.slice(kind.length + 1) : []));
  }

  /** Code that outlives its case may still call this when the folder is gone. */
  add(kind: Kind, value: string): void {
    const oneLine = value.replaceAll('\n', '?');
    if (this.has(kind, oneLine)) return;
    this.lines.add(`${kind}\t${oneLine}`);
    undefinedIfThrows(() => appendFileSync(this.path, `${kind}\t${oneLine}\n`));
  }

  private read(): ReadonlySet<string> {
    const size = statSync(this.path, { throwIfNoEntry: false })?.size ?? this.size;
    if (size === this.size) return this.lines;
    this.size = size;
    this.lines = new Set(readFileSync(this.path, 'utf8').split('\n').slice(0, -1));
    return this.lines;
  }
}
