/** What may happen to a kit, as plain data that fast-check draws and shrinks. */
import * as fc from 'fast-check';

export const TIMES = { retryMs: 2_000, timeoutMs: 1_000, graceMs: 20_000 } as const;
export const TTL_MS = 3_000;
export const VALID_MS = 100_000;
/** Shorter than a hold. A committed child must have posted by then, or an operator must know. */
export const LONG_MS = 20_000;
const DAY_MS = 86_400_000;

const MISHAPS = ['none', 'slow', 'not now', 'refused', 'nonsense', 'throws', 'silent', 'reply lost'] as const;
export type Mishap = (typeof MISHAPS)[number];

const one = fc.constantFrom;
const trip = fc.nat(2);
const step = <const Name extends string, Members>(
  weight: number,
  name: Name,
  members: { [Member in keyof Members]: fc.Arbitrary<Members[Member]> },
) => ({ weight, arbitrary: fc.record<Members>(members).map((drawn) => ({ do: name, ...drawn })) });

const steps = fc.oneof(
  step(8, 'prepare', { trip }),
  step(6, 'decide', { trip, isTold: fc.boolean() }),
  step(4, 'send', { trip, method: one('sink.commit', 'sink.abort') }),
  step(1, 'give up', { trip }),
  step(1, 'stage another act', { trip }),
  step(2, 'compensate', { trip, attempt: one(1, 2) }),
  step(1, 'webhook', { trip }),
  step(2, 'revoke', { trip, what: one('handle', 'generation') }),
  step(4, 'wait', { ms: one(500, TTL_MS, LONG_MS) }),
  step(2, 'set the clock', { by: one(-DAY_MS, -TTL_MS, TTL_MS, DAY_MS) }),
  /** After so many more moments at the journal, the log or a hook. */
  step(2, 'crash', { after: fc.nat(8) }),
  /** They are repeated in turn, until the next such step. */
  step(4, 'hooks answer', { mishaps: fc.array(one('slow', ...MISHAPS), { maxLength: 3 }) }),
  step(2, 'log answers', { how: one('well', 'well', 'never', 'reply lost') }),
  /** The log is emptied, or the journal is put back to its backup. */
  step(2, 'lose', {}),
  /** An earlier log is swapped in, or the journal is backed up after so many more moments. */
  step(2, 'keep', { which: fc.nat(3) }),
);

export const stories = fc.record({
  isPostOnly: one(false, false, true),
  /** If both lose their data, nobody knows of a promise. */
  loses: one('log', 'journal'),
  /** Two trips have one `handleId`. A journal that loses records cannot tell, so this goes with the log only. */
  hasTwins: fc.boolean(),
  beginsSlow: fc.boolean(),
  steps: fc.array(steps, { maxLength: 50, size: 'max' }),
});

export type Story = typeof stories extends fc.Arbitrary<infer Drawn> ? Drawn : never;
