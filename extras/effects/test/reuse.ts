/** A file is searched twice: with a process for each schedule, and with one that serves many. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { OlderFile } from '../../../conformance/harness/effects-file/migration/older-schema.ts';
import type { FaultName } from '../../../conformance/harness/search/faults.ts';
import type { EffectsOptions } from '../../../extras/effects/library/test-effects.ts';
import { HEAD, only, PROGRAMS, type Tester, unfenced } from './tested.ts';

export const kiosk = (STYLE: string, ...faults: FaultName[]) => ({
  ...HEAD,
  version: 2,
  cwd: PROGRAMS,
  env: { STYLE },
  serve: { run: 'node kiosk.mjs', port: 'env:PORT' },
  services: { bank: { env: 'BANK_URL', key: 'header:Idempotency-Key', routes: { 'GET /rates': {} } } },
  effects: { charge: { at: 'bank', do: 'POST /charges' } },
  actions: { pay: { call: 'POST /pay', body: { order: '{order}' } } },
  limits: { settleMs: 20, slowMs: 50 },
  ...(faults.length > 0 && only(...faults)),
});

export async function bothWays({ tested, folder }: Tester, file: object, options: EffectsOptions = { jobs: 1 }) {
  const { serve, env } = file as OlderFile;
  const searched = async (fresh: boolean) => {
    const STARTS = join(folder, 'starts');
    writeFileSync(STARTS, '');
    const { exitCode, result, text } = await tested(
      unfenced({ ...file, serve: { ...serve, fresh }, env: { ...env, STARTS } }),
      options,
    );
    const findings = result.cases.flatMap(({ id, finding }) => (finding ? [`${id}: ${finding.faults}`] : []));
    const starts = readFileSync(STARTS, 'utf8').split('\n').length - 1;
    return { seen: { exitCode, findings, levels: result.search?.levels }, starts, text };
  };
  return { fresh: await searched(true), reused: await searched(false) };
}
