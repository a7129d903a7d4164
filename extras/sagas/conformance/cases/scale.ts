/**
 * The cases with many sagas or long times. They find what works for ten sagas and for a minute, but not for hundreds or for months. A saga with
 * `outlasts` gets its late effects only when the other sagas have ended.
 *
 * Among the faults of `../faults.ts`, `error-before` is a 503 without an effect; `pending` accepts an inverse and carries it out later; `kill-after`
 * kills the orchestrator after the effect and before the response.
 */
import type { Workflow } from '../contract/workflow.ts';
import { MAX_OPEN_SAGAS } from '../scenario.ts';
import { DAY_MS } from '../shapes.ts';
import { ORDER_WORKFLOW, withOverrides, withServiceTraits, withUndoDeadline } from '../workflows.ts';
import { at, type NamedCase, SHIPMENT_REFUSED, type UnnamedSagaPlan } from './case.ts';

const FINISHED = 270;
const BATCH = 27;
const KEEP_TIMES = 'keep times as 64-bit numbers, and set no timer for more than 2^31 ms, which is 24.8 days';

/** Gives the saga, and the inverses of order and payment, a deadline of this many days. */
const lasting = (document: Workflow, days: number): Workflow =>
  withOverrides(
    withUndoDeadline(withUndoDeadline(document, 'order', days * DAY_MS), 'payment', days * DAY_MS),
    {},
    { deadline_ms: days * DAY_MS },
  );

const WAITING = withOverrides(lasting(ORDER_WORKFLOW, 1), { order: { retries: { attempts: 3, backoff_ms: 200 } } });
/** A saga that polls for the cancellation of its order until the other sagas have ended. */
const WAITS: UnnamedSagaPlan = {
  workflow: 1,
  refuses: 'payment',
  faults: [at('undo order#1', 'pending')],
  outlasts: true,
};

/**
 * The finished sagas cycle through these plans. More than a hundred end as escalated, which is neither running nor closed. Some lose a call, which
 * must not leak a resource.
 */
const ENDINGS: readonly UnnamedSagaPlan[] = [
  {},
  { refuses: 'payment', faults: [at('undo order#1', 'refused')] },
  { refuses: 'order' },
  { refuses: 'payment', faults: [at('undo order#1', 'refused')] },
  { refuses: 'order', faults: [at('do order#1', 'request-lost')] },
];

/** A case that kills the orchestrator at the payment. The limit of the first document ends while it is down, and that of the second does not. */
const downAt = (id: string, title: string, clause: string, limited: (days: number) => Workflow): NamedCase => ({
  id,
  title: `${title} after 30 days in one saga, and after 90 in another. In each the orchestrator is down for 60 days.`,
  clauses: [clause],
  hint: KEEP_TIMES,
  needs: 'virtualClock',
  workflow: limited(30),
  others: [limited(90)],
  refuses: 'shipment',
  sagas: [0, 1].map((workflow) => ({ workflow, isLater: true, faults: [at('do payment#1', 'kill-after')] })),
  downMs: 60 * DAY_MS,
  ends: ['compensated', 'escalated'],
  otherwise: clause,
});

export const SCALE_CASES: readonly NamedCase[] = [
  {
    id: 'killed-after-hundreds-of-sagas',
    title: `One saga stays open while ${FINISHED} others end. The orchestrator is killed in the next one, and all are started again.`,
    clauses: ['CONTRACT-START', 'SAGA-26'],
    hint: 'at a start go on with every open saga, however many others there are, and keep the end of each',
    others: [WAITING],
    sagas: [
      WAITS,
      ...Array.from({ length: FINISHED }, (_, place) => ({
        ...ENDINGS[place % ENDINGS.length],
        isLater: place > 0 && place % BATCH === 0,
      })),
      { isLater: true, faults: [at('do payment#1', 'kill-after')] },
    ],
    isUnasked: true,
    afterwards: ['start'],
    ends: ['success', 'compensated', 'escalated'],
    otherwise: 'SAGA-26',
    doubled: 'CONTRACT-START',
  },
  {
    id: 'dozens-of-sagas-wait',
    title: `${MAX_OPEN_SAGAS - 1} sagas get slow answers and then wait for an inverse, while one more could be finished.`,
    clauses: ['CONTRACT-END'],
    hint: 'let a saga that waits hold no worker, lock or connection that another one needs',
    workflow: withOverrides(ORDER_WORKFLOW, {}, { deadline_ms: 15_000 }),
    others: [WAITING],
    sagas: [
      ...Array.from({ length: MAX_OPEN_SAGAS - 1 }, () => ({
        ...WAITS,
        faults: [at('do order#1', 'reply-slow'), ...(WAITS.faults ?? [])],
      })),
      { isLater: true, faults: [SHIPMENT_REFUSED, at('undo payment#1', 'pending')] },
    ],
    ends: ['compensated'],
    otherwise: 'CONTRACT-END',
  },
  {
    id: 'months-of-waiting',
    title: 'A refund takes effect after 52 days, and a payment is tried again after 60. The sagas have 300 days.',
    clauses: ['SAGA-53', 'SAGA-71'],
    hint: KEEP_TIMES,
    needs: 'virtualClock',
    workflow: withOverrides(lasting(ORDER_WORKFLOW, 300), {
      payment: { retries: { attempts: 3, backoff_ms: DAY_MS / 24 } },
    }),
    others: [
      withOverrides(lasting(ORDER_WORKFLOW, 300), { payment: { retries: { attempts: 3, backoff_ms: 60 * DAY_MS } } }),
    ],
    sagas: [
      { faults: [SHIPMENT_REFUSED, at('undo payment#1', 'pending')] },
      { workflow: 1, faults: [at('do payment#1', 'error-before')] },
    ],
    lateBy: { reads: 0, ms: 52 * DAY_MS },
    ends: ['success', 'compensated', 'escalated'],
    otherwise: 'SAGA-71',
  },
  downAt('deadline-after-months', 'The deadline comes', 'SAGA-71', (days) =>
    withOverrides(lasting(ORDER_WORKFLOW, 300), {}, { deadline_ms: days * DAY_MS }),
  ),
  downAt('inverse-after-months', 'A refund is too late', 'SAGA-35', (days) =>
    withUndoDeadline(lasting(ORDER_WORKFLOW, 300), 'payment', days * DAY_MS),
  ),
  downAt('key-after-months', 'The key of the payment is forgotten', 'SAGA-51', (days) =>
    withServiceTraits(lasting(ORDER_WORKFLOW, 300), 'payment', { forgets_keys_after_ms: days * DAY_MS }),
  ),
];
