/**
 * Defines which faults a simulated run of the generic engine may meet. Failure files store a scenario, so its keys and names must stay. A weight is
 * the chance of a fault at each draw, in 64ths. Durations are in ms.
 */
import * as z from 'zod';
import { type Parsed, parsed, refused } from '../../model/input.ts';

const weight = z.int().min(0).max(48);

export const genericScenarioSchema = z.strictObject({
  name: z.string().min(1).max(64),
  faults: z.strictObject({
    /** A message takes one of `delays`; this is also what reorders messages. */
    delay: weight,
    loss: weight,
    duplication: weight,
    /** The weight of the faults that the model declares, such as crashes. */
    mishap: weight,
  }),
  /**
   * If set, a model's faults happen at moments when they are enabled, timers race with messages, and a message may be repeated many times. Scenarios
   * that earlier releases stored lack the field. There a fault comes at a time that is drawn in advance, and their saved choices keep that meaning.
   */
  whereEnabled: z.literal(true).optional(),
  delays: z.array(z.int().min(1).max(100_000)).min(1).max(16),
  maximumEvents: z.int().min(10).max(1_000_000),
  /** A run ends where a search with this capacity might have made a sender wait. Without the field, the network has no bound. */
  capacity: z.int().min(1).max(64).optional(),
});
export type GenericScenario = z.infer<typeof genericScenarioSchema>;
export type GenericFaults = GenericScenario['faults'];

const NONE: GenericFaults = { delay: 0, loss: 0, duplication: 0, mishap: 0 };
const scenario = (name: string, faults: Partial<GenericFaults>): GenericScenario => ({
  name,
  faults: { ...NONE, ...faults },
  whereEnabled: true,
  delays: [5, 15, 40, 100, 250, 600],
  maximumEvents: 2_000,
});

export const GENERIC_SCENARIOS: readonly GenericScenario[] = [
  scenario('calm', {}),
  scenario('mishaps', { delay: 16, mishap: 32 }),
  scenario('bad-network', { delay: 24, loss: 8, duplication: 16, mishap: 16 }),
];

/** Reads `--faults`: `main` selects all scenarios, `none` the one without faults, and any other name that scenario. */
export function genericScenariosNamed(name: string): Parsed<readonly GenericScenario[]> {
  if (name === 'main') return parsed(GENERIC_SCENARIOS);
  const found = GENERIC_SCENARIOS.find((each) => each.name === (name === 'none' ? 'calm' : name));
  const names = ['main', 'none', ...GENERIC_SCENARIOS.map((each) => each.name)].join(', ');
  return found === undefined
    ? refused('--faults', `no scenario "${name}" for a protocol or system of one's own`, `use one of ${names}`)
    : parsed([found]);
}
