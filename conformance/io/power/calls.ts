/**
 * Parses the lines that the supervisor (`supervisor/calls.c`) sends to the harness, and names the bytes of the answers. Both formats must agree with that C
 * program. Each line but `same-boot` reports a system call that the kernel has not carried out yet. A `name` is a creation, a removal, a rename or a link, a
 * `sync-write` is a write with O_SYNC or O_DSYNC, and a `sync-map` is an `msync`.
 */
import type { Socket } from 'node:net';
import { LineReader } from '../lines.ts';

/**
 * The supervisor waits for one byte in answer to each line. `hold` is only for a `FileChange`, and `resume` or `failChanges` then ends its wait. A thread is
 * held at a sync in another way: `disk.ts` sends no byte, so the whole supervisor waits until the cut.
 */
export const ANSWER_TO_SUPERVISOR = {
  goOn: '\n',
  hold: 'h',
  resume: 'r',
  failChanges: 'f',
  allowChanges: 'a',
} as const;

/** The identity of a file or folder, written `DEVICE:INODE`. */
export type InodeId = string;

export const deviceOf = (id: InodeId): string | undefined => id.split(':')[0];

/** A name in a folder. Each character of a name is one of its bytes, so any name can be held. */
export interface FolderEntry {
  readonly folder: InodeId;
  readonly name: string;
}

export interface Range {
  readonly from: number;
  readonly length: number;
}

interface OnInode {
  /** The descriptor that the call names, or -1 if the call names a path. */
  readonly descriptor: number;
  readonly inode: InodeId;
}

export type SupervisedCall = { readonly thread: number } & (
  | ({ readonly kind: 'write' | 'map' | 'sync' } & OnInode)
  /** A sync has begun, and other calls overtake it. Its `sync` follows when it ends. */
  | ({ readonly kind: 'sync-waits' } & OnInode)
  | ({ readonly kind: 'resize'; readonly size: number } & OnInode)
  | ({ readonly kind: 'sync-write'; readonly range: Range } & OnInode)
  /** The kernel lists a mapping with another device than its file has, on some file systems. */
  | { readonly kind: 'sync-map'; readonly inodeNumber: string; readonly range: Range; readonly path: string }
  | { readonly kind: 'name'; readonly entries: readonly FolderEntry[] }
  /** `syncfs` syncs only the file system of one inode. */
  | { readonly kind: 'sync-all'; readonly inode: InodeId | undefined }
  /** The process asked for io_uring or Linux AIO; does not let the supervisor look into it; or is of another architecture. */
  | { readonly kind: 'refused' | 'hidden' | 'foreign' }
  /** This is no call: the command begins with the boot id from before the cut. */
  | { readonly kind: 'same-boot' }
);

/** A write, a resize or a change of a name in the folder of `--changes` (`supervisor/changes.c`). */
export interface FileChange {
  readonly kind: 'change';
  /** The process whose descendants are the command. */
  readonly supervisor: number;
  /** The change before it was a write to the same file too, and no sync came between the two. */
  readonly continuesWrite: boolean;
  /** The changed path, relative to the folder. */
  readonly path: string;
}

/** Hands over each line of a supervisor. Its socket does not keep the harness from ending. */
export function readSupervisorLines(socket: Socket, line: (text: string) => void): void {
  const lines = new LineReader({ onLine: line });
  socket.on('data', (chunk: Buffer) => lines.write(chunk));
  /** A supervisor that has ended cannot be answered; its end is told by `close`. */
  socket.on('error', () => {});
  socket.unref();
}

const fromHex = (hex = ''): string => Buffer.from(hex, 'hex').toString('latin1');

/** A line is `KIND THREAD ARGUMENT…`, such as `resize 4711 3 2049:17 4096` (descriptor, inode, size). Names are in hexadecimal. */
export function parseSupervisorLine(line: string): SupervisedCall | FileChange {
  const [kind, number, ...words] = line.split(' ');
  const thread = Number(number);
  const [first = '', second = '', third, fourth] = words;
  const onInode = { thread, descriptor: Number(first), inode: second };
  switch (kind) {
    case 'write':
    case 'map':
    case 'sync':
    case 'sync-waits':
      return { kind, ...onInode };
    case 'resize':
      return { kind, ...onInode, size: Number(third) };
    case 'sync-write':
      return { kind, ...onInode, range: { from: Number(third), length: Number(fourth) } };
    case 'sync-map': {
      const range = { from: Number(second), length: Number(third) };
      return { kind, thread, inodeNumber: first, range, path: fromHex(fourth) };
    }
    case 'name': {
      const target = third === undefined ? [] : [{ folder: third, name: fromHex(fourth) }];
      return { kind, thread, entries: [{ folder: first, name: fromHex(second) }, ...target] };
    }
    case 'change': {
      const path = Buffer.from(third ?? '', 'hex').toString();
      return { kind, supervisor: Number(first), continuesWrite: second === '1', path };
    }
    case 'sync-all':
      return { kind, thread, inode: words[0] };
    case 'refused':
    case 'hidden':
    case 'foreign':
    case 'same-boot':
      return { kind, thread };
    default:
      throw new RangeError(`the supervisor sent an unknown line: ${line}`);
  }
}
