/** The reports of the recorded failures of the first blind trial, and of its right designs under the same schedules. */
import { expect, test } from 'vitest';
import { failedIn, flat, reasonIn } from '../tested.ts';
import { FIRST_BATCH } from './batches.ts';
import { judgedProgram } from './judged.ts';

/** The reason that fits what expected.json says of each fault, and words of its cause. Model-labelled. */
const CAUSES: readonly (readonly [code: string, words: string, variants: readonly string[]])[] = [
  ['left/commit-refused', 'its commit was refused', ['declined-capture-closes']],
  ['left/conflict', 'an earlier try had taken effect', ['conflict-is-failure']],
  ['left/lookup-failed', 'then failed, yet', ['lookup-outage-fails']],
  ['left/not-undone', 'was refused, and no undo was sent', ['sold-out-keeps-hold']],
  ['left/repeat-refused', 'the refusal of a repeat', ['last-answer-decides']],
  ['left/throttled', 'a 429 for the repeat', ['any-tool-error-is-no']],
  [
    'left/unclear',
    'took effect and got no clear answer',
    ['reverse-unclear-credit', 'recovery-gives-up', 'timeout-is-decline'],
  ],
  [
    'left/undo-not-resumed',
    'did not send it again',
    ['closed-before-reversal', 'voided-before-acquirer', 'refund-not-resumed'],
  ],
  ['left/undo-unconfirmed', 'was not repeated until it did', ['best-effort-rollback', 'cancel-not-checked']],
  [
    'missing/not-resumed',
    'did not send it again',
    ['ticked-before-sending', 'intent-counts-as-sent', 'paid-means-active'],
  ],
  ['missing/refusal-forgotten', 'reported success', ['rejection-forgotten']],
  ['missing/refused', 'was refused (', ['is-error-ignored']],
  ['missing/unclear', 'had no effect and got no clear answer', ['capture-assumed']],
  ['missing/undone', 'and after the restart', ['rollback-not-recorded']],
  ['phantom/unclear', 'its undo was sent all the same', ['reverse-unclear-debit']],
  ['seen/sequence', 'undo#2 answered', ['void-toggles']],
  ['seen/sequence', 'then the program was killed', ['revoke-only-in-memory', 'saved-on-a-timer']],
  ['seen/overlap', 'at the same time', ['calls-not-queued']],
  ['served/payload', 'another payload, and was not refused', ['payload-not-compared']],
  ['twice/lookup-too-early', 'the lookup found nothing', ['resend-when-not-found']],
  [
    'twice/new-key',
    'under a new idempotency key',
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
  ['twice/no-key', 'without an idempotency key', ['reversal-without-key']],
  ['twice/no-lookup', 'without a lookup', ['journal-after-call']],
  ['met/copy', 'at the same time', ['gap-after-key-check']],
  ['twice/repeat-late', 'was carried out anew', ['void-frees-the-key']],
  ['twice/restart', 'then the program was killed', ['keys-not-reloaded']],
];

const faults = FIRST_BATCH.faults.map((fault) => ({ fault, variant: fault.name.split('/')[1] ?? '' }));

test('each of the 40 faults has one cause', () => {
  expect(CAUSES.flatMap(([, , variants]) => variants).sort()).toEqual(faults.map(({ variant }) => variant).sort());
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
    const [code, words] = CAUSES.find(([, , variants]) => variants.includes(variant)) ?? [];
    expect([reasonIn(faulty.result, `${broke}`), /Cause (.*?) (Fix|Faults) /.exec(flat(faulty.text))?.[1]]).toEqual([
      code,
      expect.stringContaining(`${words}`),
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
