/** However the bytes of a connection are split, they give the same messages. */
import { Socket } from 'node:net';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  type Command,
  frameOf,
  HEARTBEAT,
  integer,
  methodFrame,
  onCommands,
  shortString,
} from '../../../../extras/effects/brokers/amqp-frames.ts';
import { type NatsOperation, onOperations } from '../../../../extras/effects/brokers/nats-frames.ts';

const pieceSizes = fc.array(fc.integer({ min: 1, max: 60 }), { minLength: 1 });

/** Feeds the bytes to a framer in pieces, whose sizes repeat. */
function framed<T>(listen: (socket: Socket, take: (unit: T) => void) => void, bytes: Buffer, sizes: number[]): T[] {
  const socket = new Socket();
  const units: T[] = [];
  listen(socket, (unit) => units.push(unit));
  for (let offset = 0, turn = 0; offset < bytes.length; turn++) {
    const end = offset + (sizes[turn % sizes.length] ?? 1);
    socket.emit('data', bytes.subarray(offset, end));
    offset = end;
  }
  socket.destroy();
  return units;
}

const GREETING = Buffer.from('AMQP\0\0\x09\x01');
const fromClient = (socket: Socket, take: (command: Command) => void) => onCommands(socket, 'client', take);

function framesOfPublication(channel: number, parts: readonly Uint8Array[]): Buffer[] {
  const size = parts.reduce((sum, part) => sum + part.length, 0);
  const header = Buffer.concat([integer(60, 2), integer(0, 2), integer(0, 4), integer(size, 4), integer(0, 2)]);
  return [
    methodFrame(channel, 'basic.publish', integer(0, 2), shortString(''), shortString('orders'), integer(0, 1)),
    frameOf(2, channel, header),
    ...parts.map((part) => frameOf(3, channel, Buffer.from(part))),
  ];
}

test('AMQP: each channel has its whole messages in order, however the frames of channels are mixed', async () => {
  const body = fc.array(fc.uint8Array({ minLength: 1, maxLength: 30 }), { maxLength: 3 });
  const bodiesOfChannels = fc.array(fc.array(body, { maxLength: 3 }), { minLength: 1, maxLength: 3 });
  await fc.assert(
    fc.property(
      bodiesOfChannels,
      fc.iterator(fc.nat(), { minLength: Infinity }),
      pieceSizes,
      (bodies, choices, sizes) => {
        const messages = bodies.map((ofChannel, index) =>
          ofChannel.map((parts) => framesOfPublication(index + 1, parts)),
        );
        const mixed: Buffer[] = [GREETING];
        let senders = [[HEARTBEAT, HEARTBEAT], ...messages.map((ofChannel) => ofChannel.flat())];
        while (senders.length > 0) {
          mixed.push(...(senders[(choices.next().value as number) % senders.length]?.splice(0, 1) ?? []));
          senders = senders.filter((frames) => frames.length > 0);
        }
        const commands = framed(fromClient, Buffer.concat(mixed), sizes);
        const bytesOn = (channel: number) =>
          commands.filter((each) => each.channel === channel).map(({ bytes }) => bytes);
        expect(bytesOn(0)).toEqual([GREETING, HEARTBEAT, HEARTBEAT]);
        for (const [index, ofChannel] of messages.entries())
          expect(bytesOn(index + 1)).toEqual(ofChannel.map((frames) => Buffer.concat(frames)));
      },
    ),
  );
});

test('AMQP: a message is not taken before its last byte', () => {
  const bytes = Buffer.concat([GREETING, ...framesOfPublication(1, [Buffer.from('paid')])]);
  expect(framed(fromClient, bytes.subarray(0, -1), [5])).toHaveLength(1);
  expect(framed(fromClient, bytes, [5]).at(-1)?.method).toBe('basic.publish');
});

test('AMQP: another protocol breaks the connection', () => {
  const socket = new Socket();
  fromClient(socket, () => {});
  socket.emit('data', Buffer.from('GET /api/overview HTTP/1.1\r\n\r\n'));
  expect(socket.destroyed).toBe(true);
});

const natsMessage = fc.record({
  name: fc.constantFrom('PUB', 'MSG'),
  replyTo: fc.constantFrom(undefined, '_INBOX.1'),
  headers: fc.constantFrom('', 'NATS/1.0\r\nOrder: 1\r\n\r\n'),
  payload: fc.array(fc.constantFrom('\r\n', 'PING', 'PUB a 1', 'é', ' ')).map((parts) => Buffer.from(parts.join(''))),
});
const natsLine = fc.record({
  name: fc.constantFrom('PING', '+OK', 'SUB'),
  replyTo: fc.constant(undefined),
  headers: fc.constant(''),
  payload: fc.constant(Buffer.alloc(0)),
});

function encoded({ name, replyTo, headers, payload }: Omit<NatsOperation, 'words' | 'bytes'>): Buffer {
  if (name !== 'PUB' && name !== 'MSG') return Buffer.from(`${name.toLowerCase()}\r\n`);
  const start = [headers === '' ? name : `H${name}`, 'orders', ...(name === 'MSG' ? ['7'] : [])];
  const sizes = headers === '' ? [payload.length] : [headers.length, headers.length + payload.length];
  const line = [...start, replyTo ?? '', ...sizes].join(' ');
  return Buffer.from(`${line}\r\n${headers}${payload}\r\n`);
}

test('NATS: each operation is read as it was written, whatever its payload looks like', async () => {
  await fc.assert(
    fc.property(fc.array(fc.oneof(natsMessage, natsLine)), pieceSizes, (written, sizes) => {
      const operations = framed(onOperations, Buffer.concat(written.map(encoded)), sizes);
      expect(operations).toMatchObject(written.map((each) => ({ ...each, bytes: encoded(each) })));
    }),
  );
});
