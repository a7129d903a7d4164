/** The suite against an agent that runs in this process. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CommandedServer } from '../../../../conformance/harness/process/targets/commanded-server.ts';
import { runSuite } from '../../../../conformance/harness/runner/suite.ts';
import { AGENT } from '../../../../extras/a2a/agent/role.ts';
import { serviceTarget } from '../../../../extras/a2a/agent/service-target.ts';
import type { ConformanceResult } from '../../../../properties/results/result.ts';

/** Asks the agent itself for its effects. */
const PROBE = `import { createInterface } from 'node:readline';
for await (const line of createInterface({ input: process.stdin })) {
  const { id, params } = JSON.parse(line);
  const effects = await (await fetch(process.argv[2] + '/effects?task=' + encodeURIComponent(params.taskId))).json();
  process.stdout.write(JSON.stringify({ jsonrpc: '2.0', id, result: { effects, callMs: 150 } }) + '\\n');
}`;

export async function suiteOn(
  url: string,
  {
    responseTimeoutMs = 30_000,
    hasProbe = true,
    only,
  }: { responseTimeoutMs?: number; hasProbe?: boolean; only?: readonly string[] } = {},
): Promise<ConformanceResult> {
  const folder = mkdtempSync(join(tmpdir(), 'finality-agent-'));
  const probe = join(folder, 'probe.mjs');
  writeFileSync(probe, PROBE);
  const look = hasProbe ? { probe: `'${process.execPath}' '${probe}' ${url}` } : {};
  const service = { url, headers: {}, order: 'screws', ...look };
  try {
    return await runSuite(AGENT, {
      target: serviceTarget(url, service, new CommandedServer(null, {}, null)),
      version: 'test',
      responseTimeoutMs,
      jobs: 8,
      level: 'MUST',
      dataDir: () => folder,
      ...(only === undefined ? {} : { only }),
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
