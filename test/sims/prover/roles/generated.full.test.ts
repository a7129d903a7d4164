/** Nothing that is proved of a generated draft with roles or with messages between children breaks on the generic engine. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { seedOr, sizeOf } from '../../../search.ts';
import { draftWith, ORDERS, PLACES_OF_ORDER, REACTIONS, STATES_OF_RECEIVER, STATES_OF_SENDER } from './drafts.ts';
import { brokenAmong, CLAIMS, proofOf } from './engines.ts';

const sometimes = <Value>(values: fc.Arbitrary<Value>) => fc.oneof(values, fc.constant(undefined));

const peers = fc.record({
  sender: fc.constantFrom(...STATES_OF_SENDER),
  isAsked: fc.boolean(),
  receiver: fc.constantFrom(...STATES_OF_RECEIVER),
  reaction: fc.constantFrom(...REACTIONS),
  listener: fc.constantFrom('child', 'child', 'lastChild'),
});

const log = fc.record({
  strongest: fc.constantFrom(undefined, undefined, undefined, undefined, 'ABORT', 'COMMIT'),
  crash: fc.constantFrom(undefined, undefined, 'durable', 'volatile'),
  write: fc.constantFrom('at once', 'at once', 'later', 'after a look'),
  order: sometimes(fc.record({ type: fc.constantFrom(...ORDERS), place: fc.constantFrom(...PLACES_OF_ORDER) })),
});

const drawn = fc.record({
  choices: fc.oneof(fc.record({ peers }), fc.record({ log }), fc.record({ peers, log })),
  faults: fc.constantFrom(
    'refusal',
    'log-outage',
    'refusal,log-outage',
    'child-crash',
    'coordinator-crash,refusal',
    'reply-loss',
    'refusal split',
    'coordinator-crash split',
  ),
});

const { drafts, leastProved } = sizeOf({
  sample: { drafts: 8, leastProved: 1 },
  whole: { drafts: 200, leastProved: 40 },
});
const MOST_STATES = 15_000;

test('no proved claim breaks with two or three children', { timeout: 3_600_000 }, async ({ annotate }) => {
  const counts = { drafts, allProved: 0, someProved: 0 };
  for (const { choices, faults } of await fc.sample(drawn, { seed: seedOr(1), numRuns: drafts })) {
    const draft = draftWith(choices);
    const { proved, unblocked } = await proofOf(draft, faults);
    for (const children of [2, 3]) {
      // A search of liveness that is cut off shows nothing, and with three children it would be.
      const claims = unblocked.filter((id) => children === 2 || id !== 'T2');
      const broken = brokenAmong(draft, claims, { children, faults, mostStates: MOST_STATES });
      expect(broken, JSON.stringify({ choices, faults, children })).toEqual([]);
    }
    counts.allProved += Number(proved.length === CLAIMS.length);
    counts.someProved += Number(proved.length > 0);
  }
  await annotate(JSON.stringify(counts));
  expect(counts.allProved).toBeGreaterThanOrEqual(leastProved);
  expect(counts.allProved).toBeLessThan(drafts);
});
