/**
 * Parses and builds the bytes of AMQP 0-9-1 for the relay before RabbitMQ (`amqp-wire.ts`): frames, the methods that the harness looks at, and their
 * fields.
 */
import type { Socket } from 'node:net';
import { onMessages } from '../../../conformance/harness/stores/relay.ts';

const [METHOD_FRAME, HEADER_FRAME, BODY_FRAME, HEARTBEAT_FRAME] = [1, 2, 3, 8];
/** A frame has its type, its channel and its size before its payload, and one byte behind it. */
const HEAD_SIZE = 7;
const FRAME_END = 0xce;
/** A method's fields follow the numbers of its class and of itself. */
const FIELDS_AT = HEAD_SIZE + 4;
/** In a header frame, the size of the body follows the class and an unused weight. */
const BODY_SIZE_AT = HEAD_SIZE + 4;
/** A client begins with "AMQP" and a version. */
const GREETING_SIZE = 8;

/** Each method has the number of its class and its own number, as the specification gives them. */
const METHODS = {
  'connection.start-ok': [10, 11],
  'connection.tune-ok': [10, 31],
  'connection.open': [10, 40],
  'connection.open-ok': [10, 41],
  'connection.close': [10, 50],
  'connection.close-ok': [10, 51],
  'channel.open': [20, 10],
  'channel.close': [20, 40],
  'channel.close-ok': [20, 41],
  'access.request': [30, 10],
  'access.request-ok': [30, 11],
  'exchange.declare': [40, 10],
  'queue.declare': [50, 10],
  'queue.declare-ok': [50, 11],
  'basic.consume': [60, 20],
  'basic.consume-ok': [60, 21],
  'basic.cancel': [60, 30],
  'basic.publish': [60, 40],
  'basic.return': [60, 50],
  'basic.deliver': [60, 60],
  'basic.get': [60, 70],
  'basic.get-ok': [60, 71],
  'basic.ack': [60, 80],
  'basic.reject': [60, 90],
  'basic.recover': [60, 110],
  'basic.nack': [60, 120],
  'confirm.select': [85, 10],
  'tx.select': [90, 10],
  'tx.commit': [90, 20],
  'tx.commit-ok': [90, 21],
  'tx.rollback': [90, 30],
} as const;

export type Method = keyof typeof METHODS;

const METHOD_BY_NUMBERS = new Map(Object.entries(METHODS).map(([name, numbers]) => [numbers.join(), name as Method]));
const WITH_CONTENT: readonly (Method | undefined)[] = [
  'basic.publish',
  'basic.return',
  'basic.deliver',
  'basic.get-ok',
];

/** One frame, or a method together with all frames of its content. */
export interface Command {
  readonly channel: number;
  /** Undefined for whatever the harness passes without a look. */
  readonly method: Method | undefined;
  readonly bytes: Buffer;
}

/** A command whose content is still coming. */
interface Unfinished {
  readonly method: Method | undefined;
  readonly frames: Buffer[];
  missingBytes: number;
}

/**
 * Calls `take` with each command once it is complete. Frames of other channels may come between those of one command, and are
 * then taken before it. What is no AMQP breaks the connection.
 */
export function onCommands(socket: Socket, sender: 'client' | 'server', take: (command: Command) => void): void {
  const unfinished = new Map<number, Unfinished>();
  let isGreetingDue = sender === 'client';
  const takeFrame = (frame: Buffer) => {
    const [type, channel] = [frame.readUInt8(0), frame.readUInt16BE(1)];
    const begun = unfinished.get(channel);
    if (begun === undefined) {
      const method = methodOf(frame);
      if (WITH_CONTENT.includes(method)) unfinished.set(channel, { method, frames: [frame], missingBytes: Infinity });
      else take({ channel, method, bytes: frame });
      return;
    }
    begun.frames.push(frame);
    if (type === BODY_FRAME) begun.missingBytes -= frame.length - HEAD_SIZE - 1;
    /** Any other frame than a header is an error here, which is left for the receiver to report. */ else
      begun.missingBytes = type === HEADER_FRAME ? new Fields(frame, BODY_SIZE_AT).longLong() : 0;
    if (begun.missingBytes > 0) return;
    unfinished.delete(channel);
    take({ channel, method: begun.method, bytes: Buffer.concat(begun.frames) });
  };
  onMessages(
    socket,
    (bytes) => (isGreetingDue ? GREETING_SIZE : sizeOfFrame(bytes)),
    (bytes) => {
      if (!isGreetingDue) return takeFrame(bytes);
      isGreetingDue = false;
      take({ channel: 0, method: undefined, bytes });
    },
  );
}

/** The first frame of a command's body, as text. */
export function bodyOf(bytes: Buffer): string {
  const size = sizeOfFrame(bytes);
  if (!size) return '';
  return bytes[0] === BODY_FRAME ? bytes.toString('latin1', HEAD_SIZE, size - 1) : bodyOf(bytes.subarray(size));
}

/** Returns the size of the frame that the bytes begin: zero if they begin none, and undefined if its head is incomplete. */
function sizeOfFrame(bytes: Buffer): number | undefined {
  if (bytes.length < HEAD_SIZE) return undefined;
  const isFrame = [METHOD_FRAME, HEADER_FRAME, BODY_FRAME, HEARTBEAT_FRAME].includes(bytes.readUInt8(0));
  return isFrame ? HEAD_SIZE + bytes.readUInt32BE(3) + 1 : 0;
}

/** This bit is among the property flags that follow the size of the body in a content header. */
const HAS_EXPIRATION = 0x100;

/** Whether the command makes the broker run a timer: it gives a queue or a message a lifetime, or declares a quorum queue or a stream. */
export function startsTimer({ method, bytes }: Command): boolean {
  if (method === 'queue.declare') return /x-(message-ttl|expires)|quorum|stream/.test(bytes.toString('latin1'));
  if (method !== 'basic.publish') return false;
  return (new Fields(bytes, (sizeOfFrame(bytes) ?? 0) + BODY_SIZE_AT + 8).short() & HAS_EXPIRATION) !== 0;
}

function methodOf(frame: Buffer): Method | undefined {
  if (frame[0] !== METHOD_FRAME) return undefined;
  const numbers = new Fields(frame, HEAD_SIZE);
  return METHOD_BY_NUMBERS.get([numbers.short(), numbers.short()].join());
}

/** Reads the fields of a method in their order. Those of a frame that is too short are read as zero, or as empty. */
export class Fields {
  private readonly bytes: Buffer;
  private offset: number;

  constructor(bytes: Buffer, offset = FIELDS_AT) {
    this.bytes = bytes;
    this.offset = offset;
  }

  /** The next bytes, as they are. */
  raw(size: number): Buffer {
    this.offset += size;
    return this.bytes.subarray(this.offset - size, this.offset);
  }

  short(): number {
    return this.integer(2);
  }

  longLong(): number {
    return this.integer(8);
  }

  /** Up to eight flags that share one byte. */
  flags(): readonly boolean[] {
    const byte = this.integer(1);
    return Array.from({ length: 8 }, (_, bit) => (byte & (1 << bit)) !== 0);
  }

  shortString(): string {
    return this.raw(this.integer(1)).toString();
  }

  /** Also a table, which has its size before it in the same way. */
  longString(): Buffer {
    return this.raw(this.integer(4));
  }

  /** The name of a queue or an exchange, with which many methods begin after an unused number. */
  leadingName(): string {
    this.short();
    return this.shortString();
  }

  private integer(size: number): number {
    return this.raw(size).reduce((value, byte) => value * 256 + byte, 0);
  }
}

export function integer(value: number, size: 1 | 2 | 4): Buffer {
  const bytes = Buffer.alloc(size);
  bytes.writeUIntBE(value, 0, size);
  return bytes;
}

export const shortString = (text: string): Buffer =>
  Buffer.concat([integer(Buffer.byteLength(text), 1), Buffer.from(text)]);

export const longString = (bytes: Buffer): Buffer => Buffer.concat([integer(bytes.length, 4), bytes]);

export const frameOf = (type: number, channel: number, payload: Buffer): Buffer =>
  Buffer.concat([integer(type, 1), integer(channel, 2), longString(payload), integer(FRAME_END, 1)]);

export function methodFrame(channel: number, method: Method, ...fields: readonly Buffer[]): Buffer {
  const numbers = METHODS[method].map((number) => integer(number, 2));
  return frameOf(METHOD_FRAME, channel, Buffer.concat([...numbers, ...fields]));
}

export const HEARTBEAT: Buffer = frameOf(HEARTBEAT_FRAME, 0, Buffer.alloc(0));
