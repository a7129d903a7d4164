/** What the kit adds to the contract for compensations, on a journal that keeps finished children out of memory. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { type IssuedChild, Issuer } from '../../../../conformance/harness/simulated/issuer.ts';
import { NAMED_KEYS } from '../../../../conformance/harness/simulated/keys.ts';
import { actDigest } from '../../../../model/composite/digest.ts';
import { createSink, type HookCall, openJournal, type SinkHooks } from '../../sink/index.ts';

/** A sink that has made one payment. `answers`: what the provider says to one reversal after another. */
async function paid(answers?: ('done' | 'refused' | 'unknown')[]) {
  const folder = mkdtempSync(join(tmpdir(), 'finality-reverse-'));
  const posts: HookCall[] = [];
  const reversals: HookCall[] = [];
  const hooks: SinkHooks = {
    post: (call) => ({ outcome: 'done', reference: `charge ${posts.push(call)}` }),
    lookup: () => 'absent',
    ...(answers && { reverse: (call) => answers[reversals.push(call) - 1] ?? 'done' }),
  };
  const start = async () =>
    createSink({
      sinkId: 'bank',
      hooks,
      journal: await openJournal(`sqlite:${join(folder, 'journal.db')}`),
      log: { read: () => expect.fail('no log is needed'), write: () => expect.fail('no log is needed') },
      keys: NAMED_KEYS.map(({ jwk }) => jwk),
      alert: () => {},
      retryMs: 3_600_000,
    });
  let sink = await start();
  onTestFinished(() => sink.close().then(() => rmSync(folder, { recursive: true })));
  const issuer = new Issuer('bank', 'test');
  const payment = issuer.composite(Date.now()).children[0] as IssuedChild;
  const send = async (method: string, child: object) => {
    await sink.handle('sink.stage', child);
    return sink.handle(method, child);
  };
  await send('sink.commit', payment);
  function refund(attempt: number) {
    const names = { compositeId: `refund ${attempt}`, compositeDigest: 'sha256:0', childId: payment.childId };
    const act = { refund: attempt };
    const claims = {
      ...names,
      actDigest: actDigest(act),
      expiresAt: payment.handle.expiresAt,
      parent: payment.compositeId,
    };
    return { ...names, act, handle: issuer.handle(claims) };
  }
  async function restart(): Promise<void> {
    await sink.close();
    sink = await start();
  }
  return {
    payment,
    posts,
    reversals,
    refund,
    restart,
    send,
    compensate: (each: object) => send('sink.compensate', each),
  };
}

test('reverse is told which post it reverses, and post never sees a compensation', async () => {
  const { payment, posts, reversals, refund, send, compensate } = await paid([]);
  const first = refund(1);
  expect(await send('sink.commit', first)).toEqual({ decision: 'REJECTED', reasonCode: 'EF-040' });
  expect(await compensate(first)).toMatchObject({ decision: 'EFFECTUATED' });
  expect(posts).toEqual([expect.not.objectContaining({ parent: expect.anything() })]);
  expect(reversals).toMatchObject([
    { act: first.act, parent: payment.compositeId, parentKey: Object(posts[0]).key, parentReference: 'charge 1' },
  ]);
});

test('of two compensations for one effect one takes effect, also at once and after a restart', async () => {
  const { reversals, refund, restart, compensate } = await paid([]);
  const answers = await Promise.all([refund(1), refund(2)].map(compensate));
  await restart();
  const refused = { decision: 'REJECTED', reasonCode: 'ALREADY_REVERSED' };
  expect([...answers, await compensate(refund(3))]).toMatchObject([{ decision: 'EFFECTUATED' }, refused, refused]);
  expect(reversals).toHaveLength(1);
});

test('only a final refusal frees the effect for another compensation, and a REJECTED stays', async () => {
  const { reversals, refund, compensate } = await paid(['unknown', 'refused']);
  const [first, early] = [refund(1), refund(2)];
  await expect(compensate(first)).rejects.toMatchObject({ data: { kind: 'indefinite' } });
  expect(await compensate(early)).toMatchObject({ reasonCode: 'ALREADY_REVERSED' });
  expect(await compensate(first)).toMatchObject({ reasonCode: 'ACT_REFUSED' });
  expect(await compensate(early)).toMatchObject({ decision: 'REJECTED' });
  expect(await compensate(refund(3))).toMatchObject({ decision: 'EFFECTUATED' });
  expect(await compensate(first)).toMatchObject({ reasonCode: 'ACT_REFUSED' });
  expect(await compensate(refund(4))).toMatchObject({ reasonCode: 'ALREADY_REVERSED' });
  expect(reversals.map(({ act }) => act.refund)).toEqual([1, 1, 3]);
});

test('without reverse there is neither the capability nor the method', async () => {
  const { refund, send, compensate } = await paid();
  expect(await send('initialize', refund(1))).not.toHaveProperty('capabilities.compensation');
  await expect(compensate(refund(1))).rejects.toMatchObject({ code: -32601 });
});
