/** Two built sidecars in a whole system, with the coordinator and a log server. */
import { writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { runConformance } from '../../../../runs/library/conformance.ts';
import { seedOr, sizeOf } from '../../../../test/search.ts';
import { Servers } from '../conformance/log/servers.ts';
import { program, SIDECAR } from './sidecars.ts';

const LONG = { timeout: 1_800_000 };
const RUNS = sizeOf({ sample: 20, whole: 200 });

test(`a system of two sidecars, one on each journal, holds under ${RUNS} schedules`, LONG, async () => {
  const servers = new Servers();
  onTestFinished(() => servers.end());
  const postgres = (await servers.running(await servers.postgres())).url.replace(/^postgres:/, '');
  const hooks = program('ledger-hooks.mjs');
  const table = 'system_$(echo "$FINALITY_DATA_DIR" | cksum | tr " " _)';
  const sink = (name: string, options: string) => ({
    run: `${SIDECAR} module:${hooks} --sink-id ${name} --port {port} --under-test system --retry 200 ${options}`,
    probe: `${process.execPath} ${hooks} probe`,
    act: { cents: 1250, reference: '{id}' },
    altered: { cents: 1 },
  });
  const system = {
    format: 'composite-finality/system',
    version: 1,
    coordinator: {
      run: 'builtin:coordinator --port {port} --log {log.url} --sink bank={world.url} --sink hotel={world.url}',
    },
    log: { run: 'builtin:log-server --port {port} --store sqlite:{data}/decisions.db' },
    sinks: { bank: sink('bank', ''), hotel: sink('hotel', `--journal ${postgres}?table=${table}`) },
    parallel: true,
  };
  const file = servers.folderFor('sidecars.system.json');
  writeFileSync(file, JSON.stringify(system));
  const { ok, result, text } = await runConformance('system', file, { runs: RUNS, seed: String(seedOr(1)), jobs: 3 });
  expect([ok, result.random?.runs], text).toEqual([true, RUNS]);
});
