/** The suite for logs on a built-in one. */

import { targetNamed } from '../../../../../conformance/harness/runner/named-target.ts';
import { runSuite } from '../../../../../conformance/harness/runner/suite.ts';
import { LOG } from '../../../../../extras/production/conformance/log/role.ts';
import type { ConformanceResult } from '../../../../../properties/results/result.ts';

export async function suiteOn(name: string, only?: readonly string[]): Promise<ConformanceResult> {
  const target = await targetNamed(LOG, `builtin:${name}`);
  if (!target.ok) throw new Error(target.problems.map(({ reason }) => reason).join());
  let folders = 0;
  return runSuite(LOG, {
    target: target.value,
    version: 'test',
    responseTimeoutMs: 10_000,
    level: 'SHOULD',
    jobs: 4,
    dataDir: () => `memory-${++folders}`,
    ...(only === undefined ? {} : { only }),
  });
}
