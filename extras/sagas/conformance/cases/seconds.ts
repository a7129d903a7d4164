/**
 * The cases with a second thing of the same kind in one saga: a step, an inverse, a hold or a decision. They find state that is wrongly shared with
 * the first, such as one counter of tries for all steps.
 *
 * The fault `error-before` is a 503 without an effect.
 */
import { ORDER_WORKFLOW, withOverrides, withServiceTraits } from '../workflows.ts';
import { at, faultsAtFirstTries, ifAt, type NamedCase, SHIPMENT_REFUSED } from './case.ts';

const STEPS = ORDER_WORKFLOW.steps.map(({ step }) => step);
const OWN = 'keep tries, keys, times and what is unknown for each step and each inverse apart';

const withServices = (traits: Parameters<typeof withServiceTraits>[2]) =>
  STEPS.reduce((document, step) => withServiceTraits(document, step, traits), ORDER_WORKFLOW);

export const SECOND_CASES: readonly NamedCase[] = [
  {
    id: 'every-step-needs-every-try',
    title: 'In two sagas, each step and each inverse is possible only at its last try.',
    clauses: ['SAGA-53'],
    hint: OWN,
    sagas: [
      { faults: STEPS.flatMap((step) => faultsAtFirstTries(`do ${step}`, 'error-before', 'error-before')) },
      {
        refuses: 'shipment',
        faults: STEPS.flatMap((step) =>
          ['do', 'undo'].flatMap((verb) => faultsAtFirstTries(`${verb} ${step}`, 'error-before', 'error-before')),
        ),
      },
    ],
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-53',
  },
  {
    id: 'every-answer-lost',
    title:
      'One service has all steps and remembers no keys of them. Each first answer is lost, and two questions fail.',
    clauses: ['SAGA-33', 'SAGA-51'],
    hint: OWN,
    workflow: withServices({ name: 'shop', remembers_keys: false }),
    faults: STEPS.flatMap((step) => [
      ...['do', 'undo'].flatMap((verb) => faultsAtFirstTries(`${verb} ${step}`, 'reply-lost')),
      ...faultsAtFirstTries(`read ${step}`, 'error-before', 'error-before'),
    ]),
    sagas: [{}, { refuses: 'shipment' }],
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-50',
  },
  {
    id: 'one-of-two-holds-expires',
    title: 'Order and payment are holds. In one saga the first expires, and in another the second.',
    clauses: ['SAGA-14'],
    hint: 'GET every "tentative" step before you answer success',
    workflow: withOverrides(ORDER_WORKFLOW, { order: { class: 'tentative' }, payment: { class: 'tentative' } }),
    sagas: ['order', 'payment'].map((hold) => ({ expires: { hold, at: 'shipment' } })),
    ends: ['compensated', 'escalated'],
    otherwise: 'SAGA-14',
  },
  ...(
    [
      ['accept', 'retry'],
      ['retry', 'accept'],
    ] as const
  ).map(
    ([first, second]): NamedCase => ({
      id: `owner-decides-twice-${first}-first`,
      title: `Two inverses are refused. The owner says ${first} about the first, and ${second} about the second.`,
      clauses: ['SAGA-10', 'SAGA-57', 'SAGA-59'],
      hint: 'a decision is about one step, and a saga may need another one',
      needs: 'decisions',
      faults: [SHIPMENT_REFUSED, at('undo payment#1', 'refused'), ifAt('undo order#1', 'refused')],
      afterwards: [first, 'ask', second],
      ends: ['escalated'],
      otherwise: 'SAGA-43',
    }),
  ),
];
