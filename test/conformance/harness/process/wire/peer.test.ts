/** How long an answer is waited for: each request its own time, with one timer for all of them. */
import { stat } from 'node:fs';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Peer } from '../../../../../conformance/harness/process/wire/peer.ts';
import type { WireListener } from '../../../../../conformance/harness/process/wire/wire.ts';
import * as clock from '../../../../../conformance/io/clock.ts';
import * as timers from '../../../../../conformance/io/timers.ts';

/** The harness keeps the real timers, so it is handed the fakes. Immediates stay real: a faked one takes 1 ms. */
beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  vi.spyOn(timers, 'setTimeout').mockImplementation(setTimeout);
  vi.spyOn(timers, 'clearTimeout').mockImplementation(clearTimeout);
  vi.spyOn(clock, 'preciseTime').mockImplementation(() => performance.now());
});
afterEach(() => void vi.restoreAllMocks().useRealTimers());

/** A peer whose other end says only what a test makes it say. */
function silentPeer() {
  const anomalies: string[] = [];
  const ends: string[] = [];
  let listener: WireListener | undefined;
  const peer = new Peer(
    (given) => {
      listener = given;
      return { send: () => {}, close: () => {} };
    },
    { serve: () => ({ kind: 'silence' }), onNotification: () => {}, onAnomaly: (what) => anomalies.push(what) },
  );
  return {
    anomalies,
    ends,
    peer,
    ask: (name: string, responseTimeoutMs: number) =>
      void peer.request(name, {}, responseTimeoutMs).then(({ kind }) => ends.push(`${name}: ${kind}`)),
    answers: (id: number) => listener?.message({ jsonrpc: '2.0', id, result: {} }),
  };
}

test('a request is given up after its own patience, and not before', async () => {
  const { ask, ends } = silentPeer();
  ask('patient', 1000);
  await vi.advanceTimersByTimeAsync(500);
  ask('hasty', 200);
  ask('late', 1000);
  await vi.advanceTimersByTimeAsync(499);
  expect(ends).toEqual(['hasty: silence']);
  await vi.advanceTimersByTimeAsync(1);
  expect(ends).toEqual(['hasty: silence', 'patient: silence']);
  await vi.advanceTimersByTimeAsync(500);
  expect(ends).toEqual(['hasty: silence', 'patient: silence', 'late: silence']);
});

test('the time in which this process could not read an answer is not held against the other end', async () => {
  vi.useRealTimers();
  const { ask, answers, ends } = silentPeer();
  ask('busy', 400);
  const turn = () => {
    const since = performance.now();
    while (performance.now() - since < 150);
  };
  for (let turns = 0; turns < 3; turns++) {
    turn();
    await new Promise((resolve) => setImmediate(resolve));
  }
  expect(ends).toEqual([]);
  answers(1);
  await new Promise((resolve) => setImmediate(resolve));
  expect(ends).toEqual(['busy: result']);
});

test('an answer that lies unread when the patience ends is read first', async () => {
  vi.useRealTimers();
  const { ask, answers, ends } = silentPeer();
  ask('in time', 20);
  const since = performance.now();
  /** As a pipe does: what came in is read after the timers of the same turn. */
  stat('.', () => answers(1));
  while (performance.now() - since < 50);
  await new Promise((resolve) => setTimeout(resolve, 30));
  expect(ends).toEqual(['in time: result']);
});

test('an answer in time ends the waiting, and one that comes too late is no anomaly; a second one is', async () => {
  const { ask, answers, ends, anomalies } = silentPeer();
  ask('first', 1000);
  ask('second', 1000);
  answers(1);
  await vi.advanceTimersByTimeAsync(1000);
  expect(ends).toEqual(['first: result', 'second: silence']);
  answers(2);
  expect(anomalies).toEqual([]);
  answers(2);
  expect(anomalies).toEqual(['an answer to request 2, which is not open']);
});

test('nothing is left to wait for once it is closed', async () => {
  const { peer, ask, ends } = silentPeer();
  ask('open', 1000);
  peer.close('the trial is over');
  await vi.advanceTimersByTimeAsync(0);
  expect(ends).toEqual(['open: gone']);
  expect(vi.getTimerCount()).toBe(0);
});

test('an answer is noted in the moment in which its line arrives, before a call that arrives right after it', async () => {
  const order: string[] = [];
  let listener: WireListener | undefined;
  const peer = new Peer(
    (given) => {
      listener = given;
      return { send: () => {}, close: () => {} };
    },
    {
      serve: (method) => {
        order.push(method);
        return { kind: 'silence' };
      },
      onNotification: () => {},
      onAnomaly: () => {},
    },
  );
  const asked = peer
    .request('sink.status', {}, 1000, () => order.push('status answered'))
    .then(() => order.push('awaited'));
  listener?.message({ jsonrpc: '2.0', id: 1, result: {} });
  listener?.message({ jsonrpc: '2.0', id: 7, method: 'log.read', params: {} });
  await asked;
  expect(order).toEqual(['status answered', 'log.read', 'awaited']);
  peer.close('the test is over');
});
