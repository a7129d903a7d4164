/**
 * Finds out from a program's ELF headers whether the clock's preloaded library can reach it. A Go program or a statically linked one reads the time from the
 * kernel, and not through the C library, so it needs the launcher. This file also lists the programs that need not or cannot follow the clock.
 */
import { closeSync, openSync, readSync } from 'node:fs';
import { basename } from 'node:path';
import { undefinedIfThrows } from '../../io/launch/tree.ts';

const PT_INTERP = 3;
const HEAD_BYTES = 4_096;

/** These tools only help to load a program: esbuild for tsx, and ldconfig for Python's ctypes. */
const LOADERS = ['esbuild', 'ldconfig', 'ldconfig.real'];
/** These are written in Go, but moving their clock would not move that of the program which they have started. */
const CONTAINER_CLIENTS = ['docker', 'docker-compose', 'podman', 'nerdctl', 'kubectl'];
/** The launcher leaves these programs alone. snap needs privileges, which a traced program cannot gain. */
export const UNLAUNCHED_NAMES: readonly string[] = [...LOADERS, ...CONTAINER_CLIENTS, 'snap'];

/** The harness's own script for a service's tools is a loader too. */
export const isLoadingTool = (path: string): boolean =>
  LOADERS.includes(basename(path)) || /\/site-\w+\/tools-[\w-]+$/.test(path);

export const isContainerClient = (path: string): boolean => CONTAINER_CLIENTS.includes(basename(path));

/**
 * Returns why the library cannot be preloaded into this program, or undefined if it can or the file is unreadable. For a script, it examines the interpreter.
 */
export function whyLibraryCannotReach(
  path: string,
  { isInterpreter = false, allowsGo = false } = {},
): string | undefined {
  const file = undefinedIfThrows(() => openSync(path, 'r'));
  if (file === undefined) return undefined;
  const at = (position: bigint) => {
    const bytes = Buffer.alloc(HEAD_BYTES);
    readSync(file, bytes, 0, HEAD_BYTES, position);
    return bytes;
  };
  const why = undefinedIfThrows(() => {
    const head = at(0n);
    const interpreter = /^#! *(\S+)/.exec(head.toString('latin1'))?.[1];
    if (interpreter !== undefined && !isInterpreter) return whyLibraryCannotReach(interpreter, { isInterpreter: true });
    if (head.toString('latin1', 1, 4) !== 'ELF') return undefined;
    if (head[4] !== 2) return 'it is a 32-bit program';
    // In an ELF64 header, the section table's offset is at byte 40, the size of an entry at 58, and the index of the section of names at 62.
    const namesHeader = at(head.readBigUInt64LE(40) + BigInt(head.readUInt16LE(58) * head.readUInt16LE(62)));
    if (!allowsGo && at(namesHeader.readBigUInt64LE(24)).includes('.go.buildinfo\0')) return 'it is written in Go';
    // The segment table's offset is at byte 32, the size of an entry at 54, and the count at 56. Only a dynamic program has a PT_INTERP segment.
    const segments = at(head.readBigUInt64LE(32));
    const types = Array.from({ length: head.readUInt16LE(56) }, (_, n) =>
      segments.readUInt32LE(n * head.readUInt16LE(54)),
    );
    return types.includes(PT_INTERP) ? undefined : 'it is linked statically';
  });
  closeSync(file);
  return why;
}
