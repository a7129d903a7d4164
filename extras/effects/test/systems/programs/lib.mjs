// What the programs share: a server, and small clients of HTTP, Redis and NATS. None of the clients retries by itself.
import http from 'node:http';
import net from 'node:net';
import { json } from 'node:stream/consumers';

export const FIXED = process.env.FIXED === '1';
export const ROLE = process.argv[2];
export class Refusal extends Error {}

/** The route `POST /pay` gets the further parts of the path as its arguments. A Refusal gives 402, and any other error 503. */
export function serve(routes, port = process.env.PORT ?? 5000) {
  const handle = async ({ method, url }) => {
    const [, name, ...parts] = url.split('/');
    const route = routes[`${method} /${name}`];
    return route ? [200, (await route(...parts)) ?? {}] : [404, {}];
  };
  http
    .createServer(async (request, response) => {
      const [status, body] = await handle(request).catch((error) => [error instanceof Refusal ? 402 : 503, {}]);
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
    })
    .listen(port, '0.0.0.0');
}

/** An error has a `code` if the connection has failed, and none if the server has answered. */
export async function call(method, url) {
  const reply = await new Promise((done, fail) =>
    http.request(url, { method, agent: false }, done).on('error', fail).end(),
  );
  if (reply.statusCode === 200) return json(reply);
  reply.resume();
  throw reply.statusCode === 402 ? new Refusal() : new Error(`status ${reply.statusCode}`);
}

const open = (url) => net.connect(new URL(url).port, new URL(url).hostname).setEncoding('utf8');

export const redisAt =
  (url) =>
  (...words) =>
    new Promise((done, fail) => {
      const socket = open(url)
        .on('error', () => {})
        .on('close', () => fail(new Error('closed')));
      socket.write(`*${words.length}\r\n${words.map((word) => `$${String(word).length}\r\n${word}\r\n`).join('')}`);
      socket.once('data', (text) => {
        socket.end();
        if (text[0] === '-') fail(new Error(text));
        else done(text.startsWith('$-1') ? null : text[0] === '$' ? text.split('\r\n')[1] : text.slice(1, -2));
      });
    });
export const redis = redisAt(process.env.REDIS_URL);

/** Adds to a counter and sets a mark in one step, unless the mark is there. Returns whether it has added. */
export const addOnce = async (counter, amount, mark, store = redis) =>
  '1' ===
  (await store(
    'EVAL',
    "if redis.call('setnx', KEYS[2], 1) == 0 then return 0 end redis.call('incrby', KEYS[1], ARGV[1]) return 1",
    2,
    counter,
    mark,
    amount,
  ));
export const count = async (key, store = redis) => ({ n: Number(await store('GET', key)) });

function subscribe(subject, take) {
  const socket = open(process.env.NATS_URL).on('error', () => {});
  let text = '';
  socket.write(`CONNECT {"verbose":false}\r\nSUB ${subject} 1\r\n`);
  return socket.on('data', (more) => {
    if (more.includes('PING\r\n')) socket.write('PONG\r\n');
    text = (text + more).replace(/^MSG \S+ 1 +(?:(\S+) )?\d+\r\n([^\r]*)\r\n/gm, (_, reply, body) => {
      take(JSON.parse(body), reply);
      return '';
    });
  });
}

/** Resolves once JetStream has confirmed the message. */
export const publish = (subject, value) =>
  new Promise((done, fail) => {
    const [inbox, body] = [`_INBOX.${String(Math.random()).padEnd(12, '0').slice(2, 12)}`, JSON.stringify(value)];
    const socket = subscribe(inbox, (answer) => {
      if (answer.error) fail(new Error(answer.error.description));
      else done();
      socket.end();
    });
    socket.setTimeout(5000, () => socket.destroy()).on('close', () => fail(new Error('closed')));
    socket.write(`PUB ${subject} ${inbox} ${body.length}\r\n${body}\r\n`);
  });

/** Declares a stream and its consumer. A message is acknowledged once `handle` has succeeded, or else comes again after a second. */
export async function consume(name, handle, storage = 'file', bug = undefined) {
  const acksFirst = bug === 'acks-first';
  const again = () => new Promise((done) => setTimeout(done, 200)).then(() => consume(name, handle, storage, bug));
  const config = { durable_name: name, deliver_subject: `to.${name}`, ack_policy: 'explicit', ack_wait: 1e9 };
  try {
    await publish(`$JS.API.STREAM.CREATE.${name}`, { name, subjects: [name], storage });
    await publish(`$JS.API.CONSUMER.DURABLE.CREATE.${name}.${name}`, { stream_name: name, config });
  } catch {
    return again();
  }
  const socket = subscribe(`to.${name}`, (value, reply) => {
    const acknowledge = () => socket.write(`PUB ${reply} 0\r\n\r\n`);
    if (acksFirst) acknowledge();
    handle(value).then(
      () => acksFirst || acknowledge(),
      () => bug === 'rejects' && socket.write(`PUB ${reply} 5\r\n+TERM\r\n`),
    );
  });
  socket.on('close', again);
}
