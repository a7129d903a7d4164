/** The relay by itself: both ends see what they would see without it, apart from what docs/reference/hooks-suite.md lists. */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type OutgoingMessage, type RequestListener, request } from 'node:http';
import { connect, createServer as createTcpServer, type Server, Socket } from 'node:net';
import { buffer, text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { send } from '../../../../conformance/harness/mocks/request.ts';
import { forwardToUpstream } from '../../../../conformance/harness/mocks/upstream.ts';
import { ProviderServer } from '../../../../conformance/hooks/provider/provider-server.ts';
import { fieldsOfResponse, headerFieldsIn } from '../../../../conformance/hooks/provider/relayed-fields.ts';
import { ServiceRelay } from '../../../../conformance/hooks/provider/service-relay.ts';
import { TestProvider } from '../../../../conformance/hooks/provider/test-provider.ts';
import { secretsHider } from '../../../../conformance/hooks/provider/url-secrets.ts';
import { seedOr } from '../../../search.ts';

const USER = {
  watchProcesses: () => () => false,
  beforeFault() {},
  namesOfOrders: () => [],
  record() {},
  framesAt: () => undefined,
};

async function urlOf(server: Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void Object(server.close()).closeAllConnections?.());
  return `http://127.0.0.1:${Object(server.address()).port}`;
}

async function relayTo(server: Server) {
  const direct = await urlOf(server);
  const provider = new ProviderServer(new TestProvider());
  await provider.open();
  const end = new AbortController();
  const relay = await ServiceRelay.open(direct, provider, USER, end.signal);
  onTestFinished(() => {
    end.abort();
    relay.close();
    provider.close();
  });
  return { direct, relay, provider };
}

const serving = (listener: RequestListener) => relayTo(createServer(listener));
const responseOf = async (sent: ReturnType<typeof request>): Promise<IncomingMessage> =>
  (await once(sent, 'response'))[0];

const fields = (...names: string[]) =>
  fc.array(fc.tuple(fc.constantFrom(...names), fc.stringMatching(/^[!-~]([ -~]{0,20}[!-~])?$/)), { maxLength: 5 });
const large = fc.integer({ min: 2 ** 20 - 9, max: 2 ** 21 }).map((size) => Buffer.alloc(size, 'large'));
const chunk = fc.oneof({ arbitrary: fc.uint8Array().map(Buffer.from), weight: 30 }, { arbitrary: large, weight: 1 });
const message = fc.record({
  fields: fields('X-One', 'x-one', 'Accept-Encoding', 'Set-Cookie', 'Cookie', 'Content-Type', 'ETag', 'Location'),
  chunks: fc.array(chunk, { maxLength: 3 }),
  /** Without trailers, the message has a length. */
  trailers: fc.option(fields('Server-Timing', 'X-Checksum'), { nil: undefined }),
});
type Message = typeof message extends fc.Arbitrary<infer Value> ? Value : never;

const exchange = fc.record({
  method: fc.constantFrom('GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS'),
  path: fc.stringMatching(/^\/[\w%./:;=-]{0,20}(\?[\w%&=+]{0,10})?$/),
  asked: message,
  status: fc.constantFrom(200, 201, 204, 302, 304, 404, 500),
  answered: message,
});

function headerOf({ fields, chunks, trailers }: Message): string[] {
  const announced = trailers?.length ? ['Trailer', trailers.map(([name]) => name).join()] : [];
  const length = ['Content-Length', String(Buffer.concat(chunks).length)];
  return [...fields.flat(), ...(trailers ? ['Transfer-Encoding', 'chunked', ...announced] : length)];
}

function writeBody(to: OutgoingMessage, { chunks, trailers }: Message) {
  for (const each of chunks) to.write(each);
  to.addTrailers(trailers ?? []);
  to.end();
}

async function seenIn(received: IncomingMessage, ofConnection: RegExp) {
  const body = (await buffer(received)).toString('base64');
  const header = headerFieldsIn(received.rawHeaders).filter(([name]) => !ofConnection.test(name));
  return { header, body, trailers: received.rawTrailers };
}

test('both ends see the same directly and through the relay', async () => {
  let reply = { status: 0, answered: {} as Message };
  let seenByService: unknown;
  const { direct, relay } = await serving(async (received, response) => {
    const { method, url, headers } = received;
    const seen = await seenIn(received, /^(host|connection|transfer-encoding|content-length)$/i);
    seenByService = { method, url, ...seen, hasHostOfCaller: headers.host === headers['x-sent-to'] };
    const hasBody = method !== 'HEAD' && ![204, 304].includes(reply.status);
    response.sendDate = false;
    response.writeHead(reply.status, 'As drawn', hasBody ? headerOf(reply.answered) : reply.answered.fields.flat());
    writeBody(response, reply.answered);
  });
  const property = fc.property(exchange, async ({ method, path, asked, ...drawn }) => {
    reply = drawn;
    async function seenAt(url: string) {
      const { host } = new URL(url);
      const sent = request(url, { method, path, headers: ['Host', host, ...headerOf(asked), 'X-Sent-To', host] });
      writeBody(sent, asked);
      const response = await responseOf(sent);
      const byCaller = await seenIn(response, /^(connection|keep-alive|transfer-encoding)$/i);
      const byService = JSON.stringify(seenByService).replaceAll(host, 'HOST');
      /** The relay names the announced trailers last. */
      const sorted = JSON.parse(byService);
      sorted.header.sort(
        ([one]: string[], [other]: string[]) => Number(one === 'Trailer') - Number(other === 'Trailer'),
      );
      return { status: response.statusCode, reason: response.statusMessage, byCaller, byService: sorted };
    }
    const expected = await seenAt(direct);
    expect(await seenAt(relay.url)).toEqual(expected);
  });
  await fc.assert(property, { seed: seedOr(1), numRuns: 120 });
});

test('the fields of one connection end at the relay', async () => {
  const { relay } = await serving(({ headers }, response) =>
    response.writeHead(200, { connection: 'x-back', 'x-back': '1', upgrade: 'h2c' }).end(Object.keys(headers).join()),
  );
  const headers = { connection: 'upgrade, x-forth', 'x-forth': '1', upgrade: 'h2c', te: 'trailers', 'x-kept': '1' };
  const response = await responseOf(request(relay.url, { headers }).end());
  expect(await text(response)).toBe('host,x-kept,connection');
  expect(Object.keys(response.headers)).toEqual(['date', 'connection', 'transfer-encoding']);
});

/** Returns a relay to a service that announces this `Keep-Alive`, and hangs up at the path /hang-up. It counts the service's connections. */
async function countingConnections(keepAlive: string | undefined) {
  const sockets: Socket[] = [];
  const service = createTcpServer((socket) => {
    sockets.push(socket);
    socket.on('error', () => {});
    socket.on('data', (bytes) => {
      const announced = keepAlive === undefined ? '' : `Keep-Alive: ${keepAlive}\r\n`;
      if (String(bytes).includes('/hang-up')) socket.destroy();
      else socket.write(`HTTP/1.1 200 OK\r\n${announced}Content-Length: 2\r\n\r\nok`);
    });
  });
  const { relay, provider } = await relayTo(service);
  const get = async (path = '/', headers = {}): Promise<string> =>
    text(await responseOf(request(`${relay.url}${path}`, { headers }).end()));
  return { relay, provider, sockets, get };
}

const untilClosed = (socket: Socket): Promise<unknown> =>
  socket.closed ? Promise.resolve() : new Promise((resolve) => socket.once('close', resolve));

/** The relay closes an idle connection, so on a busy machine a request may find none. */
async function untilConnectionIsReused({ sockets, get }: Awaited<ReturnType<typeof countingConnections>>) {
  let requests = 0;
  for (; requests < 20 && sockets.length === requests; requests++) await get();
  expect(sockets.length).toBe(requests - 1);
}

test('a service that announces its timeout gets several requests on one connection, which the relay closes once it is idle', async () => {
  const service = await countingConnections('timeout=5');
  await untilConnectionIsReused(service);
  await Promise.all(service.sockets.map(untilClosed));
});

test.each([
  ['the service announces no timeout', undefined, {}],
  ['its timeout is short', 'timeout=1', {}],
  ['the hooks close their own connection', 'timeout=5', { connection: 'close' }],
])('each request has a connection of its own if %s', async (_, keepAlive, headers) => {
  const { sockets, get } = await countingConnections(keepAlive);
  for (let count = 0; count < 3; count++) expect(await get('/', headers)).toBe('ok');
  expect(sockets).toHaveLength(3);
  await Promise.all(sockets.map(untilClosed));
});

test('a kept connection that breaks is broken for the hooks too, and only a new one that breaks ends the case', async () => {
  const { provider, sockets, get } = await countingConnections('timeout=5');
  /** Without the timers of the sockets, no idle connection ends between the two requests. */
  const setSocketTimeout = vi.spyOn(Socket.prototype, 'setTimeout').mockReturnThis();
  onTestFinished(() => setSocketTimeout.mockRestore());
  await get();
  await expect(get('/hang-up')).rejects.toThrow('socket hang up');
  expect([provider.problem, sockets.length]).toEqual([undefined, 1]);
  await get();
  await expect(get('/hang-up')).rejects.toThrow('socket hang up');
  expect([provider.problem?.fault, sockets.length]).toEqual(['target', 3]);
});

test('an endless response is read no faster than the caller reads, and ends when the caller leaves', async () => {
  const block = Buffer.alloc(2 ** 20);
  let [written, hasEnded] = [0, false];
  const { relay } = await serving((_, response) => {
    const more = () => {
      do written += block.length;
      while (response.write(block));
    };
    response.on('drain', more).on('close', () => {
      hasEnded = true;
    });
    more();
  });
  const response = await responseOf(request(relay.url).end());
  let read = 0;
  for await (const part of response) {
    read += part.length;
    if (read === part.length) await sleep(300);
    /** What is written and not read lies in the relay or in the buffers of the system. */
    if (written - read > 40 * block.length) expect.unreachable(`${written - read} bytes are on their way`);
    if (read > 100 * block.length) break;
  }
  await expect.poll(() => hasEnded).toBe(true);
});

test('a request may wait for its response before it ends', async () => {
  const { relay } = await serving((received, response) => received.pipe(response));
  const sent = request(relay.url, { method: 'POST' });
  sent.write('ping');
  const response = await responseOf(sent);
  sent.end(' pong');
  expect(await text(response)).toBe('ping pong');
});

test('a caller that leaves before the response ends its request, and that is no problem of the service', async () => {
  let hasEnded = false;
  const { relay, provider } = await serving((_, response) => {
    response.on('close', () => {
      hasEnded = true;
    });
    sent.destroy();
  });
  const sent = request(relay.url).on('error', () => {});
  sent.end();
  await expect.poll(() => hasEnded).toBe(true);
  expect(provider.problem).toBeUndefined();
});

test('a response that the service breaks off is broken off', async () => {
  const { relay } = await serving((_, response) => response.write('half', () => response.destroy()));
  await expect(responseOf(request(relay.url).end()).then(text)).rejects.toThrow(/aborted|hang up/);
});

test.each([
  ['another protocol', '\0\0binary'],
  ['HTTP/2', 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'],
  ['a WebSocket', 'GET / HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n'],
])('%s passes as bytes', async (_, bytes) => {
  const { relay } = await relayTo(createTcpServer((socket) => socket.pipe(socket)));
  expect(relay.nonHttpAsStore).toBeUndefined();
  expect(await text(connect(Number(new URL(relay.url).port), '127.0.0.1').end(bytes))).toBe(bytes);
  expect(relay.nonHttpAsStore?.kind).toBe('store write');
});

test('a live key in the request for a WebSocket is not passed on', async () => {
  const { relay, provider } = await relayTo(createTcpServer((socket) => socket.pipe(socket)));
  const bytes = 'GET / HTTP/1.1\r\nAuthorization: Bearer sk_live_dummy\r\nUpgrade: websocket\r\n\r\n';
  expect(await text(connect(Number(new URL(relay.url).port), '127.0.0.1').end(bytes))).toBe('');
  expect(provider.problem?.message).toContain('a live key');
});

test.each<[string, boolean, (own: string, host: string) => readonly [object, string | Buffer]]>([
  ['made from Host', false, (_, host) => [{}, `http://${host}/next`]],
  ['in Location, which the relay mends', false, (own) => [{ location: `${own}/next` }, '']],
  ['in Link', true, (own) => [{ link: `<${own}/next>` }, '']],
  ['in JSON with escaped slashes', true, (own) => [{}, own.replaceAll('/', '\\/')]],
  ['under another name of loopback', true, (own) => [{}, own.replace('127.0.0.1', 'localhost')]],
  ['in a compressed body', true, (own) => [{ 'content-encoding': 'gzip' }, gzipSync(`${own}/next`)]],
])('a link %s leads past the relay: %s', async (_, leadsPast, replyOf) => {
  const { direct, relay } = await serving(({ headers }, response) => {
    const [header, body] = replyOf(direct, headers.host ?? '');
    response.writeHead(200, { ...header }).end(body);
  });
  await (await fetch(relay.url)).text();
  await sleep(20);
  expect(relay.http.ownLinks.wasSeen).toBe(leadsPast);
});

test.each([
  ['https://pay.example', 'id=1; Domain=.pay.example; Secure; HttpOnly', 'id=1; HttpOnly'],
  ['https://api.pay.example', 'secure=1; domain=pay.example', 'secure=1'],
  ['https://pay.example', '__Host-id=1; Path=/; Secure', '__Host-id=1; Path=/; Secure'],
  ['https://pay.example', '__secure-id=1; Domain=pay.example; Secure', '__secure-id=1; Secure'],
  ['https://pay.example', 'id=__Host-1; Secure', 'id=__Host-1'],
  ['http://pay.example', 'id=1; Domain=other.example; Secure', 'id=1; Domain=other.example; Secure'],
])('a cookie of %s fits the relay if it fits the service', (service, cookie, relayed) => {
  const response = Object({ rawHeaders: ['Set-Cookie', cookie], headers: {} });
  expect(fieldsOfResponse(response, new URL(service), new URL('http://127.0.0.1:1'))).toEqual([
    ['Set-Cookie', relayed],
  ]);
});

test.each([
  ['http://a/k/Zq8mT3vXw1Lp', '400 from http://b:1/k/Zq8mT3vXw1Lp/hold', '400 from http://b:1/***/hold'],
  ['http://a/k/Zq8mT3vXw1Lp', 'no such token: Zq8mT3vXw…', 'no such token: ***…'],
  ['http://a/bot1%3Aabcdefgh', 'token bot1:abcdefgh', 'token ***'],
  ['http://shop:pw@a/?key=k', 'http://shop:pw@b/?key=k', 'http://***@b/?***'],
  ['http://a/payments', 'payments: 500', 'payments: 500'],
])('the secrets of %s are hidden in "%s"', (url, message, shown) => {
  expect(secretsHider(url)(message)).toBe(shown);
});

test.each([
  ['HEAD', 200, '4'],
  ['GET', 204, undefined],
  ['GET', 304, undefined],
  ['GET', 200, '4'],
])('the relay of `test effects` gives %s with %i the length %s', async (method, status, length) => {
  const header = method === 'HEAD' ? { 'content-length': 4 } : status === 200 ? { trailer: 'X-Sum' } : {};
  const upstream = await urlOf(createServer((_, response) => response.writeHead(status, header).end('body')));
  const raw = { method, url: '/', headers: {}, body: Buffer.alloc(0) };
  const reply = await forwardToUpstream(upstream, raw, new AbortController().signal);
  const relayed = await urlOf(createServer((_, response) => send(response, reply)));
  const { headers } = await responseOf(request(relayed, { method }).end());
  expect([headers['content-length'], headers.trailer]).toEqual([length, undefined]);
});

test('while a call is held inside the service, only the replies to later requests are awaited', async () => {
  const service = createServer(() => {});
  const { relay, provider } = await relayTo(service);
  const sendUnanswered = (): Promise<unknown> => {
    request(relay.url, { agent: false })
      .on('error', () => {})
      .end();
    return once(service, 'request');
  };
  await sendUnanswered();
  await sendUnanswered();
  const awaited = [provider.isAwaitingReply];
  await provider.whilePausedInService(async () => {
    awaited.push(provider.isAwaitingReply);
    await sendUnanswered();
    awaited.push(provider.isAwaitingReply);
  });
  expect(awaited).toEqual([true, false, true]);
});
