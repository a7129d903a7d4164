/** A model-written service in this process, with its adapter. Each trait is something that real services and clients do. */
import { createHmac, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import { type CreateHooks, type Ledger, runConformance } from '../../../../index.ts';

export const TOKEN = 'Zq8mT3vXw1LpN7cR5bYd0HsJ';
const QUEUE_MS = 400;

const signatureOf = (url: string) => createHmac('sha256', 'test').update(url).digest('hex');

interface Hold {
  account?: string;
  amount: number;
  state: 'held' | 'paid' | 'void';
  /** Each idempotency key of a capture pays once. */
  captures: Set<string>;
}

export async function serviceWith(...traits: string[]) {
  const has = (trait: string) => traits.includes(trait);
  const prefix = has('token') || has('link as reference') ? `/k/${TOKEN}` : '';
  const funds = new Map<string, number>();
  const holds = new Map<string, Hold>();
  const hosts: string[] = [];

  function balanceOf(account = '') {
    const own = [...holds.values()].filter((hold) => hold.account === account);
    const held = own.reduce((sum, { state, amount }) => sum + (state === 'held' ? amount : 0), 0);
    const paid = own.reduce((sum, { captures, amount }) => sum + captures.size * amount, 0);
    return { free: (funds.get(account) ?? 0) - held - paid, held, paid };
  }

  const isOtherHost = (host?: string) => has('virtual host') && host !== new URL(origin).host;

  function isTurnedAway({ headers, url }: IncomingMessage): boolean {
    const signed = `${has('signed for its own address') ? origin : `http://${headers.host}`}${url}`;
    return (
      has('token') ||
      isOtherHost(headers.host) ||
      (has('login') && headers.cookie !== 'login=1') ||
      (traits.some((trait) => trait.startsWith('signed')) && headers.signature !== signatureOf(signed))
    );
  }

  function feed(response: ServerResponse): void {
    const more = () => {
      while (!response.destroyed && response.write(Buffer.alloc(2 ** 16)));
    };
    response.on('drain', more).flushHeaders();
    if (has('endless stream')) more();
  }

  function capture(hold: Hold | undefined, idempotencyKey: string): void {
    if (hold === undefined || hold.state === 'void') return;
    hold.state = 'paid';
    hold.captures.add(idempotencyKey);
  }

  const server = createServer(async (request, response) => {
    const [, key = '', verb] = (request.url ?? '').slice(prefix.length).split('/');
    const body = Object(await json(request).catch(() => undefined));
    hosts.push(request.headers.host ?? '');
    if (isOtherHost(request.headers.host)) {
      if (has('hangs up')) return response.destroy();
      if (has('default page')) return response.end('<h1>It works</h1>');
      if (has('login at start')) return response.writeHead(421).end();
    }
    if (key === 'login') return response.writeHead(200, { 'set-cookie': 'login=1; Domain=localhost' }).end('{}');
    if (key === 'feed') return feed(response);
    if (isTurnedAway(request)) return response.writeHead(401).end();
    const { account, amount, idempotencyKey } = body;
    const state = balanceOf(account).free >= amount ? 'held' : 'void';
    if (verb === 'hold' && !holds.has(key)) holds.set(key, { account, amount, state, captures: new Set() });
    if (verb === 'void' && holds.get(key)?.state !== 'paid')
      holds.set(key, { amount: 0, state: 'void', captures: new Set() });
    if (verb === 'capture' && has('queued')) {
      void sleep(QUEUE_MS).then(() => capture(holds.get(key), idempotencyKey));
      return response.writeHead(202).end('{ "state": "accepted" }');
    }
    if (verb === 'capture') capture(holds.get(key), idempotencyKey);
    if (verb === 'hold' && has('wrong reply')) return response.end('no JSON');
    if (has('trailer')) response.setHeader('trailer', 'Server-Timing').addTrailers({ 'Server-Timing': 'db;dur=5' });
    const base = has('fixed links') ? origin : `http://${request.headers.host}`;
    response.write(JSON.stringify({ state: holds.get(key)?.state, link: `${base}/${key}/capture` }));
    return response.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const origin = `http://localhost:${Object(server.address()).port}`;

  const createHooks: CreateHooks = async ({ providerUrl }) => {
    let cookie = '';
    async function send(url: string, body?: object) {
      const headers = { cookie, signature: signatureOf(url) };
      const signal = AbortSignal.timeout(5_000);
      const response = await fetch(url, { method: 'POST', headers, body: JSON.stringify(body ?? {}), signal });
      const [, value, domain] = /^([^;]*).*Domain=(.*)/.exec(response.headers.get('set-cookie') ?? '') ?? [];
      if (value && domain === new URL(url).hostname) cookie = value;
      if (response.status === 401 && has('refuses after 401')) return { state: 'void' };
      if (!response.ok) throw new Error(`status ${response.status} from ${url}`);
      return Object(await (url.endsWith('/feed') ? response.body?.cancel() : response.json()));
    }
    async function ask(key: string, verb: string, body?: object) {
      if (has('login') && cookie === '') await send(`${providerUrl}/login`);
      if (has('endless stream') || has('quiet stream')) await send(`${providerUrl}/feed`);
      return send(`${providerUrl}/${key}/${verb}`, body);
    }
    if (has('login at start')) await send(`${providerUrl}/login`);
    return {
      async reserve({ key, act }) {
        const invoice = has('upload') ? 'x'.repeat(2_000_000) : undefined;
        if ((await ask(key, 'hold', { ...act, invoice })).state === 'void') return 'refused';
        return has('link as reference') ? { outcome: 'done', reference: `${providerUrl}/${key}` } : 'done';
      },
      async post({ key }) {
        const { state, link: given } = await ask(key, 'read');
        const link = has('virtual host') ? `${providerUrl}${new URL(given).pathname}` : given;
        if (state !== 'held') return state === 'paid' ? 'done' : 'refused';
        const retryKey = has('new key') ? randomUUID() : key;
        const reply = await send(link, { idempotencyKey: key }).catch(() => send(link, { idempotencyKey: retryKey }));
        /** With the trait `queued`, this is a bug. */
        return reply.state === 'void' ? 'refused' : 'done';
      },
      release: ({ key }) => ask(key, 'void').then(() => 'done' as const),
      async lookup({ key }) {
        if (has('lookup is always done')) return 'done';
        return (await ask(key, 'read')).state === 'paid' ? 'done' : 'absent';
      },
    };
  };

  const ledger: Ledger = {
    open: ({ account, funds: amount }) => void funds.set(account, amount),
    balance: ({ account }) => balanceOf(account),
  };
  const options = { provider: `${origin}${prefix}`, ledger };
  const test = (...ids: string[]) =>
    runConformance('hooks', createHooks, {
      ...options,
      verbose: true,
      cases: ids.map((id) => `hooks-${id}`),
    });
  return { test, holds, hosts, origin, createHooks, options };
}
