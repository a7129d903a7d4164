// A shop, and a wallet that keeps its debits in a folder. The bug: the shop's retry has a new key. HABIT says how the two talk:
//   get:      the debit is a GET.
//   rpc:      the debit and a heartbeat have the same path.
//   declines: the shop does not retry, but declines the order. Its twin leaves the retry to the client.
//   steps:    it is a saga in the background, with ten calls of one path.
//   queue:    the debit and a heartbeat have the same queue. The bug: the wallet acknowledges nothing.
import { readdirSync, writeFileSync } from 'node:fs';
import amqp from 'amqplib';
import { call, FIXED, Refusal, ROLE, serve } from './lib.mjs';

const { DATA, HABIT } = process.env;
const note = (...words) => writeFileSync(`${DATA}/${words.join(' ')}`, '');
const countOf = (start) => readdirSync(DATA).filter((name) => name.startsWith(`${start} `)).length;

function handle(text) {
  const { order, key } = JSON.parse(text);
  if (order !== undefined) note('debit', order, key);
}

async function openQueue() {
  const bus = await amqp.connect('amqp://bus');
  bus.on('error', () => {}).on('close', () => process.exit(1));
  const channel = await bus.createConfirmChannel();
  await channel.assertQueue('wallet');
  return channel;
}
const channel = HABIT === 'queue' ? await openQueue() : undefined;

function send(message) {
  const text = JSON.stringify(message);
  if (channel === undefined) return call(HABIT === 'get' ? 'GET' : 'POST', `http://wallet:5000/rpc/?${text}`);
  channel.sendToQueue('wallet', Buffer.from(text));
  return channel.waitForConfirms();
}

async function pay(order) {
  if (HABIT !== 'steps') return debitAndSell(order);
  setTimeout(async () => {
    for (let step = 1; step < 10; step++) await send({ step }).catch(() => {});
    await debitAndSell(order);
  }, 1_000);
}

async function debitAndSell(order) {
  const debit = (attempt) => send({ order, key: FIXED ? order : attempt });
  await debit(1).catch((error) => {
    if (HABIT === 'declines') throw FIXED ? error : new Refusal();
    return debit(2);
  });
  note('sale', order, 1);
  return { receipt: order };
}

if (ROLE === 'shop') {
  if (HABIT === 'rpc' || HABIT === 'queue') setInterval(() => send({ beat: Date.now() }).catch(() => {}), 30_000);
  serve({ 'POST /pay': pay, 'GET /revenue': (order) => ({ n: 10 * countOf(`sale ${order}`) }) });
} else {
  const take = (delivery) => {
    handle(delivery.content);
    if (FIXED) channel.ack(delivery);
  };
  await channel?.consume('wallet', take, { noAck: !FIXED });
  const rpc = (query) => handle(decodeURIComponent(query.slice(1)));
  serve({ 'GET /rpc': rpc, 'POST /rpc': rpc, 'GET /balance': (order) => ({ n: -10 * countOf(`debit ${order}`) }) });
}
