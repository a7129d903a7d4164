/** The first ten lines of a real failure have the step at which the program went wrong, and advice that fits it. */
import { expect, test } from 'vitest';
import { runConformance } from '../../../runs/library/conformance.ts';
import type { RoleName } from '../../../runs/library/target.ts';

const SCREENS: readonly (readonly [RoleName, mutant: string, id: string, shows: RegExp])[] = [
  [
    'sink',
    'believesAbortsWithoutTheLog',
    'forged-abort-log-away',
    /is told ABORT .* > \d+ \S+ no longer has its reservation/,
  ],
  ['sink', 'trimsTexts', 'digest-vectors', /REJECTED \(EF-023\) > \d+ .* gets REJECTED EF-023/],
  ['sink', 'keepsTwoHundredPromises', 'hundreds-of-composites', /^FAIL a promise to pay was lost/],
  [
    'saga',
    'takesErrorsForRefusals',
    'error-after-the-effect',
    /the effect of payment stands .* payment answers with 500/,
  ],
  ['saga', 'undoesTooLate', 'inverse-too-late', /> \d+ the inverse of payment is called 500 ms after/],
  ['saga', 'trustsForgottenKeys', 'key-forgotten', /Fix keep the time of the first POST under each key on disk/],
  [
    'sink',
    'forgetsItsReleases',
    'shutdown-keeps-what-is-over',
    /child-2-1 in composite-2 RELEASES[^>]*> \d+ its answer to sink\.status/,
  ],
  ['log', 'read-then-write', 'many-writers', /Cause likely: a write reads the register and then writes it/],
  ['log', 'echoes', 'first-write-decides', /Cause likely: a late writer is told its own value/],
  ['log', 'stale-reads', 'first-write-decides', /Cause likely: reads do not go where writes are decided/],
  [
    'log',
    'amnesia',
    'crash-keeps-decisions',
    /log CRASHES (?!\d+ log CRASHES).* Fix answer a write only once the decision is/,
  ],
  [
    'coordinator',
    'trustsDigest',
    'wrong-composites',
    /> \d+ it calls sink\.prepare for a strict composite whose digest/,
  ],
  [
    'coordinator',
    'losesCode',
    'composite-handle',
    /Cause the composite was aborted for EF-041, and its receipt has FAILED/,
  ],
  ['coordinator', 'neverTellsAbort', 'votes-and-deadline', /> \d+ .* is overdue: .* child-2: promised/],
];

test.each(SCREENS)('%s %s', async (role, mutant, id, shows) => {
  const { text } = await runConformance(role, `builtin:${role === 'log' ? '' : 'reference+'}${mutant}`, {
    cases: [id],
  });
  expect(text.split('\n').slice(0, 10).join(' ').replace(/ +/g, ' ')).toMatch(shows);
});
