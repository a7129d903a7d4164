/**
 * The cases about the limits that a workflow sets: how many tries a call has, how far apart they are, and the saga's deadline.
 *
 * Among the faults of `../faults.ts`, `error-before` is a 503 without an effect; `down` is a 503 at every try; `unreachable` loses every try;
 * `never-done` accepts an inverse and never carries it out.
 */
import { ORDER_WORKFLOW, withOverrides } from '../workflows.ts';
import { at, type NamedCase, SHIPMENT_REFUSED } from './case.ts';

const WITH_SHORT_DEADLINE = withOverrides(ORDER_WORKFLOW, {}, { deadline_ms: 4_000 });

export const BUDGET_CASES: readonly NamedCase[] = [
  {
    id: 'tries-used-up',
    title: 'The payment is never possible, and three tries are allowed.',
    clauses: ['SAGA-53'],
    hint: 'count the POSTs of a step; when "attempts" is reached, it has failed: undo what stands',
    workflow: WITH_SHORT_DEADLINE,
    faults: [at('do payment#1', 'down')],
    ends: ['compensated', 'escalated'],
    otherwise: 'SAGA-53',
  },
  ...(
    [
      ['inverse-tries-used-up', 'The refund is never possible', 'down'],
      ['inverse-tries-lost', 'Every request for the refund is lost', 'unreachable'],
    ] as const
  ).map(
    ([id, title, fault]): NamedCase => ({
      id,
      title: `${title}, and three tries are allowed.`,
      clauses: ['SAGA-53', 'SAGA-57'],
      hint: 'count every try of an inverse, answered or not; when they are used up, hand the saga to a person',
      workflow: WITH_SHORT_DEADLINE,
      faults: [SHIPMENT_REFUSED, at('undo payment#1', fault)],
      ends: ['escalated'],
      otherwise: 'SAGA-68',
    }),
  ),
  {
    id: 'every-try-needed',
    title: 'The payment is possible only at its last try, and so is its refund.',
    clauses: ['SAGA-53'],
    hint: 'give an inverse as many tries of its own as its step has, and pause for "backoff_ms" between two tries',
    workflow: withOverrides(ORDER_WORKFLOW, { payment: { retries: { attempts: 3, backoff_ms: 400 } } }),
    faults: [
      ...['do', 'undo'].flatMap((verb) => [1, 2].map((count) => at(`${verb} payment#${count}`, 'error-before'))),
      SHIPMENT_REFUSED,
    ],
    ends: ['compensated'],
    otherwise: 'SAGA-53',
  },
  {
    id: 'started-again-until-the-deadline',
    title: 'The refund never takes effect, and the start of the saga is repeated all the time.',
    clauses: ['SAGA-71'],
    hint: 'count the deadline from the first saga.start: a repeated one changes nothing',
    workflow: WITH_SHORT_DEADLINE,
    faults: [SHIPMENT_REFUSED, at('undo payment#1', 'never-done')],
    ends: ['escalated'],
    otherwise: 'SAGA-68',
    doubled: 'CONTRACT-START',
    startsAgain: 'always',
  },
];
