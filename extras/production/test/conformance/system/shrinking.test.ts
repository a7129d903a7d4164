/** Two faults of which neither can be left out give way to one that fails alike. */
import { expect, test } from 'vitest';
import { scheduleText } from '../../../../../conformance/harness/search/faults.ts';
import { shrinkSchedule } from '../../../../../conformance/harness/search/shrink.ts';
import { GENERATOR, learntSchema } from '../../../../../extras/production/conformance/system/generator.ts';
import type { SystemScenario } from '../../../../../extras/production/conformance/system/scenario.ts';

const learnt = learntSchema.parse({ sinks: ['bank', 'hotel'] });
const pair = [
  { at: 'c1 coordinator writes COMMIT#1', fault: 'caller-killed' },
  { at: 'c1 coordinator writes ABORT#1', fault: 'cut' },
];

test.each([
  ['is replaced by a single fault that fails too', [{ at: 'c1 hotel commit#1', fault: 'cut' }]],
  ['stays if no single fault fails', pair],
])('a pair %s', async (_, shortest) => {
  const failing = [pair, shortest].map(scheduleText);
  const shrunk = await shrinkSchedule(
    { scenario: { composites: [{ n: 1 }, { n: 2 }], isPatient: true }, steps: pair },
    (scenario) => GENERATOR.smaller(scenario as SystemScenario),
    async (schedule) => (failing.includes(scheduleText(schedule.steps)) ? schedule : undefined),
    (steps) => GENERATOR.singleFaults?.(steps, learnt) ?? [],
  );
  expect(shrunk).toEqual({ scenario: { composites: [{ n: 1 }] }, steps: shortest });
});

test('a kill that races with a restart gives way to the death of the coordinator, and not the other way round', async () => {
  const shrunk = (steps: typeof pair) =>
    shrinkSchedule(
      { scenario: { composites: [{ n: 1 }] }, steps },
      () => [],
      async (schedule) => (schedule.steps.length === 1 ? schedule : undefined),
      (faults) => GENERATOR.singleFaults?.(faults, learnt) ?? [],
    ).then((schedule) => schedule.steps);
  const death = [{ at: 'c1 hotel commit#1', fault: 'coordinator-dies' }];
  expect(await shrunk(pair.slice(0, 1))).toMatchObject([{ fault: 'coordinator-dies' }]);
  expect(await shrunk(death)).toEqual(death);
});
