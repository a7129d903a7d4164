/** A coordinator of the library, whose log is `logOver` and nothing more. */
import { expect, test, vi } from 'vitest';
import { referenceCoordinator } from '../../../../extras/production/conformance/coordinator/reference/adapter.ts';
import { Coordinator, logOver } from '../../../../extras/production/coordinator/index.ts';
import { runConformance } from '../../../../runs/library/conformance.ts';

test('it reads the settings of its log, and alerts of one that loses writes', async () => {
  const alert = vi.fn();
  const log = logOver(async () => ({ settings: [{ name: 'fsync', value: 'off', risk: 'it forgets' }] }));
  const clock = { now: () => 0, until: () => new Promise<void>(() => {}) };
  const store = { all: () => [], save: () => {} };
  new Coordinator({ name: 'one', compensates: false, log, alert, clock, store, call: async () => ({}) }).resume();
  await vi.waitFor(() => expect(alert.mock.calls).toMatchObject([[{ reasonCode: 'UNSAFE_SETTING' }]]));
});

test('the suite for coordinators lets it ask for those settings', async () => {
  const asking = referenceCoordinator((coordinator) => {
    const { ports } = Object(coordinator);
    return new Coordinator({ ...ports, log: logOver(ports.call) });
  });
  const { exitCode, text } = await runConformance('coordinator', asking, { runs: 20 });
  expect(exitCode, text).toBe(0);
});
