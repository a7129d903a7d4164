/**
 * Finds the connections that a native addon has made, such as those of a database client in C. The fence in JavaScript cannot block them, so `addons.ts` asks
 * whether one leads outside the test. A socket counts as an addon's if Node's diagnostic report has no handle for it.
 */
import { addressText } from '../../../io/address.ts';
import { fieldsOf } from '../../../io/fields.ts';
import { ownConnections } from '../../../io/launch/sockets.ts';
import { processReport } from '../../../io/real-process.ts';
import { ownerOfAddress } from '../own-servers.ts';
import type { FenceGuard, OpenDescriptor } from './guard.ts';

const UNKNOWN_SERVER = 'a server that the test cannot name';

/** Returns the descriptors of Node's own handles. A handle of the type `poll` is left out, since Node watches an addon's socket through such a handle. */
function descriptorsOfNode(): readonly unknown[] {
  const report = processReport();
  const handles = [report, ...report.workers].flatMap(({ libuv }) => libuv.map(fieldsOf));
  return handles.filter(({ type }) => type !== 'poll').map(({ fd }) => fd);
}

/** Names a server outside the test to which an addon is connected, or may be. */
export function serverOfAddon(
  { journal, harmlessSockets }: FenceGuard,
  open: readonly OpenDescriptor[],
): string | undefined {
  const sockets = open.flatMap(({ descriptor, file }) => (file.isSocket() ? { descriptor, inode: file.ino } : []));
  const unseen = sockets.filter(({ inode }) => !harmlessSockets.has(inode));
  if (unseen.length === 0) return undefined;
  const connections = ownConnections();
  /** A runtime such as Tokio wakes itself through a pair of sockets, whose inodes follow each other. */
  const isOfPair = (inode: number): boolean => sockets.some((other) => Math.abs(other.inode - inode) === 1);
  let ofNode: readonly unknown[] | undefined;
  for (const { descriptor, inode } of unseen) {
    const peer = connections === undefined ? 'unknown' : connections.get(inode);
    const staysInTest =
      typeof peer === 'object' ? ownerOfAddress(journal, peer) !== 'outside' : peer && isOfPair(inode);
    if (!staysInTest) ofNode ??= descriptorsOfNode();
    if (staysInTest || ofNode?.includes(descriptor)) {
      /** macOS gives no inode to a socket of TCP. */
      if (inode !== 0) harmlessSockets.add(inode);
    } else if (peer !== undefined)
      return typeof peer === 'object' ? `the server at ${addressText(peer)}` : UNKNOWN_SERVER;
  }
  return undefined;
}
