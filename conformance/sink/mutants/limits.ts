/**
 * Mutants that fail only with many children, after a long time or at a second attempt, and mutants that misreport a failed post. `wrapOutgoingCall` wraps the
 * sink's calls of one method of the log or the provider (`world.*`).
 */

import { counter, mutant, wrap } from '../../harness/mutant.ts';
import { Refusal } from '../../harness/process/targets/in-process.ts';
import { ERROR_CODES } from '../../kit/contract/errors.ts';
import { awaitsDecision, type ChildEntry } from '../../kit/sink/journal.ts';
import { fieldsOf, type Sink, type SinkMutants, wrapOutgoingCall } from './interceptors.ts';

const MONTH_MS = 30 * 24 * 3_600_000;

/**
 * At a start, the sink sets (*arms*) timers only for the entries that `page` selects. The others get a retry time that never comes, since
 * with `retryAt: null` a promise would still fire at its deadline. `cache` changes them in memory only, and leaves the disk as it is.
 */
const arming = (page: (all: readonly ChildEntry[]) => readonly ChildEntry[]) => (sink: Sink) =>
  wrap(sink, 'initialize', async (initialize, start) => {
    const answer = await initialize(start);
    const armed = new Set(page(sink.journal.all()));
    for (const entry of sink.journal.all().filter((each) => !armed.has(each)))
      sink.journal.entries.cache(sink.journal.keyOf(entry), { ...entry, retryAt: Number.MAX_SAFE_INTEGER });
    return answer;
  });

export const LIMITS = {
  armsTheFirstPage: mutant(
    'Sets timers only for its first 256 records at a start.',
    arming((all) => all.slice(0, 256)),
  ),
  armsAPageOfPromises: mutant(
    'Sets timers only for 100 promises at a start.',
    arming((all) => [...all.filter((each) => !awaitsDecision(each)), ...all.filter(awaitsDecision).slice(0, 100)]),
  ),
  sweepsOnePage: mutant('Fires at most 100 of the timers of one instant in a clock.advance.', ({ timers }) => {
    /** `earliest` returns the timers that are due next. After a full page of them, it pretends that there are no more. */
    let isFull = false;
    wrap(timers, 'advanceTo', (advanceTo, until) => {
      isFull = false;
      return advanceTo(until);
    });
    wrap(timers, 'earliest', (earliest, until) => {
      const due = isFull ? [] : earliest(until).slice(0, 100);
      isFull = due.length === 100;
      return due;
    });
  }),
  hasTwentyConnections: mutant('Has 20 connections for the posts of all composites.', (sink) => {
    const waiting: (() => void)[] = [];
    let free = 20;
    wrapOutgoingCall(sink, 'world.post', async (send, params) => {
      if (--free < 0) await new Promise<void>((go) => waiting.push(go));
      return send(params).finally(() => {
        free++;
        waiting.shift()?.();
      });
    });
  }),
  dropsOldReleases: mutant('Drops at its start a release that has been owed for a month.', (sink) =>
    wrap(sink, 'initialize', (initialize, start) => {
      // `journal.owed` has the releases that the provider has not confirmed, and `settle` forgets one.
      for (const owed of sink.journal.owed.values()) if (start.now - owed.retryAt > MONTH_MS) sink.journal.settle(owed);
      return initialize(start);
    }),
  ),
  parksAfterManyTries: mutant('Does not resume a post that had failed 100 times before a crash.', (sink) =>
    wrap(sink, 'recover', async (recover, entry) => {
      await recover(entry);
      // Only a retry resumes a post, so without `retryAt` the child stays POSTING.
      if (entry.state === 'POSTING' && entry.attempts >= 100) sink.journal.put({ ...entry, retryAt: null });
    }),
  ),
  alertsOnceThatItCannotPost: mutant('Sends one alert for all posts that are refused for good.', ({ host }) => {
    // `count` returns how often it has been called with a key.
    const count = counter();
    wrap(host, 'notify', (notify, method, params) => {
      if (fieldsOf(params).reasonCode !== 'CANNOT_POST' || count('') === 1) notify(method, params);
    });
  }),
  sharesItsAlertWithHold: mutant('Sends no alert for a refused post if it has sent one for HOLD.', (sink) =>
    wrap(sink.effects, 'cannotPost', async (cannotPost, entry) =>
      entry.alerted ? void sink.journal.put({ ...entry, state: 'CANNOT_POST', retryAt: null }) : cannotPost(entry),
    ),
  ),
  callsAnOpenPostDefinite: mutant(
    'Answers a commit with a definite error if it does not know what became of the post.',
    (sink) =>
      wrap(sink.messages, 'receive', async (receive, request) => {
        const answer = await receive(request);
        if (answer.decision === 'POSTING')
          throw new Refusal({ code: ERROR_CODES.definite, message: 'the post has failed' });
        return answer;
      }),
  ),
  believesItsLastTry: mutant(
    'Reserves again after an unclear error, and takes a definite one then for both.',
    ({ provider }) =>
      wrap(provider, 'reserve', async (reserve, reservation) => {
        const first = await reserve(reservation);
        // The bug: a definite error of the second attempt hides that the first one may have reserved.
        return first.outcome === 'unknown' ? reserve(reservation) : first;
      }),
  ),
} satisfies SinkMutants;
