/** Simulated schedules of TwoPhase in a processor second: the open engine, and Quint's TypeScript backend with as many steps. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { twoPhase } from '../../examples/systems/two-phase.ts';
import { GENERIC_SCENARIOS } from '../../sims/generic/scenario.ts';
import { Campaign } from '../../sims/run/campaign/campaign.ts';
import { systemOf } from '../../test/sims/generic/fixture.ts';
import { secondsOfTimes } from '../../test/sims/model-checker/models/spin.ts';

const QUINT = '@informalsystems/quint@0.35.0';
const RUNS = { ours: 300_000, quint: 20_000 };

function processorSecondsOf(folder: string, command: string): number {
  const { status, stdout, stderr } = spawnSync('sh', ['-c', `${command} && times`], { cwd: folder, encoding: 'utf8' });
  if (status !== 0) throw new Error(`${command} ends with ${status}:\n${stdout}${stderr}`);
  return secondsOfTimes(stdout);
}

/** Ours includes filling the tables. Of Quint's time, that of a run with one schedule is taken off. */
export function besideQuint(): object {
  const used = process.cpuUsage();
  const campaign = new Campaign(systemOf(twoPhase(3)), { act: {}, scenarios: GENERIC_SCENARIOS, seed: '1' });
  const steps = Math.round(campaign.block(0, RUNS.ours, true).events / RUNS.ours);
  const { user, system } = process.cpuUsage(used);
  const ours = RUNS.ours / ((user + system) / 1e6);
  const folder = mkdtempSync(join(tmpdir(), 'finality-quint-'));
  try {
    processorSecondsOf(folder, `npm install --prefix . ${QUINT}`);
    const file = fileURLToPath(new URL('two-phase.qnt', import.meta.url));
    const run = (samples: number): number =>
      processorSecondsOf(
        folder,
        `node_modules/.bin/quint run '${file}' --backend typescript --invariant agree --max-steps ${steps} --max-samples ${samples} --seed 1`,
      );
    const quint = (RUNS.quint - 1) / (run(RUNS.quint) - run(1));
    return { steps, ours: Math.round(ours), quint: Math.round(quint), ratio: Number((ours / quint).toPrecision(3)) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
