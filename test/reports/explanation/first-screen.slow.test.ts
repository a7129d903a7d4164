/** The first ten lines of a real failure have the step at which the program went wrong, and advice that fits it. */
import { expect, test } from 'vitest';
import { runConformance } from '../../../runs/library/conformance.ts';
import type { RoleName } from '../../../runs/library/target.ts';
import { causeOf, fixOf, harmOf, pattern } from '../../sentences.ts';

const SCREENS: readonly (readonly [RoleName, mutant: string, id: string, shows: RegExp])[] = [
  [
    'sink',
    'believesAbortsWithoutTheLog',
    'forged-abort-log-away',
    /is told ABORT .* > \d+ \S+ no longer has its reservation/,
  ],
  ['sink', 'trimsTexts', 'digest-vectors', /REJECTED \(EF-023\) > \d+ .* gets REJECTED EF-023/],
  ['sink', 'keepsTwoHundredPromises', 'hundreds-of-composites', pattern`^FAIL ${harmOf('sink/record-dropped')}`],
  [
    'saga',
    'takesErrorsForRefusals',
    'error-after-the-effect',
    pattern`${harmOf('saga/effect-stands', { steps: 'payment' })} .* payment answers with 500`,
  ],
  ['saga', 'undoesTooLate', 'inverse-too-late', /> \d+ the inverse of payment is called 500 ms after/],
  ['saga', 'trustsForgottenKeys', 'key-forgotten', fixOf('saga/repeat-after-forgetting')],
  [
    'sink',
    'forgetsItsReleases',
    'shutdown-keeps-what-is-over',
    /child-2-1 in composite-2 RELEASES[^>]*> \d+ its answer to sink\.status/,
  ],
  ['log', 'read-then-write', 'many-writers', pattern`Cause likely: ${causeOf('log/overlapping-writes-won')}`],
  ['log', 'echoes', 'first-write-decides', pattern`Cause likely: ${causeOf('log/told-own-value')}`],
  ['log', 'stale-reads', 'first-write-decides', pattern`Cause likely: ${causeOf('log/read-missed-decision')}`],
  [
    'log',
    'amnesia',
    'crash-keeps-decisions',
    pattern`log CRASHES (?!\d+ log CRASHES).* Fix ${fixOf('CONTRACT-DURABLE')}`,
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
    pattern`Cause ${causeOf('coordinator/abort-code', { wanted: 'EF-041', code: 'FAILED' })}`,
  ],
  ['coordinator', 'neverTellsAbort', 'votes-and-deadline', /> \d+ .* is overdue: .* child-2: promised/],
];

test.each(SCREENS)('%s %s', async (role, mutant, id, shows) => {
  const { text } = await runConformance(role, `builtin:${role === 'log' ? '' : 'reference+'}${mutant}`, {
    cases: [id],
  });
  expect(text.split('\n').slice(0, 10).join(' ').replace(/ +/g, ' ')).toMatch(shows);
});
