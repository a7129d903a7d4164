/**
 * Finds data that a program has used and that does not belong to the test. A skip of weeks would run the program's retention jobs on such
 * data. For example, hooks keep their holds in the test's folder, and also write each payment to the developer's own database.
 *
 * Only what the program has used so far can be seen, so finding nothing is no proof.
 */
import { realpathSync, statSync } from 'node:fs';
import { type Address, addressText, remoteHostOf } from '../../io/address.ts';
import { type LocalServer, localServers, socketsOf } from '../../io/launch/sockets.ts';
import { attempt, withDescendants } from '../../io/launch/tree.ts';
import { type Contacts, contactsOn } from './contacts.ts';
import type { Followers } from './followers.ts';

export interface DataUser {
  /** The processes of the program, if it has any. Their contacts must have been watched since their start. */
  readonly followers: Followers | undefined;
  /** The folder of the test. */
  readonly folder: string;
  /** The servers that the test has given to the program. */
  readonly givenUrls?: readonly string[];
  /** Further addresses that the program was seen to connect to. */
  readonly contacts?: readonly Address[];
  /** The program has no data in the folder, so any file that it has written elsewhere may have its books. */
  readonly suspectsAnyFile?: boolean;
}

/** Those of DNS, syslog and DNS over TLS. */
const SYSTEM_PORTS = [53, 514, 853];
/** Those of the log, of the services that look up names and users, and of the desktop. */
const SYSTEM_SOCKETS =
  /^\/dev\/log$|^(\/var)?\/run\/(nscd|nslcd|systemd|dbus|avahi-daemon|samba|user\/\d+\/bus)(\/|$)|^\/var\/lib\/sss\/|^@?\/tmp\/(\.X11-unix\/|dbus-)/;
/** A cloud tells a machine about itself at such an address. */
const LINK_LOCAL = /^169\.254\./;

/** Whether the address is that of a service of the system, which keeps no data of a program. */
export const isSystemService = (address: Address): boolean =>
  'path' in address
    ? SYSTEM_SOCKETS.test(address.path)
    : SYSTEM_PORTS.includes(address.port) || LINK_LOCAL.test(address.host);

const realPathOf = (path: string): string => attempt(() => realpathSync(path)) ?? path;

const isIn = (folder: string, path: string): boolean => realPathOf(path).startsWith(`${realPathOf(folder)}/`);

/** What this run has made has no old data. */
const isOlderThanRun = (path: string): boolean =>
  (attempt(() => statSync(path).birthtimeMs) ?? Infinity) < performance.timeOrigin;

const isAt = (address: Address, { at }: LocalServer): boolean =>
  'path' in address ? typeof at === 'string' && realPathOf(at) === realPathOf(address.path) : at === address.port;

/**
 * A server belongs to the test if it was given to the program, or runs in a process of the test. An address of this machine at which
 * no server is left does not count: the program has tried it in vain, or a process of the test has listened there until its restart.
 */
function serverOutside(addresses: readonly Address[], user: DataUser): Address | undefined {
  if (addresses.length === 0) return undefined;
  const { followers, folder, givenUrls = [] } = user;
  const servers = localServers();
  const socketsOfTest = new Set([...withDescendants(process.pid), ...(followers?.programIds ?? [])].flatMap(socketsOf));
  const givenPorts = givenUrls.filter((url) => URL.canParse(url)).map((url) => Number(new URL(url).port));
  return addresses.find((address) => {
    if (remoteHostOf(address) !== undefined) return true;
    const serversThere = servers.filter((server) => isAt(address, server));
    const isGiven = 'path' in address ? isIn(folder, address.path) : givenPorts.includes(address.port);
    if (isGiven || serversThere.some(({ socket }) => socket !== undefined && socketsOfTest.has(socket))) return false;
    /** The Unix socket of a server in a container is in no table of this machine's network. */
    return serversThere.length > 0 || ('path' in address && isOlderThanRun(address.path));
  });
}

/** A log is only appended to, a lock file is empty, and a cache can be made again. So none of them counts as an old database. */
function fileOutside(files: Contacts['files'], { folder, suspectsAnyFile = false }: DataUser): string | undefined {
  return files.find(({ path, isUpdated }) => {
    if (isIn(folder, path) || /^\/(proc|sys)\/|\/\.cache\//.test(path)) return false;
    const file = attempt(() => statSync(path));
    /** A file that is gone may have been renamed to the file of the books. */
    if (suspectsAnyFile) return file === undefined || file.isFile();
    return isUpdated && file?.isFile() === true && file.size > 0 && isOlderThanRun(path);
  })?.path;
}

/** Returns words such as "the server at 127.0.0.1:5432", or undefined if no such data was seen. */
export function dataOutsideTest(user: DataUser): string | undefined {
  const { followers, contacts = [] } = user;
  const { addresses = [], files = [] } = followers === undefined ? {} : contactsOn(followers.clock);
  const possibleStores = [...contacts, ...addresses].filter((address) => !isSystemService(address));
  const server = serverOutside(possibleStores, user);
  if (server !== undefined) return `the server at ${addressText(server)}`;
  const file = fileOutside(files, user);
  return file && `the file ${file}`;
}
