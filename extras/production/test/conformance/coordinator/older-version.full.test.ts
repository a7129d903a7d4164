/** A coordinator that names version 0.1 is judged by the newest contract. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { mutator } from '../../../../../conformance/harness/mutant.ts';
import { type CreateTarget, inProcessTarget } from '../../../../../conformance/harness/process/targets/in-process.ts';
import { runSuite } from '../../../../../conformance/harness/runner/suite.ts';
import { MUTANTS } from '../../../../../extras/production/conformance/coordinator/mutants.ts';
import { referenceCoordinator } from '../../../../../extras/production/conformance/coordinator/reference/adapter.ts';
import { COORDINATOR } from '../../../../../extras/production/conformance/coordinator/role.ts';

async function asVersionOne(name: keyof typeof MUTANTS, id: string) {
  const create: CreateTarget = async (host) => {
    const coordinator = await referenceCoordinator(mutator(MUTANTS, [name]))(host);
    const older = (method: string) => (method === 'initialize' ? { protocolVersion: '0.1' } : {});
    return { handle: async (method, params) => ({ ...(await coordinator.handle(method, params)), ...older(method) }) };
  };
  const scratch = mkdtempSync(join(tmpdir(), 'finality-coordinator-'));
  onTestFinished(() => rmSync(scratch, { recursive: true }));
  const dataDir = () => mkdtempSync(join(scratch, 'data-'));
  const settings = {
    target: inProcessTarget('builtin:older', create),
    version: 'test',
    responseTimeoutMs: 30_000,
    dataDir,
  };
  return (await runSuite(COORDINATOR, { ...settings, level: 'MUST', only: [id] })).cases[0];
}

test.each([
  ['optionalOnce', 'optional-children-are-told'],
  ['doneBeforeOptional', 'optional-children-are-told'],
  ['prunesAfterAWeek', 'receipts-are-kept'],
  ['resumesOnePage', 'many-are-open'],
] as const)('%s fails %s, also if it names version 0.1', async (name, id) => {
  expect(await asVersionOne(name, id)).toMatchObject({ verdict: { verdict: 'failed' } });
});
