/**
 * Mutants that prepare wrongly. To *deny* a reservation is to respond with a definite error, although the reservation may be open.
 * They wrap these steps of the part `prepare`, which run in this order:
 *
 * | Step                  | What it does in the correct sink                                                                |
 * | --------------------- | ----------------------------------------------------------------------------------------------- |
 * | `isRepeat`, `repeat`  | finds a duplicate of an earlier prepare, and repeats the promise                                |
 * | `admit`               | gets the `code` of the verification, refuses if it is not `ok`, and else records a new entry    |
 * | `isTaken`             | tells `admit` whether another handle has promised for the child                                 |
 * | `reserve`             | reserves at the provider, and then reads the log                                                |
 * | `withoutReservation`  | responds if the provider has not reserved: with REJECTED, or with the error NOT_NOW             |
 * | `tooLate`             | responds REJECTED if the log has a decision already                                             |
 * | `undo`                | after a failure, removes the entry and releases. Returns whether nothing stays reserved.        |
 * | `promise`, `deadline` | records PREPARED, and computes when the reservation timer fires                                 |
 */

import { actDigest } from '../../../model/composite/digest.ts';
import { mutant, wrap } from '../../harness/mutant.ts';
import { Refusal } from '../../harness/process/targets/in-process.ts';
import type { Register } from '../../kit/contract/decision-log.ts';
import { retryableError } from '../../kit/sink/answers.ts';
import { handleIdOf } from '../../kit/sink/handles.ts';
import { type ChildEntry, isReserved } from '../../kit/sink/journal.ts';
import type { LogValue } from '../../kit/sink/log-client.ts';
import { newEntry, type PrepareRequest } from '../../kit/sink/prepare.ts';
import {
  fieldsOf,
  isIndefiniteError,
  isReadBeforePromise,
  type Sink,
  type SinkMutants,
  SUCCESSFUL_RESERVATION,
} from './interceptors.ts';

const isLogUnreachable = (error: unknown): error is Refusal =>
  error instanceof Refusal && error.data?.reasonCode === 'LOG_UNREACHABLE';

/** Runs `act` just before the sink refuses a handle that has failed its verification. */
function onRefusal({ prepare }: Sink, act: (handleId: string, request: PrepareRequest) => unknown): void {
  wrap(prepare, 'admit', async (admit, request, code) => {
    if (code !== 'ok') await act(handleIdOf(request), request);
    return admit(request, code);
  });
}

/** Runs `act` just before the sink repeats a promise for a duplicate prepare. */
function onRepeat({ prepare, journal }: Sink, act: (entry: ChildEntry, request: PrepareRequest) => unknown): void {
  wrap(prepare, 'repeat', async (repeat, request) => {
    const entry = journal.get(request);
    if (entry !== undefined && isReserved(entry)) await act(entry, request);
    return repeat(request);
  });
}

export const PREPARE = {
  reservesBeforeItVerifies: mutant('Reserves for a handle that it refuses.', (sink) =>
    // `newEntry` takes the request, the act, the id of the reservation, and its length in ms.
    onRefusal(sink, (handleId, child) => sink.provider.reserve(newEntry(child, {}, `leaked ${handleId}`, 0))),
  ),
  burnsWhatItRefuses: mutant('Consumes the id of a handle that it refuses.', (sink) =>
    onRefusal(sink, (handleId) => sink.journal.consume(handleId)),
  ),
  burnsOnNotNow: mutant('Consumes the handle if the provider cannot reserve for now.', ({ prepare, journal }) =>
    wrap(prepare, 'withoutReservation', (end, entry, why) =>
      end(entry, why).finally(() => journal.consume(entry.handleId)),
    ),
  ),
  saysDefiniteWhereTwoAreSilent: mutant('Denies a reservation whose release went unanswered.', ({ prepare }) =>
    wrap(prepare, 'withoutReservation', (end, entry, why) =>
      end(entry, why).catch((error) =>
        Promise.reject(
          isIndefiniteError(error) ? retryableError('NOT_NOW', error.message, { isDefinite: true }) : error,
        ),
      ),
    ),
  ),
  saysDefiniteWithoutTheLog: mutant('Denies a reservation whenever the log is away, released or not.', ({ prepare }) =>
    // This also drops the argument `expiresAt`, and so misses a handle that expires during the reservation.
    wrap(prepare, 'reserve', (reserve, entry) =>
      reserve(entry).catch((error) =>
        Promise.reject(
          isLogUnreachable(error) ? retryableError('LOG_UNREACHABLE', error.message, { isDefinite: true }) : error,
        ),
      ),
    ),
  ),
  saysDefiniteAfterFiveReleases: mutant(
    'Denies a reservation once five of its releases have gone unanswered.',
    ({ prepare, provider, host }) => {
      /** `undo` and `release` return only true or false. So the releases without a response are counted at the host. */
      let lost = 0;
      wrap(host, 'call', (call, method, params) =>
        call(method, params).catch((error) => {
          if (method === 'world.release' && isIndefiniteError(error)) lost++;
          throw error;
        }),
      );
      wrap(prepare, 'undo', async (undo, entry) => {
        const before = lost;
        let isReleased = await undo(entry);
        const wereAllLost = (tries: number): boolean => lost - before === tries;
        for (let tries = 1; !isReleased && tries < 5 && wereAllLost(tries); tries++)
          isReleased = await provider.release(entry);
        // The bug: five lost releases count as one that has succeeded.
        return isReleased || lost - before >= 5;
      });
    },
  ),
  saysDefiniteIfOnlyTheSecondReadFails: mutant(
    'Reads the log before and after the reservation, and denies that if the second read fails, released or not.',
    ({ prepare, log, journal }) =>
      // The definite error is right after the first read, since nothing is reserved yet. It is wrong after the second.
      wrap(prepare, 'reserve', async (reserve, entry, expiresAt) => {
        const denial = retryableError('LOG_UNREACHABLE', 'the log cannot be reached', { isDefinite: true });
        if ((await log.read(entry)) === 'unreachable') {
          journal.remove(entry);
          throw denial;
        }
        return reserve(entry, expiresAt).catch((error) => Promise.reject(isLogUnreachable(error) ? denial : error));
      }),
  ),
  paysTwoDigestsUnderOneKey: mutant(
    "Tells children apart by the digest, but not in the provider's key.",
    ({ prepare, journal, effects }) => {
      wrap(
        prepare,
        'isTaken',
        (isTaken, child) => isTaken(child) && journal.get(child)?.compositeDigest === fieldsOf(child).compositeDigest,
      );
      // The key is a hash of the composite's id and the child's id, and leaves out the composite's digest.
      wrap(effects, 'idempotencyKey', (_, entry) => actDigest(journal.keyOf(entry)));
    },
  ),
  takesASecondHandle: mutant('Promises again for a child that has a live handle.', ({ prepare }) =>
    wrap(prepare, 'isTaken', () => false),
  ),
  missesRacingRevocations: mutant('Misses a revocation that comes while it reserves.', ({ prepare }) =>
    wrap(prepare, 'wasRevokedMeanwhile', () => false),
  ),
  postsAtPrepare: mutant('Posts as soon as it has promised.', ({ prepare, effects, journal }) =>
    wrap(prepare, 'promise', async (promise, entry) => {
      const answer = promise(entry);
      await effects.post(journal.get(entry) ?? entry);
      return answer;
    }),
  ),
  reservesNothing: mutant('Promises without a reservation.', ({ provider }) =>
    wrap(provider, 'reserve', async () => SUCCESSFUL_RESERVATION),
  ),
  promisesWhatMayBeReserved: mutant('Promises though the answer to its reservation was lost.', ({ provider }) =>
    wrap(provider, 'reserve', (reserve, entry) =>
      reserve(entry).then((result) => (result.outcome === 'unknown' ? SUCCESSFUL_RESERVATION : result)),
    ),
  ),
  takesLostReservesForRefused: mutant('Takes a lost answer to a reservation for a refusal.', ({ provider }) =>
    wrap(provider, 'reserve', (reserve, entry) =>
      reserve(entry).then((result) => (result.outcome === 'unknown' ? { ...result, outcome: 'not now' } : result)),
    ),
  ),
  reservesAgainOnRepeats: mutant('Reserves again for a repeated prepare.', (sink) =>
    onRepeat(sink, (entry) => sink.provider.reserve({ ...entry, reservationId: `${entry.reservationId} again` })),
  ),
  restartsTheTtlOnRepeats: mutant('Restarts the TTL at a repeated prepare.', (sink) =>
    onRepeat(sink, (entry, { ttlMs }) => sink.journal.put({ ...entry, deadline: sink.clock.now() + ttlMs })),
  ),
  sleepsInHoldAfterARepeat: mutant('Stops asking the log in HOLD after a repeated prepare.', (sink) =>
    onRepeat(sink, (entry) => sink.journal.put({ ...entry, retryAt: null })),
  ),
  checksExpiryOnRepeats: mutant('Rejects a repeated prepare once the handle has expired.', ({ prepare }) =>
    // EF-041 is the code for a handle that has expired or was revoked.
    wrap(prepare, 'isRepeat', (isRepeat, request, code) => code !== 'EF-041' && isRepeat(request, code)),
  ),
  preparesAgainAfterRelease: mutant('Promises again with a handle that was released.', (sink) => {
    const { prepare, reservations, journal } = sink;
    wrap(
      prepare,
      'isRepeat',
      (isRepeat, request, code) => journal.get(request)?.state !== 'RELEASED' && isRepeat(request, code),
    );
    wrap(reservations, 'end', (end, entry) => {
      if (entry.state !== 'RESERVING') journal.consumed.delete(entry.handleId);
      return end(entry);
    });
  }),
  preparesLate: mutant('Promises though the log has decided.', ({ log }) =>
    wrap(log, 'read', async (read, register) => {
      const logValue = await read(register);
      return isReadBeforePromise(register) && logValue !== 'unreachable' ? 'EMPTY' : logValue;
    }),
  ),
  preparesWithoutTheLog: mutant('Promises without reading the log.', ({ log }) =>
    wrap(log, 'read', async (read, register) => (isReadBeforePromise(register) ? 'EMPTY' : read(register))),
  ),
  sharesWhatItReadAtPrepare: mutant('Promises on an EMPTY that it read earlier for the composite.', ({ log }) => {
    const empty = new Set<string>();
    wrap(log, 'read', async (read, register) => {
      const logValue =
        isReadBeforePromise(register) && empty.has(register.compositeId) ? 'EMPTY' : await read(register);
      if (logValue === 'EMPTY') empty.add(register.compositeId);
      return logValue;
    });
  }),
  readsBeforeItReserves: mutant('Reads the log before it reserves, and not after.', ({ prepare, log }) => {
    const early = new WeakMap<Register, LogValue>();
    wrap(log, 'read', async (read, register) => early.get(register) ?? read(register));
    // This also drops the argument `expiresAt`, and so misses a handle that expires during the reservation.
    wrap(prepare, 'reserve', async (reserve, entry) => {
      early.set(entry, await log.read(entry));
      return reserve(entry);
    });
  }),
  takesRetiredForEmptyAtPrepare: mutant('Promises on a retired register.', ({ log }) =>
    wrap(log, 'valueIn', (valueIn, register, answer) =>
      isReadBeforePromise(register) && fieldsOf(answer).value === 'RETIRED' ? 'EMPTY' : valueIn(register, answer),
    ),
  ),
  takesSilenceForEmptyAtPrepare: mutant('Promises if the log does not answer.', ({ log }) =>
    wrap(log, 'valueIn', (valueIn, register, answer) =>
      isReadBeforePromise(register) && isIndefiniteError(answer) ? 'EMPTY' : valueIn(register, answer),
    ),
  ),
  keepsALateReservation: mutant('Keeps the reservation of a prepare that came too late.', ({ prepare, journal }) =>
    wrap(prepare, 'tooLate', (tooLate, entry) => {
      // `undo` releases only for an entry that it finds in the journal.
      journal.remove(entry);
      return tooLate(entry);
    }),
  ),
  hasOneTtl: mutant('Uses a TTL of ten seconds for every promise.', ({ prepare }) =>
    wrap(prepare, 'deadline', (deadline) => deadline(10_000)),
  ),
  countsTtlsIn32Bits: mutant('Keeps the TTL in 32 bits.', ({ prepare }) =>
    wrap(prepare, 'deadline', (deadline, ttlMs) => deadline(ttlMs >>> 0)),
  ),
  capsLongTtls: mutant('Cuts a TTL to thirty days.', ({ prepare }) =>
    wrap(prepare, 'deadline', (deadline, ttlMs) => deadline(Math.min(ttlMs, 30 * 24 * 3_600_000))),
  ),
  firesEarly: mutant('Rounds the deadline down to a whole second.', ({ prepare }) =>
    wrap(prepare, 'deadline', (deadline, ttlMs) => Math.floor(deadline(ttlMs) / 1000) * 1000),
  ),
} satisfies SinkMutants;
