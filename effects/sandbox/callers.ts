/** Which process is at the other end of a connection to the harness. Only Linux tells, by /proc. */
import { readdirSync, readlinkSync } from 'node:fs';
import { attempt, procFile } from '../../io/launch/tree.ts';
import type { WorkerName } from '../history/events.ts';

export const CAN_TELL_CALLERS: boolean = process.platform === 'linux';

/** A call or a statement of the program that has reached the harness, and has not been let through yet. */
export interface Arrival {
  /** As the ids of fault points have it. */
  readonly place: string;
  /** As a report has it. */
  readonly label: string;
  readonly isWrite: boolean;
  readonly worker: WorkerName | undefined;
  /** Whether its caller has closed the connection. */
  isGone(): boolean;
}

/** The columns of /proc/net/tcp. */
const LOCAL_ADDRESS = 1;
const REMOTE_ADDRESS = 2;
const INODE = 9;

const portIn = (address = ''): number => Number.parseInt(address.slice(address.indexOf(':') + 1), 16);

/** Whether one of the processes has the TCP connection from the first port to the second. All must be in one network. */
export function hasConnection(pids: readonly number[], fromPort: number, toPort: number): boolean {
  const openFiles = new Set(pids.flatMap(openFilesOf));
  const connections = ['tcp', 'tcp6'].flatMap((table) => procFile(`${pids[0]}/net/${table}`).split('\n'));
  return connections.some((line) => {
    const columns = line.trim().split(/ +/);
    const hasPorts = portIn(columns[LOCAL_ADDRESS]) === fromPort && portIn(columns[REMOTE_ADDRESS]) === toPort;
    return hasPorts && openFiles.has(`socket:[${columns[INODE]}]`);
  });
}

function openFilesOf(pid: number): readonly string[] {
  const descriptors = attempt(() => readdirSync(`/proc/${pid}/fd`)) ?? [];
  return descriptors.flatMap((descriptor) => attempt(() => readlinkSync(`/proc/${pid}/fd/${descriptor}`)) ?? []);
}
