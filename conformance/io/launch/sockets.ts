/**
 * Finds the sockets of processes, and the servers of this machine. The fence, which keeps a program from reaching anything outside the test, uses that to tell
 * whether a server belongs to the test. This file reads the tables in Linux's `/proc`, and finds nothing on other systems.
 */
import { readdirSync, readlinkSync } from 'node:fs';
import { SocketAddress } from 'node:net';
import type { Address } from '../address.ts';
import { readProcFile, undefinedIfThrows, withDescendants } from './tree.ts';

/** The columns of `/proc/PID/net/tcp`, and two of the states that it shows. */
const [LOCAL_ADDRESS, REMOTE_ADDRESS, STATE, INODE] = [1, 2, 3, 9];
const [CONNECTED, LISTENING] = ['01', '0A'];
/** A row of `/proc/PID/net/unix` whose flags say that the socket listens. The groups are its inode and its path. */
const UNIX_LISTENER = /^\S+ \S+ \S+ 00010000 \S+ \S+ +(\d+) (.+)$/gm;
/** A row of that table for a connected stream without a path. The group is its inode. */
const UNIX_CLIENT = /^\S+ \S+ \S+ \S+ 0001 03 +(\d+)$/gm;

export interface LocalServer {
  /** Its TCP port, or the path of its Unix socket. */
  readonly at: number | string;
  /** The name of the socket that listens. It is absent if only a connection to the port shows the server, as when the kernel forwards that port. */
  readonly socket?: string;
}

const socketName = (inode = ''): string => `socket:[${inode}]`;

/** The names of the sockets that the process has open, such as `socket:[8812]`. */
export const socketsOf = (pid: number): readonly string[] =>
  (undefinedIfThrows(() => readdirSync(`/proc/${pid}/fd`)) ?? [])
    .map((descriptor) => undefinedIfThrows(() => readlinkSync(`/proc/${pid}/fd/${descriptor}`)) ?? '')
    .filter((name) => name.startsWith('socket:'));

const tcpRowsOf = (pid: number): readonly (readonly string[])[] =>
  ['tcp', 'tcp6']
    .flatMap((table) => readProcFile(`${pid}/net/${table}`).split('\n'))
    .map((row) => row.trim().split(/ +/));

const portOf = (address = ''): number => Number.parseInt(address.slice(address.indexOf(':') + 1), 16);

/** The servers in the network of this process. */
export function localServers(): readonly LocalServer[] {
  const onPorts = tcpRowsOf(process.pid).flatMap((row): LocalServer | [] => {
    if (row[STATE] === LISTENING) return { at: portOf(row[LOCAL_ADDRESS]), socket: socketName(row[INODE]) };
    return row[STATE] === CONNECTED ? { at: portOf(row[REMOTE_ADDRESS]) } : [];
  });
  /** `readProcFile` gives one character for each byte, and a path may have letters of several bytes. */
  const unixTable = readProcFile(`${process.pid}/net/unix`);
  const onPaths = [...unixTable.matchAll(UNIX_LISTENER)].map(([, inode, at = '']) => ({
    at,
    socket: socketName(inode),
  }));
  return [...onPorts, ...onPaths];
}

/** The table has an address in words of four bytes, each with its lowest byte first. An address of IPv4 may be mapped into IPv6. */
function hostOf(address = ''): string {
  const bytes = Buffer.from(address.slice(0, address.indexOf(':')), 'hex').swap32();
  const hex = bytes.toString('hex');
  if (/^(0{20}ffff)?.{8}$/.test(hex)) return bytes.subarray(-4).join('.');
  return new SocketAddress({ family: 'ipv6', address: hex.replace(/.{4}(?=.)/g, '$&:') }).address;
}

/**
 * The sockets in the network of this process that may be a client's, by their inodes. Those of TCP come with their server, and the table of
 * Unix sockets names none. It is undefined without `/proc`.
 */
export function ownConnections(): ReadonlyMap<number, Address | 'unknown'> | undefined {
  const unixTable = readProcFile(`${process.pid}/net/unix`);
  if (unixTable === '') return undefined;
  const rows = tcpRowsOf(process.pid).filter((row) => /^\d+:$/.test(row[0] ?? ''));
  const listening = new Set(rows.filter((row) => row[STATE] === LISTENING).map((row) => portOf(row[LOCAL_ADDRESS])));
  const connections = new Map<number, Address | 'unknown'>();
  for (const row of rows.filter((each) => !listening.has(portOf(each[LOCAL_ADDRESS]))))
    connections.set(Number(row[INODE]), { host: hostOf(row[REMOTE_ADDRESS]), port: portOf(row[REMOTE_ADDRESS]) });
  for (const [, inode] of unixTable.matchAll(UNIX_CLIENT)) connections.set(Number(inode), 'unknown');
  return connections;
}

/** Counts the processes that have a TCP socket, among this process and its descendants. A shell or a wrapper such as npm has none. */
export function countWithSockets(pid: number): number {
  const tcpSockets = new Set(tcpRowsOf(pid).map((row) => socketName(row[INODE])));
  return withDescendants(pid).filter((each) => socketsOf(each).some((socket) => tcpSockets.has(socket))).length;
}
