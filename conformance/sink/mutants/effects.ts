/**
 * Mutants that post twice, or not at all. The correct sink records its intent (`effects.recordIntent`), and posts under one key
 * (`effects.idempotencyKey`). Before a retry, it looks the effect up (`effects.findEarlier`). `provider.post` and `provider.lookUp` return the kind
 * `accepted`, `refused` (permanently), or `open` if the sink must try again. `wrapOutgoingCall` wraps the raw calls of the provider (`world.*`).
 */
import { counter, mutant, wrap } from '../../harness/mutant.ts';
import {
  olderThanADayTracker,
  onIndefiniteError,
  type Sink,
  type SinkMutants,
  wrapOutgoingCall,
} from './interceptors.ts';

/** The provider's permanent refusal. */
const REFUSED = { accepted: false, final: true };

/** Sends each idempotency key that `names` has under the name that it is mapped to. The map may change later. */
function renameKeys(sink: Sink, names: ReadonlyMap<string, string>): void {
  for (const method of ['world.post', 'world.lookup'])
    wrapOutgoingCall(sink, method, (send, params) =>
      send({ ...params, idempotencyKey: names.get(params.idempotencyKey) ?? params.idempotencyKey }),
    );
}

export const EFFECTS = {
  recordsAfterTheEffect: mutant('Records nothing before it posts, and puts the time into the key.', (sink) => {
    wrap(sink.effects, 'recordIntent', (_, entry) => entry);
    wrap(sink.provider, 'post', (post, entry, key) => post(entry, `${key} ${sink.clock.now()}`));
  }),
  chargesAFee: mutant('After each post, makes a second one for a child that nobody has issued.', (sink) =>
    wrapOutgoingCall(sink, 'world.post', async (send, params) => {
      const response = await send(params);
      await send({ ...params, childId: 'fee', idempotencyKey: `fee ${params.idempotencyKey}` });
      return response;
    }),
  ),
  reservesAFee: mutant('After each reservation, makes a second one for a handle that nobody has issued.', (sink) =>
    wrapOutgoingCall(sink, 'world.reserve', async (send, params) => {
      const response = await send(params);
      await send({ ...params, handleId: 'fee', reservationId: 'fee' });
      return response;
    }),
  ),
  keysPaymentsByTheAct: mutant('Gives two equal acts one idempotency key.', ({ effects }) =>
    wrap(effects, 'idempotencyKey', (_, entry) => entry.actDigest),
  ),
  takesANewKeyPerAttempt: mutant('Takes a new idempotency key for each attempt.', ({ effects }) =>
    wrap(effects, 'idempotencyKey', (keyOf, entry) => `${keyOf(entry)} ${entry.attempts}`),
  ),
  takesANewKeyWhereNothingIsFound: mutant('Takes a new key after a look-up has found nothing.', (sink) => {
    const names = new Map<string, string>();
    renameKeys(sink, names);
    wrap(sink.provider, 'lookUp', async (lookUp, entry, key) => {
      const found = await lookUp(entry, key);
      if (found === undefined) names.set(key, `${names.get(key) ?? key} again`);
      return found;
    });
  }),
  countsPaymentsAnew: mutant('Takes keys from a counter that starts again after a crash.', (sink) => {
    const names = new Map<string, string>();
    renameKeys(sink, names);
    wrap(sink.effects, 'idempotencyKey', (keyOf, entry) => {
      if (!names.has(keyOf(entry))) names.set(keyOf(entry), `payment ${names.size + 1}`);
      return keyOf(entry);
    });
  }),
  looksUpTheLastPayment: mutant('Looks up its last finished effect instead of this one.', (sink) =>
    wrap(sink.effects, 'findEarlier', (find, entry) => find(sink.effectuated(sink.journal.all()).at(-1) ?? entry)),
  ),
  trustsKeysForEver: mutant('Posts again without a look-up, though the provider forgets keys.', ({ effects }) =>
    wrap(effects, 'findEarlier', async () => undefined),
  ),
  takesAFailedLookupForFound: mutant('Takes any failed look-up for a found effect.', ({ provider }) =>
    wrap(provider, 'lookUp', (lookUp, entry, key) =>
      lookUp(entry, key).then((result) =>
        result?.kind === 'open' ? { kind: 'accepted', reference: 'found' } : result,
      ),
    ),
  ),
  takesASilentLookupForFound: mutant('Takes a look-up without an answer for a found effect.', (sink) =>
    onIndefiniteError(sink, 'world.lookup', { found: true, providerReference: 'found' }),
  ),
  takesAnUnansweredPostForDone: mutant('Takes a post without an answer for done.', (sink) =>
    onIndefiniteError(sink, 'world.post', { accepted: true, providerReference: 'unknown' }),
  ),
  givesUpOnRefusedForNow: mutant('Gives up a post at the first failure.', ({ provider }) =>
    wrap(provider, 'post', (post, entry, key) =>
      post(entry, key).then((result) => (result.kind === 'open' ? { kind: 'refused' } : result)),
    ),
  ),
  missesLateRefusals: mutant('Sees a final refusal only at the first attempt.', (sink) => {
    // `count` returns how often it has been called with a key.
    const count = counter();
    wrapOutgoingCall(sink, 'world.post', async (send, params) =>
      count(params.idempotencyKey) > 1 ? { ...(await send(params)), final: false } : send(params),
    );
  }),
  givesUpManyPosts: mutant('Gives up a post after twenty attempts.', (sink) => {
    const count = counter();
    wrapOutgoingCall(sink, 'world.post', async (send, params) =>
      count(params.idempotencyKey) > 20 ? REFUSED : send(params),
    );
  }),
  givesUpPostsAfterDays: mutant('Gives up a post after a day.', (sink) => {
    // `isOld` is true once a day has passed since its first call for this key.
    const isOld = olderThanADayTracker(sink);
    wrapOutgoingCall(sink, 'world.post', async (send, params) =>
      isOld(params.idempotencyKey) ? REFUSED : send(params),
    );
  }),
  givesUpWhatItDiesOf: mutant('Gives up a post that it began three times without an answer.', (sink) =>
    wrapOutgoingCall(sink, 'world.post', async (send, params) => {
      const name = `unanswered ${params.idempotencyKey}`;
      const begun = Number(sink.host.disk.get(name) ?? 0) + 1;
      sink.host.disk.set(name, begun);
      if (begun > 3) return REFUSED;
      const answer = await send(params);
      sink.host.disk.delete(name);
      return answer;
    }),
  ),
  hidesThatItCannot: mutant('Says EFFECTUATED after the provider has refused for good.', ({ effects, journal }) =>
    wrap(
      effects,
      'cannotPost',
      async (_, entry) => void journal.put({ ...entry, state: 'EFFECTUATED', retryAt: null }),
    ),
  ),
  forgetsWhatIsDone: mutant('Deletes the record of a child once it has posted.', ({ effects, journal }) =>
    wrap(effects, 'send', async (send, entry) => {
      await send(entry);
      if (journal.get(entry)?.state === 'EFFECTUATED') journal.remove(entry);
    }),
  ),
} satisfies SinkMutants;
