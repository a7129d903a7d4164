/** Runs of each kind that a page must be able to show, as records. They are made anew, so they have what records have today. */

import {
  type CreateTarget,
  inProcessTarget,
  Refusal,
} from '../../../conformance/harness/process/targets/in-process.ts';
import { runSuite } from '../../../conformance/harness/runner/suite.ts';
import { referenceSink } from '../../../conformance/sink/builtin.ts';
import { SINK } from '../../../conformance/sink/role.ts';
import { TraceCheck } from '../../../extras/incidents/trace-checker/trace-check.ts';
import type { ConformanceResult } from '../../../properties/results/result.ts';
import { type RunRecord, runLines } from '../../../reports/run/index.ts';
import { inThisThread } from '../../../runs/workers/jobs.ts';
import { MAIN_SCENARIOS } from '../../../sims/composite/built-in-scenarios.ts';
import { searchCampaign } from '../../../sims/run/campaign/search-campaign.ts';
import { HOSTILE_NAMES } from '../../../test/html/hostile-names.ts';
import { longTrace } from '../../../test/html/long-trace.ts';
import { record } from '../../../test/reports/record.ts';
import { strictAct } from '../../../test/sims/act-fixture.ts';
import { composite } from '../../../test/sims/fixture.ts';

/** What stands in the file of a record, as `finality report FILE` reads it. */
export const fileOfRecord = (run: RunRecord): string => `${runLines(run).join('\n')}\n`;

/** Everything holds. */
export const passingRun = (): Promise<RunRecord> => campaign('reference', 8_000, 1);

/** A service that comes too late with its ABORT takes that for a COMMIT, which breaks many properties. */
export const failingRun = (): Promise<RunRecord> => campaign('reference+M-20', 500, 1);

/** Nothing fails, but too little was tried for a verdict. */
export const inconclusiveRun = (): Promise<RunRecord> => campaign('reference', 50, 1_000);

async function campaign(draft: string, runs: number, minimum: number): Promise<RunRecord> {
  const plan = { act: strictAct(), scenarios: MAIN_SCENARIOS, seed: '1' };
  const { result } = await searchCampaign(inThisThread(), composite(draft), plan, runs, minimum);
  return record({ kind: 'campaign', result });
}

/** A recorded trace of 10,000 lines. The last one breaks Theorem 1. */
export function longTraceRun(): RunRecord {
  const check = new TraceCheck();
  const written = check.write(new TextEncoder().encode(`${longTrace().join('\n')}\n`));
  const result = written.ok ? check.end('long.trace.ndjson') : written;
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return record({ kind: 'trace', result: result.value });
}

/** A sink that fails, and that would take over the page with whatever it can name. */
export async function hostileSinkRun(): Promise<RunRecord> {
  let folders = 0;
  const result: ConformanceResult = await runSuite(SINK, {
    target: inProcessTarget(HOSTILE_NAMES.attribute, hostileSink),
    version: 'test',
    responseTimeoutMs: 5_000,
    level: 'MUST',
    only: ['timer-log-empty', 'cas-lost-to-abort', 'one-member-changed', 'hold-then-empty'],
    dataDir: () => `memory-${++folders}`,
  });
  return record({ kind: 'conformance', result });
}

/** Reasons are told in sentences and in diagrams. */
const REASON = `${HOSTILE_NAMES.image}${HOSTILE_NAMES.rightToLeft}${HOSTILE_NAMES.control}`;

const hostileSink: CreateTarget = async (host) => {
  const sink = await referenceSink('takesALostCasForCommit')(host);
  return {
    async handle(method, params) {
      if (method === 'sink.revoke') throw new Refusal({ code: -32603, message: HOSTILE_NAMES.image });
      const answer = await sink.handle(method, params);
      if (method === 'initialize')
        return {
          ...answer,
          sink: { name: HOSTILE_NAMES.script, version: HOSTILE_NAMES.image, vendor: HOSTILE_NAMES.control },
          capabilities: { ...Object(Object(answer).capabilities), [HOSTILE_NAMES.rightToLeft]: true },
        };
      return 'reasonCode' in answer ? { ...answer, reasonCode: REASON } : answer;
    },
    close: () => sink.close?.(),
  };
};
