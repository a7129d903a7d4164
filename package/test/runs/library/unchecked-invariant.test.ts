/** An invariant that the model of a saga leaves out is a warning of `verify`, which can fail the run. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { simulate } from '../../../../runs/library/simulate.ts';
import { verify } from '../../../../runs/library/verify.ts';

const booking = JSON.parse(readFileSync('examples/workflows/seat-booking.workflow.json', 'utf8'));
const survey = {
  step: 'survey',
  class: 'read-only',
  provider: { name: 'survey' },
  record: { source: 'survey', observed_version: 'version' },
  forward: { operation: 'GET /survey' },
  retries: { attempts: 1, backoff_ms: 1 },
};
const workflow = {
  ...booking,
  steps: [booking.steps[0], survey],
  invariants: [{ rule: 'No seat is held without a survey.', never: { stands: ['seat'], without: ['survey'] } }],
};

test('the result has a warning for an invariant that names a read', { timeout: 60_000 }, async () => {
  const { result } = await verify(workflow, { allow: 'lapses', closure: false, failOnWarnings: true });
  expect(result.remarks).toMatchObject([{ id: 'unchecked-invariant', kind: 'warning' }]);
  expect(result.warningRules).toMatchObject({ fails: true });
});

test('a search in which no hold expires names that gap', { timeout: 60_000 }, async () => {
  const { result } = await verify(booking, { allow: 'none', closure: false });
  expect(result.remarks).toMatchObject([{ id: 'lasting-holds', kind: 'not tested' }]);
});

test.each([
  ['main', false],
  ['lapses', false],
  ['restarts', true],
])('a simulation under the faults %s says that no hold has expired: %s', async (faults, isSaid) => {
  const { result } = await simulate(booking, { faults, runs: 5 });
  expect(result.remarks?.some(({ id }) => id === 'lasting-holds') ?? false).toBe(isSaid);
});
