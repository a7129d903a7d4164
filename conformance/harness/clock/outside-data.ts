/**
 * Finds data that a program uses and that does not belong to the test. A skip of weeks would run the program's retention jobs on such data.
 * For example, hooks keep their holds in the test's folder, and are also connected to the developer's own database.
 *
 * Only what is open at this moment can be seen, so finding nothing is no proof.
 */
import { constants, statSync } from 'node:fs';
import { type Address, addressText } from '../../io/address.ts';
import { openFilesOf, tcpSocketsOf } from '../../io/launch/sockets.ts';
import { attempt, procFile, withDescendants } from '../../io/launch/tree.ts';
import type { Followers } from './followers.ts';

export interface DataUser {
  /** The processes of the program, if it has any. */
  readonly followers: Followers | undefined;
  /** The folder of the test. */
  readonly folder: string;
  /** The servers that the test has given to the program. */
  readonly givenUrls?: readonly string[];
  /** Further addresses that the program was seen to connect to. */
  readonly contacts?: readonly Address[];
}

/** A server belongs to the test if it was given to the program, or runs in a process of the test. */
function serversOutside(pids: readonly number[], { givenUrls = [], contacts = [] }: DataUser): readonly string[] {
  const sockets = tcpSocketsOf([...new Set([...withDescendants(process.pid), ...pids])]);
  const portsOfTest = new Set([
    ...sockets.filter(({ state }) => state === 'listening').map(({ localPort }) => localPort),
    ...givenUrls.filter((url) => URL.canParse(url)).map((url) => Number(new URL(url).port)),
  ]);
  const connections = sockets.filter(({ pid, state }) => state === 'connected' && pids.includes(pid));
  const outgoing = connections.filter(({ localPort }) => !portsOfTest.has(localPort));
  return [
    ...contacts.filter((address) => !('port' in address && portsOfTest.has(address.port))).map(addressText),
    ...outgoing.filter(({ remotePort }) => !portsOfTest.has(remotePort)).map(({ remotePort }) => `port ${remotePort}`),
  ];
}

/** A database opens its file for reading and writing, whereas a log is only appended to. A file that this run has made has no old data. */
function isOldDatabase(pid: number, descriptor: string): boolean {
  const [, octalFlags = '0'] = /^flags:\s*(\d+)/m.exec(procFile(`${pid}/fdinfo/${descriptor}`)) ?? [];
  const isUpdated = (Number.parseInt(octalFlags, 8) & (constants.O_RDWR | constants.O_APPEND)) === constants.O_RDWR;
  const file = isUpdated ? attempt(() => statSync(`/proc/${pid}/fd/${descriptor}`)) : undefined;
  return file?.isFile() === true && file.nlink > 0 && file.birthtimeMs < performance.timeOrigin;
}

const filesOutside = (pid: number, folder: string): readonly string[] =>
  openFilesOf(pid)
    .filter(({ descriptor, name }) => !name.startsWith(`${folder}/`) && isOldDatabase(pid, descriptor))
    .map(({ name }) => name);

/** Returns words such as "the server at port 5432", or undefined if no such data is seen. */
export function dataOutsideTest(user: DataUser): string | undefined {
  const pids = user.followers?.programIds ?? [];
  const [server] = serversOutside(pids, user);
  if (server !== undefined) return `the server at ${server}`;
  const [file] = pids.flatMap((pid) => filesOutside(pid, user.folder));
  return file && `the file ${file}`;
}
