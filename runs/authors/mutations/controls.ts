/**
 * The controls N-01 to N-14 are schedules that look suspicious and are correct, so no property may flag them. A control
 * is not scripted. It is a pattern of observations, which `judge-control.ts` looks for in ordinary seeded runs.
 *
 * Among the observations, `held` and `hold.left` enter and leave HOLD, `dropped` ends a reservation without a post, and `log.effective` is the moment at which
 * a write takes effect.
 */

import type { Example } from '../../../model/delegation/mutations.ts';
import type { Family } from '../../../model/family/family.ts';
import { childOf, type Observation } from '../../../model/observation.ts';
import type { PropertyId } from '../../../properties/property.ts';
import { allFamilies } from '../../kinds/definitions.ts';

export type Trace = readonly Observation[];
/** Tests that observations must pass in this order. `seen` is the trace before the observation. */
export type Pattern = readonly ((observation: Observation, seen: Trace) => boolean)[];

interface Control {
  readonly id: string;
  readonly shows: Pattern;
  /** Properties that are right to fail in this schedule. */
  readonly mayFail?: readonly PropertyId[];
  /** Excludes traces in which this is true. */
  readonly never?: (trace: Trace) => boolean;
}

interface ControlCase extends Control {
  /** The built-in scenario whose faults can produce the pattern. */
  readonly scenario: string;
  /** The draft that is simulated. The default is `reference`. */
  readonly draft?: string;
}

interface DelegationControl extends Control {
  readonly example: Example;
}

interface SagaControl extends Control {
  readonly example: 'order-payment-shipment';
}

/** Matches an observation of this type whose fields have the values in `where`. */
const is =
  <T extends Observation['type']>(type: T, where: Readonly<Record<string, unknown>> = {}) =>
  (observation: Observation): boolean =>
    observation.type === type &&
    Object.entries(where).every(([name, value]) => (observation as Readonly<Record<string, unknown>>)[name] === value);

export const CONTROL_CASES: readonly ControlCase[] = [
  // A prepared child writes ABORT before its timer has fired. The scenario with the name `hands` lets children do that.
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
  // Two coordinators both try to write the decision.
  {
    id: 'N-02',
    scenario: 'two-coordinators',
    shows: [
      is('log.invoked', { party: 'coordinator', operation: 'cas' }),
      is('log.invoked', { party: 'coordinator-2', operation: 'cas' }),
    ],
  },
  // A child reads EMPTY from a stale replica (M-40), and its write then returns COMMIT. Only linearizability may fail.
  {
    id: 'N-03',
    scenario: 'log-nodes',
    draft: 'reference+M-40',
    shows: [
      is('log.effective', { value: 'COMMIT' }),
      is('log.answered', { role: 'child', operation: 'read', value: 'EMPTY' }),
      is('log.answered', { role: 'child', outcome: 'refused', value: 'COMMIT' }),
    ],
    mayFail: ['LIN'],
  },
  // Messages are lost and duplicated before a child learns the decision.
  {
    id: 'N-04',
    scenario: 'messages',
    shows: [
      is('fault', { fault: 'message lost' }),
      is('fault', { fault: 'message repeated' }),
      is('decision.received'),
    ],
  },
  // A child that cannot reach the log is still waiting (in HOLD) when the run ends.
  {
    id: 'N-05',
    scenario: 'cut-off',
    shows: [is('held')],
    never: (trace) => {
      const held = trace.findLast(is('held'));
      return held !== undefined && trace.some((each) => each.type === 'hold.left' && each.seq > held.seq);
    },
  },
  // After COMMIT, one child has posted while another is down. The other child posts later.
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
  // A child's write of ABORT takes effect, but the reply is lost. The child reads ABORT, and releases.
  {
    id: 'N-07',
    scenario: 'log',
    shows: [
      (each) => is('fault', { role: 'child', fault: 'reply lost after the write' })(each),
      is('log.answered', { role: 'child', operation: 'read', value: 'ABORT' }),
      is('released'),
    ],
  },
  // The coordinator's write is refused because the log holds COMMIT, so the coordinator sends COMMIT.
  {
    id: 'N-08',
    scenario: 'split-log',
    shows: [
      is('log.answered', { role: 'coordinator', operation: 'cas', outcome: 'refused', value: 'COMMIT' }),
      is('decision.sent', { value: 'COMMIT' }),
    ],
  },
  // A prepared child crashes before it has posted or dropped its reservation, and restarts.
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
  // The caller is told ABORTED while a child still holds its reservation.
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
  // The coordinator has announced compensations, and then crashes, which delays them.
  {
    id: 'N-11',
    scenario: 'promises-broken',
    shows: [is('receipt', { state: 'COMPENSATING' }), is('crashed', { role: 'coordinator' })],
  },
];

/** The controls for delegated tasks: N-12 and N-13. */
export const DELEGATION_CONTROLS: readonly DelegationControl[] = [
  // A compensation is requested again, and the same acknowledgment comes back.
  { id: 'N-12', example: 'purchase', shows: [is('compensation.requested'), is('evidence.sent', { repeat: true })] },
  // A read-only task is canceled, and its budget is freed at once.
  {
    id: 'N-13',
    example: 'price-list',
    shows: [is('cancel.sent'), is('status.received', { status: 'canceled' }), is('budget.released')],
  },
];

/** The control for sagas. */
export const SAGA_CONTROLS: readonly SagaControl[] = [
  // A step times out, and is retried with the same idempotency key.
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
export const allControls = (): readonly Control[] => [
  ...CONTROL_CASES,
  ...allFamilies().flatMap(({ kind }) => CONTROLS_OF[kind]),
];
