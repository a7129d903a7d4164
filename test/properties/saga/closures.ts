/**
 * The three closures of AMB-X02, composites that post in part, and separate duties, each beside a correct saga. `pay` is a
 * composite, or a task of another organization.
 */
import type { ReversalProof } from '../../../model/saga/observations.ts';
import type { Lines } from '../field-words.ts';
import {
  books,
  calls,
  closes,
  does,
  endsCompensated,
  intends,
  inverts,
  quiet,
  reverses,
  type SagaCase,
  undoes,
} from './words.ts';

const startsAs = (...closures: readonly ReversalProof[]): Lines => [
  ['K', { type: 'saga.started', steps: [{ step: 'pay', closures: [...closures] }] }],
];
const proves = (closure: ReversalProof): Lines => [['Sink', { type: 'inverse.proved', closure }, 'pay']];
const accepts: Lines = [['owner', { type: 'residual.accepted' }, 'pay']];
/** Some of its sinks post, and the others never will. */
const doesInPart: Lines = [
  ...intends('pay'),
  ...calls('pay'),
  ['Sink', { type: 'step.committed', isPart: true }, 'pay'],
  ['Sink', { type: 'step.answered', outcome: 'in part' }, 'pay'],
];
const startsWithApproval: Lines = [
  ['K', { type: 'saga.started', separatesDuties: true, steps: [{ step: 'pay', approvedBy: 'Ada' }] }],
];
const permitsBy = (by: string): Lines => [['K', { type: 'inverse.permitted', by }, 'pay']];

export const CLOSURE_CASES: readonly SagaCase[] = [
  {
    id: 'CL-01',
    what: 'a composite has posted in part, and the saga is closed as if it had failed',
    breaks: ['SAGA-LEAK'],
    lines: [...startsAs('contained'), ...doesInPart, ...proves('contained'), ...endsCompensated],
    twins: [
      [...startsAs('contained'), ...doesInPart, ...undoes('pay'), ...proves('contained'), ...endsCompensated],
      [...startsAs('contained'), ...doesInPart, ...accepts, ...closes('partially_resolved'), ...quiet],
    ],
  },
  {
    id: 'CL-02',
    what: 'a composite has posted in part, and the saga is closed as success',
    breaks: ['SAGA-SUCCESS'],
    lines: [...startsAs('contained'), ...doesInPart, ...closes('success'), ...quiet],
    twins: [[...startsAs('contained'), ...does('pay'), ...closes('success'), ...quiet]],
  },
  {
    id: 'CL-03',
    what: 'the accounts are right again, but no compensation act covers what the composite has posted',
    breaks: ['SAGA-CONTAINED'],
    lines: [...startsAs('contained'), ...does('pay'), ...undoes('pay'), ...endsCompensated],
    twins: [
      [...startsAs('contained'), ...does('pay'), ...undoes('pay'), ...proves('contained'), ...endsCompensated],
      [
        ...startsAs('contained'),
        ...does('pay'),
        ...undoes('pay'),
        ...accepts,
        ...closes('partially_resolved'),
        ...quiet,
      ],
    ],
  },
  {
    id: 'CL-04',
    what: 'a remote order is gone, and the supplier has never acknowledged it',
    breaks: ['SAGA-DISCHARGED'],
    lines: [...startsAs('discharged'), ...does('pay'), ...undoes('pay'), ...endsCompensated],
    twins: [[...startsAs('discharged'), ...does('pay'), ...undoes('pay'), ...proves('discharged'), ...endsCompensated]],
  },
  {
    id: 'CL-05',
    what: 'the supplier has acknowledged the cancellation, and the order still stands',
    breaks: ['SAGA-LEAK'],
    lines: [
      ...startsAs('discharged'),
      ...does('pay'),
      ...inverts('pay'),
      ...proves('discharged'),
      ...books('pay', 'compensated'),
      ...endsCompensated,
    ],
    twins: [
      [
        ...startsAs('discharged'),
        ...does('pay'),
        ...inverts('pay'),
        ...proves('discharged'),
        ...reverses('pay'),
        ...books('pay', 'compensated'),
        ...endsCompensated,
      ],
    ],
  },
  {
    id: 'CL-06',
    what: 'another organization runs a composite: it acknowledges the compensation, which does not cover every sink',
    breaks: ['SAGA-CONTAINED'],
    lines: [
      ...startsAs('contained', 'discharged'),
      ...does('pay'),
      ...undoes('pay'),
      ...proves('discharged'),
      ...endsCompensated,
    ],
    twins: [
      [
        ...startsAs('contained', 'discharged'),
        ...does('pay'),
        ...undoes('pay'),
        ...proves('discharged'),
        ...proves('contained'),
        ...endsCompensated,
      ],
    ],
  },
  {
    id: 'SD-01',
    what: 'the person who has approved a payment permits its refund as well',
    breaks: ['SAGA-DUTIES'],
    lines: [...startsWithApproval, ...does('pay'), ...permitsBy('Ada'), ...undoes('pay'), ...endsCompensated],
    twins: [[...startsWithApproval, ...does('pay'), ...permitsBy('Bob'), ...undoes('pay'), ...endsCompensated]],
  },
];
