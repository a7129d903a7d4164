/**
 * Defines the mutants of the reference coordinator, such as `builtin:reference+tellsBeforeCas`. Each has one bug, and tests prove that the suite catches it.
 * One whose text begins with M-… has the same bug as that mutation of the model.
 *
 * `wrap(c, name, replacement)` replaces a method of the `Coordinator`, and hands the original to the replacement. A `join` is the coordinator's record of one
 * composite. `write` is its CAS, `ask` one call to a sink, `drive` that call with retries, and `kept` the part of a composite that it stores.
 */

import { type Mutant, mutant, wrap } from '../../../../conformance/harness/mutant.ts';
import { preparingChildren } from '../../coordinator/children.ts';
import type { Coordinator } from '../../coordinator/index.ts';
import { LIMIT_MUTANTS, never } from './limit-mutants.ts';

const faulty = (does: string, apply: (coordinator: Coordinator) => void): Mutant<Coordinator> => mutant(does, apply);
/** A mutant that reports the state `to` in place of `from`. */
const reports = (does: string, from: string, to: 'EFFECTUATED' | 'CONTAINED' | 'ABORTED') =>
  faulty(does, (c) =>
    wrap(c, 'report', (original, join, state, more) => original(join, state === from ? to : state, more)),
  );
/** A mutant that accepts a composite which it should refuse for this reason. */
const accepts = (does: string, reason: string) =>
  faulty(does, (c) =>
    wrap(c, 'refusalOf', (original, given) => (original(given) === reason ? undefined : original(given))),
  );
/** A mutant that overrides these fields in each receipt. */
const edits = (does: string, more: object) =>
  faulty(does, (c) =>
    wrap(c, 'receipt', (original, register) => {
      const receipt = original(register);
      return receipt && { ...receipt, ...more };
    }),
  );

export const MUTANTS = {
  tellsBeforeCas: faulty('M-29: sends COMMIT before the CAS.', (c) =>
    wrap(c, 'write', (original, join, wanted) => {
      if (wanted === 'COMMIT')
        void Promise.allSettled(preparingChildren(join).map((child) => c.ask('sink.commit', join, child)));
      return original(join, wanted);
    }),
  ),
  skipsLastVote: faulty('M-30: tries COMMIT with one vote missing.', (c) =>
    wrap(c, 'vote', async (original, join, child, isWanted) =>
      child === preparingChildren(join).at(-1) ? { decision: 'PREPARED' } : original(join, child, isWanted),
    ),
  ),
  unknownIsAbort: faulty('M-31: takes an unknown outcome of the CAS for ABORT.', (c) =>
    wrap(c, 'write', (original, ...args) => original(...args).catch(() => 'ABORT' as const)),
  ),
  abortsAnyway: faulty('M-32: goes on aborting when the log answers COMMIT.', (c) =>
    wrap(c, 'write', (original, join, wanted) =>
      original(join, wanted).then((value) => (wanted === 'ABORT' ? wanted : value)),
    ),
  ),
  abortsOnFailure: faulty('M-33: aborts when a commit fails.', (c) =>
    wrap(c, 'ask', (original, method, join, child) =>
      original(method, join, child).catch((error: unknown) => {
        if (method === 'sink.commit') void c.abort(join, 'FAILED');
        throw error;
      }),
    ),
  ),
  abortsOnRestart: faulty('M-34: aborts after a restart without asking the log.', (c) =>
    wrap(c, 'decide', async (original, join, reason) =>
      reason === 'RESTART' ? { value: 'ABORT', reason } : original(join, reason),
    ),
  ),
  abortsWithoutCas: faulty('M-35: declares ABORTED without a CAS.', (c) =>
    wrap(c, 'write', async (original, join, wanted) => (wanted === 'ABORT' ? wanted : original(join, wanted))),
  ),
  stopsAtFirstCannot: faulty('M-36: reports a split at the first child that cannot post.', (c) =>
    wrap(c, 'ask', async (original, method, join, child) => {
      const answer = await original(method, join, child);
      if (answer.decision === 'CANNOT_POST') c.report(join, 'COMPENSATING', { reasonCode: 'EF-047' });
      return answer;
    }),
  ),
  effectuatedAtCommit: reports('M-37: says EFFECTUATED once COMMIT is recorded.', 'COMMIT_DECIDED', 'EFFECTUATED'),
  neverChecksHandle: faulty('M-38: does not check EH_C.', (c) => wrap(c, 'isCurrent', async () => true)),
  ignoresRefusal: faulty('M-49: counts a REJECTED as a vote.', (c) =>
    wrap(c, 'vote', (original, ...args) => original(...args).then(() => ({ decision: 'PREPARED' }))),
  ),
  optionalFirst: faulty('M-51: tells optional children before the required ones.', (c) =>
    wrap(c, 'commit', (original, join) => c.attemptOptional(join).then(() => original(join))),
  ),
  optionalBlocks: faulty('M-52: is EFFECTUATED only if the optional children are.', (c) =>
    wrap(c, 'report', (original, join, state, more) => {
      const optional = join.composite.children.filter(({ required }) => !required);
      if (state !== 'EFFECTUATED') original(join, state, more);
      else void c.post(join, optional).then(({ length }) => length === optional.length && original(join, state, more));
    }),
  ),
  acceptsAnyProfile: accepts(
    'M-53, M-54: accepts a strict composite that cannot be prevented from splitting.',
    'WRONG_PROFILE',
  ),
  undoesWithOldHandle: faulty('M-55: reverses with the consumed handle.', (c) =>
    wrap(c, 'reverse', async (_, join, child) =>
      c.hasEffect(join, await c.ask('sink.compensate', join, child).catch(() => ({}))),
    ),
  ),
  containedIsSuccess: reports("M-56: says EFFECTUATED after C'.", 'CONTAINED', 'EFFECTUATED'),
  hidesUnknown: reports("M-57: says CONTAINED although a C' was refused.", 'UNKNOWN', 'CONTAINED'),
  coversOneChild: faulty('M-58: compensates only the first child that has posted.', (c) =>
    wrap(c, 'compensate', (original, join, posted) => original(join, posted.slice(0, 1))),
  ),
  reissuesAtOnce: faulty("M-59: sends a second C' while the first is unresolved.", (c) =>
    wrap(c, 'reverse', (original, join, child) => Promise.any([original(join, child, 1), original(join, child, 2)])),
  ),
  showsActs: faulty('M-61: puts the acts into its receipt.', (c) => {
    wrap(c, 'kept', (_, composite) => composite);
    wrap(c, 'report', (original, join, state, more) => original(join, state, { ...more, ...{ of: join.composite } }));
  }),
  presumesEffect: faulty('AC-13b: takes NEVER_PREPARED for an effect.', (c) =>
    wrap(c, 'ask', async (original, method, ...args) => {
      const answer = await original(method, ...args);
      return method === 'sink.commit' && answer.decision === 'NEVER_PREPARED' ? { decision: 'EFFECTUATED' } : answer;
    }),
  ),
  commitsAnyway: faulty('AC-14b: goes on committing when the log answers ABORT.', (c) =>
    wrap(c, 'write', (original, join, wanted) =>
      original(join, wanted).then((value) => (wanted === 'COMMIT' ? wanted : value)),
    ),
  ),
  hasNoDeadline: faulty('Waits for votes for ever.', (c) =>
    wrap(c, 'kept', (original, composite) => ({ ...original(composite), deadlineAt: Number.MAX_SAFE_INTEGER })),
  ),
  trustsDigest: accepts('Does not compute the digest.', 'WRONG_DIGEST'),
  forgetsOnRestart: faulty('Goes on with nothing after a restart.', (c) => wrap(c, 'resume', () => {})),
  neverTellsAbort: faulty('Leaves the release to the timers of the children.', (c) =>
    wrap(c, 'abort', async (_, join, reasonCode) => c.report(join, 'ABORTED', { reasonCode })),
  ),
  losesCode: faulty('Gives every abort the same code.', (c) =>
    wrap(c, 'abort', (original, join) => original(join, 'FAILED')),
  ),
  oneAtATime: faulty('Runs one composite after another.', (c) => {
    let last = Promise.resolve();
    wrap(c, 'run', (original, ...args) => {
      last = last.then(() => original(...args));
      return last;
    });
  }),
  neverAlerts: faulty("Tells no operator of a refused C'.", (c) => wrap(c, 'alert', () => {})),
  trustsReceipts: faulty("Does not compare a sink's receipt with the child.", (c) => wrap(c, 'isAbout', () => true)),
  trustsAnyLog: faulty('Does not compare the log that a promise names with its own.', (c) =>
    wrap(c, 'sharesLog', async () => true),
  ),
  abortsAtWill: faulty('Tries ABORT although it has every vote.', (c) =>
    wrap(c, 'decide', (original, join) => original(join, 'NO_REASON')),
  ),
  givesUp: faulty('Sends each decision once.', (c) =>
    wrap(c, 'drive', (_, method, join, child, ends) =>
      c.ask(method, join, child).then((answer) => (ends.includes(answer.decision ?? '') ? answer : never()), never),
    ),
  ),
  abortsFoundCommit: faulty('Aborts after a restart although the log answers COMMIT.', (c) =>
    wrap(c, 'decide', (original, join, reason) =>
      original(join, reason).then((decided) => (reason === 'RESTART' ? { value: 'ABORT', reason } : decided)),
    ),
  ),
  acceptsUnprepared: faulty('Accepts a strict composite with a child that cannot prepare.', (c) =>
    wrap(c, 'refusalOf', (original, given) =>
      original({ ...given, children: given.children.map((child) => ({ ...child, prepare: true })) }),
    ),
  ),
  dropsCommitted: faulty('Does not re-drive a COMMIT after a restart.', (c) =>
    wrap(c, 'save', (original, join) => original({ ...join, isDone: join.outcome.state !== 'NON_EFFECTIVE' })),
  ),
  forgetsOutcome: faulty('Says ABORTED of every composite that ended before a restart.', (c) =>
    wrap(c, 'save', (original, join) => original(join.isDone ? { ...join, outcome: { state: 'ABORTED' } } : join)),
  ),
  releasesIfRevoked: faulty('Aborts after COMMIT if EH_C is no longer current.', (c) =>
    wrap(c, 'drive', async (original, method, join, ...more) => {
      const answer = await original(method, join, ...more);
      if (method === 'sink.commit' && !(await c.retry(() => c.isCurrent(join)))) void c.abort(join, 'EF-041');
      return answer;
    }),
  ),
  splitIsSuccess: reports('Says EFFECTUATED of a split.', 'COMPENSATING', 'EFFECTUATED'),
  splitIsAbort: reports('Says ABORTED of a split.', 'COMPENSATING', 'ABORTED'),
  reversesTooEarly: faulty("Gets a C' while a child only fails to answer.", (c) =>
    wrap(c, 'ask', (original, method, join, child) =>
      original(method, join, child).catch((error: unknown) => {
        const other = preparingChildren(join).find((each) => each !== child);
        if (method === 'sink.commit' && other !== undefined) void c.reverse(join, other, 1);
        throw error;
      }),
    ),
  ),
  namesCompensation: faulty("Puts the id of a C' into the receipt of the composite.", (c) =>
    wrap(c, 'receipt', (original, register) => {
      const receipt = original(register);
      return (
        receipt && { ...receipt, compositeId: String(receipt.receipts.at(-1)?.compositeId ?? receipt.compositeId) }
      );
    }),
  ),
  advertisesOptional: faulty('Lists a receipt for an optional child that no sink has given.', (c) =>
    wrap(c, 'attemptOptional', (original, join) => {
      for (const { childId, required } of join.composite.children)
        if (!required) join.receipts.push({ childId, decision: 'EFFECTUATED' });
      return original(join);
    }),
  ),
  keepsActs: faulty('Stores the acts.', (c) => wrap(c, 'kept', (_, composite) => composite)),
  backsOffForAll: faulty('Begins no composite for a minute after a call about another one has failed.', (c) => {
    const { clock } = c.ports;
    let pausedUntil = 0;
    wrap(c, 'write', (original, ...args) =>
      original(...args).catch((error: unknown) => {
        pausedUntil = clock.now() + 60_000;
        throw error;
      }),
    );
    wrap(c, 'collect', (original, join) => clock.until(pausedUntil).then(() => original(join)));
  }),
  omitsCode: edits('Gives no reason code.', { reasonCode: undefined }),
  claimsStrict: edits('Claims the strict profile for every composite.', { profile: 'ef-composite-strict' }),
  omitsConsume: edits('Does not record the consume.', { consume: undefined }),
  omitsReceipts: edits("Leaves out the sinks' receipts.", { receipts: [] }),
  ...LIMIT_MUTANTS,
} as const;
