/**
 * Decides for the fence in JavaScript whether the server at an address belongs to the test, and so may be reached while the fence is raised. It does if the
 * journal lists it, or if it listens in the harness or in a descendant of the harness. `io/power/supervisor/fence-servers.c` has the same rules, so change both
 * together.
 */
import { type Address, remoteHostOf } from '../../io/address.ts';
import { fieldsOf } from '../../io/fields.ts';
import { localServers, socketsOf } from '../../io/launch/sockets.ts';
import { withDescendants } from '../../io/launch/tree.ts';
import { processReport } from '../../io/real-process.ts';
import type { FenceJournal } from './journal.ts';
import { belongsToTest, exists, realPathOf } from './own-files.ts';

export type AddressOwner = 'nobody' | 'of the test' | 'outside';

/** The ports of DNS, syslog and DNS over TLS, and the sockets of the system's log and of its services that look up names and users. */
export const SYSTEM_SERVERS: readonly string[] = [
  ...['* 53', '* 514', '* 853'],
  ...['/dev/log', '/run/systemd/journal', '/run/systemd/resolve', '/run/systemd/userdb'],
  ...['/run/nscd', '/run/nslcd', '/run/avahi-daemon', '/var/lib/sss'],
];

/** An abstract name of Linux begins with a zero byte, for which /proc shows an @. */
const socketPath = (path: string): string => (/^[\0@]/.test(path) ? `@${path.slice(1)}` : realPathOf(path, true));

const plainHost = (host: string): string => host.replace(/^::ffff:(?=\d+\.)/, '');

/** Returns the form in which the journal names a server: the path of a socket, or a host and a port such as `localhost 5432`. */
export function serverEntry(address: Address): string {
  if ('path' in address) return socketPath(address.path);
  return `${remoteHostOf({ ...address, host: plainHost(address.host) }) ?? 'localhost'} ${address.port}`;
}

/** The ports and paths at which this process listens. A socket that listens has no peer. */
function listenersOfThisProcess(): readonly unknown[] {
  return processReport().libuv.flatMap((handle) => {
    const { localEndpoint, remoteEndpoint } = fieldsOf(handle);
    if (!localEndpoint || remoteEndpoint) return [];
    return typeof localEndpoint === 'string' ? socketPath(localEndpoint) : fieldsOf(localEndpoint).port;
  });
}

/** Without /proc, only the servers of this process can be found, and any other address may have one. */
function localListenerAt(journal: FenceJournal, at: number | string): AddressOwner {
  const servers = localServers();
  if (servers.length === 0) return listenersOfThisProcess().includes(at) ? 'of the test' : 'outside';
  const there = servers.filter((each) => (typeof each.at === 'string' ? socketPath(each.at) : each.at) === at);
  if (there.length === 0) return typeof at === 'string' && exists(at) ? 'outside' : 'nobody';
  const processes = [process.pid, ...journal.all('harness').map(Number)];
  const sockets = new Set([...new Set(processes.flatMap(withDescendants))].flatMap(socketsOf));
  return there.some(({ socket }) => socket !== undefined && sockets.has(socket)) ? 'of the test' : 'outside';
}

export function ownerOfAddress(journal: FenceJournal, address: Address): AddressOwner {
  const entry = serverEntry(address);
  if ('path' in address) {
    if (belongsToTest(journal, entry) || journal.hasPathOrAncestor('server', entry)) return 'of the test';
    return entry.startsWith('@') || exists(entry) ? localListenerAt(journal, entry) : 'nobody';
  }
  if ([entry, `* ${address.port}`, '* *'].some((each) => journal.has('server', each))) return 'of the test';
  const listener = entry.startsWith('localhost ') ? localListenerAt(journal, address.port) : 'outside';
  if (listener === 'of the test') journal.add('server', entry);
  return listener;
}
