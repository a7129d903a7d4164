/**
 * The negative controls N-01 to N-14: correct schedules that must pass. A control is
 * recognised by a pattern in the trace of generic scenarios. In every run with the pattern, no required property may
 * fail.
 */

import type { Example } from '../../model/delegation/mutations.ts';
import type { Family } from '../../model/family/family.ts';
import { childOf, type Observation } from '../../model/observation.ts';
import { hasProperty } from '../../properties/property-set.ts';
import type { PropertyId } from '../../properties/property.ts';
import type { Act } from '../../sims/composite/act.ts';
import type { Scenario } from '../../sims/composite/scenario.ts';
import { SeededChoices } from '../../sims/run/choices.ts';
import { Recorder } from '../../sims/run/observations/recorder.ts';
import type { AnyScenario, Simulation, System } from '../../sims/system.ts';
import { FAMILIES } from '../kinds/definitions.ts';

type Trace = readonly Observation[];
/** Observations that must occur in this order. */
type Pattern = readonly ((observation: Observation, seen: Trace) => boolean)[];

interface Control {
  readonly id: string;
  readonly shows: Pattern;
  /** Properties that may fail anyway, according to the registry. */
  readonly mayComplain?: readonly PropertyId[];
  /** Excludes traces in which this is true. */
  readonly never?: (trace: Trace) => boolean;
}

interface ControlCase extends Control {
  readonly scenario: string;
  /** Absent: the reference. */
  readonly draft?: string;
}

interface DelegationControl extends Control {
  readonly example: Example;
}

interface SagaControl extends Control {
  readonly example: 'order-payment-shipment';
}

const is =
  <T extends Observation['type']>(type: T, where: Readonly<Record<string, unknown>> = {}) =>
  (observation: Observation): boolean =>
    observation.type === type &&
    Object.entries(where).every(([name, value]) => (observation as Readonly<Record<string, unknown>>)[name] === value);

export const CONTROL_CASES: readonly ControlCase[] = [
  {
    id: 'N-01',
    scenario: 'hands',
    shows: [
      is('prepared'),
      (each, seen) =>
        is('log.invoked', { role: 'child', operation: 'cas', value: 'ABORT' })(each) &&
        !seen.some((other) => other.party === each.party && is('timer.fired', { timer: 'reservation' })(other)) &&
        !seen.some((other) => other.type === 'revoked' && childOf(other) === each.party),
    ],
  },
  {
    id: 'N-02',
    scenario: 'two-coordinators',
    shows: [
      is('log.invoked', { party: 'coordinator', operation: 'cas' }),
      is('log.invoked', { party: 'coordinator-2', operation: 'cas' }),
    ],
  },
  {
    id: 'N-03',
    scenario: 'log-nodes',
    draft: 'reference+M-40',
    shows: [
      is('log.effective', { value: 'COMMIT' }),
      is('log.answered', { role: 'child', operation: 'read', value: 'EMPTY' }),
      is('log.answered', { role: 'child', outcome: 'refused', value: 'COMMIT' }),
    ],
    mayComplain: ['LIN'],
  },
  {
    id: 'N-04',
    scenario: 'messages',
    shows: [
      is('fault', { fault: 'message lost' }),
      is('fault', { fault: 'message repeated' }),
      is('decision.received'),
    ],
  },
  {
    id: 'N-05',
    scenario: 'cut-off',
    shows: [is('held')],
    never: (trace) => {
      const held = trace.findLast(is('held'));
      return held !== undefined && trace.some((each) => each.type === 'hold.left' && each.seq > held.seq);
    },
  },
  {
    id: 'N-06',
    scenario: 'everything',
    shows: [
      is('log.effective', { value: 'COMMIT' }),
      is('posted'),
      (each, seen) =>
        is('crashed', { role: 'child' })(each) &&
        !seen.some((other) => is('posted')(other) && other.party === each.party),
      is('posted'),
    ],
  },
  {
    id: 'N-07',
    scenario: 'log',
    shows: [
      (each) => is('fault', { role: 'child', fault: 'reply lost after the write' })(each),
      is('log.answered', { role: 'child', operation: 'read', value: 'ABORT' }),
      is('released'),
    ],
  },
  {
    id: 'N-08',
    scenario: 'split-log',
    shows: [
      is('log.answered', { role: 'coordinator', operation: 'cas', outcome: 'refused', value: 'COMMIT' }),
      is('decision.sent', { value: 'COMMIT' }),
    ],
  },
  {
    id: 'N-09',
    scenario: 'crashes',
    shows: [
      (each, seen) =>
        is('crashed', { role: 'child' })(each) &&
        seen.some((other) => other.type === 'prepared' && other.party === each.party) &&
        !seen.some((other) => (other.type === 'posted' || other.type === 'dropped') && other.party === each.party),
      is('restarted', { role: 'child' }),
    ],
  },
  {
    id: 'N-10',
    scenario: 'crashes',
    shows: [
      (each, seen) =>
        is('receipt', { state: 'ABORTED' })(each) &&
        seen
          .filter((other) => other.type === 'prepared')
          .some(({ party }) => !seen.some((other) => other.type === 'dropped' && other.party === party)),
    ],
  },
  {
    id: 'N-11',
    scenario: 'promises-broken',
    shows: [is('receipt', { state: 'COMPENSATING' }), is('crashed', { role: 'coordinator' })],
  },
];

/** The controls for delegated tasks: N-12 and N-13. */
export const DELEGATION_CONTROLS: readonly DelegationControl[] = [
  { id: 'N-12', example: 'purchase', shows: [is('compensation.requested'), is('evidence.sent', { repeat: true })] },
  {
    id: 'N-13',
    example: 'price-list',
    shows: [is('cancel.sent'), is('status.received', { status: 'canceled' }), is('budget.released')],
  },
];

/** The control for sagas. */
export const SAGA_CONTROLS: readonly SagaControl[] = [
  {
    id: 'N-14',
    example: 'order-payment-shipment',
    shows: [
      is('step.timed.out'),
      (each, seen) => {
        if (each.type !== 'step.called') return false;
        const earlier = seen.filter((other) => childOf(other) === childOf(each) && other.type.startsWith('step.'));
        return earlier.at(-1)?.type === 'step.timed.out' && earlier.some(is('step.called', { key: each.key }));
      },
    ],
  },
];

export const CONTROLS_OF: Readonly<Record<Family['kind'], readonly (DelegationControl | SagaControl)[]>> = {
  'delegated task': DELEGATION_CONTROLS,
  saga: SAGA_CONTROLS,
};

/** In the order of the registry. */
export const ALL_CONTROLS: readonly Control[] = [
  ...CONTROL_CASES,
  ...FAMILIES.flatMap(({ kind }) => CONTROLS_OF[kind]),
];

function shows(trace: Trace, pattern: Pattern): boolean {
  let next = 0;
  for (const [index, observation] of trace.entries()) {
    const matches = pattern[next];
    if (matches === undefined) return true;
    if (matches(observation, trace.slice(0, index))) next++;
  }
  return next >= pattern.length;
}

const RUNS = 40_000;
/** Number of runs with the control that every property judges. */
export const ENOUGH = 5;

export interface JudgedControl {
  /** Number of runs with the control; fewer than `ENOUGH` if the search ended first. */
  readonly seen: number;
  /** Required properties that failed although the schedule is correct: false alarms. */
  readonly flagged: readonly PropertyId[];
}

/** A control, and the system in which it is played. */
export interface ControlPlan<Act = unknown, Scenario extends AnyScenario = AnyScenario> {
  readonly id: string;
  readonly act: Act;
  readonly scenarios: readonly Scenario[];
}

/** The seed is the control's id, so that the runs are the same on every machine. */
export function judgeControl<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  { id, act, scenarios }: ControlPlan<Act, Scenario>,
): JudgedControl {
  const control = ALL_CONTROLS.find((each) => each.id === id);
  if (control === undefined) throw new RangeError(`no control ${id}`);
  const recorder = new Recorder();
  const simulations = scenarios.map((scenario) => system.simulation(act, scenario));
  for (const simulation of simulations) simulation.recorder = recorder;
  const choices = new SeededChoices('');
  const flagged = new Set<PropertyId>();
  let seen = 0;
  for (let run = 0; run < RUNS && seen < ENOUGH; run++) {
    choices.reseed(`${id}/${run}`);
    const simulation = simulations[run % simulations.length] as Simulation;
    const { violated } = simulation.run(choices);
    const trace = system.trace(recorder, act);
    if (!shows(trace, control.shows) || control.never?.(trace) === true) continue;
    seen++;
    for (const [index, property] of system.properties.entries())
      if (hasProperty(violated, index) && system.isRequired(property)) flagged.add(property.id);
  }
  return { seen, flagged: [...flagged].filter((each) => !(control.mayComplain ?? []).includes(each)) };
}
