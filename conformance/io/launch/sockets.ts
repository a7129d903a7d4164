/** Finds the processes of a command that use the network. It needs the `/proc` of Linux, and finds none on other systems. */
import { readdirSync, readlinkSync } from 'node:fs';
import { attempt, procFile, withDescendants } from './tree.ts';

/** The columns of `/proc/PID/net/tcp`, and the states that it shows. */
const LOCAL_ADDRESS = 1;
const REMOTE_ADDRESS = 2;
const STATE = 3;
const INODE = 9;
const STATES: Readonly<Record<string, TcpSocket['state']>> = { '01': 'connected', '0A': 'listening' };

export interface TcpSocket {
  /** The process that has the socket open. */
  readonly pid: number;
  readonly state: 'connected' | 'listening' | undefined;
  readonly localPort: number;
  readonly remotePort: number;
}

/** `name` is a path, or a text such as `socket:[8812]`. */
export const openFilesOf = (pid: number): readonly { readonly descriptor: string; readonly name: string }[] =>
  (attempt(() => readdirSync(`/proc/${pid}/fd`)) ?? []).map((descriptor) => ({
    descriptor,
    name: attempt(() => readlinkSync(`/proc/${pid}/fd/${descriptor}`)) ?? '',
  }));

const portOf = (address = ''): number => Number.parseInt(address.slice(address.indexOf(':') + 1), 16);

/** The processes must be in the network of the first. */
export function tcpSocketsOf(pids: readonly number[]): readonly TcpSocket[] {
  const lines = ['tcp', 'tcp6'].flatMap((table) => procFile(`${pids[0]}/net/${table}`).split('\n'));
  const rows = lines.map((line) => line.trim().split(/ +/));
  const rowsByName = new Map(rows.map((columns) => [`socket:[${columns[INODE]}]`, columns]));
  return pids.flatMap((pid) =>
    openFilesOf(pid).flatMap(({ name }) => {
      const columns = rowsByName.get(name);
      if (columns === undefined) return [];
      const [localPort, remotePort] = [portOf(columns[LOCAL_ADDRESS]), portOf(columns[REMOTE_ADDRESS])];
      return { pid, state: STATES[columns[STATE] ?? ''], localPort, remotePort };
    }),
  );
}

/** Counts the processes that have a TCP socket, among this process and its descendants. A shell or a wrapper such as npm has none. */
export const countWithSockets = (pid: number): number =>
  new Set(tcpSocketsOf(withDescendants(pid)).map((socket) => socket.pid)).size;
