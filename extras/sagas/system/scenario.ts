/**
 * The named scenarios of `finality sim` for sagas. A weight is a chance in 64ths. `mishap` is the weight of faults such as a restart, and `fate` that
 * of an unusual outcome of a call, such as a refusal.
 */
import * as z from 'zod';
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import { type TimedFaults, type TimedScenario, timedScenarioSchema } from '../simulator/scenario.ts';

/** `providerFaults` adds errors and bounces to the outcomes of calls. It is a flag, since saved choices rely on the outcomes of their own scenario. */
export const sagaScenarioSchema = timedScenarioSchema.extend({ providerFaults: z.literal(true).optional() });
export type SagaScenario = z.infer<typeof sagaScenarioSchema>;

const NONE: TimedFaults = { delay: 0, loss: 0, duplication: 0, mishap: 0, fate: 0 };

const scenario = (name: string, about: string, faults: Partial<TimedFaults>): TimedScenario => ({
  name,
  about,
  faults: { ...NONE, ...faults },
  delays: [15, 60, 200, 450, 1_500],
  maximumEvents: 3_000,
});

export const SAGA_SCENARIOS: readonly SagaScenario[] = [
  scenario('refusals', 'providers refuse calls and inverses, or carry them out late; nothing else goes wrong', {
    fate: 16,
  }),
  scenario('restarts', 'the orchestrator restarts at any moment, and sagas are taken back', {
    delay: 12,
    mishap: 24,
    fate: 6,
  }),
  scenario('bad-network', 'calls and answers are lost, repeated and reordered, with everything else', {
    delay: 16,
    loss: 10,
    duplication: 10,
    mishap: 10,
    fate: 8,
  }),
  {
    ...scenario(
      'providers',
      'providers answer 500, 502, 504 and 429, keys are busy or hold an error, inverses bounce',
      {
        delay: 20,
        loss: 12,
        duplication: 6,
        mishap: 16,
        fate: 28,
      },
    ),
    providerFaults: true,
  },
];

/** Holds expire under `main` too. This scenario is about them alone. */
export const LAPSES: SagaScenario = scenario('lapses', 'holds expire, among restarts and late or lost messages', {
  delay: 16,
  loss: 6,
  duplication: 6,
  mishap: 16,
  fate: 4,
});

/** Reads `--faults`: `main` selects all of `SAGA_SCENARIOS`, `none` a run without faults, and any other name that scenario. */
export function sagaScenariosNamed(name: string): Parsed<readonly TimedScenario[]> {
  if (name === 'main') return parsed(SAGA_SCENARIOS);
  if (name === 'none') return parsed([scenario('none', 'nothing goes wrong', {})]);
  const named = [...SAGA_SCENARIOS, LAPSES];
  const found = named.find((each) => each.name === name);
  const names = ['main', 'none', ...named.map((each) => each.name)].join(', ');
  return found === undefined
    ? refused('--faults', `no scenario "${name}" of sagas`, `use one of ${names}`)
    : parsed([found]);
}
