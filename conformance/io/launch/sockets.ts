/** Finds the sockets of processes, and the servers of this machine. It needs the `/proc` of Linux, and finds none on other systems. */
import { readdirSync, readlinkSync } from 'node:fs';
import { attempt, procFile, withDescendants } from './tree.ts';

/** The columns of `/proc/PID/net/tcp`, and two of the states that it shows. */
const [LOCAL_ADDRESS, REMOTE_ADDRESS, STATE, INODE] = [1, 2, 3, 9];
const [CONNECTED, LISTENING] = ['01', '0A'];
/** A row of `/proc/PID/net/unix` whose flags say that the socket listens. The groups are its inode and its path. */
const UNIX_LISTENER = /^\S+ \S+ \S+ 00010000 \S+ \S+ +(\d+) (.+)$/gm;

export interface LocalServer {
  /** Its TCP port, or the path of its Unix socket. */
  readonly at: number | string;
  /** The name of the socket that listens. It is absent if only a connection to the port shows the server, as when the kernel forwards that port. */
  readonly socket?: string;
}

const socketName = (inode = ''): string => `socket:[${inode}]`;

/** The names of the sockets that the process has open, such as `socket:[8812]`. */
export const socketsOf = (pid: number): readonly string[] =>
  (attempt(() => readdirSync(`/proc/${pid}/fd`)) ?? [])
    .map((descriptor) => attempt(() => readlinkSync(`/proc/${pid}/fd/${descriptor}`)) ?? '')
    .filter((name) => name.startsWith('socket:'));

const tcpRowsOf = (pid: number): readonly (readonly string[])[] =>
  ['tcp', 'tcp6'].flatMap((table) => procFile(`${pid}/net/${table}`).split('\n')).map((row) => row.trim().split(/ +/));

const portOf = (address = ''): number => Number.parseInt(address.slice(address.indexOf(':') + 1), 16);

/** The servers in the network of this process. */
export function localServers(): readonly LocalServer[] {
  const onPorts = tcpRowsOf(process.pid).flatMap((row): LocalServer | [] => {
    if (row[STATE] === LISTENING) return { at: portOf(row[LOCAL_ADDRESS]), socket: socketName(row[INODE]) };
    return row[STATE] === CONNECTED ? { at: portOf(row[REMOTE_ADDRESS]) } : [];
  });
  /** `procFile` gives one character for each byte, and a path may have letters of several bytes. */
  const unixTable = Buffer.from(procFile(`${process.pid}/net/unix`), 'latin1').toString();
  const onPaths = [...unixTable.matchAll(UNIX_LISTENER)].map(([, inode, at = '']) => ({
    at,
    socket: socketName(inode),
  }));
  return [...onPorts, ...onPaths];
}

/** Counts the processes that have a TCP socket, among this process and its descendants. A shell or a wrapper such as npm has none. */
export function countWithSockets(pid: number): number {
  const tcpSockets = new Set(tcpRowsOf(pid).map((row) => socketName(row[INODE])));
  return withDescendants(pid).filter((each) => socketsOf(each).some((socket) => tcpSockets.has(socket))).length;
}
