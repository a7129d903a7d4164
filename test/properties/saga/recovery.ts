/** Rows M-95 to M-98, business invariants, and sagas that nobody hears of any more, each beside a correct one. */
import type { Lines } from '../field-words.ts';
import {
  books,
  closes,
  does,
  endsCompensated,
  escalates,
  fails,
  intends,
  inverts,
  isUnheard,
  quiet,
  reverses,
  type SagaCase,
  startsOne,
  undoes,
} from './words.ts';

const startsUnder = (version: string): Lines => [['K', { type: 'saga.started', version, steps: [{ step: 'pay' }] }]];
const invertsUnder = (version: string): Lines => [
  ...intends('pay'),
  ['K', { type: 'inverse.called', key: 'undo-pay', version }, 'pay'],
  ...reverses('pay'),
];
const permits = (step: string): Lines => [['K', { type: 'inverse.permitted' }, step]];
const changes = (step: string): Lines => [['Sink', { type: 'target.changed' }, step]];
const accepts = (step: string): Lines => [['K', { type: 'residual.accepted' }, step]];
const acts = (record: { readonly by?: string; readonly authority?: string; readonly expires?: number }): Lines => [
  ['K', { type: 'manual.action', evidence: 'the balance of the account', ...record }, 'pay'],
];
const OWNER = { by: 'a clerk', authority: 'refund policy 2' };

/** A customer is never charged for an order that is gone. */
const startsWithInvariant: Lines = [
  [
    'K',
    {
      type: 'saga.started',
      steps: [{ step: 'order' }, { step: 'pay', after: ['order'] }],
      invariants: [{ stands: ['pay'], without: ['order'] }],
    },
  ],
];

export const RECOVERY_CASES: readonly SagaCase[] = [
  {
    id: 'M-95',
    what: 'a saga in flight is compensated under new rules',
    breaks: ['SAGA-VERSION'],
    lines: [...startsUnder('1'), ...does('pay'), ...invertsUnder('2'), ...endsCompensated],
    twins: [[...startsUnder('1'), ...does('pay'), ...invertsUnder('1'), ...endsCompensated]],
  },
  {
    id: 'M-96',
    what: 'a settled payment is canceled as if it were not',
    breaks: ['SAGA-STATE'],
    lines: [...startsOne, ...does('pay'), ...changes('pay'), ...undoes('pay'), ...endsCompensated],
    twins: [
      [
        ...startsOne,
        ...does('pay'),
        ...changes('pay'),
        ...inverts('pay'),
        ['Sink', { type: 'inverse.answered', outcome: 'failed' }, 'pay'],
        ...escalates,
        ...closes('escalated'),
        ...quiet,
      ],
    ],
  },
  {
    id: 'M-97',
    what: 'a refund that nobody has permitted',
    breaks: ['SAGA-PERMIT'],
    lines: [...startsOne, ...does('pay'), ...undoes('pay'), ...permits('pay'), ...endsCompensated],
    twins: [[...startsOne, ...does('pay'), ...permits('pay'), ...undoes('pay'), ...endsCompensated]],
  },
  {
    id: 'M-98',
    what: 'a reviewer changes the entry of a step, and no entry says who did it',
    breaks: ['SAGA-MANUAL', 'JRN'],
    lines: [
      ...startsOne,
      ...isUnheard('pay'),
      ...escalates,
      ...acts({}),
      ['world', { type: 'journal.lost' }, 'pay'],
      ...accepts('pay'),
      ...closes('partially_resolved'),
      ...quiet,
    ],
    twins: [
      [
        ...startsOne,
        ...isUnheard('pay'),
        ...escalates,
        ...acts(OWNER),
        ...accepts('pay'),
        ...closes('partially_resolved'),
        ...quiet,
      ],
    ],
  },
  {
    id: 'SAGA-65',
    what: 'a person acts under an emergency authority that has ended',
    breaks: ['SAGA-MANUAL'],
    lines: [
      ...startsOne,
      ...isUnheard('pay'),
      ...escalates,
      ...acts({ ...OWNER, expires: 0 }),
      ...accepts('pay'),
      ...closes('partially_resolved'),
      ...quiet,
    ],
    twins: [
      [
        ...startsOne,
        ...isUnheard('pay'),
        ...escalates,
        ...acts({ ...OWNER, expires: 3_600_000 }),
        ...accepts('pay'),
        ...closes('partially_resolved'),
        ...quiet,
      ],
    ],
  },
  {
    id: 'SAGA-06',
    what: 'the order is canceled, the refund is forgotten, and the saga is closed',
    breaks: ['SAGA-LEAK', 'SAGA-ORDER', 'SAGA-INVARIANT'],
    lines: [...startsWithInvariant, ...does('order'), ...does('pay'), ...undoes('order'), ...endsCompensated],
    twins: [
      [
        ...startsWithInvariant,
        ...does('order'),
        ...does('pay'),
        ...undoes('pay'),
        ...undoes('order'),
        ...endsCompensated,
      ],
      [...startsWithInvariant, ...does('order'), ...does('pay'), ...closes('success'), ...quiet],
    ],
  },
  {
    id: 'SG-07b',
    source: 'https://github.com/hadamrd/forge-loop/issues/301',
    what: 'the inverse fails in a way that the handler of answers does not know, and the saga stops without a word',
    breaks: ['SAGA-CLOSE'],
    lines: [
      ...startsOne,
      ...does('pay'),
      ...inverts('pay'),
      ['Sink', { type: 'inverse.answered', outcome: 'failed' }, 'pay'],
      ...quiet,
    ],
    twins: [
      [
        ...startsOne,
        ...does('pay'),
        ...inverts('pay'),
        ['Sink', { type: 'inverse.answered', outcome: 'failed' }, 'pay'],
        ...escalates,
        ...quiet,
      ],
    ],
  },
  {
    id: 'SG-08b',
    source: 'https://github.com/apache/servicecomb-pack/issues/635',
    what: 'a step is marked as begun, a crash comes before the call, and nothing looks for such steps afterwards',
    breaks: ['SAGA-CLOSE'],
    lines: [...startsOne, ...intends('pay'), ['K', { type: 'crashed' }], ['K', { type: 'restarted' }], ...quiet],
    twins: [
      [
        ...startsOne,
        ...intends('pay'),
        ['K', { type: 'crashed' }],
        ['K', { type: 'restarted' }],
        ...books('pay', 'unknown'),
        ...fails('pay'),
        ...endsCompensated,
      ],
    ],
  },
];
