import { expect, onTestFinished, test, vi } from 'vitest';
import { DatabaseServer } from '../../../../conformance/harness/stores/server.ts';
import { ServerSite } from '../../../../conformance/hooks/stores/server-site.ts';

test('queries that overlap on one connection get their own results, and print no warning', async () => {
  const site = new ServerSite({ hasClock: false });
  const server = new DatabaseServer({ kind: 'postgres' }, site.folder);
  onTestFinished(() => server.close().then(() => site.end()));
  const link = await server.engine.connect(await server.account(), undefined);
  const emitWarning = vi.spyOn(process, 'emitWarning');
  const queries = ['select 1 as n', 'select 1 / 0', 'select 3 as n', 'select 4 as n'];
  const results = await Promise.all(queries.map((sql) => link.rows(sql).catch(() => 'an error')));
  await link.close();
  expect(results).toEqual([[{ n: 1 }], 'an error', [{ n: 3 }], [{ n: 4 }]]);
  expect(emitWarning).not.toHaveBeenCalled();
});
