/**
 * Draws and shrinks the scenarios in which the search injects faults into a system; scenario.ts explains their fields. Seeds depend on the order of the calls
 * of `dice`, the seeded random source. `learntSchema` is what the named cases have found out about the system.
 */
import * as z from 'zod';
import type { ScheduleGenerator } from '../../../../conformance/harness/search/generator.ts';
import { HINT, ONE_COMPOSITE, type SystemCase } from './cases.ts';
import { CALL_FAULTS, FAULTS, type SystemScenario, scenarioSchema } from './scenario.ts';
import { CLAUSES } from './trial.ts';

export const learntSchema = z.strictObject({
  sinks: z.array(z.string()).max(8).default([]),
  /** The sinks that have `altered`. */
  alterable: z.array(z.string()).max(8).default([]),
  hasNoStores: z.boolean().default(false),
  /** Each entry is the name of a store and a text of its `calls`. The first list has all of them, and the second those that have come in a request. */
  storeCalls: z.array(z.string()).max(1_000).default([]),
  seenStoreCalls: z.array(z.string()).max(1_000).default([]),
});

const plain = ({ n }: SystemScenario['composites'][number]) => ({ n });

export const GENERATOR: ScheduleGenerator<SystemScenario, SystemCase, z.infer<typeof learntSchema>> = {
  scenario: scenarioSchema,
  faults: FAULTS,
  defaultRuns: () => 30,
  realTimeJobs: 1,
  shrinkingMs: 180_000,
  baseScenarios: () => [ONE_COMPOSITE, { ...ONE_COMPOSITE, isPatient: true }],
  draw: (dice, { alterable }) => ({
    composites: Array.from({ length: dice.chance(0.6) ? 1 : dice.int(2, 3) }, (_, index) => ({
      n: index + 1,
      ...(alterable.length > 0 && dice.chance(0.2) && { altered: dice.one(alterable) }),
    })),
    ...(dice.chance(0.35) ? { isPatient: true } : dice.chance(0.2) && { lingers: true }),
  }),
  smaller: ({ composites, ...times }) => [
    ...(composites.length > 1 ? composites.map((one) => ({ ...times, composites: [one] })) : []),
    ...(composites.some(({ altered }) => altered !== undefined)
      ? [{ ...times, composites: composites.map(plain) }]
      : []),
    ...(Object.keys(times).length > 0 ? [{ composites }] : []),
  ],
  /**
   * Proposes schedules with one fault that may replace a failing one. The coordinator's death comes first: it depends on no race, so its replay is the most
   * reliable.
   */
  singleFaults(steps, { sinks }) {
    const faults = new Set([
      'coordinator-dies',
      ...steps.map(({ fault }) => fault).filter((each) => each in CALL_FAULTS),
    ]);
    const calls = [...sinks.map((name) => `${name} commit`), 'coordinator writes COMMIT'];
    return [...faults].flatMap((fault) =>
      calls.map((call) => ({ scenario: ONE_COMPOSITE, steps: [{ at: `c1 ${call}#1`, fault }] })),
    );
  },
  caseOf: (scenario, injector) => ({
    id: 'generated',
    title: scenario.composites
      .map(({ n, altered }) => `composite c${n}${altered === undefined ? '' : ` with an altered act at ${altered}`}`)
      .join(', '),
    clauses: CLAUSES,
    hint: HINT,
    scenario: () => scenario,
    injector,
  }),
};
