/**
 * Mutants that compensate wrongly, and are right in everything else. A compensation has a journal entry of its own, whose `parent` names the
 * composite of the *original* child. Its effect is the *reversal*. `originalChildOf` gives the original's ids from a compensation's handle. The part
 * `compensations` gets a request in `receive`, checks it in `admit`, and responds in `answer`.
 */

import { mutant, wrap } from '../../harness/mutant.ts';
import { rejected, type StateResponse, withReceipt } from '../../kit/sink/answers.ts';
import { originalChildOf } from '../../kit/sink/compensations.ts';
import type { ChildEntry } from '../../kit/sink/journal.ts';
import { changeRowOnSave, fieldsOf, type Sink, type SinkMutants } from './interceptors.ts';

const isReversal = ({ parent }: ChildEntry): boolean => parent !== undefined;

/**
 * Takes the handle of a compensation as valid if its verification ends with this code: EF-040 for a wrong signature or binding, EF-023 for a wrong
 * digest, or EF-041 for an expired or revoked handle.
 */
const overlooking = (code: string) => (sink: Sink) =>
  wrap(sink.handles, 'verify', (verify, presented) =>
    originalChildOf(presented) !== undefined && verify(presented) === code ? 'ok' : verify(presented),
  );

/** If the compensation's entry is in `state`, the sink responds with what `respond` returns. */
const answering =
  (state: ChildEntry['state'], respond: (sink: Sink, original: ChildEntry) => StateResponse) => (sink: Sink) =>
    wrap(sink.compensations, 'answer', (answer, message, original) => {
      const entry = sink.journal.get(message) as ChildEntry;
      return entry.state === state
        ? respond(sink, sink.journal.get(original) as ChildEntry)
        : answer(message, original);
    });

export const COMPENSATION = {
  reversesUnbound: mutant('Checks neither the signature of a compensation nor whom it binds.', overlooking('EF-040')),
  reversesAnyAct: mutant('Does not compare the digest of a compensation.', overlooking('EF-023')),
  reversesExpired: mutant('Checks neither expiry nor revocation of a compensation.', overlooking('EF-041')),
  reversesByTheUsedHandle: mutant('Reverses an effect for whoever shows its handle.', (sink) =>
    wrap(sink.compensations, 'receive', async (receive, message) => {
      const effect = sink.journal.get(message);
      if (effect === undefined || isReversal(effect)) return receive(message);
      await sink.provider.post(effect, `undo ${effect.handleId}`);
      return { decision: 'EFFECTUATED' };
    }),
  ),
  reversesWithoutAParent: mutant('Carries out any good handle that comes as a compensation.', (sink) =>
    wrap(sink.compensations, 'receive', (receive, message) => {
      const isOrdinary =
        !originalChildOf(message) && !sink.journal.get(message) && sink.handles.verify(message) === 'ok';
      // `mitigation.send` posts at once, as a sink that cannot prepare does.
      return isOrdinary ? sink.mitigation.send(message) : receive(message);
    }),
  ),
  reversesWhatIsNotThere: mutant('Takes any record of the child for its effect.', ({ compensations, journal }) =>
    wrap(compensations, 'admit', (admit, message, original) => {
      const entry = journal.get(original);
      if (entry !== undefined) journal.put({ ...entry, state: 'EFFECTUATED' });
      return admit(message, original);
    }),
  ),
  reversesUnderNewKeys: mutant('Takes a new key for each attempt at a reversal.', ({ effects }) =>
    wrap(effects, 'idempotencyKey', (keyOf, entry) => `${keyOf(entry)}${isReversal(entry) ? entry.attempts : ''}`),
  ),
  reversesWhatIsStaged: mutant('Sends the act that is staged at each attempt at a reversal.', ({ effects, journal }) =>
    wrap(effects, 'send', (send, entry) =>
      send(isReversal(entry) ? { ...entry, act: journal.staged.get(journal.keyOf(entry)) ?? {} } : entry),
    ),
  ),
  forgetsARefusedReversal: mutant('Keeps a refused reversal in memory only.', (sink) =>
    // `changeRowOnSave` stores what the callback returns. With undefined, the entry is not stored.
    changeRowOnSave(sink, sink.journal.entries, (entry) =>
      isReversal(entry) && entry.state === 'CANNOT_POST' ? undefined : entry,
    ),
  ),
  preparesAUsedCompensation: mutant('Promises with the handle of a compensation that it has made.', (sink) =>
    wrap(sink, 'handle', async (handle, method, params) =>
      method === 'sink.prepare' && typeof fieldsOf(fieldsOf(params).handle).parent === 'string'
        ? { decision: 'PREPARED' }
        : handle(method, params),
    ),
  ),
  rejectsAnOpenReversal: mutant(
    'Answers REJECTED while it does not know what became of a reversal.',
    answering('POSTING', () => rejected('ACT_REFUSED')),
  ),
  reversesInTheOriginalsName: mutant(
    'Gives the receipt of the effect for its reversal.',
    answering('EFFECTUATED', (sink, original) => withReceipt(sink, original, 'EFFECTUATED')),
  ),
} satisfies SinkMutants;
