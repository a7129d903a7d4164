/** The reports of the recorded failures of the first blind trial, and of its right designs under the same schedules. */
import { expect, test } from 'vitest';
import { failedIn, reasonIn, withCodes } from '../tested.ts';
import { FIRST_BATCH } from './batches.ts';
import { judgedProgram } from './judged.ts';

/** The reason that fits what expected.json says of each fault. If the cause is the fact `seen` alone, the row has a part of that fact. Model-labelled. */
const CAUSES: readonly (readonly [code: string, variants: readonly string[], seen?: string])[] = [
  ['left/commit-refused', ['declined-capture-closes']],
  ['left/conflict', ['conflict-is-failure']],
  ['left/lookup-failed', ['lookup-outage-fails']],
  ['left/not-undone', ['sold-out-keeps-hold']],
  ['left/repeat-refused', ['last-answer-decides']],
  ['left/throttled', ['any-tool-error-is-no']],
  ['left/unclear', ['reverse-unclear-credit', 'recovery-gives-up', 'timeout-is-decline']],
  ['left/undo-not-resumed', ['closed-before-reversal', 'voided-before-acquirer', 'refund-not-resumed']],
  ['left/undo-unconfirmed', ['best-effort-rollback', 'cancel-not-checked']],
  ['missing/not-resumed', ['ticked-before-sending', 'intent-counts-as-sent', 'paid-means-active']],
  ['missing/refusal-forgotten', ['rejection-forgotten']],
  ['missing/refused', ['is-error-ignored']],
  ['missing/unclear', ['capture-assumed']],
  ['missing/undone', ['rollback-not-recorded']],
  ['phantom/unclear', ['reverse-unclear-debit']],
  ['seen/sequence', ['void-toggles'], 'undo#2 answered'],
  ['seen/sequence', ['revoke-only-in-memory', 'saved-on-a-timer'], 'then the program was killed'],
  ['seen/overlap', ['calls-not-queued'], 'at the same time'],
  ['served/payload', ['payload-not-compared']],
  ['twice/lookup-too-early', ['resend-when-not-found']],
  [
    'twice/new-key',
    [
      'key-per-process',
      'attempt-in-key',
      'requeued-as-new',
      'token-not-saved',
      'call-id-as-key',
      'fresh-acquirer-key',
      'refund-key-random',
    ],
  ],
  ['twice/no-key', ['reversal-without-key']],
  ['twice/no-lookup', ['journal-after-call']],
  ['met/copy', ['gap-after-key-check'], 'at the same time'],
  ['twice/repeat-late', ['void-frees-the-key'], 'was carried out anew'],
  ['twice/restart', ['keys-not-reloaded'], 'then the program was killed'],
];

const faults = FIRST_BATCH.faults.map((fault) => ({ fault, variant: fault.name.split('/')[1] ?? '' }));

test('each of the 40 faults has one cause', () => {
  expect(CAUSES.flatMap(([, variants]) => variants).sort()).toEqual(faults.map(({ variant }) => variant).sort());
  expect(faults).toHaveLength(40);
});

for (const { fault, variant } of faults) {
  test(`effects/${fault.name} breaks ${fault.rules}`, async () => {
    const [broke] = fault.rules;
    const faulty = await judgedProgram(FIRST_BATCH, fault.name);
    expect(failedIn(faulty.result)).toContain(broke);
    const firstScreen = faulty.text.split('\n').slice(0, 11).join('\n');
    expect(firstScreen).toMatch(/^FAIL {2}\S.*^ {2}Cause {3}\S/ms);
    expect(firstScreen).not.toMatch(/[\da-f]{8}-[\da-f]{4}-/);
    const [code, , seen] = CAUSES.find(([, variants]) => variants.includes(variant)) ?? [];
    expect([reasonIn(faulty.result, `${broke}`), /Cause (.*?) (Fix|Faults) /.exec(withCodes(faulty))?.[1]]).toEqual([
      code,
      expect.stringContaining(seen ?? `[${code} `),
    ]);
    expect(/^ {2}Fix /m.test(firstScreen), faulty.text).toBe(!code?.startsWith('seen/'));
    if (variant === 'requeued-as-new')
      expect(faulty.text.match(/^>.* TAKES EFFECT/gm)?.map((line) => line.includes('north'))).toEqual([true, true]);
  });

  test(`the right design holds under the schedule of ${fault.name}`, async () => {
    const right = await judgedProgram(FIRST_BATCH, `${fault.name}, repaired`);
    expect(failedIn(right.result)).toEqual([]);
    expect(right.text.split('\n').length).toBeLessThanOrEqual(12);
  });
}
