/** The suite for orchestrators of sagas on one target, in folders of its own. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { HttpCommands } from '../../../../conformance/harness/process/targets/http.ts';
import { targetNamed } from '../../../../conformance/harness/runner/named-target.ts';
import { runSuite, type SuiteOptions } from '../../../../conformance/harness/runner/suite.ts';
import { type SavedSchedule, savedSchedules } from '../../../../conformance/harness/search/saved.ts';
import { SAGA } from '../../../../extras/sagas/conformance/role.ts';
import type { ConformanceResult, FoundScheduleResult } from '../../../../properties/results/result.ts';

/** Most of the time of a case is waiting. */
const JOBS = 8;

export async function sagaSuiteOn(
  name: string,
  options: Partial<SuiteOptions> = {},
  commands: HttpCommands = {},
): Promise<ConformanceResult> {
  const target = await targetNamed(SAGA, name, commands);
  if (!target.ok) throw new Error(target.problems[0]?.reason);
  const scratch = mkdtempSync(join(tmpdir(), 'finality-saga-'));
  try {
    return await runSuite(SAGA, {
      target: target.value,
      version: 'test',
      responseTimeoutMs: 30_000,
      jobs: JOBS,
      level: 'MUST',
      dataDir: () => mkdtempSync(join(scratch, 'data-')),
      ...options,
    });
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** The first failure of the default search without the named cases, and its file. It is not shrunk. */
export async function firstFailureOf(
  name: string,
  jobs = 4,
): Promise<(FoundScheduleResult & { readonly saved: SavedSchedule }) | undefined> {
  const found = new AbortController();
  const searching = (_played: number, _of: number | null, failures: number) => {
    if (failures > 0) found.abort('a failure is found');
  };
  const search = { mostFailures: 1 };
  const result = await sagaSuiteOn(name, { only: [], jobs, search, onSearchProgress: searching, signal: found.signal });
  const { random } = result;
  if (random?.stuck && random.found.length === 0) throw new Error(`${name}: ${random.stuck.why}`);
  const [first, file] = [random?.found[0], savedSchedules(result)[0]];
  return first && file && { ...first, saved: file.schedule };
}

/** What blames a target in so many generated schedules; nothing if it holds them all. */
export async function blamesIn(name: string, runs: number, seed: string): Promise<readonly unknown[]> {
  const { random } = await sagaSuiteOn(name, { only: [], jobs: 4, search: { runs, seed, mostFailures: 1 } });
  return [...(random?.found ?? []), ...(random?.stuck === null ? [] : [random?.stuck ?? 'there was no search'])];
}
