import { expect, test } from 'vitest';
import { inProcessTarget, type TargetHost } from '../../../conformance/harness/process/targets/in-process.ts';
import { runSuite } from '../../../conformance/harness/runner/suite.ts';
import type { Row } from '../../../conformance/kit/sink/options.ts';
import { referenceSink } from '../../../conformance/sink/builtin.ts';
import { SINK } from '../../../conformance/sink/role.ts';

/** The values of one table in what was written. */
const tableIn = (rows: readonly Row[], table: string): { readonly state: string; readonly reservationId: string }[] =>
  rows.filter(({ key }) => JSON.parse(key)[0] === table).map(({ value }) => JSON.parse(String(value)));

/** Reads each write as a start after a kill right behind it would. */
function watched(host: TargetHost, confirmed: Set<string>, lost: Set<string>): TargetHost {
  class Disk extends Map<string, unknown> {
    override set(key: string, value: unknown): this {
      const [entries, owed] = [tableIn(value as Row[], 'entries'), tableIn(value as Row[], 'owed')];
      const isOwed = new Set(owed.map(({ reservationId }) => reservationId));
      for (const { state, reservationId } of entries)
        if (state === 'RELEASED' && !isOwed.has(reservationId) && !confirmed.has(reservationId))
          lost.add(reservationId);
      host.disk.set(key, value);
      return super.set(key, value);
    }
  }
  const disk = new Disk();
  for (const [key, value] of host.disk) Map.prototype.set.call(disk, key, value);
  return {
    dataDir: host.dataDir,
    disk,
    notify: (method, params) => host.notify(method, params),
    call: async (method, params) => {
      const answer = (await host.call(method, params)) as { readonly accepted?: boolean };
      if (method === 'world.release' && answer.accepted === true)
        confirmed.add((params as { readonly reservationId: string }).reservationId);
      return answer;
    },
  };
}

test('killed after any write, the reference sink still owes each release that the provider has not confirmed', async () => {
  const [confirmed, lost] = [new Set<string>(), new Set<string>()];
  const create = referenceSink();
  let folders = 0;
  await runSuite(SINK, {
    target: inProcessTarget('watched', (host) => create(watched(host, confirmed, lost))),
    version: 'test',
    responseTimeoutMs: 20_000,
    jobs: 4,
    level: 'MUST',
    only: ['abort-releases', 'crash-while-it-releases', 'crash-at-world-release-call', 'cas-lost-to-abort'],
    dataDir: () => `memory-${++folders}`,
  });
  expect(confirmed.size).toBeGreaterThan(2);
  expect([...lost]).toEqual([]);
});
