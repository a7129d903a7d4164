/** Finds the processes of a command that use the network. It needs the `/proc` of Linux, and finds none on other systems. */
import { readdirSync, readlinkSync } from 'node:fs';
import { attempt, procFile, withDescendants } from './tree.ts';

/** The column of `/proc/PID/net/tcp` that identifies a socket. */
const INODE_COLUMN = 9;

const openFilesOf = (pid: number): readonly string[] =>
  (attempt(() => readdirSync(`/proc/${pid}/fd`)) ?? []).flatMap(
    (descriptor) => attempt(() => readlinkSync(`/proc/${pid}/fd/${descriptor}`)) ?? [],
  );

/** Counts the processes that have a TCP socket, among this process and its descendants. A shell or a wrapper such as npm has none. */
export function countWithSockets(pid: number): number {
  const rows = ['tcp', 'tcp6'].flatMap((table) => procFile(`${pid}/net/${table}`).split('\n'));
  const sockets = new Set(rows.map((row) => `socket:[${row.trim().split(/ +/)[INODE_COLUMN]}]`));
  return withDescendants(pid).filter((each) => openFilesOf(each).some((file) => sockets.has(file))).length;
}
