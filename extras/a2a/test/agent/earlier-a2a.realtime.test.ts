/** An agent that speaks only A2A 0.3, through the compatible mode of the official SDK, is tested like any other. */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { targetNamed } from '../../../../conformance/harness/runner/named-target.ts';
import { runSuite } from '../../../../conformance/harness/runner/suite.ts';
import { AGENT } from '../../../../extras/a2a/agent/role.ts';
import { freePort } from '../../../../test/free-port.ts';
import { bundled, folder, remove } from '../examples/agent-process.ts';

afterAll(remove);

test('the reference agent keeps every clause over A2A 0.3 too', async () => {
  const port = await freePort();
  const program = `exec node ${bundled('agent')} --a2a 0.3 --port ${port} --ms-per-order 300`;
  const target = await targetNamed(AGENT, `http://127.0.0.1:${port}`, {
    start: `${program} --db "$FINALITY_DATA_DIR/agent.db"`,
    order: Array.from({ length: 20 }, (_, index) => `${index + 1}00 screws`).join('\n'),
  });
  if (!target.ok) throw new Error(target.problems[0]?.reason);
  const only = ['card', 'asked-too-early', 'question-about-an-unknown-task', 'question-without-the-header'];
  const { cases } = await runSuite(AGENT, {
    target: target.value,
    version: 'test',
    responseTimeoutMs: 30_000,
    jobs: 4,
    level: 'MUST',
    dataDir: () => mkdtempSync(join(folder, 'data-')),
    only,
  });
  await target.value.end?.();
  expect(cases.map(({ id, verdict, failed }) => [id, verdict.verdict, failed])).toEqual(
    only.map((id) => [id, 'passed', []]),
  );
});
