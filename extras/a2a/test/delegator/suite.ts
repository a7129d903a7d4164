/** The suite for delegators on a named target, or on mutants of the reference in this process. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mutator } from '../../../../conformance/harness/mutant.ts';
import { inProcessTarget } from '../../../../conformance/harness/process/targets/in-process.ts';
import type { TargetBase } from '../../../../conformance/harness/process/targets/target.ts';
import { targetNamed } from '../../../../conformance/harness/runner/named-target.ts';
import { runSuite, type SuiteOptions } from '../../../../conformance/harness/runner/suite.ts';
import { Adapter } from '../../../../examples/a2a/delegator/adapter.ts';
import { DELEGATOR } from '../../../../extras/a2a/delegator/role.ts';
import type { ConformanceResult } from '../../../../properties/results/result.ts';
import { withCheck } from '../one-judge.ts';
import { type DelegatorMutant, MUTANTS } from './mutants.ts';

type Named = string | readonly DelegatorMutant[];

async function targetOf(named: Named): Promise<TargetBase> {
  if (typeof named !== 'string') {
    const mutate = mutator<Adapter, DelegatorMutant>(MUTANTS, named);
    return inProcessTarget(named.join('+'), () => mutate(new Adapter()), true);
  }
  const target = await targetNamed(DELEGATOR, named);
  if (!target.ok) throw new Error(target.problems[0]?.reason);
  return target.value;
}

export async function suiteOn(
  named: Named,
  only?: readonly string[],
  options: Partial<SuiteOptions> = {},
): Promise<ConformanceResult> {
  /** In memory if that is possible: a record is flushed to the disk many times in each case. */
  const data = mkdtempSync(join(existsSync('/dev/shm') ? '/dev/shm' : tmpdir(), 'delegators-'));
  try {
    return await runSuite(withCheck(DELEGATOR), {
      target: await targetOf(named),
      version: 'test',
      responseTimeoutMs: 30_000,
      jobs: 6,
      level: 'MUST',
      dataDir: () => mkdtempSync(join(data, 'case-')),
      ...(only === undefined ? {} : { only }),
      ...options,
    });
  } finally {
    rmSync(data, { recursive: true, force: true });
  }
}
