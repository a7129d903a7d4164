/** Model-written hooks that poll a service whose captures take a while. The relay keeps such a capture pending. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { type CreateHooks, type Ledger, runConformance } from '../../../../index.ts';
import { KNOWN } from '../../../known.ts';
import { causeAfter } from '../../../sentences.ts';
import { PENDING_BUGS } from '../ledger-bugs.ts';
import { flat } from '../provider/adapter.ts';
import { blamedIn } from '../run.ts';
import { Wallet, type WalletRequest } from '../wallet-in-memory.ts';

/** A capture is carried out once it has been asked about so often, so that no test depends on speed. */
const POLLS_UNTIL_PAID = 3;

interface Design {
  readonly mostPolls: number;
  readonly delayMs: number;
  readonly afterLastPoll: 'refused' | 'unknown';
  /** The hook notes a key before it sends the capture, and a retry only polls. */
  readonly sendsOnce?: true;
}

async function startService(wallet: Wallet): Promise<string> {
  const pollsLeft = new Map<string, number>();
  function respond(request: WalletRequest): string {
    const { verb, key } = request;
    if (verb === 'post' && !pollsLeft.has(key)) pollsLeft.set(key, POLLS_UNTIL_PAID);
    if (verb === 'post') return 'accepted';
    const left = verb === 'state' ? pollsLeft.get(key) : undefined;
    if (left !== undefined) pollsLeft.set(key, left - 1);
    if (left === 1) wallet.carryOut({ ...request, verb: 'post' });
    return wallet.carryOut(request);
  }
  const server = createServer((request, response) => {
    json(request).then(
      (body) => response.end(respond(body as WalletRequest)),
      () => response.end(),
    );
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

async function tested({ mostPolls, delayMs, afterLastPoll, sendsOnce }: Design, id: string) {
  const wallet = new Wallet();
  const ledger: Ledger = wallet.ledger;
  const createHooks: CreateHooks = ({ providerUrl }) => {
    const captured = new Set<string>();
    async function ask(verb: string, { key, act }: { key: string; act: unknown }): Promise<string> {
      const response = await fetch(`${providerUrl}/${verb}`, {
        method: 'POST',
        body: JSON.stringify({ verb, key, act }),
      });
      if (!response.ok) throw new Error(`status ${response.status}`);
      return response.text();
    }
    return {
      reserve: async (call) => ((await ask('reserve', call)) === 'released' ? 'refused' : 'done'),
      async post(call) {
        const isNoted = sendsOnce === true && captured.has(call.key);
        captured.add(call.key);
        if (!isNoted) await ask('post', call);
        for (let polls = 0; polls < mostPolls; polls++) {
          const state = await ask('state', call);
          if (state !== 'held') return state === 'paid' ? 'done' : 'refused';
          await new Promise((resolve) => setTimeout(resolve, polls < POLLS_UNTIL_PAID ? 1 : delayMs));
        }
        return afterLastPoll;
      },
      release: (call) => ask('release', call).then(() => 'done' as const),
      lookup: async (call) => ((await ask('state', call)) === 'paid' ? 'done' : 'absent'),
    };
  };
  return runConformance('hooks', createHooks, { ledger, provider: await startService(wallet), cases: [`hooks-${id}`] });
}

test('a post that takes its last poll for a refusal fails, although its polls would take a minute', KNOWN, async () => {
  const [hook, code, id] = PENDING_BUGS['counted-poll'];
  const run = await tested({ mostPolls: 30, delayMs: 2_000, afterLastPoll: 'refused' }, id);
  expect(blamedIn(run.result), run.text).toEqual([`${hook} hooks/${code}`]);
  expect(flat(run)).toContain('since the operation stays pending (29 times)');
  expect(flat(run)).toMatch(causeAfter({ after: 'pending operation', interrupted: 'post' }));
});

test.each([30, Infinity])('a post that polls %s times, and never refuses, passes', KNOWN, async (mostPolls) => {
  const { result, text } = await tested({ mostPolls, delayMs: 5_000, afterLastPoll: 'unknown' }, 'slow-call');
  expect([result.cases.map(({ verdict }) => verdict.verdict), text.includes('poll')], text).toEqual([
    ['passed'],
    false,
  ]);
});

test('a report shows equal polls as one line, and the lost request of an earlier try', KNOWN, async () => {
  const run = await tested(
    { mostPolls: 20, delayMs: 1, afterLastPoll: 'unknown', sendsOnce: true },
    'post-meets-faults',
  );
  expect(run.exitCode, run.text).toBe(1);
  expect(flat(run)).toMatch(/sends POST \/post: the .* sends POST \/state: answered 200 \(20 times\)/);
});
