/**
 * Reads /proc to find out which process is at the other end of a connection to the harness, and at which ports a process listens. The harness needs
 * that to tell a worker's calls from a server's when both share one address. It works only on Linux.
 */

import type { Socket } from 'node:net';
import { socketsOf } from '../../../conformance/io/launch/sockets.ts';
import { readProcFile } from '../../../conformance/io/launch/tree.ts';

export const CAN_IDENTIFY_CALLING_PROCESS: boolean = process.platform === 'linux';

/** The columns of /proc/net/tcp. */
const LOCAL_ADDRESS = 1;
const REMOTE_ADDRESS = 2;
const STATE = 3;
const QUEUES = 4;
const INODE = 9;
const LISTENING = '0A';

/** Reads the hex number after a column's colon: the port of an address, or the length of the receive queue. */
const afterColon = (column = ''): number => Number.parseInt(column.slice(column.indexOf(':') + 1), 16);

/** Which of the processes has the other end of a connection that the harness has accepted. All must be in one network. */
function ownerOf(pids: readonly number[], { remotePort, localPort }: Socket): number | undefined {
  if (pids.length === 0) return undefined;
  const owners = new Map(pids.flatMap((pid) => socketsOf(pid).map((file) => [file, pid] as const)));
  const found = socketSeenBy(pids[0], (columns) => {
    const hasPorts =
      afterColon(columns[LOCAL_ADDRESS]) === remotePort && afterColon(columns[REMOTE_ADDRESS]) === localPort;
    return hasPorts && owners.has(`socket:[${columns[INODE]}]`);
  });
  return owners.get(`socket:[${found?.[INODE]}]`);
}

export const hasConnection = (pids: readonly number[], socket: Socket): boolean => ownerOf(pids, socket) !== undefined;

/** Whether a connection to this port waits to be accepted, or has bytes that nobody has read. `pid` is any process in its network. */
export const hasUnreadRequest = (pid: number, port: number): boolean =>
  socketSeenBy(pid, (columns) => afterColon(columns[LOCAL_ADDRESS]) === port && afterColon(columns[QUEUES]) > 0) !==
  undefined;

export function listeningPortsOf(pids: readonly number[]): readonly number[] {
  const openFiles = new Set(pids.flatMap(socketsOf));
  return ['tcp', 'tcp6']
    .flatMap((table) => socketsIn(table, pids[0]))
    .filter((columns) => columns[STATE] === LISTENING && openFiles.has(`socket:[${columns[INODE]}]`))
    .map((columns) => afterColon(columns[LOCAL_ADDRESS]))
    .sort((a, b) => a - b);
}

const socketsIn = (table: string, pid: number | undefined): readonly (readonly string[])[] =>
  readProcFile(`${pid}/net/${table}`)
    .split('\n')
    .map((line) => line.trim().split(/ +/));

/** The kernel takes milliseconds to list a table, so that of IPv6 is read only if the other has no such socket. */
function socketSeenBy(
  pid: number | undefined,
  isWanted: (columns: readonly string[]) => boolean,
): readonly string[] | undefined {
  return socketsIn('tcp', pid).find(isWanted) ?? socketsIn('tcp6', pid).find(isWanted);
}
