/** Whichever engine has found a counterexample, its failure file still fails under the wrong draft, and is fixed under the right one. */

import { expect, test } from 'vitest';
import { defineDraft, outputs, prove, replay, simulate, verify } from '../../../index.ts';
import { pathInPackage, STRICT_EXAMPLE_PATH } from '../../../runs/inputs/examples.ts';
import type { DraftInput } from '../../../runs/library/given.ts';
import { KNOWN } from '../../known.ts';

const TASK = pathInPackage('examples/a2a/purchase.task.json');
const SEATS = pathInPackage('examples/workflows/seat-booking.workflow.json');
const ONE_CHILD = { children: 1, liveness: true, runs: 0 } as const;

/** A child in HOLD starts a timer that `reference` lacks, and releases when it fires. */
const GRACE = defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        PREPARED.states.HOLD.entry.push(outputs.start('grace'));
        PREPARED.on['TIMER.grace'] = '#child.RELEASE_DUE';
      }),
  },
});

type Find = (draft: DraftInput) => ReturnType<typeof verify | typeof prove | typeof simulate>;

test.each<[string, DraftInput, string, Find]>([
  [
    'a search',
    GRACE,
    'reference',
    (draft) => verify(STRICT_EXAMPLE_PATH, { draft, children: 2, allow: 'log-outage', runs: 0 }),
  ],
  ['a failed proof', GRACE, 'reference', (draft) => prove({ draft, allow: 'log-outage', runs: 0 })],
  [
    'seeded runs with a timer that the repair removes',
    GRACE,
    'reference',
    (draft) => simulate(STRICT_EXAMPLE_PATH, { draft, runs: 500, workers: 1 }),
  ],
  [
    'a search with lost replies',
    'reference+M-20',
    'reference',
    (draft) => verify(STRICT_EXAMPLE_PATH, { draft, children: 2, allow: 'reply-loss', runs: 0 }),
  ],
  [
    'the check of closure',
    'reference+M-27',
    'reference',
    (draft) => verify(STRICT_EXAMPLE_PATH, { draft, ...ONE_CHILD, allow: 'log-outage,coordinator-crash' }),
  ],
  [
    'the seeded runs of verify',
    'reference+ttl_on_reprepare=restart',
    'reference',
    (draft) => verify(STRICT_EXAMPLE_PATH, { draft, children: 2, allow: 'coordinator-crash', runs: 3_000 }),
  ],
  ['a search of a delegated task', 'gate-reference+M-62', 'gate-reference', (draft) => verify(TASK, { draft })],
  [
    'the default search of a saga with a hold',
    'saga-reference+PR-07',
    'saga-reference',
    (draft) => verify(SEATS, { draft }),
  ],
  [
    'the default runs of a saga with a hold',
    'saga-reference+PR-07',
    'saga-reference',
    (draft) => simulate(SEATS, { draft, runs: 2_000, workers: 1 }),
  ],
])('the failures of %s', KNOWN, async (_name, wrong, right, find) => {
  const { failures, result } = await find(wrong);
  expect(failures.length).toBeGreaterThan(0);
  expect(failures).toHaveLength(result.failures.length);
  for (const failure of failures) {
    const file = JSON.parse(JSON.stringify(failure));
    const verdictUnder = async (draft: DraftInput) => (await replay(file, { draft })).result;
    expect(await verdictUnder(wrong)).toMatchObject({ verdict: 'STILL FAILS', property: file.property });
    expect((await verdictUnder(right)).verdict, file.id).toBe('FIXED');
  }
});
