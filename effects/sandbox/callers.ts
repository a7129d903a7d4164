/** Which process is at the other end of a connection to the harness. Only Linux tells, by /proc. */
import { readdirSync, readlinkSync } from 'node:fs';
import type { Socket } from 'node:net';
import { attempt, procFile } from '../../io/launch/tree.ts';

export const CAN_TELL_CALLERS: boolean = process.platform === 'linux';

/** The columns of /proc/net/tcp. */
const LOCAL_ADDRESS = 1;
const REMOTE_ADDRESS = 2;
const STATE = 3;
const QUEUES = 4;
const INODE = 9;
const LISTENING = '0A';

/** An address has its port there, and the column of the queues the length of the one for receiving. */
const afterColon = (column = ''): number => Number.parseInt(column.slice(column.indexOf(':') + 1), 16);

/** Whether one of the processes has the other end of a connection that the harness has accepted. All must be in one network. */
export function hasConnection(pids: readonly number[], { remotePort: fromPort, localPort: toPort }: Socket): boolean {
  if (pids.length === 0) return false;
  const openFiles = new Set(pids.flatMap(openFilesOf));
  return isAnySocketSeenBy(pids[0], (columns) => {
    const hasPorts = afterColon(columns[LOCAL_ADDRESS]) === fromPort && afterColon(columns[REMOTE_ADDRESS]) === toPort;
    return hasPorts && openFiles.has(`socket:[${columns[INODE]}]`);
  });
}

/** Whether a connection to this port waits to be accepted, or has bytes that nobody has read. `pid` is any process in its network. */
export const hasUnreadRequest = (pid: number, port: number): boolean =>
  isAnySocketSeenBy(pid, (columns) => afterColon(columns[LOCAL_ADDRESS]) === port && afterColon(columns[QUEUES]) > 0);

export function listeningPortsOf(pids: readonly number[]): readonly number[] {
  const openFiles = new Set(pids.flatMap(openFilesOf));
  return TABLES.flatMap((table) => socketsIn(table, pids[0]))
    .filter((columns) => columns[STATE] === LISTENING && openFiles.has(`socket:[${columns[INODE]}]`))
    .map((columns) => afterColon(columns[LOCAL_ADDRESS]))
    .sort((a, b) => a - b);
}

const TABLES = ['tcp', 'tcp6'];
const socketsIn = (table: string, pid: number | undefined): readonly (readonly string[])[] =>
  procFile(`${pid}/net/${table}`)
    .split('\n')
    .map((line) => line.trim().split(/ +/));

/** The kernel takes milliseconds to list a table, so that of IPv6 is read only if the other has no such socket. */
function isAnySocketSeenBy(pid: number | undefined, isWanted: (columns: readonly string[]) => boolean): boolean {
  return TABLES.some((table) => socketsIn(table, pid).some(isWanted));
}

function openFilesOf(pid: number): readonly string[] {
  const descriptors = attempt(() => readdirSync(`/proc/${pid}/fd`)) ?? [];
  return descriptors.flatMap((descriptor) => attempt(() => readlinkSync(`/proc/${pid}/fd/${descriptor}`)) ?? []);
}
