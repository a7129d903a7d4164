/** Cause and fix fit the model-written faults, and a coordinator of version 0.1 is only warned of what 0.2 demands. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { mutator } from '../../../conformance/mutant.ts';
import { type CreateTarget, inProcessTarget } from '../../../conformance/process/targets/in-process.ts';
import { MUTANTS } from '../../../conformance/roles/coordinator/mutants.ts';
import { referenceCoordinator } from '../../../conformance/roles/coordinator/reference/adapter.ts';
import { COORDINATOR } from '../../../conformance/roles/coordinator/role.ts';
import { runSuite } from '../../../conformance/runner/suite.ts';
import { COORDINATOR_ADVICE } from '../../../reports/explanation/rules/coordinator.ts';
import { sample } from '../../level.ts';
import { isLeftOut } from '../left-out.ts';
import { CAUGHT_BY, PROGRAMS, played } from '../programs.ts';
import { REASON_OF } from './reasons.ts';

const FAULTS = PROGRAMS.filter(({ role, right }) => role === 'coordinator' && !right);
const CAUGHT = FAULTS.filter(({ batch, name }) => !isLeftOut(batch, name));
const OPTIONAL = 'repeat the commit of an optional child after an error or a kill';

test.each(sample(CAUGHT, 12))('the first screen for $name has the fix for its fault', async (program) => {
  const { text } = await played(program, CAUGHT_BY.of(program) ?? expect.unreachable(program.what));
  const row = COORDINATOR_ADVICE.find(({ codes }) => codes?.[0] === `coordinator/${REASON_OF[program.name]}`);
  const screen = text.split('\n').slice(0, 12).join(' ').replace(/\s+/g, ' ');
  for (const part of (row?.fix ?? expect.unreachable(program.name)).split(/\{\w+\}/)) expect(screen).toContain(part);
});

async function asVersionOne(name: keyof typeof MUTANTS, id: string) {
  const create: CreateTarget = async (host) => {
    const coordinator = await referenceCoordinator(mutator(MUTANTS, [name]))(host);
    const older = (method: string) => (method === 'initialize' ? { protocolVersion: '0.1' } : {});
    return { handle: async (method, params) => ({ ...(await coordinator.handle(method, params)), ...older(method) }) };
  };
  const scratch = mkdtempSync(join(tmpdir(), 'finality-coordinator-'));
  onTestFinished(() => rmSync(scratch, { recursive: true }));
  const dataDir = () => mkdtempSync(join(scratch, 'data-'));
  const settings = { target: inProcessTarget('builtin:older', create), version: 'test', patienceMs: 30_000, dataDir };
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
