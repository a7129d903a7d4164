/** A coordinator of version 0.1 is only warned of what 0.2 demands. */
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
import { isLeftOut } from '../../../../conformance/left-out.ts';
import { PROGRAMS, played } from '../../../../conformance/programs.ts';

const FAULTS = PROGRAMS.filter(({ role, right }) => role === 'coordinator' && !right);
const OPTIONAL = 'repeat the commit of an optional child after an error or a kill';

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
  ['optionalOnce', 'optional-children-are-told', OPTIONAL],
  ['doneBeforeOptional', 'optional-children-are-told', OPTIONAL],
  ['prunesAfterAWeek', 'receipts-are-kept', 'keep a receipt for 30 days'],
  ['resumesOnePage', 'many-are-open', 'go on with 130 open composites'],
] as const)('at version 0.1 %s passes %s with a warning', async (name, id, demand) => {
  expect(await asVersionOne(name, id)).toMatchObject({
    verdict: { verdict: 'passed' },
    warning: `it does not ${demand}, which version 0.2 of the contract demands`,
  });
});

test.each(FAULTS.filter(({ batch, name }) => isLeftOut(batch, name)))(
  '$batch: $name gets a warning',
  async (program) => {
    const { result } = await played(program, { cases: ['optional-children-are-told'] });
    expect(result.cases).toMatchObject([{ warning: expect.stringContaining(OPTIONAL) }]);
  },
);
