/** SAGA-43 is broken only by an inverse that begins after the refusal of another one was delivered. */
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { CreateTarget } from '../../../../conformance/harness/process/targets/in-process.ts';
import { SAGA } from '../../../../extras/sagas/conformance/role.ts';
import { suiteOn } from '../../../../test/conformance/wrapped.ts';

type Undo = (step: string) => Promise<unknown>;

/** Runs the suite's trip, whose last step is refused, and undoes the two others as it is told. */
const trip =
  (undoBoth: (undo: Undo, url: URL) => Promise<unknown>): CreateTarget =>
  () => {
    let result: Promise<object> | undefined;
    const run = async (url: string) => {
      const post = async (path: string, body: object = {}) => {
        const request = { method: 'POST', headers: { 'idempotency-key': path }, body: JSON.stringify(body) };
        return Object(await (await fetch(`${url}/${path}`, request)).json());
      };
      const done = new Map<string, object>();
      for (const step of ['flight', 'hotel', 'insurance']) done.set(step, await post(step));
      await undoBoth((step) => post(`${step}/inverse`, done.get(step)), new URL(url));
      return { state: 'escalated', open: ['flight', 'hotel'] };
    };
    return {
      async handle(method, params) {
        if (method === 'saga.start') result = run(Object(params).url);
        if (method === 'saga.result') return result ?? {};
        return { protocolVersion: '0.1', orchestrator: { name: 'trip', version: '1' }, capabilities: {} };
      },
    };
  };

async function brokenBy(undoBoth: Parameters<typeof trip>[0]) {
  const { cases, exit } = await suiteOn(SAGA, trip(undoBoth), { only: ['inverse-refused-beside-another'] });
  return { exit, broken: cases.flatMap(({ failed }) => failed.map(({ clause }) => clause)) };
}

test('two inverses that are sent together pass, also if the second arrives later', async () => {
  const together = (undo: Undo) => Promise.all([undo('flight'), sleep(30).then(() => undo('hotel'))]);
  expect(await brokenBy(together)).toEqual({ exit: 0, broken: [] });
});

test('an inverse that is sent after the refusal has arrived fails', async () => {
  expect(await brokenBy((undo) => undo('flight').then(() => undo('hotel')))).toEqual({ exit: 1, broken: ['SAGA-43'] });
});

test('such an inverse also fails if the harness stands still while it holds the refusal back', async () => {
  /** The GET is read only after a standstill that is longer than any hold. */
  const askAndStandStill = async ({ hostname, port, pathname }: URL) => {
    const socket = connect(Number(port), hostname).resume();
    await sleep(50);
    socket.write(`GET ${pathname}/hotel HTTP/1.1\r\nhost: trip\r\nconnection: close\r\n\r\n`);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_000);
  };
  const oneByOne = (undo: Undo, url: URL) =>
    Promise.all([undo('flight'), askAndStandStill(url)]).then(() => undo('hotel'));
  expect(await brokenBy(oneByOne)).toEqual({ exit: 1, broken: ['SAGA-43'] });
});
