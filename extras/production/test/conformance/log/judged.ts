/** The suite of decision logs against a target, as the command runs it. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { HttpCommands } from '../../../../../conformance/harness/process/targets/http.ts';
import { runCheckup } from '../../../../../conformance/harness/runner/doctor.ts';
import { targetNamed } from '../../../../../conformance/harness/runner/named-target.ts';
import { runSuite } from '../../../../../conformance/harness/runner/suite.ts';
import { LOG } from '../../../../../extras/production/conformance/log/role.ts';
import type { ConformanceResult } from '../../../../../properties/results/result.ts';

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
      responseTimeoutMs: 20_000,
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

/** What `doctor` sees, by step; a step that is not right begins with `BAD`. */
export async function examined(url: string): Promise<Readonly<Record<string, string>>> {
  const target = await targetNamed(LOG, url);
  if (!target.ok) throw new Error(target.problems.map(({ reason }) => reason).join());
  const options = { target: target.value, version: 'test', responseTimeoutMs: 20_000, dataDir: tmpdir() };
  try {
    const { steps } = await runCheckup(LOG.checkup(options), options);
    return Object.fromEntries(steps.map(({ step, ok, saw }) => [step, ok ? saw : `BAD ${saw}`]));
  } finally {
    await target.value.end?.();
  }
}

/** The steps of `doctor` that are not right. A server that has just been started may need a moment. */
export async function wrongAt(url: string): Promise<readonly string[]> {
  let steps = await examined(url);
  while (/starting up|not yet accepting|LOADING/.test(steps.start ?? '')) steps = await examined(url);
  return Object.entries(steps).flatMap(([step, saw]) => (saw.startsWith('BAD') ? [`${step}:${saw.slice(3)}`] : []));
}

export const judgedIn = ({ cases }: ConformanceResult): readonly string[] =>
  cases.filter(({ verdict }) => verdict.verdict === 'passed' || verdict.verdict === 'failed').map(({ id }) => id);

/** The clauses that a log breaks if it forgets a decision. */
export const FORGETS = 'CEF-THM-A1 CEF-THM-A2 CEF-THM-A3 CONTRACT-DURABLE';
