/** The suite for orchestrators of sagas on one target, in folders of its own. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { HttpCommands } from '../../../conformance/process/targets/http.ts';
import { SAGA } from '../../../conformance/roles/saga/role.ts';
import { targetNamed } from '../../../conformance/runner/named-target.ts';
import { runSuite } from '../../../conformance/runner/suite.ts';
import type { ConformanceResult } from '../../../properties/results/result.ts';

/** Most of the time of a case is waiting. */
const JOBS = 8;

export async function sagaSuiteOn(
  name: string,
  only?: readonly string[],
  jobs = JOBS,
  commands: HttpCommands = {},
): Promise<ConformanceResult> {
  const target = await targetNamed(SAGA, name, commands);
  if (!target.ok) throw new Error(target.problems[0]?.reason);
  const scratch = mkdtempSync(join(tmpdir(), 'finality-saga-'));
  try {
    return await runSuite(SAGA, {
      target: target.value,
      version: 'test',
      patienceMs: 30_000,
      jobs,
      level: 'MUST',
      ...(only === undefined ? {} : { only }),
      dataDir: () => mkdtempSync(join(scratch, 'data-')),
    });
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}
