/** The suite of decision logs against a target, as the command runs it. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { HttpCommands } from '../../../conformance/process/targets/http.ts';
import { LOG } from '../../../conformance/roles/log/role.ts';
import { targetNamed } from '../../../conformance/runner/named-target.ts';
import { runSuite } from '../../../conformance/runner/suite.ts';
import type { ConformanceResult } from '../../../properties/results/result.ts';

export async function judged(
  { url, ...commands }: HttpCommands & { readonly url: string },
  only?: readonly string[],
  signal?: AbortSignal,
): Promise<ConformanceResult> {
  const target = await targetNamed(LOG, url, commands);
  if (!target.ok) throw new Error(target.problems.map(({ reason }) => reason).join());
  const scratch = mkdtempSync(join(tmpdir(), 'finality-log-run-'));
  try {
    return await runSuite(LOG, {
      target: target.value,
      version: 'test',
      patienceMs: 20_000,
      level: 'SHOULD',
      nonce: 'test',
      dataDir: () => mkdtempSync(join(scratch, 'data-')),
      ...(only === undefined ? {} : { only }),
      ...(signal === undefined ? {} : { signal }),
    });
  } finally {
    await target.value.end?.();
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** Every case that did not pass, with the clauses that it saw broken. */
export const broken = ({ cases }: ConformanceResult) =>
  cases.flatMap(({ id, verdict, failed }) => {
    if (verdict.verdict === 'could not run') return [`${id}: ${verdict.why}`];
    return verdict.verdict === 'failed'
      ? [`${id}: ${[...new Set(failed.map(({ clause }) => clause))].sort().join(' ')}`]
      : [];
  });
