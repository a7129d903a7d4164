/** A database server that stands in for a vendor's own. */
import { DatabaseServer } from '../../../../conformance/harness/stores/server.ts';
import { ServerSite } from '../../../../conformance/hooks/stores/server-site.ts';

export function ownServer(kind: 'postgres' | 'mysql') {
  const site = new ServerSite({ hasClock: false });
  const server = new DatabaseServer({ kind }, site.folder);
  return { server, end: () => server.close().finally(() => site.end()) };
}
