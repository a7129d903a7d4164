/**
 * Translates the scenarios of composites for the generic engine, so that a draft with roles meets the same faults under the same names. That
 * engine runs one composite, always splits an access to the log, and has no lasting loss of the log. A partition becomes lost messages, and a skewed
 * clock a timer that overtakes others.
 */

import type { Draft } from '../../../model/composite/draft.ts';
import type { Act } from '../../composite/act.ts';
import type { FaultKey } from '../../composite/faults.ts';
import type { CompositeScenario } from '../../composite/scenario.ts';
import type { GenericScenario } from '../../generic/scenario.ts';
import { timingOf } from '../composite/simulated/timing.ts';

/** For each fault of the generic engine's model, the faults of a scenario that switch it on. */
const FAULTS_BY_NAME: Readonly<Record<string, readonly FaultKey[]>> = {
  'coordinator crashes': ['coordinatorCrash'],
  'child crashes': ['childCrash'],
  'log outages': ['logOutage', 'logGone'],
  unreachable: ['logOutage', 'logGone'],
  'reply-loss': ['replyLoss'],
  refusal: ['refusal'],
  'store-down': ['refusal'],
  'at-once': ['refusal'],
  attacks: ['attack'],
  'wrong presentation': ['attack'],
  revocations: ['revocation'],
  stops: ['stop'],
  'operator acts': ['operator'],
  impatience: ['impatience'],
  'rogue acts': ['rogue'],
  replica: ['replica'],
  'log restarts': ['logRestart'],
  'log collections': ['collect'],
};

/** The weight of a fault that comes in about every other run. */
const OFTEN = 32;
const EVENTS_PER_ROUND_AND_PARTY = 60;

export const hasOneComposite = ({ composites }: CompositeScenario): boolean => composites === 1;

function variantOf({ coordinators, optional }: CompositeScenario): Pick<GenericScenario, 'variant'> {
  if (coordinators === 2) return { variant: 'two coordinators' };
  return optional ? { variant: 'optional child' } : {};
}

function genericScenarioOf(draft: Draft, act: Act, scenario: CompositeScenario): GenericScenario {
  const { name, faults, swarm, coordinatorReturns } = scenario;
  const weightOf = (...keys: readonly FaultKey[]): number => Math.max(...keys.map((key) => faults[key]));
  const { delays, quietWindow, retry } = timingOf(act, scenario, draft.written?.timers);
  const rounds = Math.ceil(quietWindow / retry);
  return {
    name: name.slice(0, 64),
    faults: {
      delay: weightOf('delay', 'logDelay', 'clock'),
      loss: weightOf('loss', 'partition'),
      duplication: faults.duplication,
      // The added roles crash and stop where the other parties crash.
      mishap: weightOf('coordinatorCrash', 'childCrash') > 0 ? OFTEN : 0,
    },
    whereEnabled: true,
    weights: {
      ...Object.fromEntries(Object.entries(FAULTS_BY_NAME).map(([fault, keys]) => [fault, weightOf(...keys)])),
      'coordinator gone': coordinatorReturns ? 0 : OFTEN,
    },
    ...(swarm && { swarm }),
    ...variantOf(scenario),
    delays: delays.map((delay) => Math.min(delay, 100_000)),
    // A run must be long enough for its slowest timer.
    maximumEvents: Math.min(1_000_000, EVENTS_PER_ROUND_AND_PARTY * rounds * (act.children.length + 1)),
  };
}

/** The scenarios with several composites are left out. */
export const scenariosFor = (
  draft: Draft,
  act: Act,
  scenarios: readonly CompositeScenario[],
): readonly GenericScenario[] =>
  scenarios.filter(hasOneComposite).map((scenario) => genericScenarioOf(draft, act, scenario));
